/** A student's answer to one question, with the verdict and the teacher's explanation. It belongs in a `dl`. */

import { isRightAnswer } from "../../../questions/model/grade.ts";
import type { Answer } from "../../../questions/model/question.ts";
import { describeAnswer, describeRightAnswer } from "../../../questions/model/question.ts";
import type { SheetQuestion } from "../../results/sheet.ts";
import { CLASS_WORDS } from "./class-messages.ts";

interface GivenProps {
  readonly question: SheetQuestion;
  readonly answer: Answer;
}

export function GivenAnswer({ question, answer }: GivenProps) {
  const isRight = isRightAnswer(question, answer);
  return (
    <div>
      <dt>{question.text}</dt>
      <dd>
        {describeAnswer(question, answer) ?? CLASS_WORDS.none}
        {isRight === null ? null : (
          <span className="class-verdict" data-right={isRight}>
            {isRight ? ` ✓ ${CLASS_WORDS.right}` : ` ✗ ${CLASS_WORDS.wrong}`}
          </span>
        )}
      </dd>
      {isRight === false ? <dd>{`${CLASS_WORDS.rightAnswer}: ${describeRightAnswer(question)}`}</dd> : null}
      {question.explanation === undefined ? null : (
        <dd className="class-explanation">{question.explanation}</dd>
      )}
    </div>
  );
}
