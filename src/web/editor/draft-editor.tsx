/** The open draft: a toolbar, the code, and the result of the type check and of the last run. */

import { type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import { decodeBytes, INPUT_LIMITS } from "../../engine/base/index.ts";
import { contentHashOf } from "../../engine/world/attachments.ts";
import { attachmentOf } from "../../host/attachments/reference.ts";
import { isPython } from "../../host/user-code.ts";
import { saveFile } from "../shell/save-file.ts";
import { useSession } from "../shell/session-context.tsx";
import { uiStore, useRunState } from "../state/hooks.ts";
import { addNotice } from "../state/ui-store.ts";
import { Button } from "../widgets/button.tsx";
import { CodeView } from "./code-view.tsx";
import {
  deleteDraft,
  draftStore,
  importDraft,
  openDraft,
  saveDraft,
  TEMPLATE_TITLES,
  templateOf,
} from "./drafts.ts";
import { PYTHON_SUPPORT } from "./python-support.ts";
import { lineOf, type RunResult, runDraft } from "./run-draft.ts";
import { typescriptSupport } from "./typescript-support.ts";

interface DraftProps {
  readonly fileName: string;
  readonly text: string;
  readonly onStarted: () => void;
}

export function DraftEditor({ onStarted }: Pick<DraftProps, "onStarted">): ReactNode {
  const { open, files } = useStore(draftStore);
  return (
    <>
      <Toolbar />
      <Draft key={open} fileName={open} text={files[open] ?? ""} onStarted={onStarted} />
    </>
  );
}

function Draft({ fileName, text, onStarted }: DraftProps): ReactNode {
  const session = useSession();
  const { language, languageStatus } = useLanguage(fileName);
  const [result, setResult] = useState<RunResult | "starting" | null>(null);
  const hash = useMemo(() => contentHashOf(attachmentOf(fileName, text).reference), [fileName, text]);
  // An error belongs to the text that was run: after an edit its line may be wrong.
  const isShown = contentHashOf(useRunState((state) => state.code) ?? "") === hash;
  const trouble = useRunState(({ connection }) =>
    connection.kind === "halted"
      ? connection.halt.message
      : connection.kind === "lost"
        ? connection.cause
        : undefined,
  );
  const failed =
    result !== "starting" && contentHashOf(result?.reference ?? "") === hash ? result?.error : undefined;
  const error =
    result === "starting" ? undefined : (failed ?? (isShown ? trouble?.replace(/^Error: /, "") : undefined));
  const run = async (): Promise<void> => {
    if (result === "starting") return;
    setResult("starting");
    const outcome = await runDraft(session, { fileName, text });
    setResult(outcome);
    if (outcome.error === undefined) onStarted();
  };
  useRunRequest(fileName, run);
  const starting = isPython(fileName) ? "Starting Python, which takes some seconds…" : "Starting…";
  const state =
    result === "starting" ? starting : isShown ? "This is the code of the open run." : "Not run yet.";
  return (
    <>
      <CodeView
        text={text}
        label={`Code of ${fileName}`}
        language={language}
        errorLine={lineOf(error)}
        onChange={(changed) => saveDraft(fileName, changed)}
        onRun={() => void run()}
      />
      {error === undefined ? null : (
        <p className="editor-error data" role="alert">
          {error}
        </p>
      )}
      <footer className="editor-bar">
        <Button variant="primary" hint="Ctrl+Enter" onPress={() => void run()}>
          Run
        </Button>
        <span role="status">
          {error === undefined ? state : ""} {languageStatus}
        </span>
      </footer>
    </>
  );
}

function useLanguage(fileName: string) {
  const [types, setTypes] = useState("Loading the type checker…");
  const typescript = useMemo(() => typescriptSupport((errors) => setTypes(typeStatus(errors))), []);
  return isPython(fileName)
    ? { language: PYTHON_SUPPORT, languageStatus: "Standard library only: no NumPy, no pip." }
    : { language: typescript, languageStatus: types };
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

function typeStatus(errors: number | undefined): string {
  if (errors === undefined) return "The type checker could not be loaded.";
  return errors === 0 ? "No type errors." : `${errors} type error${errors === 1 ? "" : "s"} (F8).`;
}

function Toolbar(): ReactNode {
  const { open, files } = useStore(draftStore);
  const picker = useRef<HTMLInputElement>(null);
  const text = files[open] ?? "";
  const template = templateOf(open);
  const titleOf = (name: string): string =>
    templateOf(name) === undefined
      ? name
      : `${TEMPLATE_TITLES[name] ?? name}${files[name] === templateOf(name) ? "" : " (edited)"}`;
  const discard = (): void => {
    if (template === undefined) deleteDraft(open);
    else saveDraft(open, template);
    const press = (): void => {
      saveDraft(open, text);
      openDraft(open);
    };
    addNotice(uiStore, "info", `${open} was ${template === undefined ? "deleted" : "reset"}.`, {
      label: "Undo",
      press,
    });
  };
  return (
    <div className="editor-bar">
      <select
        aria-label="Template or draft"
        value={open}
        onChange={(event) => openDraft(event.currentTarget.value)}
      >
        {Object.keys(files).map((name) => (
          <option key={name} value={name}>
            {titleOf(name)}
          </option>
        ))}
      </select>
      <Button disabled={text === template} onPress={discard}>
        {template === undefined ? "Delete" : "Reset"}
      </Button>
      <Button onPress={() => picker.current?.click()}>Open…</Button>
      <Button onPress={() => saveFile(open, new Blob([text], { type: "text/plain" }))}>Download</Button>
      <input
        ref={picker}
        type="file"
        accept=".ts,.mts,.js,.mjs,.py"
        hidden={true}
        onChange={(event) => void openFile(event.currentTarget)}
      />
    </div>
  );
}

async function openFile(input: HTMLInputElement): Promise<void> {
  const file = input.files?.[0];
  input.value = "";
  if (file === undefined) return;
  const bytes = file.size > INPUT_LIMITS.bytes ? undefined : await file.arrayBuffer().catch(() => undefined);
  if (bytes !== undefined) importDraft(file.name, decodeBytes(new Uint8Array(bytes)));
  else
    addNotice(
      uiStore,
      "problem",
      `${file.name} cannot be read, or is larger than ${INPUT_LIMITS.bytes / 1e6} MB.`,
    );
}
