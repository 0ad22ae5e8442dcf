/** A ballot as the class sees it: a row for each agent, with its students' votes and who decided its vote. */

import type { ReactNode } from "react";
import type { BallotAssigns, SeatAssigns } from "../../../../../host/assigns/classroom.ts";
import { PlainTable } from "../../../../../web/parts/plain-table.tsx";
import type { Choice } from "../../../model/activities/agent.ts";

export interface Voter {
  readonly student: number;
  readonly choice: Choice | null;
}

const DECISIONS = { accept: "For", reject: "Against", abstain: "Abstains" } as const;
const MARKS = { accept: "✓", reject: "✕", abstain: "–" } as const;
/** A larger group gets a bar: hundreds of marks are too small to read, and slow to paint at every vote. */
const MARKS_MAX = 6;

interface BallotPictureProps {
  readonly ballot: BallotAssigns;
  /** While the ballot waits for them, by agent. Afterwards the run says who voted. */
  readonly voters?: ReadonlyMap<string, readonly Voter[]>;
}

function votersIn({ accept, reject }: SeatAssigns): readonly Voter[] {
  const voted = (choice: Choice) => (student: number) => ({ student, choice });
  return [...accept.map(voted("accept")), ...reject.map(voted("reject"))];
}

function rowOf(seat: SeatAssigns, voters: readonly Voter[], isHeld: boolean) {
  const lead = voters.reduce(
    (sum, { choice }) => sum + Number(choice === "accept") - Number(choice === "reject"),
    0,
  );
  const majority = lead === 0 ? null : lead > 0 ? "accept" : "reject";
  const decision = seat.isDown ? null : isHeld ? majority : seat.cast;
  const isTie = lead === 0 && voters.some(({ choice }) => choice !== null);
  if (seat.isDown) return { seat, voters, decision, by: "down" } as const;
  if (decision === null)
    return { seat, voters, decision, by: isHeld ? (isTie ? "tie" : "waiting") : "no vote" } as const;
  return { seat, voters, decision, by: majority !== null ? "students" : isTie ? "tie" : "itself" } as const;
}

export function BallotPicture({ ballot, voters }: BallotPictureProps): ReactNode {
  const rows = ballot.seats.map((seat) =>
    rowOf(seat, voters === undefined ? votersIn(seat) : (voters.get(seat.agent) ?? []), voters !== undefined),
  );
  return (
    <PlainTable
      className="ruled class-ballot"
      label={`Votes on proposal ${ballot.proposal}`}
      columns={[
        { title: "Agent", cell: ({ seat }) => seat.agent },
        { title: "Students", cell: (row) => <Marks voters={row.voters} /> },
        {
          title: "Vote",
          cell: ({ decision }) => (
            <span className="class-ballot-vote" data-vote={decision ?? "none"}>
              {decision === null ? "" : DECISIONS[decision]}
            </span>
          ),
        },
        { title: "By", cell: ({ by }) => by },
      ]}
      rows={rows}
      rowId={({ seat }) => seat.agent}
      rowData={({ by }) => ({ "data-by": by })}
    />
  );
}

function Marks({ voters }: { readonly voters: readonly Voter[] }): ReactNode {
  const count = (wanted: Choice | null): number => voters.filter(({ choice }) => choice === wanted).length;
  const label = `${count("accept")} for, ${count("reject")} against, ${count(null)} not voted`;
  const share = (choice: Choice) => ({ width: `${(100 * count(choice)) / voters.length}%` });
  if (voters.length > MARKS_MAX)
    return (
      <span className="class-ballot-bar" role="img" aria-label={label} title={label}>
        <i data-vote="accept" style={share("accept")} />
        <i data-vote="reject" style={share("reject")} />
      </span>
    );
  return (
    <span className="class-ballot-marks" role="img" aria-label={label}>
      {voters.map(({ student, choice }) => (
        <i key={student} data-student={student} data-vote={choice ?? "none"}>
          {choice === null ? "" : MARKS[choice]}
        </i>
      ))}
    </span>
  );
}
