/** The calls of the user's Python function, its latest traceback, and examples to start from. */

import { type ReactNode, useState } from "react";
import { fileNameOf } from "../../../engine/world/attachments.ts";
import type { LensProps } from "../../../web/lens.ts";
import { Card, Page } from "../../../web/parts/page.tsx";
import { type Stat, StatCards } from "../../../web/parts/stat-cards.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { useRunState } from "../../../web/state/hooks.ts";
import { withFileName } from "../model/contract.ts";
import type { CallRow, PythonAssigns } from "../view/python-view.ts";
import { Examples } from "./examples.tsx";
import "./python-page.css";

const seconds = (us: number): string => `${(us / 1e6).toFixed(2)} s`;
const count = (value: number): string => value.toLocaleString("en");

const COLUMNS: readonly Column<CallRow>[] = [
  { title: "Time", value: (row) => row.atUs, render: (row) => seconds(row.atUs), numeric: true, widthPx: 80 },
  { title: "Process", value: (row) => row.caller, widthPx: 100 },
  {
    title: "Result",
    value: (row) => row.result,
    render: (row) => <span className={row.isFailure ? "python-failure" : undefined}>{row.result}</span>,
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
const PYTHON_COLUMNS = [...COLUMNS, STEPS];

const LEADS = {
  vote: "Each agent measures a proposal, and then calls vote(ballot, state) for its decision.",
  objective: "Each worker gets a point from the study, and calls objective(point, state) for its value.",
};

export function Lens({ assigns: { python } }: LensProps<"python">): ReactNode {
  const fileName = useRunState(({ code }) => (code === undefined ? undefined : fileNameOf(code)));
  const [chosen, setChosen] = useState<CallRow | null>(null);
  const failure = python?.lastFailure ?? null;
  if (python === null)
    return (
      <Page label="Python" lead="This scenario calls no Python function.">
        <Examples first="vote" />
      </Page>
    );
  return (
    <Page label="Python" lead={LEADS[python.name]}>
      <Examples first={python.name} />
      <StatCards label="Calls" stats={statsOf(python, fileName)} />
      {failure === null ? null : (
        <Card title="Latest traceback" hint={`${failure.caller} exited at ${seconds(failure.atUs)}`}>
          <pre className="python-text data">{withFileName(failure.traceback, fileName ?? "")}</pre>
        </Card>
      )}
      <Card title="Latest calls" hint="Select one to see its input and whole result">
        <Table
          label="Latest calls"
          columns={python.stepBudget === null ? COLUMNS : PYTHON_COLUMNS}
          rows={python.rows}
          rowId={(row) => row.id}
          selected={chosen?.id ?? null}
          onSelect={setChosen}
          visibleRowsMax={8}
          empty="No call has been made yet."
        />
      </Card>
      {chosen === null ? null : <SelectedCall call={chosen} />}
    </Page>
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

function statsOf(python: PythonAssigns, fileName: string | undefined): readonly Stat[] {
  const { stepBudget, calls, failures, stepsMax } = python;
  if (stepBudget === null)
    return [{ label: "Calls", value: count(calls), detail: "to a built-in function, until you run Python" }];
  return [
    { label: "Calls", value: count(calls), detail: `to ${fileName}` },
    {
      label: "Failed calls",
      value: count(failures),
      detail: "each ends its process",
      tone: failures > 0 ? "warning" : undefined,
    },
    {
      label: "Most steps in a call",
      value: count(stepsMax),
      detail: `lines run; budget ${count(stepBudget)}`,
      hint: "Lines of Python executed, those of the standard library included",
    },
  ];
}
