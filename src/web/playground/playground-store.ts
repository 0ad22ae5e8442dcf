/**
 * The Playground's open file, and what is remembered of each file's last run. The texts are the editor's drafts.
 *
 * Invariants
 * - Code that is opened never replaces a draft with another text.
 * - A file starts by itself only with a text that has been run or that is the app's own, and with that run's entries.
 */

import { createStore } from "zustand/vanilla";
import { attachmentOf } from "../../host/attachments/reference.ts";
import type { UserCode } from "../../host/user-code.ts";
import { deleteDraft, draftStore, keepDraft } from "../editor/drafts.ts";
import { draftOfSession } from "../editor/session-code.ts";
import { uiStore } from "../state/hooks.ts";
import { showPlayground } from "../state/ui-store.ts";
import { fieldsOf, isText, storedRecord, validItems } from "../storage/stored-record.ts";
import { readText, writeText } from "../storage/stored-text.ts";
import { FIRST_EXAMPLE } from "./examples.ts";

export interface PlaygroundCode extends UserCode {
  /** Console entries, which run in order once the code has loaded. */
  readonly entries?: readonly string[];
  /** The app's own code runs at once. Any other is shown with its entries, and waits for Run. */
  readonly isTrusted?: boolean;
}

export interface LastRun {
  /** The reference of the run's code. */
  readonly code: string;
  /** The hash of the draft's text at that time. Empty while the file waits for its first Run. */
  readonly textHash: string;
  readonly entries: readonly string[];
  /** Entries of the run before, which the console offers to run again. */
  readonly earlier: readonly string[];
}

interface PlaygroundState {
  readonly open: string;
  /** Of the open file. */
  readonly lastRun: LastRun;
  /** Counts the files that were opened, also the same one again. */
  readonly openings: number;
}

const OPEN_KEY = "mabeam.playground.open";
const RUN_KEY = "mabeam.playground.run.";
const NOT_RUN: LastRun = { code: "", textHash: "", entries: [], earlier: [] };

function salvage(json: unknown): LastRun | undefined {
  const { code, textHash, entries, earlier } = fieldsOf(json);
  if (!isText(code) || !isText(textHash)) return undefined;
  return { code, textHash, entries: validItems(entries, isText), earlier: validItems(earlier, isText) };
}

const lastRunOf = (name: string): LastRun => storedRecord(RUN_KEY + name, salvage).read() ?? NOT_RUN;

export const hashOfText = (text: string): string => attachmentOf("", text).reference;

export const playgroundStore = createStore<PlaygroundState>(() => {
  const open = readText(OPEN_KEY) ?? "";
  return { open, lastRun: lastRunOf(open), openings: 0 };
});

/** Undefined on a first visit, and after the file was deleted. */
export function openDraftOf({ open }: PlaygroundState = playgroundStore.getState()): UserCode | undefined {
  const text = draftStore.getState().files[open];
  return text === undefined ? undefined : { fileName: open, text };
}

export function remember(change: Partial<LastRun>): void {
  const { open, lastRun: before } = playgroundStore.getState();
  const lastRun = { ...before, ...change };
  storedRecord(RUN_KEY + open, salvage).write(lastRun);
  playgroundStore.setState({ lastRun });
}

/** A link with the same code may bring other entries. The user's own are then offered to run again. */
export function rememberEntries(entries: readonly string[]): void {
  remember({ entries, earlier: entriesLeftOut(playgroundStore.getState().lastRun, entries) });
}

function choose(open: string): void {
  writeText(OPEN_KEY, open);
  playgroundStore.setState(({ openings }) => ({ open, lastRun: lastRunOf(open), openings: openings + 1 }));
}

/** Opens one of the editor's drafts. */
export function openFile(name: string): void {
  uiStore.getState().codeOffer?.decide(false);
  choose(name);
  showPlayground(uiStore, "draft");
}

export function openCode({ fileName, text, entries = [], isTrusted = false }: PlaygroundCode): void {
  openFile(keepDraft(fileName, text));
  const textHash = hashOfText(text);
  const { lastRun } = playgroundStore.getState();
  // Entries that still wait for their first Run may be a link's, so they are never offered as the user's.
  const earlier = lastRun.textHash === textHash ? entriesLeftOut(lastRun, entries) : lastRun.earlier;
  remember({ code: "", textHash: isTrusted ? textHash : "", entries, earlier });
}

export function openFirstExample(): void {
  openCode({ ...FIRST_EXAMPLE, isTrusted: true });
}

/** Removes a file together with its entries, and opens an example. Returns the function that undoes it. */
export function deleteFile({ fileName, text }: UserCode): () => void {
  const lastRun = lastRunOf(fileName);
  deleteDraft(fileName);
  storedRecord(RUN_KEY + fileName, salvage).remove();
  openFirstExample();
  return () => {
    openFile(keepDraft(fileName, text));
    remember(lastRun);
  };
}

/** What there is to run again after a new run that begins with `entries`. */
export function entriesLeftOut(before: LastRun, entries: readonly string[]): readonly string[] {
  const firstOther = before.entries.findIndex((text, index) => text !== entries[index]);
  return firstOther < 0 ? before.earlier : before.entries.slice(firstOther);
}

/** Opens the file of a run that a link, a reload or the editor has opened. Edits that were made since that run stay. */
export function followRun(code: string): void {
  if (openDraftOf() !== undefined && playgroundStore.getState().lastRun.code === code) return;
  const { fileName, text } = draftOfSession(code);
  const known = Object.keys(draftStore.getState().files).find((name) => lastRunOf(name).code === code);
  choose(known ?? keepDraft(fileName, text));
  if (known === undefined) remember({ ...NOT_RUN, code, textHash: hashOfText(text) });
}

/** Whether the open file may run without a press of Run. */
export function startsByItself(): boolean {
  const draft = openDraftOf();
  return draft !== undefined && playgroundStore.getState().lastRun.textHash === hashOfText(draft.text);
}
