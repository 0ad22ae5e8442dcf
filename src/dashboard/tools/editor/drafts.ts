/**
 * The editor's files: the templates, and the user's drafts, which are saved in this browser on every change.
 *
 * Invariant: a tab never erases a text that it has not shown. It takes over other tabs' changes, and keeps a copy of one that it has missed.
 */

import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import { decodeBytes } from "#beam/base/index.ts";
import { fileNameOf } from "#beam/world/attachments.ts";
import { storedBytes } from "#worker/attachments/store.ts";
import { exampleProject } from "#worker/diagnosis/examples.ts";
import { EXAMPLE_PROJECTS } from "#worker/user-code.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import { recall, remember } from "../../state/saved/tab.ts";
import {
  followOtherTabs,
  keysWith,
  markSeen,
  readText,
  readUnseenText,
  removeText,
  unsavedStore,
  writeText,
} from "../../state/storage/stored-text.ts";
import { addNotice } from "../../state/ui-store.ts";
import type { Mark } from "./error-places.ts";
import { EXTENSIONS, type Language, languageOf } from "./languages.ts";

const SOURCES = import.meta.glob<string>(
  [
    "../../../../examples/*.{ts,py,ex,exs}",
    "../../../../examples/agents/*.{ts,ex}",
    "!**/agents/*-repaired.*",
  ],
  {
    query: "?raw",
    import: "default",
    eager: true,
  },
);

export const TEMPLATE_TITLES: Readonly<Record<string, string>> = {
  "gen-server.ts": "GenServer",
  "supervision-tree.ts": "Supervision tree",
  "voting-policy.ts": "Agent with a voting policy",
  "own-variable.ts": "Agents tune a variable (cache TTL)",
  "traders.ts": "Your own agents: traders",
  "own-agent.ts": "A behaviour for the learning agents",
  "own-service.ts": "Your own service",
  "request-service.ts": "A service under a surge",
  "own-interests.ts": "Agents with two interests",
  "objective.ts": "Objective with a search space",
  "invariant.ts": "Invariant",
  "protocol-bug.ts": "Protocol with a bug",
  "supervised-app.ex": "Supervised application",
  "example-shop.ex": "Mix project with OTP debts",
  "example-shop-repaired.ex": "The same project, repaired",
  "example-singleton.ex": "Cluster singleton with a bug",
  "example-singleton-repaired.ex": "The same singleton, repaired",
  "replicated-app.ex": "Replicated counter with a bug",
  "traders.ex": "Your own agents: traders, in Elixir",
  "average.ex": "Your own agents: an average",
  "contract-net.ex": "Your own agents: contract net",
  "ring-election.ex": "Your own agents: ring election",
  "epidemic.ex": "Your own agents: epidemic on a network",
  "autoscaler.ex": "Your own agents: an autoscaler",
  "job-queue.ex": "A job queue with its own fault",
  "tuned-cache.ex": "Agents tune a GenServer",
  "request-service.ex": "A service under a surge, in Elixir",
  "voting-policy.ex": "Voting policy in Elixir",
  "race_test.exs": "ExUnit test with a race",
  "voting-policy.py": "Voting policy in Python",
  "objective.py": "Objective in Python",
  "failing-objective.py": "Objective that fails",
};

const FIRST_FILE = "gen-server.ts";
/** With a number and an extension, a name fits into a reference. */
const STEM_LENGTH_MAX = 70;
/** One key for each file, so that two tabs can conflict only in the same file. */
const DRAFT_KEY = "mabeam.code.draft.";
const OPEN_KEY = "mabeam.code.open";

interface Drafts {
  readonly open: string;
  /** Texts by file name. */
  readonly files: Readonly<Record<string, string>>;
  /** Set until the editor has started the open draft. */
  readonly isRunRequested?: boolean;
  /** The code of the run beside which the draft was opened. Otherwise a lab's run is shown with the lab's draft. */
  readonly openedBeside?: string | undefined;
  /** A line to show and mark, while the draft has this text. */
  readonly finding?: (Mark & { readonly text: string }) | undefined;
}

const PROJECTS = EXAMPLE_PROJECTS.map(exampleProject);

export function templateOf(fileName: string): string | undefined {
  if (!Object.hasOwn(TEMPLATE_TITLES, fileName)) return undefined;
  return (
    SOURCES[`../../../../examples/${fileName}`] ??
    SOURCES[`../../../../examples/agents/${fileName}`] ??
    PROJECTS.find((one) => one.fileName === fileName)?.text
  );
}

/** The caller must put these texts into the store, because they count as seen. */
function takeStoredFiles(): Drafts["files"] {
  const entries = keysWith(DRAFT_KEY).map((key) => {
    markSeen(key);
    return [key.slice(DRAFT_KEY.length), readText(key) ?? ""];
  });
  return Object.fromEntries(entries);
}

export const draftStore = createStore<Drafts>(() => {
  const templates = Object.keys(TEMPLATE_TITLES).map((name) => [name, templateOf(name) ?? ""] as const);
  const files = { ...Object.fromEntries(templates), ...takeStoredFiles() };
  return { files, open: Object.keys(files).find((name) => name === readText(OPEN_KEY)) ?? FIRST_FILE };
});

// A file that another tab has deleted may be open here, so it stays until a reload. An edit saves it again.
followOtherTabs(DRAFT_KEY, () =>
  draftStore.setState(({ files }) => ({ files: { ...files, ...takeStoredFiles() } })),
);

/** The draft that was open when the user left each language. */
const leftAt = new Map<Language, string>();

/** Opens the draft of that language which was open last, or else its first template. */
export function openLanguage(language: Language): void {
  const { open, files } = draftStore.getState();
  const names = [open, leftAt.get(language) ?? open, ...Object.keys(files)];
  openDraft(names.find((name) => Object.hasOwn(files, name) && languageOf(name) === language) ?? open);
}

export function openDraft(fileName: string): void {
  const { open } = draftStore.getState();
  leftAt.set(languageOf(open), open);
  writeText(OPEN_KEY, fileName);
  draftStore.setState({ open: fileName, openedBeside: runStore.getState().code });
}

/** Opens a draft, which the editor then runs as if Run had been pressed. */
export function requestRun(fileName: string): void {
  openDraft(fileName);
  draftStore.setState({ isRunRequested: true });
}

// A request that still waits for the editor belongs to the run in which it was made.
runStore.subscribe((now, before) => {
  if (now.runsAsked !== before.runsAsked && draftStore.getState().isRunRequested)
    draftStore.setState({ isRunRequested: false });
});

/** The key under which a tab remembers the draft of some code, so that edits outlast a reload and a visit to another run. */
const draftKeyOf = (code: string): string => `draft.${code}`;

export function noteRun(fileName: string, code: string): void {
  remember(draftKeyOf(code), fileName);
  draftStore.setState({ finding: undefined });
}

/** Opens the draft that a run's code came from. Code that has none becomes a new draft, and overwrites no other. */
export function openDraftOfRun(code: string): void {
  const { open, files, isRunRequested } = draftStore.getState();
  if (isRunRequested) return;
  const [fileName, text] = [fileNameOf(code), decodeBytes(storedBytes(code) ?? new Uint8Array())];
  const names = [open, ...Object.keys(files)];
  const known =
    names.find((name) => name === recall(draftKeyOf(code))) ?? names.find((name) => files[name] === text);
  if (known !== undefined) openDraft(known);
  remember(draftKeyOf(code), known ?? importDraft(fileName, text));
}

export function saveDraft(fileName: string, text: string): void {
  writeText(DRAFT_KEY + fileName, text, () => copyUnseenText(fileName, text));
  showText(fileName, text);
}

function showText(fileName: string, text: string): void {
  draftStore.setState(({ files }) => ({ files: { ...files, [fileName]: text } }));
}

/** Keeps another tab's text in a file of its own. It throws if the storage refuses, so that the original stays. */
function copyUnseenText(fileName: string, ownText: string | undefined): void {
  const text = readUnseenText(DRAFT_KEY + fileName);
  if (text === null || text === ownText) return;
  const name = freeName(fileName, text, 2);
  localStorage.setItem(DRAFT_KEY + name, text);
  markSeen(DRAFT_KEY + name);
  showText(name, text);
  addNotice(uiStore, "problem", `Another tab has also changed ${fileName}. Its version is kept as ${name}.`);
}

export const UNSAVED = "The browser’s storage did not take this draft: download it to keep it.";

/** Whether the storage has refused the draft's latest text, because it is full or switched off. */
export function useIsUnsaved(fileName: string): boolean {
  return useStore(unsavedStore, (unsaved) => DRAFT_KEY + fileName in unsaved);
}

/** Keeps and opens a text from a file or a link, and returns its name. */
export function importDraft(fileName: string, text: string): string {
  const name = keepDraft(fileName, text);
  openDraft(name);
  return name;
}

/** Saves a text as a draft. Returns its name, which is a new one where it would replace another draft. */
export function keepDraft(fileName: string, text: string): string {
  const name = freeName(fileName, text, 1);
  saveDraft(name, text);
  return name;
}

/** The first name under which no tab has saved another text. Number 1 is the name without a number. */
function freeName(fileName: string, text: string, firstNumber: number): string {
  const stem = fileName
    .replace(/\.\w+$/, "")
    .replace(/[^\w.-]+/g, "_")
    .slice(0, STEM_LENGTH_MAX);
  const extension = /\.(exs|livemd)$/.exec(fileName.toLowerCase())?.[1] ?? EXTENSIONS[languageOf(fileName)];
  for (let number = firstNumber; ; number++) {
    const name = `${stem}${number === 1 ? "" : `-${number}`}.${extension}`;
    if ((readText(DRAFT_KEY + name) ?? templateOf(name) ?? text) === text) return name;
  }
}

/** Only for files that are no template. */
export function deleteDraft(fileName: string): void {
  removeText(DRAFT_KEY + fileName, () => copyUnseenText(fileName, draftStore.getState().files[fileName]));
  openDraft(FIRST_FILE);
  draftStore.setState(({ files: { [fileName]: _deleted, ...files } }) => ({ files }));
}
