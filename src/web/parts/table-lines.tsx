/** The lines of a file that hold a table's names and its first row. The browser validates the two numbers. */

import { type ReactNode, type SyntheticEvent, useEffect, useState } from "react";
import type { TableRequest } from "../../host/attachments/table-file.ts";
import { CHOSEN_LINE_MAX } from "../../host/attachments/table-name.ts";
import { Button } from "../widgets/button.tsx";
import "./choice.css";

type Lines = TableRequest["lines"];

interface TableLinesProps {
  readonly fileName: string;
  /** Those in use, if they are known. */
  readonly lines?: Lines;
  /** Whether the user chose them, and so can return to detection. */
  readonly isChosen?: boolean;
  /** Gets undefined for detection. */
  readonly onChoose: (lines: Lines) => void;
}

export function TableLinesForm({ fileName, lines, isChosen, onChoose }: TableLinesProps): ReactNode {
  const [typed, setTyped] = useState({ header: "", data: "" });
  useEffect(
    () => setTyped({ header: String(lines?.header || ""), data: String(lines?.data ?? "") }),
    [lines],
  );
  const hasNames = lines?.header !== 0;
  const submit = (event: SyntheticEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const [header, data] = [typed.header, typed.data].map((text) => Number(text) || undefined);
    if (header === undefined && data === undefined) onChoose(undefined);
    else {
      // If only the names were moved, and past the data, the data follows them.
      const follows = header !== undefined && data === lines?.data && header >= (data ?? 0);
      onChoose({ header: header ?? Number(hasNames), data: follows ? undefined : data });
    }
  };
  const field = (name: "header" | "data", label: string, placeholder: string): ReactNode => (
    <label className="labelled-choice">
      {label}
      <input
        value={typed[name]}
        onChange={(event) => setTyped({ ...typed, [name]: event.target.value })}
        type="number"
        min={1}
        max={CHOSEN_LINE_MAX}
        placeholder={placeholder}
      />
    </label>
  );
  return (
    <form className="table-lines" aria-label={`Lines of ${fileName}`} onSubmit={submit}>
      {field("header", "Names in line", hasNames ? "auto" : "none")}
      {field("data", "Data from line", lines === undefined ? "auto" : "next")}
      <button type="submit" className="button">
        Read again
      </button>
      {isChosen ? <Button onPress={() => onChoose(undefined)}>Detect the lines</Button> : null}
    </form>
  );
}
