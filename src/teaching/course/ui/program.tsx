/** Elixir that the reader can change and run in place, on its own or as an exercise. */

import { type ReactNode, useEffect, useRef, useState } from "react";
import { useStore } from "zustand";
import { tryLoadCode } from "../../../host/load-code.ts";
import { lazyComponent } from "../../../web/loading/lazy-component.tsx";
import { ErrorBoundary } from "../../../web/shell/error-boundary.tsx";
import { openPlayground } from "../../../web/shell/open-playground.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { Icon } from "../../../web/widgets/icon.tsx";
import { runInWorker } from "../host/program-client.ts";
import type { ProgramResult } from "../host/run-program.ts";
import type { ExerciseBlock, Program } from "../model/chapter.ts";
import { isSameOutput } from "../model/output.ts";
import { useChapter } from "./chapter-context.ts";
import { changeChapter, courseStore, mark, progressIn } from "./chapter-progress.ts";
import { ElixirCode } from "./elixir-code.tsx";
import { WithLesson } from "./lesson-parts.tsx";
import { withMaths } from "./maths-view.tsx";
import { Listing, Words } from "./prose-view.tsx";

const ProgramPicture = lazyComponent(async () => (await import("./program-picture.tsx")).ProgramPicture, {
  subject: "The picture",
});

interface EditorProps {
  readonly original: string;
  readonly code: string;
  readonly onChange: (code: string) => void;
  /** A sentence about the result. */
  readonly judge?: (result: ProgramResult) => string;
}

/** The texts of the teachers' chapters whose code the reader has agreed to run during this visit. */
const approvedChapters = new Set<string>();

async function runOwnCode(code: string, signal: AbortSignal): Promise<ProgramResult> {
  const sandbox = await tryLoadCode(() => import("../host/program-sandbox.ts"));
  return sandbox.ok ? sandbox.value.runInSandbox(code, signal) : { output: sandbox.error, isOk: false };
}

function useProgram({ code, judge }: EditorProps) {
  const { ownText } = useChapter();
  const [result, setResult] = useState<ProgramResult & { readonly verdict: string | undefined }>();
  const [running, setRunning] = useState<AbortController>();
  const [isAsking, setIsAsking] = useState(false);
  useEffect(() => () => running?.abort(), [running]);
  const run = async (): Promise<void> => {
    const needsApproval = ownText !== undefined && !approvedChapters.has(ownText);
    setIsAsking(needsApproval);
    if (running !== undefined || needsApproval) return;
    const controller = new AbortController();
    setRunning(controller);
    setResult(undefined);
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

function PlaygroundButton({ code }: Pick<EditorProps, "code">): ReactNode {
  const { chapter, ownText } = useChapter();
  const file = { fileName: `chapter_${chapter.number}.exs`, text: code, isTrusted: ownText === undefined };
  return <Button onPress={() => void openPlayground(file)}>Open in Playground</Button>;
}

function Editor(props: EditorProps): ReactNode {
  const { original, code, onChange } = props;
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
          aria-label="Elixir code"
          value={code}
          rows={1}
          {...{ wrap: "off", spellCheck: false, autoCapitalize: "off", autoCorrect: "off" }}
          onChange={(event) => onChange(event.currentTarget.value)}
          onKeyDown={(event) => void (event.key === "Enter" && (event.ctrlKey || event.metaKey) && run())}
        />
      </div>
      <div className="control-row course-actions" ref={actions}>
        <Button variant="primary" hint="Ctrl+Enter" onPress={() => (running ? running.abort() : void run())}>
          {running ? "Stop" : "Run"}
        </Button>
        <PlaygroundButton code={code} />
        {isOriginal && replaced === undefined ? null : (
          <Button onPress={swap}>{isOriginal ? "Undo reset" : "Reset"}</Button>
        )}
        <span className="hint">{running ? "Running…" : "Elixir. You can change it."}</span>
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

function Example({ original, output }: { readonly original: string; readonly output: string }): ReactNode {
  const [code, setCode] = useState(original);
  return (
    <div className="chapter-example">
      <Editor original={original} code={code} onChange={setCode} />
      {code === original && <pre className="course-printed">{`It prints:\n${output}`}</pre>}
    </div>
  );
}

export function ProgramView({
  program: { code, lesson, output, line },
}: {
  readonly program: Program;
}): ReactNode {
  if (lesson === undefined) return <Example original={code} output={output} />;
  return (
    <WithLesson id={lesson} line={line}>
      {({ elixir }) => <Example original={elixir.code} output={output} />}
    </WithLesson>
  );
}

export function Exercise({
  block: { id, title, task, answer, coding },
}: {
  readonly block: ExerciseBlock;
}): ReactNode {
  const chapter = useChapter().chapter.id;
  const { hidesAnswers, ownText } = useChapter();
  const { solved, code } = useStore(courseStore, (course) => progressIn(course, chapter));
  // A draft contains the teacher's starter, so the built-in chapter with the same id must not run it outside the sandbox.
  const draftKey = ownText === undefined ? id : `own:${id}`;
  const drafts = new Map(hidesAnswers ? [] : Object.entries(code));
  const judge = ({ output }: ProgramResult): string => {
    if (!isSameOutput(output, coding?.solution.output ?? "")) return "That is not the expected output yet.";
    mark(chapter, "solved", id);
    return "Correct: that is the expected output.";
  };
  return (
    <section className="card chapter-card chapter-task" aria-label={`Exercise: ${title}`}>
      <p className="chapter-card-kind">
        Exercise
        {solved.includes(id) && (
          <span className="course-done">
            <Icon name="check" size={16} /> Done
          </span>
        )}
      </p>
      <h3>{withMaths(title)}</h3>
      <p>
        <Words parts={task} />
      </p>
      {coding && (
        <>
          <Editor
            original={coding.starter}
            code={drafts.get(draftKey) ?? drafts.get(id) ?? coding.starter}
            onChange={(text) =>
              changeChapter(chapter, (now) => ({ code: { ...now.code, [draftKey]: text } }))
            }
            judge={judge}
          />
          <p className="hint">Expected output</p>
          <Listing text={coding.solution.output} />
        </>
      )}
      <details
        hidden={hidesAnswers}
        onToggle={({ currentTarget }) =>
          coding === undefined && currentTarget.open && mark(chapter, "solved", id)
        }
      >
        <summary>{coding ? "Show a solution" : "Compare with your answer"}</summary>
        <p>
          <Words parts={answer} />
        </p>
        {coding && <Listing text={<ElixirCode code={coding.solution.code} />} />}
      </details>
    </section>
  );
}
