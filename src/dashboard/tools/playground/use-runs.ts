/** Starts the runs of the Playground's open file, and keeps that file in step with the open run. */

import { useEffect, useEffectEvent } from "react";
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import { succeededEntries } from "#analysis/console/succeeded-entries.ts";
import { callsPlatform } from "#elixir/console/platform-code.ts";
import { withEntries } from "#worker/diagnosis/entries.ts";
import { isSessionRun } from "#worker/session-file.ts";
import { codeIn, type UserCode } from "#worker/user-code.ts";
import { bindToRun } from "../../state/bound-session.ts";
import { runStore, uiStore, useRunState, useUi } from "../../state/hooks.ts";
import { watchRun } from "../../state/run-store.ts";
import type { Session } from "../../state/session.ts";
import { useSession } from "../../state/session-context.tsx";
import { addNotice } from "../../state/ui-store.ts";
import { consoleStore } from "../console/console-store.ts";
import { readEarlierEntries } from "../console/give-input.ts";
import { templateOf } from "../editor/drafts.ts";
import type { Runner } from "../editor/elixir-steps.ts";
import type { RunResult } from "../editor/run-draft.ts";
import { needsLandingRun, queuedAtStart, runElixir } from "../editor/run-elixir.ts";
import { draftOfSession, isPlainSource } from "../editor/session-code.ts";
import { EXAMPLES } from "./examples.ts";
import { openInItsEditor } from "./other-language.ts";
import {
  entriesLeftOut,
  followRun,
  hashOfText,
  type LastRun,
  openDraftOf,
  openFirstExample,
  playgroundStore,
  remember,
  renameOpenFile,
  startsByItself,
} from "./playground-store.ts";
import { areQueuedAtStart, entryTextsOf, type RecordedInput } from "./recorded-inputs.ts";
import { inputsOf, nodeCountOf, rememberInputs, repeatEarlier, repeatStore } from "./repeat-inputs.ts";
import { markOpenRunAsOwn } from "./use-later-entries.ts";

interface Attempt {
  readonly draft?: UserCode;
  readonly isStarting?: boolean;
  readonly error?: string | undefined;
  readonly missingPackages?: RunResult["missingPackages"];
}

/** The latest attempt to run a file. It outlasts the components, which an embed mounts twice. */
const attemptStore = createStore<Attempt>(() => ({}));

/** Runs the open file. A later attempt takes the place of one that is still compiling. */
export async function attempt(session: Session, runner: Runner): Promise<void> {
  const draft = openDraftOf();
  if (draft === undefined) return;
  attemptStore.setState({ draft, isStarting: true }, true);
  const bound = bindToRun(session);
  const result = await runner(bound, draft);
  const { error, missingPackages }: Partial<RunResult> = bound.isCurrent() ? result : {};
  if (bound.isCurrent() && error === undefined) markOpenRunAsOwn();
  if (attemptStore.getState().draft === draft) attemptStore.setState({ draft, error, missingPackages }, true);
}

/**
 * Waits for a Run that is still compiling, because the open run would take an entry with it.
 * False if that Run has failed, or has opened something other than a session.
 */
export function untilConsoleIsReady(session: Session): Promise<boolean> {
  if (!attemptStore.getState().isStarting) return Promise.resolve(true);
  return new Promise((resolve) => {
    const stop = attemptStore.subscribe(({ isStarting, error }) => {
      if (isStarting) return;
      stop();
      resolve(error === undefined && isSessionRun(session.client.settings().parameters));
    });
  });
}

/** False for another program that was pasted over the file, and for a notebook or a transcript, which has its own entries. */
function suitsEarlierEntries(draft: UserCode, earlierCode: string): boolean {
  return isPlainSource(draft) && !isOtherProgram(draftOfSession(earlierCode).text, draft.text);
}

interface RunOptions {
  readonly inputs?: readonly RecordedInput[];
  readonly nodes?: number;
}

/** Run. Without options it keeps the number of nodes, and gives the entries that came with a file which has not run yet. */
export async function runOpenFile(session: Session, options: RunOptions = {}): Promise<void> {
  const { lastRun, openings } = playgroundStore.getState();
  const { playground } = uiStore.getState();
  const isSameRun = watchRun(runStore);
  // An example's entries do not suit code that was pasted over it while it started.
  const hasWaitingEntries =
    lastRun.code === "" && lastRun.entries.length > 0 && (lastRun.textHash === "" || startsByItself());
  const isStillWanted = (): boolean =>
    playgroundStore.getState().openings === openings &&
    uiStore.getState().course === null &&
    uiStore.getState().playground === playground &&
    isSameRun();
  const open = openDraftOf();
  if (open && openInItsEditor(open.text)) return;
  const newName = open && newNameOf(open, lastRun);
  if (open && newName) renameOpenFile(open, newName);
  // Such a file must not start by itself, or the Playground would always lead to the dashboard.
  if (open && needsLandingRun(open)) remember({ textHash: "", entries: [] });
  const inputs = options.inputs ?? (hasWaitingEntries ? lastRun.entries : undefined);
  const repeated = inputs === undefined || areQueuedAtStart(inputs) ? undefined : inputs;
  const nodes = options.nodes ?? (playground === null ? nodeCountOf(session) : inputs && lastRun.nodes);
  let opening: string | undefined;
  await attempt(session, (bound, draft) =>
    runElixir(bound, draft, {
      entries: repeated ? [] : inputs && entryTextsOf(inputs),
      nodes,
      isPaused: repeated !== undefined,
      beforeOpening(code, texts) {
        if (!isStillWanted()) return false;
        const entries = queuedAtStart(texts);
        const leftOut = suitsEarlierEntries(draft, lastRun.code) ? entriesLeftOut(lastRun, entries) : [];
        const earlier = repeated ?? (leftOut === inputs ? [] : leftOut);
        remember({ code, textHash: hashOfText(draft.text), nodes, entries, earlier });
        consoleStore.setState({ node: "" });
        opening = code;
        return true;
      },
    }),
  );
  const isOpen =
    runStore.getState().code === opening && playgroundStore.getState().lastRun.earlier === repeated;
  if (isOpen) await repeatEarlier(session);
}

/** Gives the focus to the new run's prompt. */
function focusPrompt(session: Session): void {
  if (isSessionRun(session.client.settings().parameters)) uiStore.setState({ consoleOpen: true });
}

/** Starts a new run, because the open one has gone past the inputs' times. */
export async function runAgain(session: Session, inputs: readonly RecordedInput[]): Promise<void> {
  await runOpenFile(session, { inputs });
  focusPrompt(session);
}

const RECOMPILING =
  /^(recompile(\([^()]*\))?|r[ (] *\[?[A-Z][\w., \]]*\)?|(c|import_file)[ (] *\[?"[^()\n;]*\)?)$/;

/** Whether the entry is one of iex's helpers that load source, and there are edits to load. */
export function asksToRecompile(entry: string): boolean {
  return RECOMPILING.test(entry.trim()) && !startsByItself();
}

/** A run's source is fixed, so a new run repeats the inputs to bring back their processes and variables. */
export async function recompile(session: Session): Promise<true> {
  const [draft, { code, entries, earlier }] = [openDraftOf(), playgroundStore.getState().lastRun];
  const inputs = repeatStore.getState().opened === runStore.getState().opened ? earlier : entries;
  const repeats = draft !== undefined && inputs.length > 0 && suitsEarlierEntries(draft, code);
  await runOpenFile(session, repeats ? { inputs } : {});
  if (playgroundStore.getState().lastRun.code === code) return true;
  if (repeats) addNotice(uiStore, "info", "Recompiled. Your entries ran again on a new node.");
  focusPrompt(session);
  return true;
}

/** The entries with which the landing run can do what `texts` ask. Undefined if they do not call the platform's modules. */
export function entriesForPlatform(texts: readonly string[]): readonly string[] | undefined {
  const source = draftOfSession(runStore.getState().code ?? "").text;
  const earlier = readEarlierEntries();
  const typed = texts.join("\n");
  if (!callsPlatform(typed, `${source}\n${earlier}`)) return undefined;
  const isNeeded = (code: string): boolean => modulesIn(code).some((name) => typed.includes(name));
  const entered = succeededEntries(runStore.getState().assigns.console?.lines ?? []);
  return [...[source, ...entered].filter(isNeeded), ...texts];
}

/** What Diagnose examines: the file, with the entries of its open run. */
export function codeToDiagnose(draft: UserCode): UserCode {
  const shown = runStore.getState().assigns.console;
  if (shown === undefined || !suitsEarlierEntries(draft, playgroundStore.getState().lastRun.code))
    return draft;
  return withEntries(draft, shown.lines);
}

export interface Runs extends Attempt {
  /** Whether the views show a run of the open file. */
  readonly isLive: boolean;
}

export function useRuns(): Runs {
  const session = useSession();
  const place = useUi((state) => state.playground);
  const code = useRunState((state) => state.code);
  const inputs = useRunState(inputsOf);
  const reached = useRunState(({ assigns }) => assigns.console?.reachedInputs);
  const hasFrame = useRunState(({ assigns }) => codeIn(assigns.run?.parameters) === code);
  const openings = useStore(playgroundStore, (state) => state.openings);
  const begin = useEffectEvent((_opening: number): void => {
    const { entries } = playgroundStore.getState().lastRun;
    if (openDraftOf() === undefined) openFirstExample();
    else if (startsByItself()) void runOpenFile(session, entries.length > 0 ? { inputs: entries } : {});
  });
  useEffect(() => {
    if (place === "draft") begin(openings);
  }, [place, openings]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the record is made of the inputs and their contexts.
  useEffect(() => {
    if (place !== null || code === undefined) return;
    followRun(code, session.client.inputs());
    rememberInputs(session);
  }, [session, place, code, inputs, reached]);
  return { ...useStore(attemptStore), isLive: place === null && hasFrame };
}

// Recognises another program that was pasted over a file, and finds it a name.

/** A heredoc, a string, a character or a comment, none of which defines a module; or a definition. */
const DEFINITION = /"""[\s\S]*?"""|"(?:[^"\\\n]|\\.)*"|(?<!\w)\?\S|#.*|\bdefmodule[ (]+([A-Z][\w.]*)/g;

const modulesIn = (text: string): readonly string[] =>
  [...text.matchAll(DEFINITION)].flatMap(([, name]) => name ?? []);

/** Whether none of the earlier modules is left. */
function isOtherProgram(earlierText: string, text: string): boolean {
  const [before, now] = [modulesIn(earlierText), modulesIn(text)];
  return before.length > 0 && !before.some((name) => now.includes(name));
}

/** `key_value.exs` for a text whose first module is `KeyValue.Store`. */
function nameAfterModule(text: string): string {
  const stem = modulesIn(text)[0]?.split(".")[0] || "scratch";
  return `${stem.replace(/(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g, "_").toLowerCase()}.exs`;
}

/** Undefined unless the file is named after an example or a module that it no longer holds. */
export function newNameOf({ fileName, text }: UserCode, { code, textHash }: LastRun): string | undefined {
  const name = fileName.replace(/-\d+(?=\.exs$)/, "");
  const example = EXAMPLES.find((one) => one.fileName === name);
  const before = example && hashOfText(example.text) === textHash ? example.text : draftOfSession(code).text;
  const isNamedAfterIt = example !== undefined || name === nameAfterModule(before);
  const isReplaced = isNamedAfterIt && templateOf(fileName) === undefined && isOtherProgram(before, text);
  return isReplaced ? nameAfterModule(text) : undefined;
}
