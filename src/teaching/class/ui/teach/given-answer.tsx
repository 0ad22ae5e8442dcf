/** A student's answer to one question, with the verdict and the teacher's explanation. It belongs in a `dl`. */
import { isRightAnswer } from "../../../../web/state/teach/class-list.ts";
import type { Answer } from "../../../../web/state/teach/result-code.ts";
import type { Question } from "../../../../web/state/teach/sheet.ts";
import { NONE_OF_THEM } from "../../model/activities/prediction.ts";
import type { ClassWords } from "./class-messages.ts";

interface GivenProps {
  readonly question: Question;
  readonly answer: Answer;
  readonly words: ClassWords;
}

export function GivenAnswer({ question, answer, words }: GivenProps) {
  const isRight = isRightAnswer(question, answer);
  return (
    <div>
      <dt>{question.text}</dt>
      <dd>
        {answerText(question, answer, words.noneOfThem) ?? words.none}
        {isRight === null ? null : (
          <span className="class-verdict" data-right={isRight}>
            {isRight ? ` ✓ ${words.right}` : ` ✗ ${words.wrong}`}
          </span>
        )}
      </dd>
      {isRight === false ? <dd>{`${words.rightAnswer}: ${rightText(question, words)}`}</dd> : null}
      {question.explanation === undefined ? null : (
        <dd className="class-explanation">{question.explanation}</dd>
      )}
    </div>
  );
}

function rightText(question: Question, { noneOfThem }: ClassWords): string | null {
  return answerText(
    question,
    question.kind === "number" ? (question.right?.value ?? null) : question.right,
    noneOfThem,
  );
}

/** An answer as a person says it; null where there is none. */
export function answerText(
  question: Question,
  answer: Answer,
  noneOfThem: string = NONE_OF_THEM,
): string | null {
  if (answer === null) return null;
  if (question.kind === "number") return `${answer} ${question.unit}`.trim();
  const places = typeof answer === "number" ? [answer] : answer;
  return places.length === 0 ? noneOfThem : places.map((place) => question.options[place]).join(", ");
}
