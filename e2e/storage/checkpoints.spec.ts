// Checkpoints on disk in the real worker: rewinding, clean-up, two tabs, and storage that is refused, damaged or needed.

import { randomBytes } from "node:crypto";
import { expect, type Page, test } from "playwright/test";
import type { DiskRecording } from "../../src/analysis/timeline/checkpoint-cache.ts";
import { lockOf, SLOTS } from "../../src/worker/checkpoint-cache/slots.ts";
import { fillStorage } from "../helpers/fill-storage.ts";
import { openPopover } from "../helpers/menus.ts";
import { inPage } from "../helpers/page.ts";
import { openPaused, seek } from "../helpers/virtual-time.ts";

const RUN = "#/run/learning-cluster?t=0.1";

function diskOf(page: Page): Promise<DiskRecording | undefined> {
  return inPage(page, "runStore.getState().assigns.timeline?.recording.disk");
}

function filesOf(page: Page): Promise<number> {
  return page.evaluate(async () => {
    const root = await navigator.storage.getDirectory();
    const folder = await root.getDirectoryHandle("checkpoints", { create: true });
    return (await Array.fromAsync(folder.keys())).length;
  });
}

function unlockedFilesOf(page: Page): Promise<string[]> {
  return page.evaluate(async (prefix) => {
    const folder = await (await navigator.storage.getDirectory()).getDirectoryHandle("checkpoints");
    const { held } = await navigator.locks.query();
    const slots = await Array.fromAsync(folder.keys());
    return slots.filter((slot) => !held.some(({ name }) => name === prefix + slot));
  }, lockOf(""));
}

/** Runs on until the cache is as wanted. Checkpoints are spaced by work, so that takes longer on a fast machine. */
async function runUntil(page: Page, isDone: (disk: DiskRecording) => boolean): Promise<number> {
  for (
    let second = 1 + Math.floor(await inPage<number>(page, "runStore.getState().assigns.run.nowUs / 1e6"));
    ;
    second++
  ) {
    await seek(page, second);
    const disk = await diskOf(page);
    if (disk !== undefined && isDone(disk)) return second;
  }
}

const hasSome = ({ checkpoints }: DiskRecording): boolean => checkpoints >= 3;

test("rewinding reads the disk, goes on when that is damaged, and a closed tab's file is removed", async ({
  page,
  context,
}) => {
  await openPaused(page, RUN);
  const second = await runUntil(page, hasSome);
  const { hash } = await seek(page, second + 1);
  await seek(page, 0.01);
  expect((await seek(page, second + 1)).hash).toBe(hash);
  expect((await diskOf(page))?.problem).toBeNull();

  const other = await context.newPage();
  await openPaused(other, RUN);
  await runUntil(other, hasSome);
  expect(await filesOf(page)).toBe(2);
  for (const worker of other.workers())
    await worker.evaluate("FileSystemSyncAccessHandle.prototype.read = (into) => into.fill(7).length, 0");
  for (let tenth = 1; (await diskOf(other))?.problem !== "damaged"; tenth += 2) await seek(other, tenth / 10);
  expect((await seek(other, second + 1)).hash).toBe(hash);
  await expect.poll(() => filesOf(page)).toBe(1);

  // The reloaded tab may take over the closed one's slot, so a crashed tab's file lies in the last slot too.
  await page.close();
  await other.evaluate(async (slot) => {
    const folder = await (await navigator.storage.getDirectory()).getDirectoryHandle("checkpoints");
    await folder.getFileHandle(slot, { create: true });
  }, SLOTS.at(-1));
  await other.reload();
  await expect.poll(() => unlockedFilesOf(other)).toEqual([]);
});

test("a tab waits for a slot that other tabs hold, and says when storage is refused", async ({ page }) => {
  await openPaused(page, RUN);
  await page.evaluate((locks) => {
    const asked = new Promise((resolve) => {
      Object.assign(window, {
        channel: Object.assign(new BroadcastChannel("mabeam.checkpoints"), { onmessage: resolve }),
      });
    });
    for (const lock of locks) void navigator.locks.request(lock, () => asked);
  }, SLOTS.map(lockOf));
  await runUntil(page, hasSome);

  for (const worker of page.workers())
    await worker.evaluate(
      "navigator.storage.getDirectory = () => Promise.reject(new DOMException('', 'SecurityError')), 0",
    );
  await openPaused(page, `${RUN}&seed=2`);
  await runUntil(page, ({ problem }) => problem === "refused");
  await expect(await openPopover(page, "Run details")).toContainText(
    "None are on disk, because the browser refuses storage.",
  );
});

const FIRST_REMOVAL_FAILS = `((prototype, original) => {
  prototype.removeEntry = () => {
    prototype.removeEntry = original;
    return Promise.reject(new DOMException("", "NoModificationAllowedError"));
  };
})(FileSystemDirectoryHandle.prototype, FileSystemDirectoryHandle.prototype.removeEntry)`;

test("saved work takes the space of every tab's checkpoints", async ({ page, context }) => {
  const other = await context.newPage();
  await openPaused(other, RUN);
  await runUntil(other, hasSome);
  await openPaused(page, "#/run/platform?v=8&t=0.1");
  await fillStorage(page, "all");

  // A file that has only just been closed cannot always be removed at once.
  for (const realm of [page, ...other.workers()]) await realm.evaluate(FIRST_REMOVAL_FAILS);

  // Random, because the browser compresses what it stores.
  const text = [
    "x,y",
    ...Array.from({ length: 300 }, (_, row) => `${row},${randomBytes(600).toString("hex")}`),
  ].join("\n");
  const dataTransfer = await page.evaluateHandle((content) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([content], "big.csv"));
    return transfer;
  }, text);
  await page.locator("body").dispatchEvent("drop", { dataTransfer });
  await expect
    .poll(() => seek(other, 1).then(() => diskOf(other)))
    .toMatchObject({ problem: "yielded", bytes: 0 });
  await expect
    .poll(() => page.evaluate(() => dispatchEvent(new Event("beforeunload", { cancelable: true }))))
    .toBe(true);
  await page.reload();
  await expect(page.getByRole("dialog", { name: "Use your own data" })).toContainText("big.csv, 300 rows");
});
