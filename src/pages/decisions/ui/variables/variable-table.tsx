/**
 * The universal variables: what each is now, where it began, what its last trial showed, and how far a
 * rollout has got. One line per variable on a wide screen, one card on a phone; a table for a screen reader on both.
 */

import { Fragment, useRef, useState } from "react";
import { formatSeconds } from "../../../../analysis/figures/numbers.ts";
import { variableTitle } from "../../../../analysis/tuning/variable-wording.ts";
import { listed, pluralize } from "../../../../engine/base/index.ts";
import type { VariableTuning } from "../../../../host/assigns/platform.ts";
import type { VariableRow, VariablesAssigns } from "../../../../host/assigns/views.ts";
import { type VariableValue, valueText } from "../../../../web/variables/variable-values.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import { unbroken } from "../../../../web/widgets/format.ts";
import { ProposeForm } from "../../../shared/ui/propose-form.tsx";
import "./variable-table.css";

/** A longer value is set in the size of the other cells. */
const LARGE_LENGTH_MAX = 12;

export interface VariableTableProps {
  readonly assigns: VariablesAssigns;
  /** The variable whose history is drawn. */
  readonly shown: string | null;
  readonly onShow: (variable: string) => void;
  readonly onPropose: (variable: string, value: VariableValue, also: readonly string[]) => void;
}

export function VariableTable({ assigns, shown, onShow, onPropose }: VariableTableProps) {
  const [open, setOpen] = useState<string | null>(null);
  const table = useRef<HTMLTableElement>(null);
  const close = (name: string) => {
    setOpen(null);
    table.current?.querySelector<HTMLElement>(`[data-propose="${CSS.escape(name)}"] button`)?.focus();
  };
  const rows = assigns.order.map((name) => assigns.variables[name]).filter((row) => row !== undefined);
  return (
    <table className="variable-table" ref={table}>
      <caption className="visually-hidden">Universal variables</caption>
      <thead>
        <tr>
          <th scope="col">Variable</th>
          <th scope="col">Value</th>
          {(assigns.tuning ? ["Judged by", "Last trial"] : ["Initial", "Allowed"]).map((title) => (
            <th key={title} scope="col">
              {title}
            </th>
          ))}
          <th scope="col">
            <span className="visually-hidden">Change</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <Fragment key={row.name}>
            <VariableLine
              row={row}
              tuning={assigns.tuning?.[row.name]}
              shown={row.name === shown}
              open={row.name === open}
              onShow={() => onShow(row.name)}
              onToggle={() => (row.name === open ? close(row.name) : setOpen(row.name))}
            />
            {row.name === open ? (
              <tr className="variable-form-row">
                <td colSpan={5}>
                  <ProposeForm
                    variable={row}
                    others={rows.filter((other) => other !== row && !other.isFrozen)}
                    onClose={() => close(row.name)}
                    onPropose={(value, also) => {
                      onPropose(row.name, value, also);
                      close(row.name);
                    }}
                  />
                </td>
              </tr>
            ) : null}
          </Fragment>
        ))}
      </tbody>
    </table>
  );
}

interface LineProps {
  readonly row: VariableRow;
  readonly tuning: VariableTuning | undefined;
  readonly shown: boolean;
  readonly open: boolean;
  readonly onShow: () => void;
  readonly onToggle: () => void;
}

function VariableLine({ row, tuning, shown, open, onShow, onToggle }: LineProps) {
  return (
    <tr data-shown={shown || undefined}>
      <th scope="row">
        <button
          type="button"
          className="bare-button variable-name"
          aria-pressed={shown}
          onClick={onShow}
          title={row.title && `In plans and code: ${row.name}`}
        >
          {variableTitle(row)}
        </button>
      </th>
      <td className="variable-value data" data-long={valueText(row.value).length > LARGE_LENGTH_MAX}>
        {valueText(row.value)}
        {row.unit && `\u00a0${row.unit}`}
        {row.applied < row.agents ? (
          <small className="variable-note">{` applied by ${row.applied} of ${pluralize(row.agents, "agent")}`}</small>
        ) : (
          tuning &&
          row.value !== row.initialValue && (
            <small className="variable-note">{` initially ${valueText(row.initialValue)}`}</small>
          )
        )}
      </td>
      {tuning ? (
        <TuningCells {...tuning} />
      ) : (
        <>
          <td data-title="initial" className="data">
            {valueText(row.initialValue)}
          </td>
          <td data-title="allowed" className="variable-bounds">
            {row.bounds}
          </td>
        </>
      )}
      <td className="variable-action" data-propose={row.name}>
        <Button onPress={onToggle} pressed={open}>
          Propose
          <span className="visually-hidden">{` a value for ${variableTitle(row)}`}</span>
        </Button>
      </td>
    </tr>
  );
}

function TuningCells({ objectives, trial }: VariableTuning) {
  return (
    <>
      <td data-title="judged by" className="variable-tuning">
        {objectives.length === 0 ? "–" : null}
        {objectives.map(({ name, isMaximized, description }) => (
          <div
            key={`${name} ${isMaximized}`}
            title={description}
          >{`${isMaximized ? "Higher" : "Lower"} ${name}`}</div>
        ))}
      </td>
      <td data-title="last trial" className="variable-tuning">
        {trial === null ? (
          "–"
        ) : (
          <details>
            <summary>{`${valueText(trial.to)}: ${trial.status}`}</summary>
            {`${[trial.from ?? [], trial.to]
              .flat()
              .map((value) => valueText(value))
              .join(" → ")} at ${unbroken(formatSeconds(trial.atUs / 1e6))}`}
            {trial.together.length > 0 ? `, with ${listed(trial.together)}` : ""}
            {trial.effects.map((effect) => (
              <div key={effect}>{effect}</div>
            ))}
          </details>
        )}
      </td>
    </>
  );
}
