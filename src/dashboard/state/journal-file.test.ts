/** Journal files as the page opens them. */

import { expect, test, vi } from "vitest";
import { openJournalFile, parseJournal } from "./journal-file.ts";
import { createUiStore } from "./ui-store.ts";

const journal = { journal: 1, engine: "3", scenario: "partition-3-2", seed: 9, inputs: [], untilUs: 1 };

async function open(file: Blob) {
  const uiStore = createUiStore();
  const importJournal = vi.fn((_text: string) => Promise.resolve());
  await openJournalFile(file, importJournal, uiStore);
  return {
    texts: importJournal.mock.calls.flat(),
    notices: uiStore.getState().notices.map(({ text }) => text),
  };
}

test("a journal of another engine opens, and gets no note before its hash is compared", async () => {
  const text = JSON.stringify(journal);
  expect(await open(new Blob([Buffer.from(`\uFEFF${text}`)]))).toEqual({
    texts: [text],
    notices: [],
  });
});

test("a journal that is not UTF-8 is refused", async () => {
  const opened = await open(new Blob([Buffer.from(JSON.stringify(journal), "utf16le")]));
  expect(opened).toEqual({ texts: [], notices: [expect.stringContaining("Save the file as UTF-8")] });
});

test("a refusal states the limit", async () => {
  expect(await open(new Blob([new Uint8Array(5_000_001)]))).toEqual({
    texts: [],
    notices: [expect.stringContaining("the limit is 5 MB")],
  });
  const parsed = parseJournal(JSON.stringify({ ...journal, inputs: Array.from({ length: 10_001 }) }));
  expect(parsed).toEqual({ ok: false, error: expect.stringContaining("the limit is 10000") });
});
