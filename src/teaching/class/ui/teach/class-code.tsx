/** The final step for a student: the result code, in groups that can be read aloud, and the answers given. */
import { useEffect, useRef } from "react";
import { uiStore } from "../../../../web/state/hooks.ts";
import { writeCode } from "../../../../web/state/teach/result-code.ts";
import type { Sheet } from "../../../../web/state/teach/sheet.ts";
import { addNotice } from "../../../../web/state/ui-store.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import type { Gate } from "../../../lessons/model/lesson.ts";
import type { ClassWords } from "./class-messages.ts";
import { changeWork, NO_WORK, type Work } from "./class-work.ts";
import { GivenAnswer } from "./given-answer.tsx";
import { answerOf } from "./question-lesson.ts";

interface Props {
  readonly id: string;
  readonly sheet: Sheet;
  readonly gates: readonly Gate[];
  readonly work: Work;
  readonly words: ClassWords;
}

export function ClassCode({ id, sheet, gates, work, words }: Props) {
  const answers = gates.map((gate) => answerOf(gate, work.guesses[gate.figure]) ?? null);
  const code = writeCode(sheet, answers);
  const name = work.name.trim();
  const line = name === "" ? code : `${name}: ${code}`;
  const heading = useRef<HTMLParagraphElement>(null);
  useEffect(() => heading.current?.focus(), []);
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(line);
      addNotice(uiStore, "info", words.copied);
    } catch {
      addNotice(uiStore, "problem", words.notCopied);
    }
  };
  return (
    <>
      <p ref={heading} tabIndex={-1} className="lesson-question">
        {words.done}
      </p>
      <output className="class-code data">{line}</output>
      <div className="control-row">
        <Button variant="primary" onPress={() => void copy()}>
          {words.copy}
        </Button>
        <Button onPress={() => changeWork(id, { ...NO_WORK, name: work.name })}>{words.again}</Button>
      </div>
      <label className="class-name">
        {words.name}
        <input
          type="text"
          maxLength={24}
          autoComplete="off"
          value={work.name}
          onChange={(event) => changeWork(id, { name: event.currentTarget.value.replace(/[:\n]/g, "") })}
        />
      </label>
      <p className="hint">{words.aloud}</p>
      <section className="lesson-part class-review">
        <h3>{words.yours}</h3>
        <dl>
          {sheet.questions.map((question, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: questions have no other name than their place.
            <GivenAnswer key={i} question={question} answer={answers[i] ?? null} words={words} />
          ))}
        </dl>
      </section>
      <p className="hint">{words.stored}</p>
    </>
  );
}
