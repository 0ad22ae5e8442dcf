/** The optimised variables, the form that proposes a value, and the proposal with each agent's evaluation and vote. */
import { memo, type ReactNode, useRef, useState } from "react";
import type { ProposalReading } from "../../../platform/cluster/index.ts";
import type { LensProps } from "../../../web/lens.ts";
import { valueText } from "../../../web/pages/variables/variable-values.ts";
import { Card } from "../../../web/parts/page.tsx";
import type { OverviewData } from "../view/assigns.ts";
import { lossChangeText, STATE_WORDS, tallyText, voteKind, voteText } from "../view/messages.ts";
import { openPage } from "./page-elements.tsx";
import { ProposeForm } from "./propose-form.tsx";
import "./variables-card.css";

type VariablesCardProps = Pick<OverviewData, "variables" | "proposal"> &
  Pick<LensProps<"overview">, "act" | "select">;

export const VariablesCard = memo(function VariablesCard(props: VariablesCardProps): ReactNode {
  const { variables, proposal, act, select } = props;
  const [isProposing, setIsProposing] = useState(false);
  const toggle = useRef<HTMLButtonElement>(null);
  const close = (): void => {
    setIsProposing(false);
    toggle.current?.focus();
  };
  const button = (
    <button
      ref={toggle}
      type="button"
      className="button"
      aria-expanded={isProposing}
      disabled={variables.length === 0}
      onClick={() => setIsProposing(!isProposing)}
    >
      Propose a value
    </button>
  );
  return (
    <Card title="Variables" action={button}>
      <div className="tuned">
        {isProposing ? (
          <ProposeForm variables={variables} act={act} onClose={close} />
        ) : (
          variables.map(({ name, value, version, appliedBy, agents }) => (
            <button key={name} type="button" className="tuned-variable" onClick={() => select(name)}>
              <span className="data">{name}</span>{" "}
              <b className="number" title={String(value)}>
                {valueText(value)}
              </b>{" "}
              <span className="platform-quiet">{`v${version} · used by ${appliedBy}/${agents}`}</span>
            </button>
          ))
        )}
      </div>
      <div className="ballot" data-open={proposal?.state === "open"}>
        {proposal === null ? (
          <p className="platform-quiet">
            No proposal yet. An agent makes one when a trial finds a better value.
          </p>
        ) : (
          <Ballot proposal={proposal} select={select} />
        )}
      </div>
    </Card>
  );
});

/** With more voters than this, a vote is a segment of a bar without text. */
const LABELLED_VOTES_MAX = 12;
const VOTE_RULE =
  "An agent measures both values. It votes for the new one only if that is significantly better.";
const SIGNS = { accept: "✓", reject: "✕", abstain: "–", evaluating: "?", silent: "" };

interface BallotProps extends Pick<VariablesCardProps, "select"> {
  readonly proposal: ProposalReading;
}

function Ballot({ proposal, select }: BallotProps): ReactNode {
  const { id, state, changes, by, votes } = proposal;
  const isLabelled = votes.length <= LABELLED_VOTES_MAX;
  const wanted = changes.map(
    (one) =>
      `${one.variable} ${valueText(one.baseValue)} → ${valueText(one.value)}${one.proposedValue === undefined ? "" : ` (proposed: ${valueText(one.proposedValue)})`}`,
  );
  return (
    <>
      <div className="ballot-head">
        <p>
          <b>{STATE_WORDS[state]}:</b> <span className="data">{wanted.join(", ")}</span>{" "}
          <span className="platform-quiet">by {by === "user" ? "you" : by}</span>
        </p>
        <span className="ballot-links">
          <button type="button" className="platform-link" onClick={() => select(id)}>
            Why?
          </button>
          <button
            type="button"
            className="platform-link"
            onClick={() => openPage("events", { tab: "store", correlation: id })}
          >
            Follow events
          </button>
        </span>
      </div>
      <ol className="ballot-votes" aria-label="Votes" data-labelled={isLabelled}>
        {votes.map((vote) => (
          <li key={vote.agent} data-vote={voteKind(vote)} title={`${vote.agent} ${voteText(vote)}`}>
            <span className="visually-hidden">{`${vote.agent} ${voteText(vote)}`}</span>
            {isLabelled ? (
              <span aria-hidden="true">
                <b>{`${vote.agent.replace("agent_", "")} ${SIGNS[voteKind(vote)]}`}</b>
                <span className="ballot-change">{lossChangeText(vote)}</span>
              </span>
            ) : null}
          </li>
        ))}
      </ol>
      <p className="ballot-tally platform-quiet">
        {tallyText(proposal)}
        {isLabelled ? (
          <span className="ballot-change" title={VOTE_RULE}>
            {`Δ ${proposal.metric?.name ?? "loss"}; ✓ if significant`}
          </span>
        ) : null}
      </p>
    </>
  );
}
