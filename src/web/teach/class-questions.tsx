/** One question after the other, each at its moment of the run; then the code. */
import { useEffect, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import type { Gate, Language } from "../../analysis/lessons/lesson.ts";
import { GateField } from "../lessons/gate-field.tsx";
import { LessonContext } from "../lessons/lesson-context.ts";
import { MESSAGES } from "../lessons/messages.ts";
import { useSession } from "../shell/session-context.tsx";
import { PlayControls, VirtualTime } from "../shell/transport-bar.tsx";
import { useRun } from "../state/hooks.ts";
import type { LessonPlace } from "../state/lesson-place.ts";
import { type Sheet, sheetSeal } from "../state/teach/sheet.ts";
import { Button } from "../widgets/button.tsx";
import { formatTime } from "../widgets/format.ts";
import { ClassCode } from "./class-code.tsx";
import { CLASS_WORDS } from "./class-messages.ts";
import { changeWork, NO_WORK, workStore } from "./class-work.ts";
import { answerOf, figureOf, lessonOf } from "./question-lesson.ts";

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
  const total = sheet.questions.length;
  const gate = lesson.gates[work.done];
  const context = useMemo(() => {
    const place: LessonPlace = { id: lesson.id, step: "predict", guesses: work.guesses };
    const go = ({ guesses }: Partial<LessonPlace>): void => changeWork(id, guesses ? { guesses } : {});
    return { lesson, language, messages: MESSAGES[language], place, go };
  }, [lesson, language, work.guesses, id]);
  const next = (guesses: typeof work.guesses): void => {
    const done = work.done + 1;
    changeWork(id, { guesses, done });
    const coming = sheet.questions[done];
    if (coming === undefined) void session.transport({ kind: "play" });
    else void session.goOn(coming.atUs, false);
  };
  const skip = (): void => {
    const { [figureOf(work.done)]: _passed, ...guesses } = work.guesses;
    next(guesses);
  };
  return (
    <LessonContext value={context}>
      <div className="class-transport">
        <PlayControls />
        <VirtualTime />
      </div>
      {gate === undefined ? (
        <ClassCode id={id} sheet={sheet} gates={lesson.gates} work={work} words={words} />
      ) : (
        <>
          {sheet.intro === undefined ? null : <p className="class-intro">{sheet.intro}</p>}
          <p className="lesson-title">{`${words.question} ${work.done + 1} ${words.of} ${total}`}</p>
          <AtItsMoment key={work.done} atUs={sheet.questions[work.done]?.atUs ?? 0} language={language}>
            <GateField gate={gate} />
            <div className="lesson-verbs">
              <Button
                variant="primary"
                disabled={!isAnswered(gate, work.guesses[gate.figure])}
                onPress={() => next(work.guesses)}
              >
                {words.answer}
              </Button>
              <Button onPress={skip}>{words.skip}</Button>
            </div>
          </AtItsMoment>
        </>
      )}
    </LessonContext>
  );
}

function isAnswered(gate: Gate, guess: string | undefined): boolean {
  return answerOf(gate, guess) !== undefined;
}

interface MomentProps {
  readonly atUs: number;
  readonly language: Language;
  readonly children: React.ReactNode;
}

/** Shows the question once its moment was reached, and holds the run there until it is answered. */
function AtItsMoment({ atUs, language, children }: MomentProps) {
  const session = useSession();
  const words = CLASS_WORDS[language];
  const block = useRef<HTMLDivElement>(null);
  const isThere = useRun((run) => run.seekPercent === null && run.nowUs >= atUs) ?? false;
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
  return (
    <div className="class-waiting">
      <p role="status">{words.waiting.replace("{time}", formatTime(atUs))}</p>
      <div className="lesson-verbs">
        <Button onPress={() => void session.goOn(atUs, false)}>{words.playThere}</Button>
        <Button onPress={() => void session.goOn(atUs, true)}>{words.goThere}</Button>
      </div>
    </div>
  );
}
