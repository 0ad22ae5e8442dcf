/** The messages of one proposal, how it was decided, and the choice among the proposals. */

import { type ReactNode, useMemo } from "react";
import { pluralize } from "#beam/base/index.ts";
import { Card } from "../../../../parts/page.tsx";
import { type Column, Table } from "../../../../parts/table.tsx";
import { TimedSequence } from "../../../../parts/timed-sequence.tsx";
import { Button } from "../../../../parts/widgets/button.tsx";
import type { CoordinationData, Explanation, ShownProposal } from "../../view/proposals/assigns.ts";

/** Narrow, so that a phone has room for the reason beside them. */
const WIDTHS_PX: Readonly<Record<string, number>> = { Agent: 92, Vote: 104, Interest: 120 };

function wrapped(text: string | undefined): ReactNode {
  return <span className="decisions-cell">{text}</span>;
}

export function SequenceCard({
  shown,
  onCancel,
}: {
  readonly shown: ShownProposal;
  readonly onCancel: () => void;
}): ReactNode {
  const { number, lanes, hiddenLanes, arrows, phases, messages, state } = shown;
  const action = (
    <Button disabled={state !== "open"} onPress={onCancel}>
      Cancel proposal
    </Button>
  );
  return (
    <Card title={`Messages of proposal ${number}`} hint={`${messages} in all`} action={action}>
      <TimedSequence
        label={`Proposal ${number}`}
        lanes={lanes}
        messages={arrows ?? []}
        phases={phases}
        empty={
          arrows === null
            ? `${messages} messages are too many to draw.`
            : "No message of this proposal is traced. Those of the newest 20 are kept."
        }
      />
      {hiddenLanes === 0 ? null : (
        <p className="hint">{`${pluralize(hiddenLanes, "more agent is", "more agents are")} not drawn.`}</p>
      )}
    </Card>
  );
}

export function ExplanationCard({
  explanation: { text, columns, rows, legend },
}: {
  readonly explanation: Explanation;
}): ReactNode {
  const titles = columns.join("\n");
  const cells = useMemo(
    () =>
      titles.split("\n").map(
        (title, at): Column<readonly string[]> => ({
          title,
          value: (row) => row[at] ?? null,
          render: (row) => wrapped(row[at]),
          ...(title in WIDTHS_PX && { widthPx: WIDTHS_PX[title] }),
        }),
      ),
    [titles],
  );
  return (
    <Card title="How it was decided">
      <p className="hint">{text}</p>
      <Table
        key={titles}
        label="Details of the decision"
        columns={cells}
        rows={rows}
        rowId={([first = ""]) => first}
        visibleRowsMax={10}
        empty="Nobody has answered."
      />
      {legend === undefined ? null : <p className="hint">{legend}</p>}
    </Card>
  );
}

interface ProposalPickerProps {
  readonly data: CoordinationData;
  /** The proposal that stays in view, if any. */
  readonly held: string | undefined;
  readonly onShow: (id: string) => void;
}

const NEWEST_OFFERED = 20;

/** The newest proposals, newest first. */
export function ProposalPicker({
  data: { proposals, highlights },
  held,
  onShow,
}: ProposalPickerProps): ReactNode {
  return (
    <select
      className="decisions-picker"
      aria-label="Proposal"
      value={held ?? "newest"}
      onChange={({ target }) => onShow(target.value)}
    >
      <option value="newest">Most relevant vote</option>
      {proposals
        .filter(({ id }, at) => at < NEWEST_OFFERED || id === held)
        .map(({ id, number, change, outcome }) => {
          const note = highlights.find((one) => one.number === number)?.text;
          return (
            <option
              key={id}
              value={id}
            >{`#${number} ${change}: ${outcome.toLowerCase()}${note ? `, ${note}` : ""}`}</option>
          );
        })}
    </select>
  );
}
