/** The calls of a user's function: their counts, the latest failure and the latest calls. */

import { type ReactNode, useState } from "react";
import { pluralize } from "#beam/base/index.ts";
import { fileNameOf } from "#beam/world/attachments.ts";
import {
  type CardPanel,
  defineTable,
  flagCell,
  formatCell,
  type PanelList,
} from "#dashboard/parts/panel-types.ts";
import { Panels } from "#dashboard/parts/panels.tsx";
import { formatCount } from "#dashboard/parts/widgets/format.ts";
import { secondsText } from "#dashboard/parts/widgets/words.ts";
import { useRunState } from "#dashboard/state/hooks.ts";
import { withFileName } from "../model/contract.ts";
import type { CallRow, CallsAssigns } from "../view/python-view.ts";

interface Props {
  readonly calls: CallsAssigns;
  /** Only Python counts steps and has tracebacks. */
  readonly isPython: boolean;
}

export function Calls({ calls, isPython }: Props): ReactNode {
  const fileName = useRunState(({ code }) => (code === undefined ? undefined : fileNameOf(code))) ?? "";
  const [chosen, setChosen] = useState<CallRow | null>(null);
  const failure = calls.lastFailure;
  const panels: PanelList = [
    failure && {
      title: isPython ? "Latest traceback" : "Latest error",
      hint: `${failure.caller} exited at ${secondsText(failure.atUs)}`,
      code: withFileName(failure.traceback, fileName),
    },
    {
      title: "Latest calls",
      hint: "Select one to see its input and whole result",
      text: [describeTotals({ calls, isPython }, fileName)],
      table: defineTable({
        rows: calls.rows,
        id: (row) => row.id,
        selected: chosen?.id,
        onSelect: setChosen,
        columns: {
          Time: (row) => formatCell(row.atUs, secondsText),
          Process: (row) => row.caller,
          Result: (row) => flagCell(row.result, row.isFailure),
          "New state": (row) => row.stateAfter ?? "process exited",
          ...(calls.stepBudget !== null && { "Steps (lines run)": (row: CallRow) => row.steps }),
        },
        empty: "No call has been made yet.",
      }),
    },
    chosen && declareCall(chosen),
  ];
  return <Panels of={panels} />;
}

function declareCall(call: CallRow): CardPanel {
  const lines = [
    `input      ${call.input}`,
    `state      ${call.stateBefore}`,
    call.isFailure ? `error      ${call.result}` : `result     ${call.result}\nnew state  ${call.stateAfter}`,
  ];
  return {
    title: "Selected call",
    hint: `${call.caller} ${call.pid} at ${secondsText(call.atUs)}`,
    code: lines.join("\n"),
  };
}

function describeTotals({ calls: totals, isPython }: Props, fileName: string): string {
  const { stepBudget, calls, failures, stepsMax } = totals;
  if (isPython && stepBudget === null)
    return `${pluralize(calls, "call")} to a built-in function, until you run Python.`;
  const failed =
    failures === 0 ? "None failed." : `${formatCount(failures)} failed, and each failure ends its process.`;
  const steps =
    stepBudget === null
      ? ""
      : ` The longest ran ${formatCount(stepsMax)} of at most ${formatCount(stepBudget)} lines, the standard library's included.`;
  return `${pluralize(calls, "call")} to ${fileName}. ${failed}${steps}`;
}
