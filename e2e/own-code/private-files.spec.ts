/** Tables and git-ignored files on the page: what leaves it, and how a run that lacks them gets them back. */

import { appendFileSync, cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, type Page } from "playwright/test";
import { diagnose, dropPath } from "../helpers/drop.ts";
import { chooseExport, chooseFromMenu } from "../helpers/menus.ts";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { openPaused } from "../helpers/virtual-time.ts";

const JOURNAL = /^Journal(?! with)/;
const WITH_PRIVATE = /^Journal with private files/;
const REPLAYED = /^Journal replayed to .*same/;
const START = "#/run/supervision-basics?v=8&t=0.1";
const MIDDLE = { x: 400, y: 300 };

async function download(page: Page, path: string, start: () => Promise<void>): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent("download"), start()]);
  await file.saveAs(path);
  return readFileSync(path, "utf8");
}

async function choose(page: Page, path: string, start: () => Promise<void>): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), start()]);
  await chooser.setFiles(path);
}

const openJournal = (page: Page, path: string): Promise<void> =>
  choose(page, path, () => chooseFromMenu(page, "Share", "Open a journal file"));

test("a journal embeds a table only on request, and opens with saved work or the file", async ({
  page,
  browser,
}, info) => {
  const [table, named, whole] = ["patients.csv", "named.json", "whole.json"].map((name) =>
    info.outputPath(name),
  ) as [string, string, string];
  const rows = Array.from(
    { length: 60 },
    (_, row) => `SECRET${row},${row % 7},${row % 7 > 3 ? "ill" : "well"}`,
  );
  writeFileSync(table, ["name,dose,state", ...rows].join("\n"));
  await openPaused(page, "#/run/platform?v=8&t=0.1");
  await dropPath(page, table, MIDDLE);
  await page.getByLabel("Target", { exact: true }).selectOption("state");
  await page.getByRole("button", { name: "Use in the open run" }).click();
  await expect(page).toHaveURL(/patients\.csv/);
  await waitForRun(page, ({ parameters, nowUs }) => parameters["data"] !== "" && nowUs > 0);

  expect(await download(page, named, () => chooseExport(page, JOURNAL))).not.toContain("SECRET");
  await expect(page.getByText(/It does not contain patients\.csv/)).toBeVisible();
  expect(await download(page, whole, () => chooseExport(page, WITH_PRIVATE))).toContain("SECRET");
  const replay = info.outputPath("replay.html");
  expect(await download(page, replay, () => chooseExport(page, /^Replay page/))).not.toContain("SECRET");

  await page.goto("about:blank");
  await openPaused(page, START);
  await openJournal(page, named);
  await expect(page.getByText(REPLAYED)).toBeVisible();

  const other = await browser.newPage();
  await openPage(other, START);
  await openJournal(other, named);
  await choose(other, table, () => other.getByRole("button", { name: "Choose the file…" }).click());
  await expect(other.getByText(REPLAYED)).toBeVisible();
  await other.close();
});

test("a git-ignored file is in no download or link, and the project's folder supplies it", async ({
  page,
  context,
  browser,
}, info) => {
  const folder = info.outputPath("store");
  cpSync("examples/shop", folder, { recursive: true });
  writeFileSync(join(folder, ".gitignore"), "*.secret.exs\n");
  appendFileSync(join(folder, "config/config.exs"), '\nimport_config "dev.secret.exs"\n');
  writeFileSync(join(folder, "config/dev.secret.exs"), 'import Config\nconfig :shop, token: "SECRET"\n');
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await openPaused(page, START);
  await dropPath(page, folder, MIDDLE);

  const [draft, journal] = [info.outputPath("store.ex"), info.outputPath("store.json")];
  await page.getByRole("region", { name: "Code" }).getByRole("button", { name: "More" }).click();
  const press = (role: "menuitem" | "button") => () => page.getByRole(role, { name: /^Download/ }).click();
  expect(await download(page, draft, press("menuitem"))).not.toContain("SECRET");
  expect(await download(page, draft, press("button"))).toContain("SECRET");

  await diagnose(page);
  const outcome = page.locator("main .topic-outcome");
  await expect(outcome).toContainText("have no supervisor");
  expect(await download(page, journal, () => chooseExport(page, WITH_PRIVATE))).toContain("SECRET");
  expect(await download(page, journal, () => chooseExport(page, JOURNAL))).not.toContain("SECRET");
  await chooseFromMenu(page, "Share", /^Copy link/);
  await expect(page.getByText(/^Link copied.*config\/dev\.secret\.exs/)).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  const carried = Buffer.from(/file=([\w-]+)/.exec(link)?.[1] ?? "", "base64url").toString();
  expect(carried).toContain("# ==> mix.exs <==");
  expect(carried).not.toContain("SECRET");

  await page.reload();
  await expect(outcome).toContainText("have no supervisor");
  await openJournal(page, journal);
  await page.getByRole("button", { name: "Run this code" }).click();
  await expect(page.getByText(REPLAYED)).toBeVisible();

  const other = await browser.newPage();
  await other.goto(link);
  await choose(other, folder, () =>
    other.getByRole("button", { name: "Choose the project's folder…" }).click(),
  );
  await other.getByRole("button", { name: "Run this code" }).click();
  await expect(other.locator("main .topic-outcome")).toContainText("have no supervisor");
  await other.close();
});
