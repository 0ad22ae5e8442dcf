// Branches, tables and models over a reload, in two tabs, and where storage is full, refused or damaged.

import { createHash, randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { expect, type Locator, type Page } from "playwright/test";
import { attachmentOf } from "../../src/worker/attachments/reference.ts";
import { axeFindings } from "../helpers/axe.ts";
import { inPage, openPage, readRun, waitForRun } from "../helpers/page.ts";
import { freshTest, test } from "../helpers/test.ts";
import { openPaused, pressToPlay, seek } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1280, height: 720 } });

const RUN = "#/run/partition-3-2?v=8&t=3&do=2:kill:n3";
const PENGUINS = readFileSync("src/ml/learning/data/penguins.csv", "utf8");

const list = (page: Page): Locator => page.getByRole("dialog", { name: "Saved work" });
const rows = (page: Page): Locator => list(page).getByRole("group");
const dataDialog = (page: Page): Locator => page.getByRole("dialog", { name: "Use your own data" });

async function openList(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByRole("menuitem", { name: /^Saved work/ }).click();
  await expect(list(page)).toContainText("stay on this device");
}

async function remove(row: Locator): Promise<void> {
  await row.getByRole("button", { name: "Delete" }).click();
  await row.getByRole("button", { name: "Confirm delete" }).click();
  await expect(row).toHaveCount(0);
}

async function expectBranches(page: Page, names: readonly string[]): Promise<void> {
  const expression = `(({ run, timeline }) => run?.seekPercent === null &&
    timeline?.branchOrder.map((id) => timeline.branches[id].name))(runStore.getState().assigns)`;
  await expect.poll(() => inPage(page, expression).catch(() => undefined)).toEqual(names);
}

async function fork(page: Page, name: string): Promise<void> {
  await page.evaluate((given) => window.mabeam?.session.transport({ kind: "fork", name: given }), name);
  await expect(page.getByRole("button", { name: `Branch: ${name},` })).toBeVisible();
}

/** Whether the browser would ask before leaving. */
function wouldWarn(page: Page): Promise<boolean> {
  return page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));
}

async function reloadWhenSaved(page: Page): Promise<void> {
  await expect.poll(() => wouldWarn(page)).toBe(false);
  await page.reload();
}

/** Runs statements with the stores `items` and `files`, and resolves to the numbers of their records. */
function inDatabase(page: Page, statements = ""): Promise<readonly number[]> {
  return page.evaluate(`new Promise((resolve) => {
    indexedDB.open("mabeam").onsuccess = ({ target: { result: database } }) => {
      const transaction = database.transaction(["items", "files"], "readwrite");
      const [items, files] = [transaction.objectStore("items"), transaction.objectStore("files")];
      ${statements};
      const counts = [items.count(), files.count()];
      transaction.oncomplete = () => (database.close(), resolve(counts.map(({ result }) => result)));
    };
  })`);
}

async function drop(target: Locator, name: string, text: string): Promise<void> {
  const dataTransfer = await target.page().evaluateHandle(
    (file) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([file.text], file.name));
      return transfer;
    },
    { name, text },
  );
  await target.dispatchEvent("drop", { dataTransfer });
}

test("branches come back after a reload and after Back, and a duplicated tab keeps its own", {
  tag: "@gate",
}, async ({ page, context }) => {
  await openPaused(page, RUN);
  const main = await seek(page, 3);
  await seek(page, 1);
  await page.evaluate(() => window.mabeam?.session.act({ kind: "crash_node", target: "n1" }));
  const before = await seek(page, 2.5);
  const names = ["main", expect.stringContaining("n1")];
  await expectBranches(page, names);
  await reloadWhenSaved(page);
  await expectBranches(page, names);
  await waitForRun(page, ({ nowUs, hash }) => nowUs === before.nowUs && hash === before.hash);

  await page.evaluate(() => window.mabeam?.session.openRun({ scenario: "supervision-basics" }));
  await expect(page).toHaveURL(/supervision-basics/);
  await page.reload();
  await expectBranches(page, ["main"]);
  await page.goBack();
  await expectBranches(page, names);
  await page.getByRole("button", { name: /^Branch: / }).click();
  await expect(page.getByText("Branches are saved only in this browser")).toBeVisible();
  await page.getByRole("button", { name: /^main/ }).click();
  expect((await seek(page, 3)).hash).toBe(main.hash);
  await page.keyboard.press("Escape");

  // The notice about a damaged record leads to the list, and opening the run from there leaves the course.
  await page.evaluate(() => localStorage.setItem("mabeam.course", "{"));
  await page.getByRole("banner").getByRole("button", { name: "Course", exact: true }).click();
  await page.getByRole("log", { name: "Notices" }).getByRole("button", { name: "Saved work" }).click();
  // The branch was saved automatically, which does not ask for persistent storage.
  await expect(list(page)).toContainText("The browser may delete saved work");
  await list(page).getByRole("button", { name: "Close" }).click();
  await page.getByRole("banner").getByRole("button", { name: "Share", exact: true }).click();
  await page.getByRole("menuitem", { name: /^Saved work/ }).click();
  await remove(rows(page).filter({ hasText: "Chapter progress" }));
  await rows(page).getByRole("button", { name: "Open" }).click();
  await expect(page.getByRole("button", { name: /^Branch: main/ })).toBeVisible();

  // A duplicate has the address, the history's state and the session storage of its original.
  await expect(page).toHaveURL(/t=3.*kill:n3/);
  const copied = await page.evaluate(() => ({ state: history.state, stored: { ...sessionStorage } }));
  const twin = await context.newPage();
  await twin.addInitScript(({ state, stored }) => {
    if (sessionStorage.length > 0) return;
    Object.assign(sessionStorage, stored);
    history.replaceState(state, "");
  }, copied);
  await openPaused(twin, page.url());
  await expectBranches(twin, names);
  await fork(page, "first tab");
  await fork(twin, "second tab");
  for (const tab of [page, twin]) await reloadWhenSaved(tab);
  await expectBranches(page, [...names, "first tab"]);
  await expectBranches(twin, [...names, "second tab"]);

  await openList(twin);
  await expect(rows(twin)).toHaveCount(2);
  expect(await axeFindings(twin)).toEqual([]);
  await list(twin).getByRole("button", { name: "Delete all" }).click();
  await list(twin).getByRole("button", { name: "Delete all 2 items" }).click();
  await expect(list(twin)).toContainText("No run, table or model is saved");
  await reloadWhenSaved(page);
  await expectBranches(page, ["main"]);
});

test("a table, its model, the report and new rows come back, also in a new tab, until they are deleted", {
  tag: "@gate",
}, async ({ page, context }) => {
  await openPaused(page, "#/run/platform?v=8&t=0.1");
  await page.evaluate("void (navigator.storage.persist = async () => false)");
  await drop(page.locator("body"), "birds.csv", PENGUINS);
  const dialog = dataDialog(page);
  await dialog.getByLabel("Target", { exact: true }).selectOption("species");
  await dialog.getByRole("combobox", { name: "Type of year" }).selectOption("ignore");
  await expect(dialog.getByRole("status")).toContainText("from 6 columns");
  await expect(dialog).toContainText("saved only in this browser, which may delete them.");
  await dialog.getByRole("button", { name: "Saved work" }).click();
  await expect(list(page)).toContainText("The browser has refused persistent storage");
  await list(page).getByRole("button", { name: "Ask again" }).click();
  await expect(list(page)).toContainText("Your request was refused.");
  await list(page).getByRole("button", { name: "Close" }).click();
  await dialog.getByRole("button", { name: "Train a model" }).click();
  // The matrix is drawn once its container has been measured.
  await expect(dialog.getByRole("region", { name: "Confusion matrix" })).toContainText("Adelie predicted as");
  const report = await dialog.getByRole("tabpanel").textContent();
  await dialog.getByRole("tab", { name: "3. Predict" }).click();
  await drop(dialog.getByText("New rows:"), "new.csv", PENGUINS.split("\n").slice(0, 4).join("\n"));
  await expect(dialog.getByRole("status")).toContainText("Predicted 3 rows of new.csv");
  const predictions = await dialog.getByRole("tabpanel").textContent();

  await reloadWhenSaved(page);
  await expect(dialog.getByRole("tabpanel")).toHaveText(predictions ?? "");
  await dialog.getByRole("tab", { name: "2. Model" }).click();
  await expect(dialog.getByRole("tabpanel")).toHaveText(report ?? "");
  await dialog.getByRole("tab", { name: "1. Data" }).click();
  await expect(dialog.getByRole("status")).toContainText("species (3 classes) from 6 columns");
  await pressToPlay(dialog.getByRole("button", { name: "Use in the open run" }));
  await expect(page).toHaveURL(/birds\.csv/);
  const link = page.url();
  await page.close();

  const next = await context.newPage();
  await openPaused(next, link);
  expect((await readRun(next))?.parameters["data"]).toMatch(/^birds\.csv@/);
  await next.keyboard.press("Control+k");
  await next.getByRole("combobox", { name: "Command" }).fill("saved work");
  await next.getByRole("option", { name: /Saved work/ }).click();
  await expect(rows(next)).toHaveCount(3);
  const model = list(next).getByRole("group", { name: "Model trained on birds.csv" });
  await model.getByRole("button", { name: "Open" }).click();
  await expect(dataDialog(next).getByRole("tabpanel")).toHaveText(report ?? "");
  await dataDialog(next).getByRole("button", { name: "Saved work" }).click();
  await remove(model);
  await remove(list(next).getByRole("group", { name: "new.csv" }));
  await expect.poll(async () => (await inDatabase(next))[1], "the table's file").toBe(1);
  await remove(list(next).getByRole("group", { name: "birds.csv" }));
  await expect.poll(() => inDatabase(next)).toEqual([0, 0]);
  await next.reload();
  await expect(next.getByRole("button", { name: "Choose the file…" })).toBeVisible();
});

test("a table that is not UTF-8 asks for its encoding, and so do rows that an earlier release saved", async ({
  page,
}) => {
  const lines = Array.from(
    { length: 60 },
    (_, row) => `${row % 2 ? "Москва;да" : "Казань;нет"};${row % 7},5`,
  );
  // Windows-1251 has the letters from А to я in Unicode's order.
  const bytes = Array.from(["город;ответ;вес", ...lines].join("\n"), (letter) =>
    letter < "А" ? letter.charCodeAt(0) : letter.charCodeAt(0) - 0x350,
  );
  const file = { name: "ru.csv", mimeType: "text/csv", buffer: Buffer.from(bytes) };
  const dialog = dataDialog(page);
  const chooseEncoding = async (): Promise<void> => {
    await expect(dialog.getByRole("alert")).toContainText(/ru\.csv: line 1: .*CSV UTF-8/);
    await dialog.getByRole("combobox", { name: "Encoding" }).selectOption("windows-1251");
  };
  const expectPredictions = (): Promise<void> =>
    expect(dialog.getByRole("region", { name: "First rows" })).toContainText("Москва");
  await openPaused(page, "#/run/platform?v=8&t=0.1");
  await page.getByRole("button", { name: "Use your own data" }).click();
  await dialog.getByLabel("CSV file", { exact: true }).setInputFiles(file);
  await chooseEncoding();
  await dialog.getByLabel("Target", { exact: true }).selectOption("ответ");
  await dialog.getByRole("button", { name: "Train a model" }).click();
  await dialog.getByRole("button", { name: "Predict new rows" }).click();
  await dialog.getByLabel("CSV file with new rows").setInputFiles(file);
  await chooseEncoding();
  await expectPredictions();
  await reloadWhenSaved(page);
  await expectPredictions();

  // Earlier releases saved the bytes without an encoding.
  const hash = (content: string | Buffer): string =>
    createHash("sha256").update(content).digest("hex").slice(0, 32);
  const checksum = hash(JSON.stringify([[`rows@${hash(file.buffer)}`], {}]));
  const forget = `items.openCursor().onsuccess = ({ target: { result: cursor } }) => {
    if (cursor?.value.kind === "rows") cursor.update({ ...cursor.value, data: {}, checksum: "${checksum}" });
    cursor?.continue();
  }`;
  const counts = await inDatabase(page, forget);
  for (const _visit of ["first", "second"]) {
    await reloadWhenSaved(page);
    await expect(dialog.getByRole("alert")).toContainText("CSV UTF-8");
  }
  expect(await inDatabase(page)).toEqual(counts);
  expect(await axeFindings(page)).toEqual([]);
  await chooseEncoding();
  await expectPredictions();
});

freshTest("with full storage the page warns until the table fits", async ({ page, context, baseURL }) => {
  const devtools = await context.newCDPSession(page);
  const origin = new URL(baseURL ?? "").origin;
  await devtools.send("Storage.overrideQuotaForOrigin", { origin, quotaSize: 300_000 });
  await openPaused(page, "#/run/platform?v=8&t=0.1");
  // Random, because the browser compresses what it stores.
  const lines = Array.from({ length: 600 }, (_, row) => `${row},${randomBytes(600).toString("hex")}`);
  await drop(page.locator("body"), "big.csv", ["x,y", ...lines].join("\n"));
  await expect(dataDialog(page).getByRole("alert").first()).toContainText("storage for this site is full");
  const asked = page.waitForEvent("dialog");
  await dataDialog(page).getByRole("button", { name: "Saved work" }).click();
  await page.close({ runBeforeUnload: true });
  expect((await asked).type()).toBe("beforeunload");
  await (await asked).dismiss();
  await expect(rows(page)).toContainText("big.csv Not saved");

  await devtools.send("Storage.overrideQuotaForOrigin", { origin });
  await list(page).getByRole("button", { name: "Try again" }).click();
  await expect(list(page).getByRole("status")).toHaveText("Everything is saved now.");
  await expect(page.getByText("is full")).toHaveCount(0);
  await reloadWhenSaved(page);
  await expect(dataDialog(page)).toContainText("big.csv, 600 rows");
});

test("where storage is refused, the page warns only while it has work to lose, and Back still works", async ({
  page,
}) => {
  await page.addInitScript(() => {
    IDBFactory.prototype.open = () => {
      throw new DOMException("denied", "SecurityError");
    };
  });
  await openPaused(page, RUN);
  await seek(page, 2.5);
  expect(await wouldWarn(page)).toBe(false);
  await fork(page, "mine");
  const notices = page.getByRole("log", { name: "Notices" });
  await expect(notices).toContainText(
    "The browser refuses storage for this site. Some of your work is not saved",
  );
  await expect(page).toHaveURL(/t=2\.5/);
  await page.evaluate(() => window.mabeam?.session.openRun({ scenario: "supervision-basics" }));
  await expect(page).toHaveURL(/supervision-basics/);
  expect(await wouldWarn(page)).toBe(true);
  await page.goBack();
  await expectBranches(page, ["main", "mine"]);
  expect(await wouldWarn(page)).toBe(true);
  await notices.getByRole("button", { name: "Saved work" }).click();
  await remove(rows(page));
  expect(await wouldWarn(page)).toBe(false);
});

test("playing writes nothing, saved code needs approval in a new tab, and damaged records fail alone", async ({
  page,
  context,
}) => {
  const text = readFileSync("examples/gen-server.ts", "utf8");
  const reference = attachmentOf("gen-server.ts", text).reference;
  const approve = (tab: Page): Promise<void> => tab.getByRole("button", { name: "Run this code" }).click();
  await openPage(page, "#/run/supervision-basics?v=8&t=0.1");
  await page.goto(
    `./#/run/counter?t=1&set=code:${reference}&file=${Buffer.from(text).toString("base64url")}`,
  );
  await approve(page);
  await waitForRun(page, ({ scenario, nowUs }) => scenario === "counter" && nowUs === 1_000_000);
  await fork(page, "mine");
  await expect.poll(() => wouldWarn(page)).toBe(false);
  await page.evaluate(`{
    const { put } = IDBObjectStore.prototype;
    window.writes = 0;
    IDBObjectStore.prototype.put = function (...given) { writes++; return put.apply(this, given); };
  }`);
  await page.evaluate(() => window.mabeam?.session.goOn(2_000_000, false));
  await waitForRun(page, ({ nowUs, playing }) => nowUs === 2_000_000 && !playing);
  expect(await page.evaluate("writes"), "playing writes only where it starts and stops").toBeLessThanOrEqual(
    2,
  );
  const damaged = `items.put({ key: "a", tab: "", files: 7 }); items.put({ key: "b", tab: "", version: 2 })`;
  await inDatabase(page, damaged);
  await page.close();

  const next = await context.newPage();
  await openPage(next, "#/run/supervision-basics?v=8&t=0.1");
  await openList(next);
  await expect(rows(next)).toHaveText([/^Counter.*2 branches/, /It is damaged/, /A newer version/]);
  await remove(rows(next).filter({ hasText: "damaged" }));
  await rows(next).getByRole("button", { name: "Open" }).click();
  await expect(next.getByRole("button", { name: "Run this code" })).toBeVisible();
  expect((await readRun(next))?.scenario).toBe("supervision-basics");
  await approve(next);
  await expectBranches(next, ["main", "mine"]);
  expect(await inDatabase(next), "the closed tab's record is moved, not copied").toEqual([2, 0]);
});

test("a run that another tab has saved again since it was listed opens with its newest branch", async ({
  page,
  context,
}) => {
  const other = await context.newPage();
  await openPaused(other, RUN);
  await fork(other, "listed");
  await openPaused(page, "#/run/bottleneck?v=8");
  await openList(page);
  await expect(rows(page)).toHaveCount(1);
  await fork(other, "later");
  await expect.poll(() => wouldWarn(other)).toBe(false);
  await other.close();
  await rows(page).getByRole("button", { name: "Open" }).click();
  await expectBranches(page, ["main", "listed", "later"]);
});
