/** Be an agent: students cast the votes of the platform's agents. */

import type { ReactNode } from "react";
import { PlainTable } from "#dashboard/parts/plain-table.tsx";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { bindToRun } from "#dashboard/state/bound-session.ts";
import { runStore, useAssigns } from "#dashboard/state/hooks.ts";
import type { BallotAssigns, SeatAssigns } from "#worker/assigns/classroom.ts";
import { type Choice, changesText } from "../../../model/activities/agent.ts";
import { type ActivityContext, defineActivity } from "../activity.ts";
import { endCountdown, runRounds, stopRounds } from "./agent-rounds.ts";
import {
  type AgentsState,
  agentOf,
  electorsOf,
  NO_ROUNDS,
  ownOfAgents,
  parseVote,
  type Round,
  receiveVote,
  resultText,
  sharedOfAgents,
} from "./agent-state.ts";
import { StartButton, useReadiness } from "./start-button.tsx";
import "./activities.css";

const SECONDS = [10, 20, 40, 90];

interface PanelProps {
  readonly state: AgentsState;
  readonly context: ActivityContext<AgentsState>;
}

function AgentPanel({ state, context }: PanelProps): ReactNode {
  const readiness = useReadiness(false);
  const isReady = state.isOpen && readiness === "ready";
  const setSeconds = (seconds: number): void => context.update((now) => ({ ...now, seconds }));
  return (
    <div className="activity">
      {!isReady ? (
        <>
          <p>Each student plays an agent. The run waits at every proposal until they have voted.</p>
          <StartButton
            session={context.session}
            readiness={readiness}
            onStart={() => context.update((now) => ({ ...now, isOpen: true }))}
          >
            Let students vote
          </StartButton>
        </>
      ) : state.round === null ? (
        <BetweenRounds state={state} context={context} />
      ) : (
        <OpenRound state={state} context={context} round={state.round} />
      )}
      <div className="control-row activity-row">
        <label>
          Time to vote{" "}
          <select value={state.seconds} onChange={({ target }) => setSeconds(Number(target.value))}>
            {SECONDS.map((seconds) => (
              <option key={seconds} value={seconds}>{`${seconds} s`}</option>
            ))}
          </select>
        </label>
        {state.isOpen ? <Button onPress={() => void stopRounds(context)}>Stop voting</Button> : null}
      </div>
    </div>
  );
}

function BetweenRounds({ state: { last }, context: { session } }: PanelProps): ReactNode {
  const canPropose =
    useAssigns("classroom", ({ suggestion }) => suggestion !== null) && last?.outcome !== "open";
  const propose = async (): Promise<void> => {
    const suggestion = runStore.getState().assigns.classroom?.suggestion;
    const bound = bindToRun(session);
    if (suggestion && (await bound.act(suggestion))) await bound.transport({ kind: "play" });
  };
  return (
    <>
      <p className="activity-title" role="status">
        {last === null
          ? "Waiting for a proposal."
          : `Proposal ${last.proposal} (${changesText(last)}) ${resultText(last)}.`}
      </p>
      <Button variant="primary" disabled={!canPropose} onPress={() => void propose()}>
        Propose another learning rate
      </Button>
      {last === null ? null : <BallotPicture ballot={last} />}
    </>
  );
}

function OpenRound({ state, context, round }: PanelProps & { readonly round: Round }): ReactNode {
  const { ballot, votes, leftSeconds } = round;
  const voters = new Map<string, Voter[]>(state.agents.map((agent) => [agent, []]));
  const students = electorsOf(state, context.students());
  for (const student of students)
    voters.get(agentOf(state, student) ?? "")?.push({ student, choice: votes[student] ?? null });
  const voted = Object.keys(votes).length;
  return (
    <>
      <p className="activity-title" role="status">
        {`Proposal ${ballot.proposal}: ${changesText(ballot)}`}
      </p>
      <div className="control-row activity-row">
        <span>
          <b role="timer">{`${leftSeconds} s`}</b> {`· ${voted} of ${students.length} voted`}
        </span>
        <Button variant="primary" onPress={() => context.update(endCountdown)}>
          Close now
        </Button>
      </div>
      <progress aria-label="Time left" max={state.seconds} value={leftSeconds} />
      <BallotPicture ballot={ballot} voters={voters} />
    </>
  );
}

interface Voter {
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

/** A ballot as the class sees it: a row for each agent, with its students' votes and who decided its vote. */
function BallotPicture({ ballot, voters }: BallotPictureProps): ReactNode {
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

export const agentActivity = defineActivity({
  id: "agent",
  title: "Vote",
  initial: NO_ROUNDS,
  parse: parseVote,
  receive: receiveVote,
  shared: sharedOfAgents,
  own: ownOfAgents,
  start: runRounds,
  finish: stopRounds,
  notice: ({ round }) => round && `Waiting for votes, ${round.leftSeconds} s`,
  Panel: AgentPanel,
});
