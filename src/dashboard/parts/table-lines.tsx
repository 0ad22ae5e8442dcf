/** How to read a table's file: the lines that hold its names and its first row, and its encoding. The browser validates the two numbers. */

import { type ReactNode, type SyntheticEvent, useEffect, useState } from "react";
import { CHOSEN_LINE_MAX, type ReadingChoice } from "#worker/attachments/table-name.ts";
import { Choice } from "./choice.tsx";
import { Button } from "./widgets/button.tsx";
import "./choice.css";

type Lines = ReadingChoice["lines"];

/** What Excel and Windows save in each region. */
const ENCODINGS: readonly (readonly [name: string, text: string])[] = [
  ["", "UTF-8"],
  ["utf-16", "UTF-16 (Unicode text)"],
  ["utf-16le", "UTF-16 LE"],
  ["utf-16be", "UTF-16 BE"],
  ["windows-1252", "Western (Windows-1252)"],
  ["macintosh", "Western (Mac Roman)"],
  ["windows-1250", "Central European (Windows-1250)"],
  ["windows-1251", "Cyrillic (Windows-1251)"],
  ["windows-1253", "Greek (Windows-1253)"],
  ["windows-1254", "Turkish (Windows-1254)"],
  ["windows-1255", "Hebrew (Windows-1255)"],
  ["windows-1256", "Arabic (Windows-1256)"],
  ["windows-1257", "Baltic (Windows-1257)"],
  ["windows-1258", "Vietnamese (Windows-1258)"],
  ["windows-874", "Thai (Windows-874)"],
  ["shift_jis", "Japanese (Shift JIS)"],
  ["gb18030", "Simplified Chinese (GB 18030)"],
  ["big5", "Traditional Chinese (Big5)"],
  ["euc-kr", "Korean (EUC-KR)"],
];

/** A workbook has no encoding to choose. */
const WORKBOOK_ENDING = /\.xls[xm]$/i;

interface TableLinesProps {
  readonly fileName: string;
  readonly choice: ReadingChoice;
  /** The lines in use, where they were detected. */
  readonly lines?: Lines;
  /** Whether the user chose the lines, and so can return to detection. */
  readonly isChosen?: boolean;
  readonly onChoose: (choice: ReadingChoice) => void;
}

export function TableLinesForm(props: TableLinesProps): ReactNode {
  const { fileName, choice, lines = choice.lines, isChosen = choice.lines !== undefined, onChoose } = props;
  const chooseLines = (chosen: Lines): void => onChoose({ ...choice, lines: chosen });
  const [typed, setTyped] = useState({ header: "", data: "" });
  useEffect(
    () => setTyped({ header: String(lines?.header || ""), data: String(lines?.data ?? "") }),
    [lines],
  );
  const hasNames = lines?.header !== 0;
  const submit = (event: SyntheticEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const [header, data] = [typed.header, typed.data].map((text) => Number(text) || undefined);
    if (header === undefined && data === undefined) chooseLines(undefined);
    else {
      // If only the names were moved, and past the data, the data follows them.
      const follows = header !== undefined && data === lines?.data && header >= (data ?? 0);
      chooseLines({ header: header ?? Number(hasNames), data: follows ? undefined : data });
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
      {isChosen ? <Button onPress={() => chooseLines(undefined)}>Detect the lines</Button> : null}
      {WORKBOOK_ENDING.test(fileName) ? null : (
        <Choice
          label="Encoding"
          value={choice.encoding ?? ""}
          options={ENCODINGS}
          onChange={(name) => onChoose({ ...choice, encoding: name || undefined })}
        />
      )}
    </form>
  );
}
