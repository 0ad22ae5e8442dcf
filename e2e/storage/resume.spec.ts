// Checkpoints that survive a reload, in the real worker and the browser's own storage.

import { randomBytes } from "node:crypto";
import { expect, type Page } from "playwright/test";
import { RESUME_DATABASE } from "../../src/worker/checkpoint-cache/slots.ts";
import { fillStorage } from "../helpers/fill-storage.ts";
import { inPage, openPage, readRun, waitForRun } from "../helpers/page.ts";
import { freshTest, test } from "../helpers/test.ts";

const LINK = "#/run/platform?v=8&t=9&do=2:kill:n3";

/** Runs `work`, the body of a function of the two stores, in a transaction. */
function inStores<T>(page: Page, work: string): Promise<T | undefined> {
  return page.evaluate(`(async () => {
    const done = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
    if (!(await indexedDB.databases()).some(({ name }) => name === "${RESUME_DATABASE}")) return undefined;
    const database = await done(indexedDB.open("${RESUME_DATABASE}"));
    const transaction = database.transaction(["entries", "states"], "readwrite");
    const [entries, states] = [transaction.objectStore("entries"), transaction.objectStore("states")];
    try { ${work} } finally { database.close(); }
  })()`);
}

async function listStored(page: Page): Promise<{ key: string; place: { nowUs: number } }[]> {
  return (await inStores(page, "return await done(entries.getAll())")) ?? [];
}

/** Checkpoints are spaced by work, so the last one may be a little before the pause. */
async function waitUntilSaved(page: Page, fromUs: number): Promise<void> {
  await expect.poll(async () => (await listStored(page)).at(-1)?.place.nowUs).toBeGreaterThanOrEqual(fromUs);
}

/** Sets `window.firstUs` to the time of the first frame, which is near the start in a replay. */
function recordFirstFrame(): void {
  let handle: Window["mabeam"];
  Object.defineProperty(window, "mabeam", {
    get: () => handle,
    set(value) {
      handle = value;
      handle.runStore.subscribe(({ assigns }) => {
        window.firstUs ??= assigns.run?.nowUs;
      });
    },
  });
}

async function readShown(page: Page) {
  const { hash } = await waitForRun(page, ({ hashAtUs }) => hashAtUs === 9_000_000);
  await expect(page.getByRole("main")).toContainText("n3");
  const rest = await inPage(
    page,
    "(({ run, timeline }) => [run.invariants, timeline.marks, [...timeline.density.counts]])(runStore.getState().assigns)",
  );
  return { hash, rest, isResumed: (await page.evaluate(() => window.firstUs)) > 6_000_000 };
}

test("a reload and a second tab resume a link, and a damaged checkpoint leads to a replay", async ({
  page,
  context,
}) => {
  await page.addInitScript(recordFirstFrame);
  await openPage(page, LINK);
  const replayed = await readShown(page);
  expect(replayed.isResumed).toBe(false);
  await waitUntilSaved(page, 7_000_000);
  const [{ key }] = await listStored(page);
  expect(key, "the key has the build").toMatch(/sim\.worker-[\w-]{8}\.js/);

  await page.reload();
  expect(await readShown(page)).toEqual({ ...replayed, isResumed: true });
  const other = await context.newPage();
  await other.addInitScript(recordFirstFrame);
  await openPage(other, LINK);
  expect(await readShown(other)).toEqual({ ...replayed, isResumed: true });
  await other.close();

  await inStores(
    page,
    `for (const id of await done(states.getAllKeys())) {
      const state = await done(states.get(id));
      state.bytes[state.bytes.length >> 1] ^= 1;
      await done(states.put(state, id));
    }`,
  );
  await page.reload();
  expect(await readShown(page)).toEqual(replayed);
});

test("a long landing run goes on after a reload, and starts afresh only without a checkpoint", async ({
  page,
}) => {
  await openPage(page, "");
  const { parameters } = await readRun(page);
  await inPage(page, 'session.transport({ kind: "speed", speed: Infinity })');
  await page.waitForFunction(() => window.mabeam.runStore.getState().assigns.run.nowUs > 31_000_000);
  await inPage(page, 'session.transport({ kind: "speed", speed: 0.1 })');
  const { nowUs } = await waitForRun(page, ({ speed }) => speed === 0.1);
  await page.reload();
  const resumed = await waitForRun(page, ({ playing }) => playing);
  expect(resumed.nowUs).toBeGreaterThanOrEqual(nowUs);
  expect(resumed.parameters).toEqual(parameters);

  await page.evaluate(
    (name) => new Promise((resolve) => indexedDB.deleteDatabase(name).addEventListener("success", resolve)),
    RESUME_DATABASE,
  );
  await page.reload();
  const fresh = await waitForRun(page, ({ playing }) => playing);
  expect(fresh.nowUs).toBeLessThan(30_000_000);
  expect(fresh.parameters).toEqual(parameters);
});

freshTest("saved work takes the space of the checkpoints of earlier visits", async ({ page }) => {
  await openPage(page, LINK);
  await waitUntilSaved(page, 7_000_000);
  await page.reload();
  await waitForRun(page, ({ nowUs }) => nowUs === 9_000_000);
  // Even without the files of rewinding, the table does not fit beside the database.
  await fillStorage(page, "indexeddb");

  // Random, because the browser compresses what it stores.
  const rows = Array.from({ length: 300 }, (_, row) => `${row},${randomBytes(600).toString("hex")}`);
  const dataTransfer = await page.evaluateHandle(
    (content) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([content], "big.csv"));
      return transfer;
    },
    ["x,y", ...rows].join("\n"),
  );
  await page.locator("body").dispatchEvent("drop", { dataTransfer });
  await expect.poll(() => listStored(page)).toEqual([]);
  await expect
    .poll(() => page.evaluate(() => dispatchEvent(new Event("beforeunload", { cancelable: true }))))
    .toBe(true);
  await page.reload();
  await expect(page.getByRole("dialog", { name: "Use your own data" })).toContainText("big.csv, 300 rows");
});
