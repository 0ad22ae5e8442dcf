/** The Playground's open file: its code with the mistakes at their lines, or its notebook. */

import { type ReactNode, useMemo, useState } from "react";
import { useStore } from "zustand";
import { pluralize } from "#beam/base/index.ts";
import type { SourceWarning } from "#beam/world/console.ts";
import { loadNotebook } from "#catalog/course/notebook.ts";
import { fileOffsetsOf } from "#elixir/project/bundle.ts";
import type { UserCode } from "#worker/user-code.ts";
import { lazyComponent } from "../../parts/loading/lazy-component.tsx";
import { useRun } from "../../state/hooks.ts";
import { useSession } from "../../state/session-context.tsx";
import { CodeView, type Place } from "../editor/code-view.tsx";
import { draftStore, saveDraft, UNSAVED, useIsUnsaved } from "../editor/drafts.ts";
import { FileChoice } from "../editor/elixir-bar.tsx";
import { ELIXIR_LANGUAGE } from "../editor/elixir-language.ts";
import { errorLinesOf, type Mark } from "../editor/error-places.ts";
import { ErrorText } from "../editor/error-text.tsx";
import { FILE_LINE_NUMBERS } from "../editor/file-line-numbers.ts";
import { Remedy, useLack } from "../editor/remedy.tsx";
import { NOTEBOOK_ENDING } from "../notebook/notebook-file.ts";
import type { EntryGroup } from "./entry-groups.ts";
import { openInItsEditor } from "./other-language.ts";
import { hashOfText, playgroundStore } from "./playground-store.ts";
import { Toolbar } from "./toolbar.tsx";
import { type Runs, runOpenFile } from "./use-runs.ts";

const Notebook = lazyComponent(async () => (await loadNotebook()).Notebook, {
  subject: "The notebook",
});

const LANGUAGE = [ELIXIR_LANGUAGE, FILE_LINE_NUMBERS];

interface CodeCardProps {
  readonly runs: Runs;
  readonly groups: readonly EntryGroup[];
  readonly select: (group: EntryGroup) => void;
  readonly selected: EntryGroup | undefined;
}

export function CodeCard({ runs, groups, selected, select }: CodeCardProps): ReactNode {
  const { open: fileName, lastRun, openings } = useStore(playgroundStore);
  const text = useStore(draftStore, ({ files }) => files[fileName] ?? "");
  const draft = useMemo(() => ({ fileName, text }), [fileName, text]);
  const isEdited = useMemo(() => hashOfText(text), [text]) !== lastRun.textHash;
  const isUnsaved = useIsUnsaved(fileName);
  // An error belongs to the text that was run: after an edit its line may be wrong.
  const error = runs.draft?.text === text ? runs.error : undefined;
  const isNotebook = NOTEBOOK_ENDING.test(fileName);
  const status = runs.isLive ? (isEdited && !isNotebook ? "Edited, not run" : "") : fileName;
  return (
    <section className="card playground-card playground-code" aria-label="Code" data-notebook={isNotebook}>
      <Toolbar draft={draft} status={runs.isStarting ? "Compiling…" : status} />
      {isNotebook ? (
        <div className="playground-notebook">
          <Notebook key={fileName} {...{ fileName, text, groups, selected, select }} isLive={runs.isLive} />
        </div>
      ) : (
        <Source
          key={openings}
          {...{ draft, error, groups, selected }}
          missingPackages={runs.missingPackages}
          isRunning={runs.isLive && !isEdited}
        />
      )}
      {(isUnsaved || (isNotebook && error)) && (
        <p className="editor-error" role="alert">
          {isUnsaved ? UNSAVED : error}
        </p>
      )}
    </section>
  );
}

interface SourceProps {
  readonly draft: UserCode;
  /** Why this text did not start. */
  readonly error: string | undefined;
  readonly groups: readonly EntryGroup[];
  readonly missingPackages: Runs["missingPackages"];
  readonly selected: EntryGroup | undefined;
  /** Whether this very text is the code of the open run. */
  readonly isRunning: boolean;
}

function Source({ draft, error, groups, missingPackages, selected, isRunning }: SourceProps): ReactNode {
  const session = useSession();
  const [place, setPlace] = useState<Place>();
  const startLine = useStore(playgroundStore, (state) => state.startLine);
  const goTo = (line: number): void => setPlace({ line });
  const notes = useRun((run) => (isRunning ? run.loadNotes : undefined)) ?? [];
  const errorLines = useMemo(() => (error === undefined ? [] : errorLinesOf(draft, error)), [draft, error]);
  const raised = useRaised(draft, isRunning ? selected : undefined);
  const lints = useLints(draft, isRunning ? groups[0] : undefined);
  const marks = useMemo(
    () => [...(raised ? [raised] : errorLines.flatMap((line) => line.place ?? [])), ...lints],
    [errorLines, raised, lints],
  );
  const lack = useLack(error === undefined ? undefined : { missingPackages }, isRunning);
  return (
    <>
      <div className="control-row editor-bar editor-project">
        <FileChoice {...draft} goTo={goTo} />
      </div>
      <CodeView
        text={draft.text}
        label={`Code of ${draft.fileName}`}
        language={LANGUAGE}
        marks={marks}
        place={place}
        startLine={startLine}
        onChange={(changed) => saveDraft(draft.fileName, changed)}
        onPaste={openInItsEditor}
        onRun={() => void runOpenFile(session)}
      />
      {errorLines.length > 0 && <ErrorText lines={errorLines} goTo={goTo} />}
      {notes.length > 0 && (
        <details className="editor-output">
          <summary>{pluralize(notes.length, "warning")}</summary>
          <ErrorText lines={errorLinesOf(draft, notes.join("\n"))} goTo={goTo} />
        </details>
      )}
      {lack !== undefined && <Remedy draft={draft} lack={lack} isAlert={error === undefined} />}
    </>
  );
}

/** The line of the draft at which an entry, or a process that it reached, has raised. */
function useRaised({ fileName, text }: UserCode, group: EntryGroup | undefined): Mark | undefined {
  const report = group?.lines.find(({ place }) => place !== undefined);
  const { file = "", line } = report?.place ?? {};
  const note =
    report?.text.match(/\*\* \((?!EXIT|exit)(?:.*:\n\s*)?.*/)?.[0].replace(/\s+/g, " ") ??
    report?.text.trim().split("\n")[0] ??
    "";
  return useMemo(
    () =>
      line === undefined ? undefined : { line: (fileOffsetsOf(fileName, text).get(file) ?? 0) + line, note },
    [fileName, text, file, line, note],
  );
}

/** The compiler's warnings about the draft, with which the console begins. */
function useLints({ fileName, text }: UserCode, first: EntryGroup | undefined): readonly Mark[] {
  // The lines are new objects after each entry, and new marks would move the cursor to an error again.
  const json = JSON.stringify(first?.lines.flatMap(({ lint }) => lint ?? []) ?? []);
  return useMemo(() => {
    const offsets = fileOffsetsOf(fileName, text);
    return (JSON.parse(json) as SourceWarning[]).flatMap(({ file, line, message }) => {
      const offset = offsets.get(file);
      return offset === undefined ? [] : { line: offset + line, note: message, isWarning: true };
    });
  }, [fileName, text, json]);
}
