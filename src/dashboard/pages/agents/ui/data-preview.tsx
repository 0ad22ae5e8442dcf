/** The chosen table: its target, and each column with its type and first rows. */

import type { ReactNode } from "react";
import type { Parameters } from "#beam/world/scenario.ts";
import type { TaskDescription } from "#ml/learning/index.ts";
import type { ColumnPreview, TablePreview } from "#ml/tables/index.ts";
import { Choice } from "../../../parts/choice.tsx";
import { Card } from "../../../parts/page.tsx";
import { PlainTable } from "../../../parts/plain-table.tsx";
import { TableLinesForm } from "../../../parts/table-lines.tsx";
import { Button } from "../../../parts/widgets/button.tsx";
import { formatCount } from "../../../parts/widgets/format.ts";
import { counted, withoutSplitOption } from "../../../parts/widgets/words.ts";
import { capitalised } from "../../shared/view/messages.ts";
import { changeSettings, chooseHeader, chooseReading, openSheet, useDraft } from "./data-draft.ts";

const FEATURE_TYPES = { number: "Number", category: "Category", ignore: "Ignore" };
const TARGET_TYPES = { number: "Regression", category: "Classification" };
const HEADERS = { yes: "Column names", no: "Data" };
const READINGS: ReadonlyMap<string, string> = new Map([
  ["date", "date, read as parts"],
  ["time", "time, read as parts"],
  ["amount", "amounts"],
]);
const SPLITS = {
  auto: "Automatic",
  random: "Random only",
  time: "By time",
  group: "By group",
};
const DECIMALS = { auto: "Detect", point: "Point (1,234.5)", comma: "Comma (1.234,5)" };

function goalOf({ task, target, classes, columns }: TaskDescription): string {
  const goal =
    task === "regression"
      ? `Regression of ${target}, scored by R²,`
      : `Classification of ${target} (${classes.length} classes)`;
  return `${goal} from ${counted(columns.length, "column")}`;
}

export function taskSentence(task: TaskDescription): string {
  const { trainingRows, validationRows, reservedRows } = task;
  const reserved =
    reservedRows === undefined ? "" : ` Of those, ${formatCount(reservedRows)} are kept for testing.`;
  return `${goalOf(task)}: ${formatCount(trainingRows)} training and ${formatCount(validationRows)} validation rows.${reserved}`;
}

function splitsSentence({ task, splits }: TablePreview): string {
  if (!task.ok || splits === undefined) return "";
  const [train, validation, test] = [splits.train, splits.validation, splits.test].map(formatCount);
  return `${goalOf(task.value)}: ${train} training, ${validation} validation and ${test} test rows.`;
}

interface DataPreviewProps {
  readonly onTrain: (table: Parameters) => void;
  /** Starts the open run again, on this table. */
  readonly onRestart: (table: Parameters) => void;
}

export function DataPreview({ onTrain, onRestart }: DataPreviewProps): ReactNode {
  const { name, data, workbook, fileNotes, settings, preview, isBusy, problem } = useDraft();
  if (name === "") return null;
  const task = problem === null && preview?.task.ok ? preview.task.value : undefined;
  const refusal =
    problem ?? (preview?.task.ok === false && settings.target !== "" ? preview.task.error : null);
  const size = preview && `, ${counted(preview.rows, "row")}, ${counted(preview.columns.length, "column")}`;
  const status =
    task && preview ? splitsSentence(preview) : refusal === null && "Choose the column to predict.";
  const notes = [...fileNotes, ...(task?.notes ?? preview?.notes ?? [])];
  const disabled = isBusy || task === undefined;
  return (
    <Card title="Preview" hint={name + (size ?? "")}>
      <div className="platform-controls data-settings">
        {workbook === null || workbook.sheets.length < 2 ? null : (
          <Choice
            label="Sheet"
            value={workbook.sheet}
            options={workbook.sheets.map((sheet) => [sheet, sheet])}
            onChange={(sheet) => void openSheet(sheet)}
          />
        )}
        {preview === null ? null : <Settings preview={preview} />}
      </div>
      <Lines />
      <p className="data-text" role="status">
        {isBusy ? "Reading…" : status}
      </p>
      <Refusal text={isBusy || refusal === null ? null : capitalised(refusal)} />
      <div className="platform-controls data-buttons">
        <Button variant="primary" disabled={disabled} onPress={() => onTrain({ data, ...settings })}>
          Train a model
        </Button>
        <Button disabled={disabled} onPress={() => onRestart({ data, ...settings })}>
          Use in the open run
        </Button>
        <span className="hint">
          The first gives a report and a model to download. The second restarts the simulation, whose agents
          then train their network on this file.
        </span>
      </div>
      {notes.length === 0 ? null : (
        <ul
          className="data-text callout callout-warning data-notes"
          aria-label="Warnings and notes"
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
          tabIndex={0}
        >
          {[...new Set(notes)].map((note) => (
            <li key={note}>{withoutSplitOption(note)}</li>
          ))}
        </ul>
      )}
      {preview === null ? null : <Columns preview={preview} types={settings.types} />}
    </Card>
  );
}

/** The reader's advice names flags of the command line, which are left out here. */
export function Refusal({ text }: { readonly text: string | null }): ReactNode {
  return text === null ? null : (
    <p className="data-text error-text" role="alert">
      {text.replace(/ \(--[^()]*\)/g, "")}.
    </p>
  );
}

function Lines(): ReactNode {
  const { name, choice, lines, firstLines, settings } = useDraft();
  if (firstLines.length === 0) return null;
  return (
    <div className="data-lines">
      <TableLinesForm
        fileName={name}
        choice={choice}
        lines={lines}
        isChosen={settings.header !== "auto"}
        onChoose={(chosen) => void chooseReading(chosen)}
      />
      <details>
        <summary>First lines of the file</summary>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard. */}
        <pre tabIndex={0}>
          {firstLines.map((line, at) => `${String(at + 1).padStart(2)}  ${line}\n`).join("")}
        </pre>
      </details>
    </div>
  );
}

function Settings({ preview }: { readonly preview: TablePreview }): ReactNode {
  const { target, types, header, decimal } = useDraft((draft) => draft.settings);
  const { columns, hasHeader } = preview;
  return (
    <>
      <Choice
        label="Target"
        value={target && (columns.find(({ isTarget }) => isTarget)?.name ?? "")}
        options={[["", "Choose…"], ...columns.map(({ name }) => [name, name] as const)]}
        onChange={(chosen) =>
          void changeSettings({ target: chosen, types: withType(types, preview, chosen, "") })
        }
      />
      <Split preview={preview} />
      <Choice
        label="First row"
        value={header === "auto" ? (hasHeader ? "yes" : "no") : header}
        options={Object.entries(HEADERS)}
        onChange={(chosen) => void chooseHeader(chosen)}
      />
      <Choice
        label="Decimal separator"
        value={decimal}
        options={Object.entries(DECIMALS)}
        onChange={(chosen) => void changeSettings({ decimal: chosen })}
      />
    </>
  );
}

function Split({ preview }: { readonly preview: TablePreview }): ReactNode {
  const split = useDraft((draft) => draft.settings.split);
  const [, kind = "", column] = /^(\w*)(?::(.*))?$/s.exec(split) ?? [];
  const others = preview.columns.filter(({ isTarget }) => !isTarget);
  const chooseKind = (chosen: string): void => {
    const likely =
      others.find(({ splitKind }) => splitKind === chosen) ??
      others.find(({ readAs }) => chosen === "time" && readAs === "date") ??
      others[0];
    void changeSettings({
      split: chosen === "time" || chosen === "group" ? `${chosen}:${likely?.name}` : chosen,
    });
  };
  return (
    <>
      <Choice label="Split" value={kind} options={Object.entries(SPLITS)} onChange={chooseKind} />
      {column === undefined ? null : (
        <Choice
          label={kind === "time" ? "Time column" : "Group column"}
          value={column}
          options={preview.columns.flatMap(({ name, isTarget }) =>
            isTarget && name !== column ? [] : [[name, name] as const],
          )}
          onChange={(chosen) => void changeSettings({ split: `${kind}:${chosen}` })}
        />
      )}
    </>
  );
}

/** The corrections with this column's replaced; an empty type removes it. */
function withType(types: string, { columns }: TablePreview, name: string, type: string): string {
  const key = columns.find((column) => column.name === name)?.key;
  const others = types.split(",").filter((entry) => entry !== "" && !entry.startsWith(`${key}:`));
  return [...others, ...(type === "" ? [] : [`${key}:${type}`])].join(",");
}

function Columns({ preview, types }: { readonly preview: TablePreview; readonly types: string }): ReactNode {
  const { columns } = preview;
  const correct = ({ name }: ColumnPreview, type: string): void =>
    void changeSettings({ types: withType(types, preview, name, type) });
  const heading = (column: ColumnPreview): ReactNode => (
    <>
      <div title={column.name}>{column.name}</div>
      <Choice
        label={`Type of ${column.name}`}
        isLabelHidden
        value={column.type}
        options={Object.entries(column.isTarget ? TARGET_TYPES : FEATURE_TYPES)}
        onChange={(type) => correct(column, type)}
      />
      <div className="hint">{remarkOn(column)}</div>
      {column.hasStrayText ? (
        <Button onPress={() => correct(column, "number")}>Read text as missing</Button>
      ) : null}
    </>
  );
  return (
    <div className="ruled data-table">
      <PlainTable
        label="Columns and first rows"
        hasRowHeaders={false}
        columns={columns.map((column) => ({
          title: heading(column),
          data: { "data-type": column.type, "data-target": column.isTarget },
          cell: (row: number) => column.cells[row],
        }))}
        rows={[...(columns[0]?.cells.keys() ?? [])]}
        rowId={String}
      />
    </div>
  );
}

function remarkOn({ isTarget, reason, readAs, type, detected, missing }: ColumnPreview): string {
  const remarks = [
    isTarget && "target",
    reason,
    readAs !== undefined && type === "number" && (READINGS.get(readAs) ?? `in ${readAs}`),
    type !== detected && "corrected",
    missing > 0 && `${formatCount(missing)} missing`,
  ];
  return remarks.filter(Boolean).join(", ") || "complete";
}
