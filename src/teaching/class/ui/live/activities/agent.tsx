/** Be an agent: students cast the votes of the platform's agents. */

import type { ReactNode } from "react";
import { runStore, useAssigns } from "../../../../../web/state/hooks.ts";
import { Button } from "../../../../../web/widgets/button.tsx";
import { changesText } from "../../../model/activities/agent.ts";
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
import { BallotPicture, type Voter } from "./ballot-picture.tsx";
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
    if (suggestion && (await session.act(suggestion))) await session.transport({ kind: "play" });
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
