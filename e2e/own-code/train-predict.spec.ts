// The data dialog from the first screen: train on the penguins, download the model, and predict for a new file.

import { readFileSync } from "node:fs";
import { expect, type Locator, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { openPage } from "../helpers/page.ts";
import { freshTest, test } from "../helpers/test.ts";

test.use({ viewport: { width: 1280, height: 720 } });

const NEW_ROWS = [
  "sex,flipper_length_mm,island,bill_depth_mm,bill_length_mm,body_mass_g,year,phone",
  "male,222,Biscoe,15.5,50.1,5600,2008,+49 30 12340",
  "female,186,Atlantis,18.1,37.2,3400,,=A1",
].join("\n");

async function drop(page: Page, target: Locator, name: string, text: string): Promise<void> {
  const dataTransfer = await page.evaluateHandle(
    (file) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([file.text], file.name));
      return transfer;
    },
    { name, text },
  );
  await target.dispatchEvent("drop", { dataTransfer });
}

async function download(page: Page, button: string): Promise<string> {
  const saved = page.waitForEvent("download");
  await page.getByRole("button", { name: button }).click();
  return readFileSync(await (await saved).path(), "utf8");
}

test("a model is trained and downloaded, and predicts for a new file after a reload", async ({ page }) => {
  await openPage(page, "#/run/platform?v=8&t=0.5");
  await page.getByRole("button", { name: "Use your own data" }).click();
  const dialog = page.getByRole("dialog");
  await page.getByRole("button", { name: "Load the penguins sample" }).click();
  await expect(dialog.getByRole("status")).toContainText("Classification of species");
  await drop(page, dialog, "empty.csv", "");
  await expect(dialog.getByRole("alert")).toContainText("empty.csv");
  await page.getByRole("button", { name: "Train a model" }).click();
  await expect(dialog.getByRole("region", { name: "Confusion matrix" })).toBeVisible();
  const model = await download(page, "Download model.json");
  expect(await axeFindings(page)).toEqual([]);

  await page.goto("about:blank");
  await openPage(page, "#/run/platform?v=8&t=0.5");
  await drop(page, page.locator("body"), "birds.json", model);
  await expect(dialog).toContainText(/birds\.json.*for species/);
  await drop(page, dialog.getByText("New rows:"), "renamed.csv", NEW_ROWS.replace("bill_length", "beak"));
  await expect(dialog.getByRole("alert")).toContainText('lacks the column "bill_length_mm"');
  await drop(page, dialog.getByText("New rows:"), "new.csv", NEW_ROWS);
  await expect(dialog.getByRole("status")).toContainText("Predicted 2 rows of new.csv");
  await expect(dialog.getByRole("list", { name: "Warnings" })).toContainText("Atlantis");
  await drop(page, dialog, "model.json", model.slice(0, 500));
  await expect(dialog.getByRole("alert")).toContainText("model.json");
  await expect(dialog.getByRole("status")).toContainText("Earlier result");
  const [header, ...rows] = (await download(page, "Download the predictions"))
    .trim()
    .split(/\r?\n/)
    .map((line) => line.split(","));
  expect(rows.map((row) => row[header?.indexOf("prediction") ?? -1])).toEqual(["Gentoo", "Adelie"]);
  expect(rows.map((row) => row[header?.indexOf("phone") ?? -1])).toEqual(["+49 30 12340", "'=A1"]);
  expect(await axeFindings(page)).toEqual([]);
});

freshTest(
  "a workbook's sheet is trained on with a split by time, and another sheet is predicted for",
  async ({ page }) => {
    const workbook = "src/scenarios/boosting/commands/recorded/sales.xlsx";
    const fetched: string[] = [];
    page.context().on("request", (request) => fetched.push(request.url()));
    await openPage(page, "#/run/platform?v=8&t=0.5");
    await page.getByRole("button", { name: "Use your own data" }).click();
    const dialog = page.getByRole("dialog");
    const choice = (name: string): Locator => dialog.getByRole("combobox", { name, exact: true });
    await page.getByRole("button", { name: "Load the penguins sample" }).click();
    await expect(dialog.getByRole("status")).toContainText("Classification of species");
    expect(fetched.join()).not.toContain("optional.workbook");

    const dataTransfer = await page.evaluateHandle(
      (bytes) => {
        const transfer = new DataTransfer();
        transfer.items.add(new File([Uint8Array.from(bytes)], "sales.xlsx"));
        return transfer;
      },
      [...readFileSync(workbook)],
    );
    await dialog.dispatchEvent("drop", { dataTransfer });
    await expect(choice("Sheet")).toHaveValue("Sales & more");
    expect(fetched.join()).toContain("optional.workbook");
    await choice("Sheet").selectOption("Read me");
    await expect(dialog.getByRole("alert")).toContainText("Found no header");
    await choice("Sheet").selectOption("Sales & more");
    await choice("Target").selectOption("dept");
    // The sheet "New" lacks these columns.
    for (const column of ["at", "clock", "note", "paid"])
      await choice(`Type of ${column}`).selectOption("ignore");
    const notes = dialog.getByRole("list", { name: "Warnings and notes" });
    await expect(notes).toContainText("The rows are in the order of day");
    await choice("Split").selectOption("time");
    await expect(choice("Time column")).toHaveValue("day");
    await expect(notes).toContainText("the test rows at 2024-02-02");
    expect(await axeFindings(page)).toEqual([]);
    await page.getByRole("button", { name: "Train a model" }).click();
    await expect(dialog.getByRole("region", { name: "Warnings and notes" })).toContainText("split by day");

    await page.getByRole("button", { name: "Predict new rows" }).click();
    await dialog.getByLabel("CSV file with new rows").setInputFiles(workbook);
    await expect(dialog.getByRole("status")).toContainText("Predicted 40 rows");
    await choice("Sheet").selectOption("New");
    await expect(dialog.getByRole("status")).toContainText("Predicted 2 rows");
    await expect(dialog.getByRole("region", { name: "First rows" })).toContainText("07");

    const rows = "Sales\nSource:,till,\nday,paid,amount\n,-,EUR\n2024-01-05,TRUE,900\n2024-01-06,FALSE,950\n";
    const cents = { name: "cents.csv", mimeType: "text/csv", buffer: Buffer.from(rows) };
    await dialog.getByLabel("CSV file with new rows").setInputFiles(cents);
    await expect(dialog.getByRole("status")).toContainText("Predicted 2 rows of cents.csv");
    await expect(dialog.getByRole("list", { name: "Warnings" })).toContainText("amount lies far outside");
  },
);

test("the lines of the names and the data can be chosen, and each guess shows and can be undone", async ({
  page,
}) => {
  await openPage(page, "#/run/platform?v=8&t=0.5");
  await page.getByRole("button", { name: "Use your own data" }).click();
  const dialog = page.getByRole("dialog");
  const rows = Array.from(
    { length: 40 },
    (_, row) => `${(row * 7) % 40}.5,${row % 7},${(row * 21) % 120}\n`,
  ).join("");
  const file = (name: string, top: string) => ({
    name,
    mimeType: "text/csv",
    buffer: Buffer.from(top + rows),
  });
  const choose = async (name: string, header: string, data: string): Promise<void> => {
    const form = dialog.getByRole("form", { name: `Lines of ${name}` });
    await form.getByLabel("Names in line").fill(header);
    await form.getByLabel("Data from line").fill(data);
    await page.keyboard.press("Enter");
  };
  await dialog
    .getByLabel("CSV file", { exact: true })
    .setInputFiles(file("units.csv", "Sales\na,b,y\nkg,m,EUR\n"));
  await expect(dialog.getByRole("list", { name: "Warnings and notes" })).toContainText(
    "Skipped 1 line above",
  );
  await expect(dialog.getByLabel("Data from line")).toHaveValue("4");
  await choose("units.csv", "2", "3");
  await expect(dialog).toContainText("units.csv, 41 rows");
  await choose("units.csv", "2", "99");
  await expect(dialog.getByRole("alert")).toContainText("the file ends with line 43");
  await dialog.getByRole("button", { name: "Detect the lines" }).click();
  await expect(dialog).toContainText("units.csv, 40 rows");

  const logger = file("logger.csv", "a,b,y\n1,2,3,4,5\n");
  await dialog.getByLabel("CSV file", { exact: true }).setInputFiles(logger);
  await expect(dialog.getByRole("alert")).toContainText("line 2 has more cells");
  await choose("logger.csv", "1", "3");
  await expect(dialog).toContainText("logger.csv, 40 rows");
  await dialog.getByText("First lines of the file").click();
  await expect(dialog.getByText("1,2,3,4,5")).toBeVisible();
  await dialog.getByRole("combobox", { name: "Target" }).selectOption("y");
  expect(await axeFindings(page)).toEqual([]);
  await page.getByRole("button", { name: "Train a model" }).click();
  await page.getByRole("button", { name: "Predict new rows" }).click();
  await dialog.getByLabel("CSV file with new rows").setInputFiles(logger);
  await choose("logger.csv", "1", "3");
  await expect(dialog.getByRole("status")).toContainText("Predicted 40 rows");
});
