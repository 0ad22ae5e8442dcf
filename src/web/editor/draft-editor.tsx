/** The open draft: a toolbar, the code, and the result of the type check and of the last run. */

import { type ReactNode, useEffect, useMemo, useState } from "react";
import { useStore } from "zustand";
import { contentHashOf, fileNameOf } from "../../engine/world/attachments.ts";
import { attachmentOf } from "../../host/attachments/reference.ts";
import type { UserCode } from "../../host/user-code.ts";
import { MenuButton } from "../aria/menu-button.tsx";
import { useSession } from "../shell/session-context.tsx";
import { uiStore, useRunState } from "../state/hooks.ts";
import { addNotice } from "../state/ui-store.ts";
import { Button } from "../widgets/button.tsx";
import { CodeView, type Place } from "./code-view.tsx";
import { DraftToolbar } from "./draft-toolbar.tsx";
import { draftStore, importDraft, requestRun, saveDraft, UNSAVED, useIsUnsaved } from "./drafts.ts";
import { ElixirBar } from "./elixir-bar.tsx";
import { elixirSteps, type Runner } from "./elixir-steps.ts";
import { errorLinesOf, whyOnlyTreeRuns } from "./error-places.ts";
import { ErrorText } from "./error-text.tsx";
import { EXTENSIONS, type Language, languageOf, otherLanguageOf } from "./languages.ts";
import { Remedy } from "./remedy.tsx";
import { diagnoseDraft, type RunResult, runDraft } from "./run-draft.ts";
import { runElixir } from "./run-elixir.ts";
import { RunOutput } from "./run-output.tsx";
import { useLanguage } from "./use-language.ts";

interface DraftProps extends UserCode {
  readonly onStarted: () => void;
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

function Draft({ fileName, text, onStarted }: DraftProps): ReactNode {
  const { language, languageStatus } = useLanguage(fileName);
  const { run, error, status, isShown } = useDraftRun({ fileName, text, onStarted });
  const isElixir = languageOf(fileName) === "Elixir";
  const session = useSession();
  const finding = useStore(draftStore, (drafts) =>
    drafts.finding?.text === text ? drafts.finding : undefined,
  );
  const isUnsaved = useIsUnsaved(fileName);
  const [place, setPlace] = useState<Place>();
  const goTo = (line: number): void => setPlace({ line });
  const { lines, lack } = useProblems({ fileName, text }, error, isShown);
  const marks = useMemo(
    () => (finding ? [finding] : lines.flatMap((line) => line.place ?? [])),
    [lines, finding],
  );
  useEffect(() => finding && setPlace(finding), [finding]);
  return (
    <>
      {isElixir && <ElixirBar fileName={fileName} text={text} goTo={goTo} />}
      <CodeView
        text={text}
        label={`Code of ${fileName}`}
        language={language}
        marks={marks}
        place={place}
        onChange={(changed) => saveDraft(fileName, changed)}
        onPaste={(pasted) => moveToItsLanguage(fileName, pasted) !== undefined}
        onRun={() => void run()}
      />
      {isElixir && isShown && <RunOutput isOpen={lack === undefined} />}
      {lines.length === 0 ? null : <ErrorText lines={lines} goTo={goTo} />}
      {lack === undefined ? null : (
        <Remedy draft={{ fileName, text }} lack={lack} isAlert={lines.length === 0} />
      )}
      <footer className="editor-bar">
        <Button variant="primary" hint="Ctrl+Enter" onPress={() => void run()}>
          Run
        </Button>
        {isElixir && (
          <MenuButton
            label="More"
            groups={() => [{ title: "More", entries: elixirSteps(session, { fileName, text }, run) }]}
          />
        )}
        <span role="status">
          {error === undefined ? status : ""} {isUnsaved ? UNSAVED : languageStatus}
        </span>
      </footer>
    </>
  );
}

/** The lines of the error, or else of the open run's failed test and warnings, and the code that the draft lacks. */
function useProblems({ fileName, text }: UserCode, error: string | undefined, isShown: boolean) {
  const notes = useRunState(({ assigns }) => assigns.run?.loadNotes?.join("\n"));
  const violation = useRunState(
    ({ assigns }) => assigns.run?.invariants["application_runs"]?.violation?.text,
  );
  const failedTest = useRunState(({ assigns }) =>
    assigns.run?.invariants["tests_pass"]?.violation?.text.replace(/: \(test\)$/, ""),
  );
  const lines = useMemo(() => {
    if (error !== undefined) return errorLinesOf({ fileName, text }, error);
    const noted = isShown ? errorLinesOf({ fileName, text }, [failedTest, notes].join("\n")) : [];
    return noted.filter(({ place }) => place !== undefined);
  }, [fileName, text, error, isShown, failedTest, notes]);
  const failure = isShown && violation !== undefined ? `${violation}\n${notes ?? ""}` : "";
  return { lines, lack: whyOnlyTreeRuns(error ?? failure) };
}

/** Elixir goes to the Playground. Beside its own diagnosis or cluster, Run repeats that with the edited code. */
function runnerOf(fileName: string, shownName: string): Runner {
  if (languageOf(fileName) !== "Elixir") return runDraft;
  if (shownName !== fileName) return runElixir;
  return uiStore.getState().lens === "diagnosis" ? diagnoseDraft : runDraft;
}

function useDraftRun({ fileName, text, onStarted }: DraftProps) {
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
  const run = async (runner = runnerOf(fileName, shownName)): Promise<void> => {
    if (result === "starting") return;
    const moved = moveToItsLanguage(fileName, text);
    if (moved !== undefined) return requestRun(moved);
    setResult("starting");
    draftStore.setState({ finding: undefined });
    // A diagnosis needs the room. The editor stays only for someone who is working through its findings.
    const staysOpen =
      runner !== diagnoseDraft || (uiStore.getState().lens === "diagnosis" && shownName === fileName);
    const outcome = await runner(session, { fileName, text });
    setResult({ ...outcome, reference: attachmentOf(fileName, text).reference });
    if (outcome.error !== undefined) return;
    if (staysOpen) onStarted();
    else uiStore.setState({ editorOpen: false });
  };
  useRunRequest(fileName, run);
  if (result === "starting")
    return { run, isShown: false, error: undefined, status: STARTING[languageOf(fileName)] };
  const failed = contentHashOf(result?.reference ?? "") === hash ? result?.error : undefined;
  const error = failed ?? (isShown ? trouble?.replace(/^Error: /, "") : undefined);
  return { run, isShown, error, status: isShown ? "This is the code of the open run." : "Not run yet." };
}

function useRunRequest(fileName: string, run: () => Promise<void>): void {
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
