/** How a class has answered one question: a bar for each answer, and the same as a table. */

import { useId, useState } from "react";
import { percentText } from "#beam/base/index.ts";
import { PlainTable } from "#dashboard/parts/plain-table.tsx";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { isRightAnswer } from "../../../questions/model/grade.ts";
import type { Answer } from "../../../questions/model/question.ts";
import { type Bar, barsOf } from "../../results/class-list.ts";
import type { SheetQuestion } from "../../results/sheet.ts";

interface Props {
  readonly place: number;
  readonly question: SheetQuestion;
  readonly answers: readonly Answer[];
}

export function Histogram({ place, question, answers }: Props) {
  const [isTable, setIsTable] = useState(false);
  const id = useId();
  const bars = barsOf(question, answers);
  const given = answers.filter((answer) => answer !== null).length;
  const verdicts = answers.map((answer) => isRightAnswer(question, answer));
  const right = verdicts.includes(true) || verdicts.includes(false) ? verdicts.filter(Boolean).length : null;
  const unit =
    question.kind === "number" && question.unit !== "" ? ` ${question.unit}`.replace(" %", "%") : "";
  return (
    <section className="histogram" aria-labelledby={id}>
      <div className="bench-row">
        <h3 id={id}>{`${place + 1} ${question.text}`}</h3>
        <Button pressed={isTable} onPress={() => setIsTable(!isTable)}>
          Table
        </Button>
      </div>
      <p className="hint">
        {`${given} of ${answers.length} answered`}
        {right === null ? "" : `, ${right} correct`}
      </p>
      {isTable ? (
        <PlainTable
          className="ruled bench-table"
          rows={bars}
          rowId={({ label }) => label}
          columns={[
            {
              title: "Answer",
              cell: ({ label, isRight }) => `${label}${unit}${isRight === true ? " ✓" : ""}`,
            },
            { title: "Students", cellClassName: "number", cell: ({ count }) => count },
            {
              title: "Share",
              cellClassName: "number",
              cell: ({ count }) => percentText(given === 0 ? 0 : count / given),
            },
          ]}
        />
      ) : (
        <HistogramBars bars={bars.map((bar) => ({ ...bar, label: bar.label + unit }))} />
      )}
    </section>
  );
}

export function HistogramBars({ bars }: { readonly bars: readonly Bar[] }) {
  const most = Math.max(1, ...bars.map(({ count }) => count));
  return (
    <div
      role="img"
      className="histogram-bars"
      aria-label={bars.map(({ label, count }) => `${label}: ${count}`).join(", ")}
    >
      {bars.map(({ label, count, isRight }, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two options may have the same label.
        <div key={i} className="histogram-bar" data-right={isRight}>
          <span className="histogram-label">{`${isRight === true ? "✓ " : ""}${label}`}</span>
          <span className="histogram-track">
            <span className="histogram-fill" style={{ width: `${(100 * count) / most}%` }} />
          </span>
          <span className="number">{count}</span>
        </div>
      ))}
    </div>
  );
}
