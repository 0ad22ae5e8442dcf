/** A proposal with one mark for each voter. The tally under it counts exactly those marks. */
import type { ReactNode } from "react";
import type { ProposalReading } from "../../../platform/cluster/index.ts";
import { valueText } from "../../../web/pages/variables/variable-values.ts";
import { stateText, tallyText, voteMark, voteText } from "../view/messages.ts";
import { openPage } from "./page-elements.tsx";

/** With more voters than this, a vote is a segment of a bar without text. */
const LABELLED_VOTES_MAX = 12;
const SIGNS = { accept: "✓", reject: "✕", abstain: "–", evaluating: "?", late: "", silent: "" };

interface BallotProps {
  readonly proposal: ProposalReading;
  readonly select: (target: string) => void;
}

export function Ballot({ proposal, select }: BallotProps): ReactNode {
  const { id, state, changes, by, votes, withoutVote } = proposal;
  const isLabelled = votes.length <= LABELLED_VOTES_MAX;
  const isUndone = state === "rolled_back";
  const restored = changes.map((one) => `${one.variable} returned to ${valueText(one.baseValue)}`).join(", ");
  const wanted = changes
    .map(
      (one) =>
        `${one.variable} ${valueText(one.baseValue)} → ${valueText(one.value)}${one.proposedValue === undefined ? "" : ` (proposed: ${valueText(one.proposedValue)})`}`,
    )
    .join(", ");
  const who = by === "user" ? "you" : by;
  const change = isUndone ? restored : wanted;
  const author = isUndone
    ? `(${who} had asked for ${changes.map((one) => valueText(one.value)).join(", ")})`
    : `by ${who}`;
  const isPlainWrite = withoutVote !== null && !proposal.isOnProbation && !isUndone;
  const tally = tallyText(proposal);
  return (
    <>
      <div className="ballot-line">
        <p title={`${change} ${author}`}>
          <b>{isPlainWrite ? "Set without a vote" : stateText(proposal)}:</b>{" "}
          <span className="data">{change}</span> <span className="platform-quiet">{author}</span>
        </p>
        <button type="button" className="platform-link" onClick={() => select(id)}>
          Why?
        </button>
      </div>
      {withoutVote === null ? (
        <>
          <ol className="ballot-votes" aria-label="Votes" data-labelled={isLabelled}>
            {votes.map((vote) => (
              <li key={vote.agent} data-vote={voteMark(vote)} title={`${vote.agent} ${voteText(vote)}`}>
                <span className="visually-hidden">{`${vote.agent} ${voteText(vote)}`}</span>
                {isLabelled ? (
                  <span aria-hidden="true">
                    {vote.agent.replace("agent_", "")} <b>{SIGNS[voteMark(vote)]}</b>
                  </span>
                ) : null}
              </li>
            ))}
          </ol>
          <div className="ballot-line">
            <p className="platform-quiet" title={tally}>
              {tally}
            </p>
            <button
              type="button"
              className="platform-link"
              aria-label="Follow events"
              onClick={() => openPage("events", { tab: "store", correlation: id })}
            >
              Events
            </button>
          </div>
        </>
      ) : (
        <p className="platform-quiet">{withoutVote}</p>
      )}
    </>
  );
}
