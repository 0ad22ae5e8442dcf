/**
 * The Playground's open file, and what is remembered of each file's last run. The texts are the editor's drafts.
 *
 * Invariants
 * - Code that is opened never replaces a draft with another text.
 * - A file starts by itself only with a text that has been run or that is the app's own, and with that run's entries.
 */

import { createStore } from "zustand/vanilla";
import { attachmentOf } from "#worker/attachments/reference.ts";
import type { InputRecord } from "#worker/protocol.ts";
import type { UserCode } from "#worker/user-code.ts";
import { uiStore } from "../../state/hooks.ts";
import { upgradeLastRun } from "../../state/migrations/local-storage.ts";
import { recall, remember as rememberInTab } from "../../state/saved/tab.ts";
import { fieldsOf, isText, type StoredRecord, storedRecord } from "../../state/storage/stored-record.ts";
import { readText, writeText } from "../../state/storage/stored-text.ts";
import { addNotice, dismissNotice, showPlayground } from "../../state/ui-store.ts";
import { deleteDraft, draftStore, keepDraft } from "../editor/drafts.ts";
import { queuedAtStart } from "../editor/run-elixir.ts";
import { countOlderInputs, draftOfSession } from "../editor/session-code.ts";
import { withEditsOf } from "../notebook/cell-entries.ts";
import { NOTEBOOK_ENDING } from "../notebook/notebook-file.ts";
import { FIRST_EXAMPLE } from "./examples.ts";
import { entryTextsOf, type RecordedInput, readInputs, startsWith } from "./recorded-inputs.ts";

export interface PlaygroundCode extends UserCode {
  /** Console entries, which run in order once the code has loaded. */
  readonly entries?: readonly string[];
  /** In place of `entries`, those of a link's run, with its faults and its number of nodes. */
  readonly inputs?: readonly RecordedInput[];
  readonly nodes?: number | undefined;
  /** The app's own code runs at once. Any other is shown with its entries, and waits for Run. */
  readonly isTrusted?: boolean;
  /** The editor opens with this line in its middle. */
  readonly line?: number;
}

export interface LastRun {
  /** The reference of the run's code. */
  readonly code: string;
  /** The hash of the draft's text at that time. Empty while the file waits for its first Run. */
  readonly textHash: string;
  readonly nodes?: number | undefined;
  /** The run's inputs: its entries, and the actions between them. */
  readonly entries: readonly RecordedInput[];
  /** The inputs of the run before, which the console offers to run again until the user gives a new entry. */
  readonly earlier: readonly RecordedInput[];
}

interface PlaygroundState {
  readonly open: string;
  /** Of the open file. */
  readonly lastRun: LastRun;
  /** Counts the files that were opened, also the same one again. */
  readonly openings: number;
  readonly startLine?: number | undefined;
}

const OPEN_KEY = "mabeam.playground.open";
const RUN_KEY = "mabeam.playground.run.";
/** Under this name a tab remembers its file and the code that runs, which tells a reload from a link. */
const TAB_RUN = "playground";
const NOT_RUN: LastRun = { code: "", textHash: "", entries: [], earlier: [] };

function salvage(json: unknown): LastRun | undefined {
  const { code, textHash, nodes, entries, earlier } = fieldsOf(json);
  if (!isText(code) || !isText(textHash)) return undefined;
  return {
    code,
    textHash,
    ...(typeof nodes === "number" && { nodes }),
    entries: readInputs(entries),
    earlier: readInputs(earlier),
  };
}

const runRecord = (name: string): StoredRecord<LastRun> =>
  storedRecord(RUN_KEY + name, salvage, upgradeLastRun);
const lastRunOf = (name: string): LastRun => runRecord(name).read() ?? NOT_RUN;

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
  runRecord(open).write(lastRun);
  rememberInTab(TAB_RUN, `${open} ${lastRun.code}`);
  playgroundStore.setState({ lastRun });
}

/** A link with the same code may bring other entries. The user's own are then offered to run again. */
export function rememberEntries(entries: readonly RecordedInput[], nodes?: number): void {
  remember({ entries, nodes, earlier: entriesLeftOut(playgroundStore.getState().lastRun, entries) });
}

/** Ends the offer to run `earlier` again. The offer of a newer run stays. */
export function withdrawEarlier(earlier: readonly RecordedInput[]): void {
  if (earlier.length > 0 && playgroundStore.getState().lastRun.earlier === earlier) remember({ earlier: [] });
}

/** The text of the notice that is about the open file, if there is one. */
let fileNotice: string | undefined;

function dismissFileNotice(): void {
  const notice = uiStore.getState().notices.find(({ text }) => text === fileNotice);
  if (notice !== undefined) dismissNotice(uiStore, notice.id);
}

function choose(open: string, startLine?: number): void {
  dismissFileNotice();
  writeText(OPEN_KEY, open);
  playgroundStore.setState(({ openings }) => ({
    open,
    startLine,
    lastRun: lastRunOf(open),
    openings: openings + 1,
  }));
}

/** Opens one of the editor's drafts. */
export function openFile(name: string, startLine?: number): void {
  uiStore.getState().codeOffer?.decide(false);
  choose(name, startLine);
  showPlayground(uiStore, "draft");
}

export function openCode({ fileName, text, nodes, isTrusted = false, ...given }: PlaygroundCode): void {
  const entries = given.inputs ?? queuedAtStart(given.entries ?? []);
  openFile(keepDraft(fileName, text), given.line);
  const textHash = hashOfText(text);
  const { lastRun } = playgroundStore.getState();
  // Entries that still wait for their first Run may be a link's, so they are never offered as the user's.
  const earlier = lastRun.textHash === textHash ? entriesLeftOut(lastRun, entries) : lastRun.earlier;
  remember({ code: "", textHash: isTrusted ? textHash : "", nodes, entries, earlier });
}

export function openFirstExample(): void {
  openCode({ ...FIRST_EXAMPLE, isTrusted: true });
}

/** Removes a file together with its entries, and opens an example. Returns the function that undoes it. */
export function deleteFile({ fileName, text }: UserCode): () => void {
  const lastRun = lastRunOf(fileName);
  deleteDraft(fileName);
  runRecord(fileName).remove();
  openFirstExample();
  return () => {
    openFile(keepDraft(fileName, text));
    remember(lastRun);
  };
}

/** The file gets a number if the name is taken. */
export function renameOpenFile({ fileName, text }: UserCode, name: string): void {
  const open = keepDraft(name, text);
  if (open === fileName) return;
  writeText(OPEN_KEY, open);
  playgroundStore.setState({ open });
  remember({});
  deleteDraft(fileName);
  runRecord(fileName).remove();
}

/** What there is to run again after a new run that begins with `entries`. */
export function entriesLeftOut(before: LastRun, entries: readonly RecordedInput[]): readonly RecordedInput[] {
  // A repetition that was cut short has given only a part of `earlier`.
  const isLeftOut = !startsWith(entries, before.entries) && !startsWith(before.earlier, before.entries);
  return isLeftOut ? before.entries : before.earlier;
}

/** The file that a run shows. A notebook's cells are edited without a new run, so its entries have their newest code. */
export function draftOfRun(code: string, inputs: readonly InputRecord[]): UserCode {
  const { fileName, text } = draftOfSession(code);
  const entries = NOTEBOOK_ENDING.test(fileName) ? entryTextsOf(inputs.slice(countOlderInputs(code))) : [];
  return { fileName, text: entries.length === 0 ? text : withEditsOf(entries, text) };
}

/**
 * Opens the file of a run that a link, a reload or the editor has opened. A tab that was already on this run keeps showing
 * its edits. Any other shows the code that runs, and the edits stay in their own file.
 */
export function followRun(code: string, inputs: readonly InputRecord[] = []): void {
  const isOfTab = (name: string): boolean => recall(TAB_RUN) === `${name} ${code}`;
  const { open, lastRun } = playgroundStore.getState();
  if (openDraftOf() !== undefined && lastRun.code === code && isOfTab(open)) return;
  const { fileName, text } = draftOfRun(code, inputs);
  const hasEdits = text !== draftOfSession(code).text;
  const { files } = draftStore.getState();
  const names = Object.keys(files).filter((name) => lastRunOf(name).code === code);
  const known =
    Object.keys(files).find(isOfTab) ??
    names.find((name) =>
      hasEdits ? files[name] === text : lastRunOf(name).textHash === hashOfText(files[name] ?? ""),
    );
  choose(known ?? keepDraft(fileName, text));
  // Another tab may have run an edit of this tab's file. Its entries are then offered to run again.
  const stored = playgroundStore.getState().lastRun;
  const earlier = known === undefined || stored.code === "" ? [] : stored.entries;
  remember(
    known !== undefined && stored.code === code
      ? {}
      : { code, textHash: hashOfText(text), entries: [], earlier },
  );
  const [edited] = names;
  if (known !== undefined || edited === undefined) return;
  fileNotice = `Your edits of this code are kept in ${edited}.`;
  addNotice(uiStore, "info", fileNotice, { label: "Open it", press: () => openFile(edited) });
}

/** Whether the open file may run without a press of Run. */
export function startsByItself(): boolean {
  const draft = openDraftOf();
  return draft !== undefined && playgroundStore.getState().lastRun.textHash === hashOfText(draft.text);
}
