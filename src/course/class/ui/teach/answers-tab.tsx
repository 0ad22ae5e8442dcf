/** Reads pasted result codes and tallies them by question. Nothing leaves the browser. */
import { useMemo } from "react";
import { useStore } from "zustand";
import { pluralize } from "#beam/base/index.ts";
import { PlainTable } from "#dashboard/parts/plain-table.tsx";
import { describeAnswer } from "../../../questions/model/question.ts";
import { type ClassList, readClass, type Student } from "../../results/class-list.ts";
import { readSheet, type Sheet, wholeSheet } from "../../results/sheet.ts";
import { type Bench, benchStore } from "./bench-store.ts";
import { CopyRows } from "./copy-rows.tsx";
import { sheetOf } from "./draft.ts";
import { Histogram } from "./histogram.tsx";

export function AnswersTab() {
  const bench = useStore(benchStore);
  const { pasted } = bench;
  const found = useMemo(() => fittingSheet(bench), [bench]);
  return (
    <>
      <label className="bench-field">
        Paste your students’ result codes, or a chat log that contains them
        <textarea
          rows={6}
          className="data"
          spellCheck={false}
          value={pasted}
          placeholder={"Ana: 1K7Q-3D0R-9XB2\nBen: 1K7Q-8M1C-0PQA"}
          onChange={(event) => benchStore.setState({ pasted: event.currentTarget.value })}
        />
      </label>
      {found === null ? (
        <p role="status">Add questions first: a result code can only be read with its questions.</p>
      ) : (
        <Results {...found} isEmpty={pasted.trim() === ""} />
      )}
    </>
  );
}

interface Found {
  readonly sheet: Sheet;
  readonly list: ClassList;
}

/** Picks the sheet that most of the codes belong to, among the current draft and all sheets sent earlier. */
function fittingSheet(bench: Bench): Found | null {
  const now = sheetOf(bench);
  const sent = bench.sent.toReversed().flatMap((ask) => {
    const read = readSheet(ask);
    const whole = read.ok ? wholeSheet(read.value) : read;
    return whole.ok ? [whole.value] : [];
  });
  const found = [...(now.ok ? [now.value] : []), ...sent].map((sheet) => ({
    sheet,
    list: readClass(sheet, bench.pasted),
  }));
  const most = Math.max(...found.map(({ list }) => list.students.length));
  return found.find(({ list }) => list.students.length === most) ?? null;
}

function Results({ sheet, list, isEmpty }: Found & { readonly isEmpty: boolean }) {
  const { students, misread, repeated } = list;
  if (isEmpty) return null;
  return (
    <>
      <p role="status" className="bench-count">
        {`${sheet.title || "Questions"}: ${pluralize(students.length, "code")} read`}
        {repeated === 0 ? "" : `, ${repeated} sent twice`}
        {misread.length === 0 ? "." : `, ${misread.length} unreadable:`}
      </p>
      {misread.length === 0 ? null : (
        <ul className="callout callout-danger bench-misread">
          {misread.map(({ line, text, why }, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a line can hold several unreadable codes.
            <li key={i}>
              {`Line ${line}, `}
              <q>{text.length > 60 ? `${text.slice(0, 60)}…` : text}</q>
              {`: ${why}.`}
            </li>
          ))}
        </ul>
      )}
      {students.length === 0 ? null : (
        <>
          {sheet.questions.map((question, i) => (
            <Histogram
              // biome-ignore lint/suspicious/noArrayIndexKey: questions have no other name than their place.
              key={i}
              place={i}
              question={question}
              answers={students.map(({ answers }) => answers[i] ?? null)}
            />
          ))}
          <ClassTable sheet={sheet} students={students} />
        </>
      )}
    </>
  );
}

interface Props {
  readonly sheet: Sheet;
  readonly students: readonly Student[];
}

/** Who answered what, one student to a row; can be copied into a spreadsheet. */
function ClassTable({ sheet, students }: Props) {
  const rows = students.map(({ line, name, answers }) => ({
    line,
    cells: [
      name,
      ...sheet.questions.map((question, i) => describeAnswer(question, answers[i] ?? null) ?? ""),
    ],
  }));
  const head = ["Name", ...sheet.questions.map(({ text }) => text)];
  return (
    <details className="teach-part">
      <summary>Answers by student</summary>
      <div className="bench-scroll">
        <PlainTable
          className="ruled bench-table"
          rows={rows}
          rowId={(_row, index) => index}
          columns={[
            { title: "Name", cell: ({ line, cells }) => cells[0] || `line ${line}` },
            ...sheet.questions.map(({ text }, i) => ({
              title: `Question ${i + 1}`,
              hint: text,
              cell: ({ cells }: (typeof rows)[number]) => cells[i + 1] || "–",
            })),
          ]}
        />
      </div>
      <CopyRows rows={[head, ...rows.map(({ cells }) => cells)]} />
    </details>
  );
}
