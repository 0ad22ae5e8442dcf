/** An Elixir block, on its own or as an exercise. */

import { type ComponentProps, type ReactNode, use, useMemo, useState } from "react";
import { useStore } from "zustand";
import { Presses } from "#dashboard/parts/figures/clicker.ts";
import { Icon } from "#dashboard/parts/widgets/icon.tsx";
import type { ProgramResult } from "#worker/program/run-program.ts";
import type { ExerciseBlock, Program } from "../model/chapter.ts";
import { figureOfAgents } from "../model/figure-code.ts";
import { isSameOutput } from "../model/output.ts";
import { type ChapterProgress, NOT_BEGUN } from "../model/progress.ts";
import { useChapter } from "./chapter-context.ts";
import { LiveFigure } from "./chapter-figure.tsx";
import { changeChapter, courseStore, progressIn } from "./chapter-progress.ts";
import { CodeEditor, useModelRun } from "./code-editor.tsx";
import { CodeLines } from "./elixir-code.tsx";
import { BlockLine, withMaths } from "./maths-view.tsx";
import { Listing, Words } from "./prose-view.tsx";

/** Any block can run agents, also if the reader has pasted them in. */
function Editor(props: Omit<ComponentProps<typeof CodeEditor>, "onModel">): ReactNode {
  const { text, count, editor, figure } = useModelRun(props.code);
  const line = use(BlockLine);
  const block = useMemo(() => text && figureOfAgents(text, line), [text, line]);
  return (
    <>
      <CodeEditor {...props} {...editor} />
      {block && <LiveFigure key={count} block={block} isRequested isUnnumbered {...figure} />}
    </>
  );
}

export function ProgramView({
  program: { code: original, output },
}: {
  readonly program: Program;
}): ReactNode {
  const [code, setCode] = useState(original);
  return (
    <div className="chapter-example">
      <Editor original={original} code={code} onChange={setCode} runsOnPress />
      {code === original && output !== "" && <pre className="course-printed">{`It prints:\n${output}`}</pre>}
    </div>
  );
}

type ProgressChange = (now: ChapterProgress) => Partial<ChapterProgress>;

/** On a slide, an exercise starts afresh, and what is done there is not stored. */
function useProgress(): readonly [ChapterProgress, (change: ProgressChange) => void] {
  const { chapter, isPresented } = useChapter();
  const stored = useStore(courseStore, (course) => progressIn(course, chapter.id));
  const [shown, setShown] = useState(NOT_BEGUN);
  return isPresented
    ? [shown, (change) => setShown((now) => ({ ...now, ...change(now) }))]
    : [stored, (change) => changeChapter(chapter.id, change)];
}

export function Exercise({
  block: { id, title, task, answer, coding },
}: {
  readonly block: ExerciseBlock;
}): ReactNode {
  const { hidesAnswers, ownText } = useChapter();
  const [{ solved, code }, change] = useProgress();
  const markSolved = (): void => change((now) => ({ solved: [...new Set([...now.solved, id])] }));
  // A draft contains the teacher's starter, so the built-in chapter with the same id must not run it outside the sandbox.
  const draftKey = ownText === undefined ? id : `own:${id}`;
  const drafts = new Map(hidesAnswers ? [] : Object.entries(code));
  const judge = ({ output }: ProgramResult): string => {
    if (!isSameOutput(output, coding?.solution.output ?? "")) return "That is not the expected output yet.";
    markSolved();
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
            onChange={(text) => change((now) => ({ code: { ...now.code, [draftKey]: text } }))}
            judge={judge}
          />
          <p className="hint">Expected output</p>
          <Listing text={coding.solution.output} />
        </>
      )}
      <details
        hidden={hidesAnswers}
        open={use(Presses) > 0}
        onToggle={({ currentTarget }) => coding === undefined && currentTarget.open && markSolved()}
      >
        <summary>{coding ? "Show a solution" : "Compare with your answer"}</summary>
        <p>
          <Words parts={answer} />
        </p>
        {coding && <Listing text={<CodeLines code={coding.solution.code} original={coding.starter} />} />}
      </details>
    </section>
  );
}
