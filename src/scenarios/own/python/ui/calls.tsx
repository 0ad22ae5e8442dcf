/** The calls of a user's function: their counts, the latest failure and the latest calls. */

import { type ReactNode, useState } from "react";
import { fileNameOf } from "../../../../engine/world/attachments.ts";
import { Card } from "../../../../web/parts/page.tsx";
import { type Stat, StatCards } from "../../../../web/parts/stat-cards.tsx";
import { type Column, Table } from "../../../../web/parts/table.tsx";
import { useRunState } from "../../../../web/state/hooks.ts";
import { withFileName } from "../model/contract.ts";
import type { CallRow, CallsAssigns } from "../view/python-view.ts";
import "./python-page.css";

const seconds = (us: number): string => `${(us / 1e6).toFixed(2)} s`;
const count = (value: number): string => value.toLocaleString("en");

const COLUMNS: readonly Column<CallRow>[] = [
  { title: "Time", value: (row) => row.atUs, render: (row) => seconds(row.atUs), numeric: true, widthPx: 80 },
  { title: "Process", value: (row) => row.caller, widthPx: 100 },
  {
    title: "Result",
    value: (row) => row.result,
    render: (row) => (
      <span className={row.isFailure ? "error-text python-failure" : undefined}>{row.result}</span>
    ),
    widthPx: 320,
  },
  { title: "New state", value: (row) => row.stateAfter ?? "process exited" },
];

const STEPS: Column<CallRow> = {
  title: "Steps (lines run)",
  value: (row) => row.steps,
  numeric: true,
  widthPx: 150,
};
const COLUMNS_WITH_STEPS = [...COLUMNS, STEPS];

interface Props {
  readonly calls: CallsAssigns;
  /** Only Python counts steps and has tracebacks. */
  readonly isPython: boolean;
}

export function Calls({ calls, isPython }: Props): ReactNode {
  const fileName = useRunState(({ code }) => (code === undefined ? undefined : fileNameOf(code)));
  const [chosen, setChosen] = useState<CallRow | null>(null);
  const failure = calls.lastFailure;
  return (
    <>
      <StatCards label="Calls" stats={statsOf({ calls, isPython }, fileName)} />
      {failure === null ? null : (
        <Card
          title={isPython ? "Latest traceback" : "Latest error"}
          hint={`${failure.caller} exited at ${seconds(failure.atUs)}`}
        >
          <pre className="python-text data">{withFileName(failure.traceback, fileName ?? "")}</pre>
        </Card>
      )}
      <Card title="Latest calls" hint="Select one to see its input and whole result">
        <Table
          label="Latest calls"
          columns={isPython && calls.stepBudget !== null ? COLUMNS_WITH_STEPS : COLUMNS}
          rows={calls.rows}
          rowId={(row) => row.id}
          selected={chosen?.id ?? null}
          onSelect={setChosen}
          visibleRowsMax={8}
          empty="No call has been made yet."
        />
      </Card>
      {chosen === null ? null : <SelectedCall call={chosen} />}
    </>
  );
}

function SelectedCall({ call }: { readonly call: CallRow }): ReactNode {
  const lines = [
    `input      ${call.input}`,
    `state      ${call.stateBefore}`,
    call.isFailure ? `error      ${call.result}` : `result     ${call.result}\nnew state  ${call.stateAfter}`,
  ];
  return (
    <Card title="Selected call" hint={`${call.caller} ${call.pid} at ${seconds(call.atUs)}`}>
      <pre className="python-text data">{lines.join("\n")}</pre>
    </Card>
  );
}

function statsOf({ calls: totals, isPython }: Props, fileName: string | undefined): readonly Stat[] {
  const { stepBudget, calls, failures, stepsMax } = totals;
  if (isPython && stepBudget === null)
    return [{ label: "Calls", value: count(calls), detail: "to a built-in function, until you run Python" }];
  const stats: readonly Stat[] = [
    { label: "Calls", value: count(calls), detail: `to ${fileName}` },
    {
      label: "Failed calls",
      value: count(failures),
      detail: "each ends its process",
      tone: failures > 0 ? "warning" : undefined,
    },
  ];
  if (stepBudget === null) return stats;
  return [
    ...stats,
    {
      label: "Most steps in a call",
      value: count(stepsMax),
      detail: `lines run; budget ${count(stepBudget)}`,
      hint: "Lines of Python executed, those of the standard library included",
    },
  ];
}
