// A user's CSV file: dropped, corrected, trained on, compared, and asked for by a link.

import { readFileSync } from "node:fs";
import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { anotherUser, closeOthers } from "../helpers/other-users.ts";
import { test } from "../helpers/test.ts";
import { openPaused, pressToPlay, seek } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1440, height: 900 } });
test.afterEach(closeOthers);

const CSV = readFileSync("src/ml/learning/data/penguins.csv", "utf8")
  .replaceAll(",", ";")
  .replaceAll(".", ",")
  .replace("40,3", "broken")
  .replaceAll("Gentoo", "<b>Gentoo</b>");

test("a dropped table is corrected, learnt, compared and asked for by its link", { tag: "@gate" }, async ({
  page,
  browser,
}) => {
  await openPaused(page, "#/run/rate-limiting?v=8");
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], "birds.csv"));
    return transfer;
  }, CSV);
  await page.dispatchEvent("body", "drop", { dataTransfer });
  await page.getByLabel("Target", { exact: true }).selectOption("species");
  const preview = page.getByRole("region", { name: "Preview" });
  await expect(preview.getByRole("alert")).toContainText(
    'Line 4, column "bill_length_mm": "broken" is not a number',
  );
  await page.getByRole("button", { name: "Read text as missing" }).click();
  await page.getByRole("combobox", { name: "Type of year" }).selectOption("ignore");
  await expect(preview.getByRole("status")).toContainText(
    "Classification of species (3 classes) from 6 columns",
  );
  expect(await axeFindings(page)).toEqual([]);

  await pressToPlay(page.getByRole("button", { name: "Use in the open run" }));
  expect((await seek(page, 2.5)).parameters).toMatchObject({ target: "species" });
  await expect(page.getByRole("region", { name: "Predictions" })).toContainText("<b>Gentoo</b>");

  await expect(page.getByText(/linear\s[\d.]+%; majority\s43\.5%/).first()).toBeVisible();
  await page.keyboard.press("b");
  const compare = page.getByRole("main", { name: "Compare" });
  await compare.getByLabel("Change in B").selectOption({ label: "Initial learning rate" });
  await compare.getByLabel("Value in B").fill("0.1");
  await compare.getByRole("button", { name: "Compare", exact: true }).click();
  await expect(compare.getByText("Validation accuracy, mean of the agents")).toBeVisible();

  await expect(page).toHaveURL(/t=2\.5/);
  const link = page.url();
  expect(link).toMatch(/birds\.csv(@|%40)[0-9a-f]{32}/);
  expect(link).not.toContain("file=");
  await page.close();
  const other = await anotherUser(browser);
  await other.goto(link);
  const chooser = other.waitForEvent("filechooser");
  await other.getByRole("button", { name: "Choose the file…" }).click();
  await (await chooser).setFiles({ name: "renamed.csv", mimeType: "text/csv", buffer: Buffer.from(CSV) });
  await expect(other.getByRole("region", { name: "Predictions" })).toContainText("Adelie");
});
