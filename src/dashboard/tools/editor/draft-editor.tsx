/** The open draft: a toolbar, the code, and the result of the type check and of the last run. */

import { type ReactNode, useEffect, useLayoutEffect, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import { contentHashOf, fileNameOf } from "#beam/world/attachments.ts";
import { fileOffsetsOf } from "#elixir/project/bundle.ts";
import { attachmentOf } from "#worker/attachments/reference.ts";
import type { UserCode } from "#worker/user-code.ts";
import { MenuButton } from "../../parts/aria/menu-button.tsx";
import { Button } from "../../parts/widgets/button.tsx";
import { bindToRun } from "../../state/bound-session.ts";
import { runStore, uiStore, useRunState } from "../../state/hooks.ts";
import { dropView } from "../../state/run-store.ts";
import { useSession } from "../../state/session-context.tsx";
import { addNotice } from "../../state/ui-store.ts";
import { CodeView, type Place } from "./code-view.tsx";
import { DraftToolbar } from "./draft-toolbar.tsx";
import { draftStore, importDraft, noteRun, requestRun, saveDraft, UNSAVED, useIsUnsaved } from "./drafts.ts";
import { ElixirBar } from "./elixir-bar.tsx";
import { elixirSteps, type Runner } from "./elixir-steps.ts";
import { errorLinesOf, type Mark } from "./error-places.ts";
import { ErrorText } from "./error-text.tsx";
import { EXTENSIONS, type Language, languageOf, otherLanguageOf } from "./languages.ts";
import { Remedy, useLack } from "./remedy.tsx";
import { diagnoseDraft, type RunResult, runDraft } from "./run-draft.ts";
import { runElixir } from "./run-elixir.ts";
import { useLanguage } from "./use-language.ts";

interface DraftProps extends UserCode {
  readonly onStarted: () => void;
  /** Beside its page, a draft has one bar above the code, with these menus and Run. */
  readonly menus?: ReactNode;
  /** A lab's draft is none of the editor's files, so the lab saves it and says how it runs. */
  readonly lab?:
    | { readonly save: (text: string) => void; readonly runner: Runner; readonly isUnsaved: boolean }
    | undefined;
}

const STARTING: Readonly<Record<Language, string>> = {
  TypeScript: "Starting…",
  Elixir: "Compiling…",
  Python: "Starting Python, which takes some seconds…",
};

export function DraftEditor({ onStarted }: Pick<DraftProps, "onStarted">): ReactNode {
  const { open, files } = useStore(draftStore);
  return (
    <>
      <DraftToolbar />
      <Draft key={open} fileName={open} text={files[open] ?? ""} onStarted={onStarted} />
    </>
  );
}

/** Opens a text in a draft of its own if it is in another language, and returns that draft's name. */
function moveToItsLanguage(fileName: string, text: string): string | undefined {
  const language = otherLanguageOf(fileName, text);
  if (language === undefined) return undefined;
  const name = importDraft(`pasted.${EXTENSIONS[language]}`, text);
  addNotice(uiStore, "info", `This is ${language}, so it is now in a draft of its own, ${name}.`);
  return name;
}

export function Draft({ fileName, text, onStarted, menus, lab }: DraftProps): ReactNode {
  const { language, languageStatus } = useLanguage(fileName);
  const { run, error, missingPackages, isStarting, isShown } = useDraftRun({
    fileName,
    text,
    onStarted,
    lab,
  });
  const isElixir = languageOf(fileName) === "Elixir";
  const finding = useStore(draftStore, (drafts) =>
    drafts.finding?.text === text ? drafts.finding : undefined,
  );
  const isFileUnsaved = useIsUnsaved(fileName);
  const isUnsaved = lab?.isUnsaved ?? isFileUnsaved;
  const [place, setPlace] = useState<Place>();
  const goTo = (line: number): void => setPlace({ line });
  const lines = useProblems({ fileName, text }, error, isShown);
  const lack = useLack(error === undefined ? undefined : { missingPackages }, isShown);
  const found = useMistake({ fileName, text }, isShown) ?? finding;
  const marks = useMemo(() => (found ? [found] : lines.flatMap((line) => line.place ?? [])), [lines, found]);
  useEffect(() => finding && setPlace(finding), [finding]);
  const runButton = (
    <Button variant="primary" hint="Ctrl+Enter" onPress={() => void run()}>
      Run
    </Button>
  );
  const progress = isStarting ? STARTING[languageOf(fileName)] : isShown || error ? "" : "Not run yet.";
  const status = isShown && !error ? "This is the code of the open run." : progress;
  return (
    <>
      {menus && (
        <div className="control-row editor-bar">
          {menus}
          <span role="status">{isUnsaved ? UNSAVED : progress || (isElixir ? "" : languageStatus)}</span>
          {runButton}
        </div>
      )}
      {isElixir && !menus && <ElixirBar fileName={fileName} text={text} goTo={goTo} />}
      <CodeView
        text={text}
        label={`Code of ${fileName}`}
        language={language}
        marks={marks}
        place={place}
        onChange={lab?.save ?? ((changed) => saveDraft(fileName, changed))}
        onPaste={(pasted) => lab === undefined && moveToItsLanguage(fileName, pasted) !== undefined}
        onRun={() => void run()}
      />
      {(isElixir || menus) && isShown && <RunOutput isOpen={lack === undefined} />}
      {lines.length === 0 ? null : <ErrorText lines={lines} goTo={goTo} />}
      {lack === undefined || lab !== undefined ? null : (
        <Remedy draft={{ fileName, text }} lack={lack} isAlert={lines.length === 0} />
      )}
      {!menus && (
        <footer className="control-row editor-bar">
          {runButton}
          {isElixir && <ElixirSteps draft={{ fileName, text }} run={run} />}
          <span role="status">
            {status} {isUnsaved ? UNSAVED : languageStatus}
          </span>
        </footer>
      )}
    </>
  );
}

function ElixirSteps({
  draft,
  run,
}: {
  readonly draft: UserCode;
  readonly run: (runner: Runner) => unknown;
}): ReactNode {
  const session = useSession();
  return (
    <MenuButton label="More" groups={() => [{ title: "More", entries: elixirSteps(session, draft, run) }]} />
  );
}

/** The line at which a callback or an invariant of the open run's agents has failed. */
function useMistake({ fileName, text }: UserCode, isShown: boolean): Mark | undefined {
  const mistake = useRunState(({ assigns }) => (isShown ? assigns.team?.data?.mistake : undefined));
  const { file, line, reason: note = "" } = mistake ?? {};
  return useMemo(() => {
    if (file == null || line == null) return undefined;
    const offset = languageOf(fileName) === "Elixir" ? fileOffsetsOf(fileName, text).get(file) : 0;
    return offset === undefined ? undefined : { line: offset + line, note };
  }, [fileName, text, file, line, note]);
}

/** The lines of the error, or else of the open run's failed test and warnings. */
function useProblems({ fileName, text }: UserCode, error: string | undefined, isShown: boolean) {
  const notes = useRunState(({ assigns }) => assigns.run?.loadNotes?.join("\n"));
  const failedTest = useRunState(({ assigns }) =>
    assigns.run?.invariants["tests_pass"]?.violation?.text.replace(/: \(test\)$/, ""),
  );
  return useMemo(() => {
    if (error !== undefined) return errorLinesOf({ fileName, text }, error);
    const noted = isShown ? errorLinesOf({ fileName, text }, [failedTest, notes].join("\n")) : [];
    return noted.filter(({ place }) => place !== undefined);
  }, [fileName, text, error, isShown, failedTest, notes]);
}

/** Elixir goes to the Playground. Beside its own diagnosis or cluster, Run repeats that with the edited code. */
function runnerOf(fileName: string, shownName: string): Runner {
  if (languageOf(fileName) !== "Elixir") return runDraft;
  if (shownName !== fileName) return runElixir;
  return uiStore.getState().lens === "diagnosis" ? diagnoseDraft : runDraft;
}

function useDraftRun({ fileName, text, onStarted, lab }: DraftProps) {
  const session = useSession();
  const [result, setResult] = useState<RunResult | "starting" | null>(null);
  const hash = useMemo(() => contentHashOf(attachmentOf(fileName, text).reference), [fileName, text]);
  // An error belongs to the text that was run: after an edit its line may be wrong.
  const shown = useRunState((state) => state.code) ?? "";
  const [isShown, shownName] = [contentHashOf(shown) === hash, fileNameOf(shown)];
  const trouble = useRunState(({ connection }) =>
    connection.kind === "halted"
      ? connection.halt.message
      : connection.kind === "lost"
        ? connection.cause
        : undefined,
  );
  const start = async (runner: Runner): Promise<boolean> => {
    const bound = bindToRun(session);
    setResult("starting");
    const { reference } = attachmentOf(fileName, text);
    if (lab === undefined) noteRun(fileName, reference);
    // A diagnosis needs the room. The editor stays only for someone who is working through its findings.
    const staysOpen =
      runner !== diagnoseDraft || (uiStore.getState().lens === "diagnosis" && shownName === fileName);
    const outcome = await runner(bound, { fileName, text });
    const isCurrent = bound.isCurrent();
    setResult(isCurrent ? { ...outcome, reference } : null);
    if (!isCurrent || outcome.error !== undefined) return isCurrent;
    if (staysOpen) onStarted();
    else uiStore.setState({ editorOpen: false });
    return true;
  };
  const startInTurn = useStartInTurn();
  const run = async (runner = lab?.runner ?? runnerOf(fileName, shownName)): Promise<void> => {
    const moved = lab === undefined ? moveToItsLanguage(fileName, text) : undefined;
    return moved === undefined ? startInTurn({ text, runner }, () => start(runner)) : requestRun(moved);
  };
  useRunRequest(lab === undefined ? fileName : undefined, run);
  if (result === "starting") return { run, isShown: false, error: undefined, isStarting: true };
  const failed = contentHashOf(result?.reference ?? "") === hash ? result?.error : undefined;
  const error = failed ?? (isShown ? trouble?.replace(/^Error: /, "") : undefined);
  return {
    run,
    isShown,
    error,
    missingPackages: failed === undefined ? undefined : result?.missingPackages,
    isStarting: false,
  };
}

interface Press {
  readonly text: string;
  readonly runner: Runner;
}

/**
 * Starts one run at a time. Of the presses that come during a start, the last one follows it, unless it only repeats the press
 * before. `start` resolves to false if the user has left for another run, which drops the waiting presses too.
 */
function useStartInTurn(): (press: Press, start: () => Promise<boolean>) => Promise<void> {
  const last = useRef<{ readonly press: Press; readonly done: Promise<boolean> }>(undefined);
  return async (press, start) => {
    const earlier = last.current;
    if (earlier?.press.text === press.text && earlier.press.runner === press.runner) return;
    const isLast = (): boolean => last.current?.press === press;
    const turn =
      earlier === undefined ? start() : earlier.done.then((stays) => (stays && isLast() ? start() : stays));
    last.current = { press, done: turn.catch(() => true) };
    await turn.finally(() => {
      if (isLast()) last.current = undefined;
    });
  };
}

function useRunRequest(fileName: string | undefined, run: () => Promise<void>): void {
  const isRequested = useStore(
    draftStore,
    (drafts) => drafts.isRunRequested === true && drafts.open === fileName,
  );
  useEffect(() => {
    if (!isRequested || draftStore.getState().isRunRequested !== true) return;
    draftStore.setState({ isRunRequested: false });
    void run();
  });
}

/** Closer than this to the end, the pane follows new lines. */
const NEAR_END_PX = 24;

/** Below the code of the open run: what it has printed. */
function RunOutput({ isOpen }: { readonly isOpen: boolean }): ReactNode {
  const { console: worker } = useSession();
  const text = useRunState((state) => state.assigns.output?.text ?? "");
  const pane = useRef<HTMLPreElement>(null);
  const isAtEnd = useRef(true);
  useEffect(() => {
    void worker.mount({ view: "output", params: {} });
    return () => {
      void worker.unmount("output");
      dropView(runStore, "output");
    };
  }, [worker]);
  useLayoutEffect(() => {
    if (text !== "" && isAtEnd.current) pane.current?.scrollTo(0, pane.current.scrollHeight);
  }, [text]);
  return text === "" ? null : (
    <details className="editor-output" open={isOpen}>
      <summary>Output</summary>
      <pre
        ref={pane}
        className="data"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, so the keyboard must reach it
        tabIndex={0}
        onScroll={({ currentTarget: { scrollHeight, scrollTop, clientHeight } }) => {
          isAtEnd.current = scrollHeight - scrollTop - clientHeight < NEAR_END_PX;
        }}
      >
        {text}
      </pre>
    </details>
  );
}
