/** A prediction: the question, then the figure that answers it, then the verdict. */

import { type ReactNode, useEffect, useRef, useState } from "react";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { readGuess } from "../../questions/model/guess.ts";
import { type Answer, describeRightAnswer } from "../../questions/model/question.ts";
import { QuestionField } from "../../questions/ui/question-field.tsx";
import { Verdict } from "../../questions/ui/verdict.tsx";
import type { PredictionBlock } from "../model/chapter.ts";
import { figureNumber } from "../model/contents.ts";
import { wordsOf } from "../model/prose.ts";
import { AskClass } from "./ask-class.tsx";
import { useChapter } from "./chapter-context.ts";
import { ChapterFigure, StillFigure } from "./chapter-figure.tsx";
import { changeChapter, courseStore, progressIn } from "./chapter-progress.ts";
import { withMaths } from "./maths-view.tsx";
import { directionIn, Words } from "./prose-view.tsx";

interface BlockProps {
  readonly block: PredictionBlock;
  /** The text that is shown once it is answered. */
  readonly afterwards: ReactNode;
}

type Phase = "asking" | "playing" | "answered";

function useAnswer(block: PredictionBlock) {
  const { chapter, figures } = useChapter();
  const [stored] = useState(
    () => new Map(Object.entries(progressIn(courseStore.getState(), chapter.id).answers)),
  );
  const [guess, setGuess] = useState(stored.get(block.id) ?? undefined);
  const [phase, setPhase] = useState<Phase>(stored.has(block.id) ? "answered" : "asking");
  const hasGuess = readGuess(block.question, guess) !== null;
  const run = (): void => {
    changeChapter(chapter.id, ({ answers }) => ({
      // Skipping the question keeps the guess that another tab has stored.
      answers: hasGuess ? { ...answers, [block.id]: guess ?? null } : { [block.id]: null, ...answers },
    }));
    setPhase(block.figure === undefined ? "answered" : "playing");
  };
  const figure = block.figure?.id ?? "";
  useEffect(() => {
    if (phase !== "playing") return;
    // A reader who asks for the result while the figure loads must not see it start again.
    let isPlaying = true;
    void figures.get(figure)?.then(async (handle) => {
      await handle?.reset();
      if (isPlaying) await handle?.press();
    });
    return () => {
      isPlaying = false;
    };
  }, [phase, figures, figure]);
  const finish = (): void => {
    setPhase("answered");
    void figures.get(figure)?.then((handle) => handle?.showEnd());
  };
  return { guess, setGuess, phase, setPhase, hasGuess, run, finish };
}

/** The verdict appears below the figure. A reader who has scrolled elsewhere in the meantime is left there. */
function showVerdict(outcome: HTMLElement | null): void {
  const box = outcome?.getBoundingClientRect();
  if (box !== undefined && box.top >= 0 && box.top < window.innerHeight)
    outcome?.querySelector(".question-verdict")?.scrollIntoView({ block: "nearest" });
}

/** The buttons that start and repeat a prediction disappear when pressed, so they pass the focus on. */
function useButtons({ run, setPhase }: ReturnType<typeof useAnswer>, hasVerdict: boolean) {
  const [form, outcome] = [useRef<HTMLFormElement>(null), useRef<HTMLDivElement>(null)];
  const hasRun = useRef(false);
  useEffect(() => {
    if (hasVerdict && hasRun.current) showVerdict(outcome.current);
  }, [hasVerdict, outcome]);
  const begin = (): void => {
    hasRun.current = true;
    run();
    // The figure plays only while it is in view.
    requestAnimationFrame(() => {
      outcome.current?.focus({ preventScroll: true });
      outcome.current?.scrollIntoView({ block: "nearest" });
    });
  };
  const askAgain = (): void => {
    form.current?.focus({ preventScroll: true });
    setPhase("asking");
  };
  return { form, outcome, begin, askAgain };
}

export function Prediction({ block, afterwards }: BlockProps): ReactNode {
  const { question, experiment } = block;
  const { chapter, isPrinting, hidesAnswers } = useChapter();
  const answer = useAnswer(block);
  const { setGuess, phase, setPhase, hasGuess, finish } = answer;
  const guess = hidesAnswers ? undefined : answer.guess;
  const isOpen = phase === "asking";
  const { form, outcome, begin, askAgain } = useButtons(answer, phase === "answered");
  return (
    <>
      <form
        ref={form}
        tabIndex={-1}
        className="card chapter-card chapter-predict"
        aria-label={`Predict: ${question.text}`}
        data-figure={block.figure?.id}
        onSubmit={(event) => event.preventDefault()}
      >
        <p className="chapter-card-kind">Predict</p>
        <fieldset disabled={!isOpen} dir={directionIn(block)}>
          <QuestionField {...{ question, guess }} onGuess={setGuess} renderText={withMaths} />
        </fieldset>
        {experiment && <Experiment text={experiment} isOpen={block.figure === undefined} />}
        <div className="control-row course-actions">
          {isOpen && (
            <Button variant="primary" disabled={!hasGuess} onPress={begin}>
              {block.figure ? "Run it and see" : "Check my answer"}
            </Button>
          )}
          {isOpen && !hasGuess && <Button onPress={begin}>Skip prediction</Button>}
          {phase === "answered" && <Button onPress={askAgain}>Predict again</Button>}
          <AskClass question={question} explanation={wordsOf(block.because)} onReveal={begin} />
          <span className="hint">
            {block.figure && hintFor(phase, figureNumber(chapter, block.figure.id))}
          </span>
        </div>
      </form>
      <div className="chapter-outcome" ref={outcome} tabIndex={-1} hidden={hidesAnswers}>
        {block.figure && phase === "asking" && <StillFigure block={block.figure} />}
        {block.figure && phase !== "asking" && (
          <ChapterFigure block={block.figure} onEnd={() => phase === "playing" && setPhase("answered")} />
        )}
        {phase === "playing" && (
          <div className="control-row course-actions">
            <Button onPress={finish}>Show the result now</Button>
          </div>
        )}
        <div role="status">
          {phase === "answered" && <Result block={block} answer={readGuess(question, guess)} />}
        </div>
        {phase !== "answered" && isPrinting && <PrintedAnswer block={block} />}
      </div>
      {(phase === "answered" || isPrinting) && !hidesAnswers && afterwards}
    </>
  );
}

/** Where there is a figure, the chapter has introduced the question in its own terms. */
export function Experiment({ text, isOpen }: { readonly text: string; readonly isOpen: boolean }): ReactNode {
  return (
    <details className="hint" open={isOpen}>
      <summary>The experiment that measured the answer</summary>
      <p>{text}</p>
    </details>
  );
}

function hintFor(phase: Phase, figure: string): string {
  if (phase === "answered") return "How you did is shown below the figure.";
  return phase === "asking" ? `Figure ${figure} then gives the answer.` : "";
}

function PrintedAnswer({ block: { question, because } }: Pick<BlockProps, "block">): ReactNode {
  return (
    <p className="chapter-prose">
      <b>Answer: </b>
      {`${describeRightAnswer(question)?.replace(/\.$/, "")}. `}
      <Words parts={because} />
    </p>
  );
}

export function Result({
  block,
  answer,
}: Pick<BlockProps, "block"> & { readonly answer: Answer }): ReactNode {
  const { question, figure, experiment, because } = block;
  const rightLabel = figure || experiment ? "Measured" : "Answer";
  return (
    <div className="card chapter-result">
      <Verdict {...{ question, answer, rightLabel }} renderText={withMaths} />
      {because.length > 0 && (
        <p className="chapter-prose">
          <Words parts={because} />
        </p>
      )}
    </div>
  );
}
