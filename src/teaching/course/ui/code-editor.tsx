/** Code that the reader can change and run in place. A script's output and processes are shown below it. */

import { type ReactNode, useEffect, useRef, useState } from "react";
import { tryLoadCode } from "../../../host/load-code.ts";
import { lazyComponent } from "../../../web/loading/lazy-component.tsx";
import { ErrorBoundary } from "../../../web/shell/error-boundary.tsx";
import { openPlayground } from "../../../web/shell/open-playground.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { runInWorker } from "../host/program-client.ts";
import type { ProgramResult } from "../host/run-program.ts";
import type { FigureBlock } from "../model/chapter.ts";
import { hasAgents, joinFile } from "../model/figure-code.ts";
import { useChapter } from "./chapter-context.ts";
import { ElixirCode } from "./elixir-code.tsx";
import { Listing } from "./prose-view.tsx";

const ProgramPicture = lazyComponent(async () => (await import("./program-picture.tsx")).ProgramPicture, {
  subject: "The picture",
});

interface EditorProps {
  readonly original: string;
  readonly code: string;
  readonly onChange: (code: string) => void;
  /** A sentence about the result. */
  readonly judge?: (result: ProgramResult) => string;
  /** The figure that the code belongs to, if it has one of its own. */
  readonly figure?: FigureBlock;
  /** On each approved Run, it gets the code if that runs in a figure, and undefined if it is a script. */
  readonly onModel: (code: string | undefined) => void;
}

interface ModelRun {
  readonly text: string | undefined;
  /** How often Run has been pressed. */
  readonly count: number;
}

/** The code of the figure below an editor. `initial` runs without a press if the chapter's code needs no approval. */
export function useModelRun(initial?: string): readonly [ModelRun, EditorProps["onModel"]] {
  const { ownText } = useChapter();
  const [run, setRun] = useState({ text: needsApproval(ownText) ? undefined : initial, count: 0 });
  return [run, (text) => setRun(({ count }) => ({ text, count: count + 1 }))];
}

/** The texts of the teachers' chapters whose code the reader has agreed to run during this visit. */
const approvedChapters = new Set<string>();

export function needsApproval(ownText: string | undefined): boolean {
  return ownText !== undefined && !approvedChapters.has(ownText);
}

async function runOwnCode(code: string, signal: AbortSignal): Promise<ProgramResult> {
  const sandbox = await tryLoadCode(() => import("../host/program-sandbox.ts"));
  return sandbox.ok ? sandbox.value.runInSandbox(code, signal) : { output: sandbox.error, isOk: false };
}

function useProgram({ code, judge, figure, onModel }: EditorProps) {
  const { ownText } = useChapter();
  const [result, setResult] = useState<ProgramResult & { readonly verdict: string | undefined }>();
  const [running, setRunning] = useState<AbortController>();
  const [isAsking, setIsAsking] = useState(false);
  useEffect(() => () => running?.abort(), [running]);
  const run = async (): Promise<void> => {
    setIsAsking(needsApproval(ownText));
    if (running !== undefined || needsApproval(ownText)) return;
    const isModel = figure !== undefined || hasAgents(code);
    onModel(isModel ? code : undefined);
    setResult(undefined);
    if (isModel) return;
    const controller = new AbortController();
    setRunning(controller);
    const answer = await (ownText === undefined ? runInWorker : runOwnCode)(code, controller.signal);
    setRunning(undefined);
    setResult({ ...answer, verdict: judge?.(answer) });
  };
  return { result, running, isAsking, run };
}

function Approval({ onApproved }: { readonly onApproved: () => void }): ReactNode {
  const { chapter, ownText = "" } = useChapter();
  const approve = (): void => {
    approvedChapters.add(ownText);
    onApproved();
  };
  return (
    <div className="control-row course-actions">
      <span>{`This code comes from ${chapter.file}. It would run in a sandbox without access to the network or to your browser’s storage.`}</span>
      <Button onPress={approve}>Allow this chapter’s code</Button>
    </div>
  );
}

function PlaygroundButton({ code, figure }: EditorProps): ReactNode {
  const { chapter, ownText } = useChapter();
  const source = figure?.code
    ? joinFile(figure.id, { ...figure.code, text: code })
    : { fileName: `chapter_${chapter.number}.exs`, text: code };
  const file = { ...source, isTrusted: ownText === undefined };
  return <Button onPress={() => void openPlayground(file)}>Open in Playground</Button>;
}

export function FoldedCode({
  title,
  code,
}: Readonly<Record<"title" | "code", string | undefined>>): ReactNode {
  const { isPrinting } = useChapter();
  if (code === undefined) return null;
  return (
    <details className="program-folded" open={isPrinting}>
      <summary>{title}</summary>
      <Listing text={<ElixirCode code={code} />} />
    </details>
  );
}

export function CodeEditor(props: EditorProps): ReactNode {
  const { original, code, onChange, figure } = props;
  const language = figure?.code?.language === "ts" ? "TypeScript" : "Elixir";
  const { result, running, isAsking, run } = useProgram(props);
  const [replaced, setReplaced] = useState<string>();
  const field = useRef<HTMLTextAreaElement>(null);
  const actions = useRef<HTMLDivElement>(null);
  const runApproved = (): void => {
    actions.current?.querySelector("button")?.focus();
    void run();
  };
  const isOriginal = code === original;
  const swap = (): void => {
    setReplaced(isOriginal ? undefined : code);
    onChange(isOriginal ? (replaced ?? code) : original);
    field.current?.focus();
  };
  return (
    <div className="program">
      <div className="program-code">
        <pre aria-hidden="true">
          <ElixirCode code={`${code}\n`} />
        </pre>
        <textarea
          ref={field}
          aria-label={`${language} code`}
          value={code}
          rows={1}
          {...{ wrap: "off", spellCheck: false, autoCapitalize: "off", autoCorrect: "off" }}
          onChange={(event) => onChange(event.currentTarget.value)}
          onKeyDown={(event) => void (event.key === "Enter" && (event.ctrlKey || event.metaKey) && run())}
        />
      </div>
      <FoldedCode title="The rest of the file" code={figure?.code?.given} />
      <div className="control-row course-actions" ref={actions}>
        <Button variant="primary" hint="Ctrl+Enter" onPress={() => (running ? running.abort() : void run())}>
          {running ? "Stop" : "Run"}
        </Button>
        {language === "Elixir" && <PlaygroundButton {...props} />}
        {isOriginal && replaced === undefined ? null : (
          <Button onPress={swap}>{isOriginal ? "Undo reset" : "Reset"}</Button>
        )}
        <span className="hint">{running ? "Running…" : `${language}. You can change it.`}</span>
      </div>
      <div className="program-output" role="status" data-ok={result?.isOk}>
        {isAsking && <Approval onApproved={runApproved} />}
        {result && (
          <Listing text={(result.drawing?.output ?? result.output).trimEnd() || "It printed nothing."} />
        )}
        {result?.verdict && <p>{result.verdict}</p>}
      </div>
      {result?.drawing && (
        <ErrorBoundary title="This picture failed to render" onRetry={() => void run()}>
          <ProgramPicture drawing={result.drawing} />
        </ErrorBoundary>
      )}
    </div>
  );
}
