/**
 * An open lesson: predict, run, explain. The rest of the dashboard stays usable, with a button that returns to the
 * lesson's run.
 */

import { useEffect, useRef, useState } from "react";
import { Terms } from "../../../web/glossary/terms.tsx";
import { useSession } from "../../../web/shell/session-context.tsx";
import { useRun } from "../../../web/state/hooks.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { takeFocus } from "../../../web/widgets/panel-focus.ts";
import type { LessonFacade } from "../host/lesson-facade.ts";
import { GateField } from "./gate-field.tsx";
import { readGuesses } from "./guess.ts";
import { useLesson, useText } from "./lesson-context.ts";
import { LessonExplanation } from "./lesson-explanation.tsx";
import { openLessonRun, runToPredict, useIsAway, WayBack } from "./lesson-run.tsx";
import { LessonSeedSearches } from "./lesson-seed-searches.tsx";
import { NodeValues } from "./node-values.tsx";
import { PhoneTransport } from "./phone-controls.tsx";
import { type Measurement, useMeasured } from "./use-measured.ts";

const STEPS = ["predict", "run", "explain"] as const;

export function LessonPlayer({ facade }: { readonly facade: LessonFacade }) {
  const { lesson, messages, place, go } = useLesson();
  const text = useText();
  const session = useSession();
  const heading = useRef<HTMLHeadingElement>(null);
  const measurement = useMeasured(facade, lesson, place.step === "run" || place.step === "explain");
  const [opening, setOpening] = useState<Promise<boolean>>();
  const begin = (): void => {
    go({ step: "run" });
    setOpening(openLessonRun(session, lesson.run, true));
  };
  const { step } = place;
  // A newly opened lesson shows its questions at once, so the focus stays put when `step` becomes "predict".
  const shown = step ?? "predict";
  useEffect(() => {
    if (step !== null) return undefined;
    let isWaiting = true;
    // This puts the run in the URL as well as the lesson. A user who has moved on meanwhile is not sent back.
    void openLessonRun(session, runToPredict(lesson), false).then((isOpen) => {
      if (isOpen && isWaiting) go({ step: "predict" });
    });
    return () => {
      isWaiting = false;
    };
  }, [step, session, lesson, go]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each step begins at the question.
  useEffect(() => takeFocus(heading.current), [shown]);
  return (
    <>
      <ol className="lesson-steps" data-step={shown}>
        {STEPS.map((name, i) => (
          <li key={name} aria-current={name === shown ? "step" : undefined}>
            {`${i + 1} ${messages[name]}`}
          </li>
        ))}
      </ol>
      <h3 ref={heading} tabIndex={-1} className="lesson-question">
        {text(lesson.question)}
      </h3>
      {shown === "predict" ? <Predict begin={begin} /> : <PhoneTransport />}
      {step === "run" ? <Running measurement={measurement} opening={opening} /> : null}
      {step === "explain" ? <NodeValues figures={measurement.figures} /> : null}
      {step === "explain" ? <LessonExplanation facade={facade} measurement={measurement} /> : null}
    </>
  );
}

function Predict({ begin }: { readonly begin: () => void }) {
  const { lesson, messages, language, place } = useLesson();
  const text = useText();
  const isAnswered = Object.keys(readGuesses(lesson, place.guesses)).length === lesson.gates.length;
  return (
    <>
      <p>
        <Terms text={text(lesson.setting)} language={language} />
      </p>
      {lesson.gates.map((gate) => (
        <GateField key={gate.figure} gate={gate} />
      ))}
      <div className="control-row">
        <Button
          variant="primary"
          disabled={!isAnswered}
          hint={isAnswered ? "" : messages.answerAll}
          onPress={begin}
        >
          {messages.runIt}
        </Button>
        {isAnswered ? null : <Button onPress={begin}>{messages.watch}</Button>}
      </div>
      {isAnswered ? null : <p className="hint">{messages.answerAll}</p>}
    </>
  );
}

interface RunningProps {
  readonly measurement: Measurement;
  readonly opening: Promise<boolean> | undefined;
}

/** The run step: describes what is happening and shows the measurement's progress. */
function Running({ measurement: { done, of, error, figures }, opening }: RunningProps) {
  const { lesson, messages, language, go } = useLesson();
  const text = useText();
  const session = useSession();
  const nowUs = useRun((run) => run.nowUs) ?? 0;
  const isOver = useRun((run) => run.seekPercent === null && run.nowUs >= lesson.run.untilUs) ?? false;
  const isAway = useIsAway();
  // A lesson with seed searches does not advance by itself, so that the user keeps the run that was found.
  const isHunter = lesson.hunts !== undefined;
  useEffect(() => {
    if (isOver && !isAway && !isHunter) go({ step: "explain" });
  }, [isOver, isAway, isHunter, go]);
  const caption = lesson.captions.findLast(({ atUs }) => atUs <= nowUs);
  const finish = async (): Promise<void> => {
    // An earlier seek would go to the run that is being replaced.
    await opening;
    if (isAway && !isHunter) await openLessonRun(session, lesson.run, false);
    if (!isHunter) await session.transport({ kind: "seek", us: lesson.run.untilUs });
    go({ step: "explain" });
  };
  return (
    <>
      <p className="callout lesson-caption" aria-live="polite">
        <Terms text={text(caption?.text ?? lesson.setting)} language={language} />
      </p>
      <NodeValues figures={figures} />
      <LessonSeedSearches />
      <p className="hint">
        {error ?? (figures === null ? `${messages.measuring}: ${done} / ${of} ${messages.seeds}` : "")}
      </p>
      <div className="control-row">
        <Button onPress={() => void finish()}>{messages.seeResult}</Button>
      </div>
      <WayBack />
    </>
  );
}
