/** Code that the reader can change and run in place. A script's output and processes are shown below it. */

import {
  type CSSProperties,
  type ReactNode,
  use,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useRef,
  useState,
} from "react";
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import { ErrorBoundary } from "#dashboard/parts/error-boundary.tsx";
import { OnSlide, Presses, useCue, useHold } from "#dashboard/parts/figures/clicker.ts";
import { lazyComponent } from "#dashboard/parts/loading/lazy-component.tsx";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { openPlayground } from "#dashboard/tools/opening/open-playground.ts";
import { tryLoadCode } from "#worker/load-code.ts";
import { runInWorker } from "#worker/program/program-client.ts";
import type { ProgramResult } from "#worker/program/run-program.ts";
import { publishedVersion } from "#worker/published.ts";
import type { FigureBlock } from "../model/chapter.ts";
import { hasAgents, joinFile } from "../model/figure-code.ts";
import { useChapter } from "./chapter-context.ts";
import { findChapter, useChapters } from "./course-chapters.ts";
import { CodeLines } from "./elixir-code.tsx";
import { Listing } from "./prose-view.tsx";
import { isPublishedChapter } from "./published-course.ts";

const ProgramPicture = lazyComponent(async () => (await import("./program-picture.tsx")).ProgramPicture, {
  subject: "The picture",
  placeholder: () => <PictureLoading />,
});

function PictureLoading(): ReactNode {
  useHold(true);
  return null;
}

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
  /** The code that the figure runs, if there is one. */
  readonly modelCode?: string | undefined;
  /** Why the figure's code did not compile, if that is still the code in the editor. */
  readonly problem?: string | undefined;
  /** On a slide, the first press of the clicker runs it, and so does the first after an edit. */
  readonly runsOnPress?: boolean;
}

interface ModelRun {
  readonly text: string | undefined;
  /** How often Run has been pressed. */
  readonly count: number;
  /** Why it did not compile. */
  readonly problem?: string;
}

interface Model extends ModelRun {
  /** The props that connect the editor and its figure. */
  readonly editor: Pick<EditorProps, "onModel" | "modelCode" | "problem">;
  readonly figure: { readonly isOutdated: boolean; readonly onCompileError: (problem: string) => void };
}

/** The run of the figure below an editor that shows `code`. `startsAtOnce`: without a press, unless the code needs approval. */
export function useModelRun(code: string, startsAtOnce = false): Model {
  const { ownText, isPrinting } = useChapter();
  const initial = startsAtOnce && !needsApproval(ownText) ? code : undefined;
  const [run, setRun] = useState<ModelRun>({ text: initial, count: 0 });
  return {
    ...run,
    editor: {
      onModel: (text) => setRun(({ count }) => ({ text, count: count + 1 })),
      modelCode: run.text,
      problem: run.text === code ? run.problem : undefined,
    },
    figure: {
      isOutdated: run.text !== code && !isPrinting,
      onCompileError: (problem) => setRun((now) => ({ ...now, problem })),
    },
  };
}

/** The texts of the teachers' chapters whose code the reader has agreed to run during this visit. */
const approvedChapters = createStore<readonly string[]>(() => []);

export function needsApproval(ownText: string | undefined): boolean {
  return (
    ownText !== undefined && !approvedChapters.getState().includes(ownText) && !isPublishedChapter(ownText)
  );
}

/** One approval starts all figures of the open chapter that wait for it. */
export function useNeedsApproval(): boolean {
  const { ownText } = useChapter();
  return useStore(approvedChapters, () => needsApproval(ownText));
}

async function runOwnCode(code: string, signal: AbortSignal): Promise<ProgramResult> {
  const sandbox = await tryLoadCode(() => import("#worker/program/program-sandbox.ts"));
  return sandbox.ok ? sandbox.value.runInSandbox(code, signal) : { output: sandbox.error, isOk: false };
}

/** Why a run is aborted when the presenter goes back, which leaves no output. */
const TAKEN_BACK = "taken back";

function useProgram({ code, judge, figure, onModel, modelCode, runsOnPress }: EditorProps) {
  const { ownText } = useChapter();
  const [result, setResult] = useState<
    ProgramResult & { readonly code: string; readonly verdict: string | undefined }
  >();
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
    // A published site has Elixir only for the sandbox.
    const hasWorker = ownText === undefined && publishedVersion() === undefined;
    const answer = await (hasWorker ? runInWorker : runOwnCode)(code, controller.signal);
    setRunning(undefined);
    if (controller.signal.reason === TAKEN_BACK) return;
    // A program that was stopped may only have been slow, so it is not judged.
    const wasStopped = answer.isTimeout || controller.signal.aborted;
    setResult({ ...answer, code, verdict: wasStopped ? undefined : judge?.(answer) });
  };
  useCue(
    use(Presses) > 0,
    () => void (runsOnPress && run()),
    () => {
      running?.abort(TAKEN_BACK);
      setResult(undefined);
    },
  );
  useHold(running !== undefined);
  const isOutdated = (result?.code ?? modelCode ?? code) !== code;
  const slide = use(OnSlide);
  const runEdits = useEffectEvent(() => void run());
  useLayoutEffect(
    () => (runsOnPress && isOutdated ? slide?.offerRun(() => runEdits()) : undefined),
    [slide, runsOnPress, isOutdated],
  );
  return { result, running, isAsking, isOutdated, run };
}

export function Approval({ onApproved }: { readonly onApproved: () => void }): ReactNode {
  const { chapter, ownText = "" } = useChapter();
  const isAuthored = findChapter(useChapters(), chapter.id)?.source?.isAuthored;
  const approve = (): void => {
    approvedChapters.setState((texts) => [...texts, ownText], true);
    onApproved();
  };
  return (
    <div className="control-row course-actions">
      <span>{`This code comes from ${isAuthored ? "this chapter" : chapter.file}. It would run in a sandbox without access to the network or to your browser’s storage.`}</span>
      <Button onPress={approve}>Allow this chapter’s code</Button>
    </div>
  );
}

function PlaygroundButton({ code, figure }: EditorProps): ReactNode {
  const { chapter, ownText } = useChapter();
  const source = figure?.code
    ? joinFile(figure.id, { ...figure.code, text: code })
    : { fileName: `chapter_${chapter.number}.exs`, text: code };
  const file = { ...source, isTrusted: ownText === undefined || isPublishedChapter(ownText) };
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
      <Listing text={<CodeLines code={code} />} />
    </details>
  );
}

/** The first line of the editor's file that an error names. The rest of a figure's file comes after the editor's lines. */
function findErrorLine(problem: string | undefined, lineCount: number): number | undefined {
  // A script's output and warnings come before its error.
  const error = problem?.slice(Math.max(0, problem.search(/^.*\*\* \(/m)));
  const line = Number(/\.(?:exs?|ts):(\d+)/.exec(error ?? "")?.[1]);
  return line <= lineCount ? line : undefined;
}

/** On a slide, the coloured text wraps unlike the field until that has the focus, so the text takes the first click. */
function moveSelection(text: HTMLElement, field: HTMLTextAreaElement | null): void {
  const { anchorNode, anchorOffset = 0, focusNode, focusOffset = 0 } = getSelection() ?? {};
  const countBefore = (node: Node | null | undefined, offset: number): number => {
    const range = new Range();
    range.selectNodeContents(text);
    if (node && text.contains(node)) range.setEnd(node, offset);
    return range.toString().length;
  };
  const ends = [countBefore(anchorNode, anchorOffset), countBefore(focusNode, focusOffset)];
  field?.focus({ preventScroll: true });
  field?.setSelectionRange(Math.min(...ends), Math.max(...ends));
}

export function CodeEditor(props: EditorProps): ReactNode {
  const { original, code, onChange, figure } = props;
  const language = figure?.code?.language === "ts" ? "TypeScript" : "Elixir";
  const { result, running, isAsking, isOutdated, run } = useProgram(props);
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
  const numbers = code.split("\n").map((_, index) => index + 1);
  const ofScript = result?.isOk === false && result.code === code ? result.output : undefined;
  const errorLine = findErrorLine(props.problem ?? ofScript, numbers.length);
  return (
    <div className="program" data-is-outdated={isOutdated}>
      <div
        className="program-code"
        data-lines={numbers.join("\n")}
        data-error-line={errorLine}
        style={{ "--error-line": errorLine } as CSSProperties}
      >
        <pre aria-hidden="true" onClick={({ currentTarget }) => moveSelection(currentTarget, field.current)}>
          <CodeLines code={`${code}\n`} original={original} />
        </pre>
        <textarea
          ref={field}
          aria-label={`${language} code`}
          value={code}
          rows={1}
          wrap="off"
          spellCheck={false}
          autoCapitalize="off"
          autoCorrect="off"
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
