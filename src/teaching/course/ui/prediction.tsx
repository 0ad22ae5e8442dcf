/** A prediction: the question, then the figure or the lesson's measurement that answers it, then the verdict. */

import { type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import { Button } from "../../../web/widgets/button.tsx";
import type { LessonFacade } from "../../lessons/host/lesson-facade.ts";
import { grade } from "../../lessons/model/grade.ts";
import type { Gate, Lesson } from "../../lessons/model/lesson.ts";
import { GateField } from "../../lessons/ui/gate-field.tsx";
import { readGuess } from "../../lessons/ui/guess.ts";
import { LessonContext, type LessonContextValue } from "../../lessons/ui/lesson-context.ts";
import { MESSAGES } from "../../lessons/ui/messages.ts";
import { type Measurement, useMeasured } from "../../lessons/ui/use-measured.ts";
import { Verdict } from "../../lessons/ui/verdict.tsx";
import type { PredictionBlock, Question } from "../model/chapter.ts";
import { figureNumber } from "../model/contents.ts";
import { wordsOf } from "../model/prose.ts";
import { AskClass } from "./ask-class.tsx";
import { useChapter } from "./chapter-context.ts";
import { ChapterFigure, StillFigure } from "./chapter-figure.tsx";
import { changeChapter, courseStore, progressIn } from "./chapter-progress.ts";
import { unknownName } from "./figure-options.ts";
import { knownAnswer } from "./known-answer.ts";
import { WithLesson } from "./lesson-parts.tsx";
import { withMaths } from "./maths-view.tsx";
import { ownQuestion } from "./own-question.ts";
import { directionIn, MistakeNote, Words } from "./prose-view.tsx";

interface BlockProps {
  readonly block: PredictionBlock;
  /** The text that is shown once it is answered. */
  readonly afterwards: ReactNode;
}

export function Prediction(props: BlockProps): ReactNode {
  const { question, line } = props.block;
  if (question.kind !== "lesson") return <OwnPrediction {...props} question={question} />;
  return (
    <WithLesson id={question.lesson} line={line}>
      {(lesson, facade) => {
        const gates = lesson.gates.map(({ figure }) => figure);
        if (gates.includes(question.gate))
          return <LessonPrediction {...props} {...{ lesson, facade }} gate={question.gate} />;
        return <MistakeNote line={line} cause={unknownName("gate", question.gate, gates)} />;
      }}
    </WithLesson>
  );
}

function OwnPrediction(
  props: BlockProps & { readonly question: Exclude<Question, { kind: "lesson" }> },
): ReactNode {
  const { lesson, figures, answerText } = useMemo(() => ownQuestion(props.question), [props.question]);
  const measurement = { figures, done: 1, of: 1, error: null };
  return <Asking {...props} {...{ lesson, measurement, answerText }} onMeasure={() => undefined} />;
}

interface LessonPredictionProps extends BlockProps {
  readonly lesson: Lesson;
  readonly facade: LessonFacade;
  readonly gate: string;
}

function LessonPrediction({ lesson: whole, facade, gate, ...props }: LessonPredictionProps): ReactNode {
  // With only this figure, the other seeds are run only if it is a mean.
  const lesson = useMemo(
    () => ({
      ...whole,
      gates: whole.gates.filter(({ figure }) => figure === gate),
      figures: Object.fromEntries(Object.entries(whole.figures).filter(([id]) => id === gate)),
    }),
    [whole, gate],
  );
  const [isWanted, setIsWanted] = useState(false);
  const measurement = useMeasured(facade, lesson, isWanted);
  useEffect(() => {
    if (measurement.error !== null) setIsWanted(false);
  }, [measurement]);
  const answerText = knownAnswer(lesson);
  return <Asking {...props} {...{ lesson, measurement, answerText }} onMeasure={() => setIsWanted(true)} />;
}

interface AskingProps extends BlockProps {
  /** It has one gate. */
  readonly lesson: Lesson;
  readonly measurement: Measurement;
  readonly onMeasure: () => void;
  /** For paper, where the answer is known without measuring. */
  readonly answerText: string | undefined;
}

/** `recalled`: it was answered on an earlier visit, and a lesson's answer would have to be measured again. */
type Phase = "asking" | "recalled" | "playing" | "answered";

function isMeasured({ figure, question }: PredictionBlock): boolean {
  return figure !== undefined || question.kind === "lesson";
}

function useAnswer({ block, lesson, measurement, onMeasure }: AskingProps) {
  const { chapter, figures, hidesAnswers } = useChapter();
  const gate = lesson.gates[0] as Gate;
  const [stored] = useState(
    () => new Map(Object.entries(progressIn(courseStore.getState(), chapter.id).answers)),
  );
  const [guess, setGuess] = useState(stored.get(block.id) ?? undefined);
  const recalled = measurement.figures === null ? "recalled" : "answered";
  const [phase, setPhase] = useState<Phase>(stored.has(block.id) ? recalled : "asking");
  const hasGuess = readGuess(gate, guess) !== undefined;
  const run = (): void => {
    changeChapter(chapter.id, ({ answers }) => ({
      // Skipping the question keeps the guess that another tab has stored.
      answers: hasGuess ? { ...answers, [block.id]: guess ?? null } : { [block.id]: null, ...answers },
    }));
    onMeasure();
    setPhase(block.figure === undefined ? "answered" : "playing");
  };
  const figure = block.figure?.id ?? "";
  useEffect(() => {
    if (phase === "playing") void figures.get(figure)?.then((handle) => handle?.reset().then(handle.press));
  }, [phase, figures, figure]);
  const finish = (): void => {
    setPhase("answered");
    void figures.get(figure)?.then((handle) => handle?.showEnd());
  };
  const context: LessonContextValue = {
    ...{ lesson, language: "en", renderText: withMaths },
    messages: isMeasured(block) ? MESSAGES.en : { ...MESSAGES.en, measured: "Answer" },
    place: {
      id: lesson.id,
      step: null,
      guesses: guess === undefined || hidesAnswers ? {} : { [gate.figure]: guess },
    },
    go: ({ guesses }) => setGuess(guesses?.[gate.figure]),
  };
  return { gate, phase, setPhase, hasGuess, run, finish, context };
}

/** The verdict appears below the figure. A reader who has scrolled elsewhere in the meantime is left there. */
function showVerdict(outcome: HTMLElement | null): void {
  const box = outcome?.getBoundingClientRect();
  if (box !== undefined && box.top >= 0 && box.top < window.innerHeight)
    outcome?.querySelector(".lesson-verdict")?.scrollIntoView({ block: "nearest" });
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

function Asking(props: AskingProps): ReactNode {
  const { block, lesson, measurement, onMeasure, afterwards } = props;
  const { chapter, isPrinting, hidesAnswers } = useChapter();
  const answer = useAnswer(props);
  const { gate, phase, setPhase, hasGuess, finish, context } = answer;
  const isOpen = phase === "asking" || phase === "recalled";
  const figures = measurement.done === measurement.of ? measurement.figures : null;
  const { form, outcome, begin, askAgain } = useButtons(answer, phase === "answered" && figures !== null);
  return (
    <LessonContext value={context}>
      <form
        ref={form}
        tabIndex={-1}
        className="card chapter-card chapter-predict"
        aria-label={`Predict: ${gate.question.en}`}
        data-figure={block.figure?.id}
        onSubmit={(event) => event.preventDefault()}
      >
        <p className="chapter-card-kind">Predict</p>
        <fieldset disabled={!isOpen} dir={directionIn(block)}>
          <GateField gate={gate} />
        </fieldset>
        <Setting text={lesson.setting.en} isOpen={block.figure === undefined} />
        <div className="control-row course-actions">
          {isOpen && (
            <Button variant="primary" disabled={!hasGuess} onPress={begin}>
              {isMeasured(block) ? "Run it and see" : "Check my answer"}
            </Button>
          )}
          {isOpen && !hasGuess && <Button onPress={begin}>Skip prediction</Button>}
          {phase === "answered" && <Button onPress={askAgain}>Predict again</Button>}
          <AskClass
            {...{ lesson, figures, onMeasure }}
            explanation={wordsOf(block.because)}
            onReveal={begin}
          />
          <span className="hint">
            {isMeasured(block) && hintFor(phase, block.figure && figureNumber(chapter, block.figure.id))}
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
        <div role="status">{phase === "answered" && <Result {...props} gate={gate} />}</div>
        {phase !== "answered" && isPrinting && <PrintedAnswer {...props} />}
      </div>
      {(phase === "answered" || phase === "recalled" || isPrinting) && !hidesAnswers && afterwards}
    </LessonContext>
  );
}

/** The lesson's own introduction. Where there is a figure, the chapter has introduced the question in its own terms. */
function Setting({ text, isOpen }: { readonly text: string; readonly isOpen: boolean }): ReactNode {
  if (text === "") return null;
  return (
    <details className="hint" open={isOpen}>
      <summary>The experiment that measures the answer</summary>
      <p>{text}</p>
    </details>
  );
}

function hintFor(phase: Phase, figure: string | undefined): string {
  if (phase === "recalled") return "You have answered this before.";
  if (phase === "answered" && figure !== undefined) return "How you did is shown below the figure.";
  if (phase !== "asking") return "";
  return `${figure === undefined ? "The simulation" : `Figure ${figure}`} then gives the answer.`;
}

function PrintedAnswer({ block: { because }, answerText }: AskingProps): ReactNode {
  if (answerText === undefined && because.length === 0) return null;
  return (
    <p className="chapter-prose">
      <b>Answer: </b>
      {answerText && `${answerText.replace(/\.$/, "")}. `}
      <Words parts={because} />
    </p>
  );
}

function Result({
  block,
  lesson,
  measurement,
  gate,
  onMeasure,
}: AskingProps & { readonly gate: Gate }): ReactNode {
  const { figures, done, of, error } = measurement;
  const [figure, stated] = [lesson.figures[gate.figure], figures?.[gate.figure]];
  if (error !== null)
    return (
      <p className="chapter-mistake">
        {`The answer could not be measured: ${error} `}
        <Button onPress={onMeasure}>Try again</Button>
      </p>
    );
  if (figure === undefined || stated === undefined || done < of)
    return <p className="hint">{of > 1 ? `Repeating the run: ${done} of ${of}` : "Measuring…"}</p>;
  // Confidence intervals and formulas are left to the lesson, which explains them.
  const { theory: _formula, ...plain } = figure;
  const runs = stated.interval?.count ?? 1;
  return (
    <div className="card chapter-result">
      {runs > 1 && (
        <p className="hint">{`The answer is the ${figure.median ? "middle one" : "average"} of ${runs} runs, so one run can differ from it.`}</p>
      )}
      <Verdict gate={gate} figure={plain} stated={{ ...stated, interval: null }} gradeOf={grade} />
      {block.because.length > 0 && (
        <p className="chapter-prose">
          <Words parts={block.because} />
        </p>
      )}
    </div>
  );
}
