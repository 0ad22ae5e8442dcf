// Several tabs on one origin, with stand-ins for its locks and files. `e2e/storage/checkpoints.spec.ts` uses the real ones.

import { afterEach, expect, test, vi } from "vitest";
import { freeSpaceWith, writeText } from "#dashboard/state/storage/stored-text.ts";
import { fakeStorage } from "#testing/testkit/local-storage.ts";
import { CACHE_BYTES_MAX } from "./cache-file.ts";
import { OpfsFile } from "./opfs-file.ts";
import { freeCheckpointFiles, removeOrphans, SLOT_BYTES } from "./slots.ts";

afterEach(() => void vi.unstubAllGlobals());

function origin(quota = 1e10): Set<string> {
  const files = new Set<string>();
  const held = new Map<string, Promise<unknown>>();
  const request = async (name, { ifAvailable }, work) => {
    if (ifAvailable && held.has(name)) return work(null);
    while (held.has(name)) await held.get(name);
    held.set(
      name,
      Promise.resolve({})
        .then(work)
        .finally(() => held.delete(name)),
    );
    return held.get(name);
  };
  const handle = { truncate() {}, close() {} };
  const folder = {
    keys: () => [...files],
    removeEntry: async (name) => files.delete(name),
    getFileHandle: async (name) => files.add(name) && { createSyncAccessHandle: async () => handle },
  };
  const storage = {
    getDirectory: async () => ({ getDirectoryHandle: async () => folder }),
    estimate: async () => ({ quota, usage: files.size * SLOT_BYTES }),
  };
  vi.stubGlobal("navigator", { locks: { request }, storage });
  return files;
}

function openTab() {
  let nowMs = 0;
  const owner = { shrink: vi.fn(), fail: vi.fn(() => file.close()) };
  const file = new OpfsFile(owner, () => nowMs);
  /** Asks for all the space, until it has this many slots. */
  const growTo = (slots: number) =>
    vi.waitFor(
      () => {
        nowMs += 1_000;
        file.reserve(Math.min(CACHE_BYTES_MAX, (slots + 0.5) * SLOT_BYTES));
        expect(file.limitBytes).toBe(slots * SLOT_BYTES);
      },
      { interval: 1, timeout: 30_000 },
    );
  return { file, owner, growTo };
}

test("two tabs end up with half of the 512 MB each, and give all of it to saved work", async () => {
  const files = origin();
  const [first, second] = [openTab(), openTab()];
  await first.growTo(16);
  expect(first.file.limitBytes).toBeLessThanOrEqual(512e6);
  await second.growTo(8);
  expect([first.file.limitBytes, files.size]).toEqual([8 * SLOT_BYTES, 16]);
  expect(first.owner.shrink).toHaveBeenLastCalledWith(8 * SLOT_BYTES);

  const saved = await new Promise((resolve) => {
    const setItem = (_key: string, text: string): void => {
      if (files.size > 0) throw new DOMException("", "QuotaExceededError");
      resolve(text);
    };
    fakeStorage();
    vi.stubGlobal("localStorage", { setItem });
    freeSpaceWith(freeCheckpointFiles);
    writeText("draft", "older");
    writeText("draft", "newer");
  });
  freeSpaceWith(undefined);
  expect(saved).toBe("newer");
  for (const { owner } of [first, second]) expect(owner.fail).toHaveBeenCalledWith("yielded");
});

test("only the files of tabs that are gone are removed", async () => {
  const files = origin();
  const tab = openTab();
  await tab.growTo(1);
  files.add("9");
  await removeOrphans();
  expect([...files]).toEqual(expect.arrayContaining(["0"]));
  expect(files.has("9")).toBe(false);
  tab.file.close();
});

test("the last of the quota is left alone", async () => {
  const files = origin(90e6);
  const { file, owner } = openTab();
  file.reserve(1);
  await vi.waitFor(() => expect(owner.fail).toHaveBeenCalledWith("full"), { timeout: 30_000 });
  expect(files.size).toBe(0);
});
