/**
 * One proposal as a row of stages: proposed, voted, committed, applied. Each stage says in words how far it is; what
 * never happened stays visible as not reached. Where another tab draws the vote, the row only leads there.
 */

import { Fragment, type ReactNode } from "react";
import { pluralize } from "../../../../engine/base/index.ts";
import type { ProposalRow } from "../../../../host/assigns/views.ts";
import { PlainTable } from "../../../../web/parts/plain-table.tsx";
import { valueText } from "../../../../web/variables/variable-values.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import { formatDuration, formatTime } from "../../../../web/widgets/format.ts";
import { AgentStages } from "./agent-stages.tsx";
import { HealthWindow } from "./health-window.tsx";
import {
  appliedCount,
  proposalStages,
  proposerText,
  type StageProgress,
  scoreText,
  skewSentence,
  stageWords,
  statusSentence,
  votesSentence,
} from "./proposal-messages.ts";
import { Stage } from "./stage.tsx";
import { VoteBar } from "./vote-bar.tsx";

export interface ProposalItemProps {
  readonly proposal: ProposalRow;
  readonly selected: boolean;
  readonly onSelect: () => void;
  /** Set when the proposals tab shows the vote. */
  readonly onShowVote: (() => void) | undefined;
}

export function ProposalItem({ proposal, selected, onSelect, onShowVote }: ProposalItemProps) {
  const { withoutVote = null, openedAtUs, proposer } = proposal;
  return (
    <li className={`card proposal proposal-${proposal.status}`}>
      <div className="control-row proposal-head">
        <button
          type="button"
          className="bare-button proposal-title"
          aria-pressed={selected}
          onClick={onSelect}
        >
          {proposal.changes.map((change, at) => (
            <Fragment key={change.variable}>
              {at === 0 ? "" : ", "}
              {change.title ?? change.variable} <span className="data">{valueText(change.from)}</span>
              <span aria-hidden="true"> → </span>
              <span className="visually-hidden"> to </span>
              <span className="data">{valueText(change.to)}</span>
            </Fragment>
          ))}
        </button>
        {withoutVote === null && onShowVote !== undefined ? (
          <Button onPress={onShowVote}>Show the vote</Button>
        ) : null}
        <span className="hint proposal-status">{statusSentence(proposal)}</span>
        {withoutVote === null && onShowVote === undefined ? null : (
          <span className="hint proposal-note">
            {`${formatTime(openedAtUs)} · ${withoutVote ?? `proposed by ${proposerText(proposer)}`}`}
          </span>
        )}
      </div>
      {withoutVote === null && onShowVote === undefined ? <Pipeline proposal={proposal} /> : null}
      {/* Last, because it comes late and must not move what is being read. */}
      {proposal.watch === null ? null : <HealthWindow watch={proposal.watch} />}
    </li>
  );
}

function Pipeline({ proposal }: { readonly proposal: ProposalRow }): ReactNode {
  const stages = proposalStages(proposal.status);
  const { applied, agents } = appliedCount(proposal);
  return (
    <>
      <ol className="proposal-stages">
        <Stage title="Proposed" progress="done">
          <span className="number">{formatTime(proposal.openedAtUs)}</span>
          <span>{`by ${proposerText(proposal.proposer)}`}</span>
          <span>{`on ${proposal.changes.map((change) => `v${change.baseVersion}`).join(", ")}`}</span>
        </Stage>
        <Stage title="Voted" progress={stages.voted}>
          <VoteBar proposal={proposal} />
          <span>{votesSentence(proposal)}</span>
        </Stage>
        <Stage title="Committed" progress={stages.committed}>
          {committedText(proposal, stages.committed)}
        </Stage>
        <Stage title="Applied" progress={stages.applied}>
          {stages.applied === "pending" ? (
            "not reached"
          ) : (
            <>
              <span>{`by ${applied} of ${pluralize(agents, "agent")}`}</span>
              {proposal.skewUs === null ? null : <span>{skewSentence(proposal.skewUs)}</span>}
            </>
          )}
        </Stage>
      </ol>
      <AgentStages proposal={proposal} />
      <AgentDetails proposal={proposal} />
    </>
  );
}

function committedText(proposal: ProposalRow, progress: StageProgress): ReactNode {
  if (proposal.decidedAtUs === null || progress === "pending") return "not reached";
  return (
    <>
      <span className="number">{formatTime(proposal.decidedAtUs)}</span>
      <span>{`${formatDuration(proposal.decidedAtUs - proposal.openedAtUs)} after the proposal`}</span>
    </>
  );
}

/** The same as the hexagons, as a table: every agent, its stage and its measurement. */
function AgentDetails({ proposal }: { readonly proposal: ProposalRow }) {
  const agents = Object.entries(proposal.stages);
  if (agents.length === 0) return null;
  return (
    <details className="agent-details">
      <summary>Votes and measurements</summary>
      <PlainTable
        rows={agents}
        rowId={([agent]) => agent}
        columns={[
          { title: "Agent", cell: ([agent]) => agent },
          { title: "Stage", cell: ([, { stage }]) => stageWords(stage) },
          {
            title: "Measured",
            cellClassName: "number",
            cell: ([, { score, metric }]) => scoreText(score, metric),
          },
        ]}
      />
    </details>
  );
}
