/** One session as a message sequence, how it was decided, and the list of sessions. */
import { type ReactNode, useMemo } from "react";
import { MessageSequence } from "../../../web/parts/message-sequence.tsx";
import { Card } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import { formatDuration } from "../../../web/widgets/format.ts";
import type { CoordinationData, Explanation, SessionRow, ShownSession } from "../view/assigns.ts";

/** Narrow, so that a phone has room for the reason beside them. */
const WIDTHS_PX: Readonly<Record<string, number>> = { Agent: 92, Vote: 104 };

function wrapped(text: string | undefined): ReactNode {
  return <span className="coordination-cell">{text}</span>;
}

const SESSION_COLUMNS: readonly Column<SessionRow>[] = [
  { title: "No.", value: ({ number }) => number, numeric: true, widthPx: 56 },
  { title: "Change", value: ({ change }) => change, render: ({ change }) => wrapped(change) },
  { title: "Outcome", value: ({ outcome }) => outcome, widthPx: 96 },
  {
    title: "Time",
    value: ({ durationUs }) => durationUs,
    render: ({ durationUs }) => formatDuration(durationUs),
    numeric: true,
    widthPx: 76,
  },
  { title: "Messages", value: ({ messages }) => messages, numeric: true, widthPx: 92 },
];

export function SequenceCard({
  shown,
  action,
}: {
  readonly shown: ShownSession;
  readonly action: ReactNode;
}): ReactNode {
  const { number, change, by, outcome, lanes, hiddenLanes, arrows, phases, messages } = shown;
  return (
    <Card
      title={`Session ${number}: ${outcome}`}
      hint={`${change}, by ${by === "user" ? "you" : by}`}
      action={action}
    >
      <MessageSequence
        label={`Session ${number}`}
        lanes={lanes}
        messages={arrows ?? []}
        phases={phases}
        empty={
          arrows === null
            ? `${messages} messages are too many to draw.`
            : "No running node has traced a message of this session."
        }
      />
      {hiddenLanes === 0 ? null : (
        <p className="coordination-note">{`${hiddenLanes} more agents are not drawn.`}</p>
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
      <p className="coordination-note">{text}</p>
      <Table
        key={titles}
        label="Details of the decision"
        columns={cells}
        rows={rows}
        rowId={([first = ""]) => first}
        visibleRowsMax={10}
        empty="Nobody has answered."
      />
      {legend === undefined ? null : <p className="coordination-note">{legend}</p>}
    </Card>
  );
}

interface ChoiceProps {
  readonly shown: number;
  readonly onShow: (number: number) => void;
}

export function Highlights({
  highlights,
  shown,
  onShow,
}: ChoiceProps & Pick<CoordinationData, "highlights">): ReactNode {
  if (highlights.length === 0) return null;
  return (
    <div className="coordination-toolbar">
      <fieldset aria-label="Notable sessions">
        {highlights.map(({ number, text }) => (
          <Button key={number} pressed={number === shown} onPress={() => onShow(number)}>
            {`Show session ${number}: ${text}`}
          </Button>
        ))}
      </fieldset>
    </div>
  );
}

export function SessionsCard({
  sessions,
  unvoted,
  shown,
  onShow,
}: ChoiceProps & Pick<CoordinationData, "sessions" | "unvoted">): ReactNode {
  return (
    <Card title="Sessions" hint="Select one to see its messages">
      <Table
        label="Sessions"
        columns={SESSION_COLUMNS}
        rows={sessions}
        rowId={({ number }) => `${number}`}
        selected={`${shown}`}
        onSelect={({ number }) => onShow(number)}
        visibleRowsMax={10}
        empty="No session yet."
      />
      {unvoted.length === 0 ? null : (
        <p className="coordination-note">
          {`Changed without a vote, so not listed: ${unvoted.map(({ number, change }) => `no. ${number} (${change})`).join(", ")}.`}
        </p>
      )}
      <p className="coordination-note">
        Time counts from the opening of the session. The banner counts from your input, so it also includes
        the proposal's way into the Raft log.
      </p>
    </Card>
  );
}
