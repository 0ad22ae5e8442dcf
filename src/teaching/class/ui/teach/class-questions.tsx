/** One question or explanation after the other, each at its moment of the run; then the code. */

import { useEffect, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import type { Language } from "../../../../analysis/narration/language.ts";
import { useSession } from "../../../../web/shell/session-context.tsx";
import { runStore, useRun } from "../../../../web/state/hooks.ts";
import type { LessonPlace } from "../../../../web/state/lesson-place.ts";
import { exactNowUs } from "../../../../web/state/scrubbing.ts";
import { type Sheet, sheetSeal } from "../../../../web/state/teach/sheet.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import { formatTime } from "../../../../web/widgets/format.ts";
import type { Gate } from "../../../lessons/model/lesson.ts";
import { GateField } from "../../../lessons/ui/gate-field.tsx";
import { LessonContext } from "../../../lessons/ui/lesson-context.ts";
import { MESSAGES } from "../../../lessons/ui/messages.ts";
import { PhoneTransport } from "../../../lessons/ui/phone-controls.tsx";
import { ClassCode } from "./class-code.tsx";
import { CLASS_WORDS, type ClassWords } from "./class-messages.ts";
import { type ClassStep, nextStep } from "./class-steps.ts";
import { changeWork, NO_WORK, type Work, workStore } from "./class-work.ts";
import { GivenAnswer } from "./given-answer.tsx";
import { answerOf, lessonOf } from "./question-lesson.ts";

interface Props {
  readonly sheet: Sheet;
  readonly language: Language;
}

export function ClassQuestions({ sheet, language }: Props) {
  const id = useMemo(() => sheetSeal(sheet, 6), [sheet]);
  const lesson = useMemo(() => lessonOf(sheet), [sheet]);
  const work = useStore(workStore, (works) => works[id]) ?? NO_WORK;
  const session = useSession();
  const words = CLASS_WORDS[language];
  useLeadIn(sheet.questions[0]?.atUs ?? 0);
  const step = nextStep(sheet, work);
  const [question, gate] = step === undefined ? [] : [sheet.questions[step.place], lesson.gates[step.place]];
  const context = useMemo(() => {
    const place: LessonPlace = { id: lesson.id, step: "predict", guesses: work.guesses };
    const go = ({ guesses }: Partial<LessonPlace>): void => changeWork(id, guesses ? { guesses } : {});
    return { lesson, language, messages: MESSAGES[language], place, go };
  }, [lesson, language, work.guesses, id]);
  const finishStep = (change: Partial<Work>): void => {
    changeWork(id, change);
    const coming = nextStep(sheet, { ...work, ...change });
    const nowUs = exactNowUs(runStore.getState()) ?? 0;
    if (coming === undefined && step?.kind === "question") void session.transport({ kind: "play" });
    else if (coming !== undefined && coming.atUs > nowUs) void session.goOn(coming.atUs, false);
  };
  return (
    <LessonContext value={context}>
      <PhoneTransport />
      {step === undefined || question === undefined || gate === undefined ? (
        <ClassCode id={id} sheet={sheet} gates={lesson.gates} work={work} words={words} />
      ) : (
        <>
          {sheet.intro === undefined || step.kind === "explanation" ? null : (
            <p className="class-intro">{sheet.intro}</p>
          )}
          <p className="hint lesson-title">{`${words.question} ${step.place + 1} ${words.of} ${sheet.questions.length}`}</p>
          <AtItsMoment key={`${step.kind} ${step.place}`} step={step} words={words}>
            {step.kind === "question" ? (
              <Prediction {...{ gate, work, words, finishStep }} />
            ) : (
              <>
                <div className="class-review">
                  <dl>
                    <GivenAnswer
                      question={question}
                      answer={answerOf(gate, work.guesses[gate.figure]) ?? null}
                      words={words}
                    />
                  </dl>
                </div>
                <div className="control-row">
                  <Button
                    variant="primary"
                    onPress={() => finishStep({ explained: [...(work.explained ?? []), step.place] })}
                  >
                    {words.goOn}
                  </Button>
                </div>
              </>
            )}
          </AtItsMoment>
        </>
      )}
    </LessonContext>
  );
}

/** A link that starts shortly before the first question opens paused, like every link with a time. This plays it, once. */
function useLeadIn(firstUs: number): void {
  const session = useSession();
  const hasPlayed = useRef(false);
  const isAtStart = useRun(
    (run) => run.seekPercent === null && run.untilUs === firstUs && run.nowUs > 0 && run.nowUs < firstUs,
  );
  useEffect(() => {
    if (!isAtStart || hasPlayed.current) return;
    hasPlayed.current = true;
    // A run that is playing stops there by itself, and may have arrived before the worker reads the request.
    if (!runStore.getState().assigns.run?.playing) void session.goOn(firstUs, false);
  }, [isAtStart, session, firstUs]);
}

interface PredictionProps {
  readonly gate: Gate;
  readonly work: Work;
  readonly words: ClassWords;
  readonly finishStep: (change: Partial<Work>) => void;
}

function Prediction({ gate, work, words, finishStep }: PredictionProps) {
  const done = work.done + 1;
  const { [gate.figure]: guess, ...others } = work.guesses;
  return (
    <>
      <GateField gate={gate} />
      <div className="control-row">
        <Button
          variant="primary"
          disabled={answerOf(gate, guess) === undefined}
          onPress={() => finishStep({ done })}
        >
          {words.answer}
        </Button>
        <Button onPress={() => finishStep({ done, guesses: others })}>{words.skip}</Button>
      </div>
    </>
  );
}

interface MomentProps {
  readonly step: ClassStep;
  readonly words: ClassWords;
  readonly children: React.ReactNode;
}

/** Shows a step once its moment was reached, or a violation has ended the run before it, and holds the run there. */
function AtItsMoment({ step: { kind, atUs }, words, children }: MomentProps) {
  const session = useSession();
  const block = useRef<HTMLDivElement>(null);
  const isThere =
    useRun(
      (run) =>
        run.seekPercent === null &&
        (run.nowUs >= atUs || Object.values(run.invariants).some(({ violation }) => violation)),
    ) ?? false;
  const isBeyond = useRun((run) => run.playing && run.seekPercent === null && run.nowUs >= atUs) ?? false;
  const [wasThere, setWasThere] = useState(false);
  useEffect(() => {
    if (isBeyond) void session.transport({ kind: "pause" });
  }, [isBeyond, session]);
  useEffect(() => {
    if (!isThere) return;
    setWasThere(true);
    block.current?.focus();
  }, [isThere]);
  if (isThere || wasThere)
    return (
      <div ref={block} tabIndex={-1} className="class-question">
        {children}
      </div>
    );
  const [waiting, playThere, goThere] =
    kind === "question"
      ? [words.waiting, words.playThere, words.goThere]
      : [words.watching, words.playToExplanation, words.goToExplanation];
  return (
    <div className="class-waiting">
      <p role="status">{waiting.replace("{time}", formatTime(atUs))}</p>
      <div className="control-row">
        <Button onPress={() => void session.goOn(atUs, false)}>{playThere}</Button>
        <Button onPress={() => void session.goOn(atUs, true)}>{goThere}</Button>
      </div>
    </div>
  );
}
