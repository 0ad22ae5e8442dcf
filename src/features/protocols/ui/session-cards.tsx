/** One session as a message sequence, how it was decided, and the list of sessions. */
import { type ReactNode, useMemo } from "react";
import { MessageSequence } from "../../../web/parts/message-sequence.tsx";
import { Card } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { formatDuration } from "../../../web/widgets/format.ts";
import type { Explanation, SessionRow, ShownSession } from "../view/assigns.ts";

const SESSION_COLUMNS: readonly Column<SessionRow>[] = [
  { title: "No.", value: ({ number }) => number, numeric: true, widthPx: 56 },
  {
    title: "Change",
    value: ({ change }) => change,
    render: ({ change }) => <span title={change}>{change}</span>,
  },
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
        phases={phases.map(({ label, startUs, ...quorum }) => ({ label, startUs, quorum }))}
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
  explanation: { text, columns, rows },
}: {
  readonly explanation: Explanation;
}): ReactNode {
  const titles = columns.join("\n");
  const cells = useMemo(
    () =>
      titles
        .split("\n")
        .map((title, at): Column<readonly string[]> => ({ title, value: (row) => row[at] ?? null })),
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
    </Card>
  );
}

interface SessionsProps {
  readonly sessions: readonly SessionRow[];
  readonly shown: number;
  readonly onShow: (number: number) => void;
}

export function SessionsCard({ sessions, shown, onShow }: SessionsProps): ReactNode {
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
    </Card>
  );
}
