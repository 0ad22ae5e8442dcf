/** The chosen table: its target, and each column with its type and first rows. */

import type { ReactNode } from "react";
import type { Parameters } from "../../../engine/world/scenario.ts";
import type { TaskDescription } from "../../../platform/mabeam/learning/index.ts";
import type { ColumnPreview, TablePreview } from "../../../platform/mabeam/tables/index.ts";
import { Card } from "../../../web/parts/page.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import { formatCount } from "../../../web/widgets/format.ts";
import { counted } from "../../../web/widgets/words.ts";
import { capitalised } from "../view/messages.ts";
import { changeSettings, useDraft } from "./data-draft.ts";

const FEATURE_TYPES = { number: "Number", category: "Category", ignore: "Ignore" };
const TARGET_TYPES = { number: "Regression", category: "Classification" };
const DECIMALS = { auto: "Detect", point: "Point (1,234.5)", comma: "Comma (1.234,5)" };

export function taskSentence({
  task,
  target,
  classes,
  columns,
  trainingRows,
  validationRows,
  reservedRows,
}: TaskDescription): string {
  const goal =
    task === "regression"
      ? `Regression of ${target}, scored by R²,`
      : `Classification of ${target} (${classes.length} classes)`;
  const reserved =
    reservedRows === undefined ? "" : ` Of those, ${formatCount(reservedRows)} are kept for testing.`;
  return `${goal} from ${counted(columns.length, "column")}: ${formatCount(trainingRows)} training and ${formatCount(validationRows)} validation rows.${reserved}`;
}

export function DataPreview({ onTrain }: { readonly onTrain: (chosen: Parameters) => void }): ReactNode {
  const { name, data, settings, preview, isBusy, problem } = useDraft();
  if (name === "") return null;
  const task = preview?.task.ok ? preview.task.value : undefined;
  const refusal =
    problem ?? (preview?.task.ok === false && settings.target !== "" ? preview.task.error : null);
  const size = preview && `, ${formatCount(preview.rows)} rows, ${preview.columns.length} columns`;
  const status = task
    ? [taskSentence(task), ...task.notes].join(" ")
    : refusal === null && "Choose the column to predict.";
  return (
    <Card title="Preview" hint={name + (size ?? "")}>
      {preview === null ? null : (
        <div className="platform-controls data-settings">
          <Choice
            label="Target"
            value={settings.target && (preview.columns.find(({ isTarget }) => isTarget)?.name ?? "")}
            options={[
              ["", "Choose…"],
              ...preview.columns.map((column) => [column.name, column.name] as const),
            ]}
            onChange={(target) =>
              void changeSettings({ target, types: withType(settings.types, preview, target, "") })
            }
          />
          <Choice
            label="Decimal separator"
            value={settings.decimal}
            options={Object.entries(DECIMALS)}
            onChange={(decimal) => void changeSettings({ decimal })}
          />
          <Button
            variant="primary"
            disabled={isBusy || task === undefined}
            onPress={() => onTrain({ data, ...settings })}
          >
            Train on this data
          </Button>
        </div>
      )}
      <p className="data-text" role="status">
        {isBusy ? "Reading…" : status}
      </p>
      {refusal === null || isBusy ? null : (
        <p className="data-text data-problem" role="alert">
          {capitalised(refusal.replace(/ \(--[^()]*\)/, ""))}.
        </p>
      )}
      {preview === null ? null : <Columns preview={preview} types={settings.types} />}
    </Card>
  );
}

interface ChoiceProps {
  readonly label: string;
  readonly isLabelHidden?: boolean;
  readonly value: string;
  readonly options: readonly (readonly [value: string, text: string])[];
  readonly onChange: (value: string) => void;
}

function Choice({ label, isLabelHidden, value, options, onChange }: ChoiceProps): ReactNode {
  return (
    <label className="data-choice">
      <span className={isLabelHidden ? "visually-hidden" : undefined}>{label}</span>
      <select aria-label={label} value={value} onChange={(event) => onChange(event.target.value)}>
        {options.map(([option, text]) => (
          <option key={option} value={option}>
            {text}
          </option>
        ))}
      </select>
    </label>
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
  return (
    <div className="data-table">
      <table aria-label="Columns and first rows">
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column.key} scope="col" data-target={column.isTarget}>
                <div title={column.name}>{column.name}</div>
                <Choice
                  label={`Type of ${column.name}`}
                  isLabelHidden
                  value={column.type}
                  options={Object.entries(column.isTarget ? TARGET_TYPES : FEATURE_TYPES)}
                  onChange={(type) => correct(column, type)}
                />
                <div className="platform-quiet">{remarkOn(column)}</div>
                {column.hasStrayText ? (
                  <Button onPress={() => correct(column, "number")}>Read text as missing</Button>
                ) : null}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {[...(columns[0]?.cells.keys() ?? [])].map((row) => (
            <tr key={row}>
              {columns.map(({ key, cells, type, isTarget }) => (
                <td key={key} data-type={type} data-target={isTarget}>
                  {cells[row]}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function remarkOn({ isTarget, reason, type, detected, missing }: ColumnPreview): string {
  const remarks = [
    isTarget && "target",
    reason,
    type !== detected && "corrected",
    missing > 0 && `${formatCount(missing)} missing`,
  ];
  return remarks.filter(Boolean).join(", ") || "complete";
}
