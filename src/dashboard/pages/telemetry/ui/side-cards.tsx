/** The cards that open beside the rows: the nodes and events at the moment that is read, and the failing services. */

import type { ReactNode } from "react";
import type { Board, NodeLane } from "#worker/assigns/board.ts";
import { Card } from "../../../parts/page.tsx";
import { type PlainColumn, PlainTable } from "../../../parts/plain-table.tsx";
import { openPage } from "../../shared/ui/page-elements.tsx";
import { figureText, isWorking, ROLE_WORDS, roleAt, timeText } from "../../shared/ui/rows/readings.ts";
import { plainWords, serviceName } from "./health-outcome.ts";
import type { MomentProps } from "./rows/rows.tsx";

const SHOWN = { happenings: 6, laterHappenings: 2, servicesOfNode: 3 } as const;

export function DetailCards(moment: MomentProps): ReactNode {
  return (
    <>
      <NodesCard {...moment} />
      <HappeningsCard {...moment} />
      <ServicesCard {...moment} />
    </>
  );
}

function NodesCard({ board, index }: MomentProps): ReactNode {
  const atS = board.timeS[index];
  if (atS === undefined) return null;
  const columns: readonly PlainColumn<NodeLane>[] = [
    { title: "node", cell: ({ name }) => name },
    {
      title: "state",
      cell: (lane) => (
        <span data-trouble={!isWorking(roleAt(lane, atS))}>{ROLE_WORDS[roleAt(lane, atS)]}</span>
      ),
    },
    ...board.columns.map(({ title, hint, unit, lines, trouble, troubleAbove = Infinity }) => ({
      title,
      hint,
      cell(lane: NodeLane) {
        const valueIn = (some: typeof lines) => some.find(({ name }) => name === lane.name)?.values[index];
        const value = valueIn(lines);
        const isTrouble = trouble ? Boolean(valueIn(trouble)) : (value ?? 0) > troubleAbove;
        return <span data-trouble={isTrouble}>{figureText({ unit }, value)}</span>;
      },
    })),
  ];
  return (
    <Card title={`Nodes at ${timeText(atS)}`}>
      <PlainTable
        className="board-nodes"
        label="Nodes"
        columns={columns}
        rows={board.nodes}
        rowId={({ name }) => name}
      />
    </Card>
  );
}

function HappeningsCard({ board: { happenings, timeS }, index }: MomentProps): ReactNode {
  const newest = happenings.findLastIndex(({ atS }) => atS <= (timeS[index] ?? 0));
  const end = Math.max(SHOWN.happenings, newest + 1 + SHOWN.laterHappenings);
  // The last action and decision explain the rest, so alerts do not push them off the list.
  const causes = ["action", "decision"].map((kind) =>
    happenings.findLastIndex((one, at) => at <= newest && one.kind === kind),
  );
  const shown = [...happenings.entries()]
    .slice(0, end)
    .sort(([a], [b]) => Number(causes.includes(a)) - Number(causes.includes(b)))
    .slice(-SHOWN.happenings)
    .sort(([a], [b]) => a - b);
  return (
    <Card title="Around this moment">
      <ol className="board-happenings">
        {happenings.length === 0 && <li>Nothing has happened in this range.</li>}
        {shown.map(([place, { atS, kind, text }]) => (
          <li key={place} data-kind={kind} aria-current={place === newest}>
            <span>{timeText(atS)}</span> <i /> <p>{text}</p>
          </li>
        ))}
      </ol>
    </Card>
  );
}

/** A lost node takes all its services with it, which is one line. */
function failureLines({ failing }: NonNullable<Board["services"]>): readonly string[] {
  return [...new Set(failing.map(({ node }) => node))].flatMap((node) => {
    const own = failing.filter((one) => one.node === node);
    const reasons = own.map(({ reason, status }) => plainWords(reason || status));
    return own.length > SHOWN.servicesOfNode && new Set(reasons).size === 1
      ? `${own.length} services on ${node}: ${reasons[0]}`
      : own.map(({ name }, at) => `${serviceName(name)} on ${node}: ${reasons[at]}`);
  });
}

function ServicesCard({ board: { services, nowS, timeS }, index }: MomentProps): ReactNode {
  // Health checks are not recorded, and present failures would contradict the cards of an earlier moment.
  const isPast = timeS[index] !== nowS || index < timeS.length - 1;
  if (isPast || !services?.failing.length) return null;
  const showAll = (
    <button type="button" className="button button-quiet" onClick={() => openPage("services")}>
      Show all
    </button>
  );
  return (
    <Card title="Failing services" action={showAll}>
      <ul>
        {failureLines(services).map((line) => (
          <li key={line} data-trouble>
            {line}
          </li>
        ))}
      </ul>
    </Card>
  );
}
