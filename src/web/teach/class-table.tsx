/** Who answered what, one student to a row; can be copied into a spreadsheet. */
import { tabSeparated } from "../../engine/base/index.ts";
import { uiStore } from "../state/hooks.ts";
import type { Student } from "../state/teach/class-list.ts";
import type { Sheet } from "../state/teach/sheet.ts";
import { addNotice } from "../state/ui-store.ts";
import { Button } from "../widgets/button.tsx";
import { answerText } from "./class-code.tsx";

interface Props {
  readonly sheet: Sheet;
  readonly students: readonly Student[];
}

export function ClassTable({ sheet, students }: Props) {
  const rows = students.map(({ line, name, answers }) => ({
    line,
    cells: [name, ...sheet.questions.map((question, i) => answerText(question, answers[i] ?? null) ?? "")],
  }));
  const head = ["Name", ...sheet.questions.map(({ text }) => text)];
  const copy = async (): Promise<void> => {
    const text = tabSeparated([head, ...rows.map(({ cells }) => cells)]);
    try {
      await navigator.clipboard.writeText(text);
      addNotice(uiStore, "info", "Copied. Paste it into a spreadsheet.");
    } catch {
      addNotice(uiStore, "problem", "The browser blocked clipboard access. Select the table instead.");
    }
  };
  return (
    <details className="lesson-part">
      <summary>Answers by student</summary>
      <div className="bench-scroll">
        <table className="bench-table">
          <thead>
            <tr>
              <th scope="col">Name</th>
              {sheet.questions.map(({ text }, i) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: questions have no other name than their place.
                <th key={i} scope="col" title={text}>
                  {`Question ${i + 1}`}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ line, cells: [name, ...cells] }, row) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: several students can share a line and a name.
              <tr key={row}>
                <th scope="row">{name || `line ${line}`}</th>
                {cells.map((cell, i) => (
                  // biome-ignore lint/suspicious/noArrayIndexKey: one cell to each question.
                  <td key={i}>{cell || "–"}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <Button onPress={() => void copy()}>Copy for a spreadsheet</Button>
    </details>
  );
}
