/** What opens below the Agents page's picture: the selected agent's predictions and its votes. */

import type { ReactNode } from "react";
import type { TableBaselines } from "#ml/scoring/index.ts";
import type { PageProps } from "../../../page.ts";
import { Card } from "../../../parts/page.tsx";
import { baselinesText } from "../../../parts/picture/score.ts";
import { OutcomeText, type TopicOutcome } from "../../../parts/picture/topic.tsx";
import { useBaselines } from "../../../parts/report/use-baselines.ts";
import { type Column, Table } from "../../../parts/table.tsx";
import { lossChangeText, METRICS, STATE_WORDS, VOTE_WORDS, voteKind } from "../../shared/view/messages.ts";
import type { AgentsData, AgentVote } from "../view/assigns.ts";
import { ConfusionMatrix } from "./confusion-matrix.tsx";
import { PredictionWall } from "./prediction-wall.tsx";

const BALLOT_WORDS = { ...VOTE_WORDS, accept: "in favour", reject: "against", abstain: "abstained" };

/** An agent's vote in words. A ballot that arrived after the decision was not counted, so the text says so. */
function ballotText(vote: AgentVote["vote"]): string {
  return `${BALLOT_WORDS[voteKind(vote)]}${vote.stage === "late" ? ", after the decision" : ""}`;
}

const VOTE_COLUMNS: readonly Column<AgentVote>[] = [
  { title: "Proposal", value: ({ change }) => change, widthPx: 190 },
  { title: "Vote", value: ({ vote }) => ballotText(vote) },
  { title: "Reason", value: ({ vote }) => vote.reason },
  {
    title: "Measured change",
    value: ({ vote: { evaluation } }) => evaluation && evaluation.proposedLoss - evaluation.currentLoss,
    render: ({ vote }) => lossChangeText(vote) || "–",
    numeric: true,
    widthPx: 150,
  },
  { title: "Outcome", value: ({ state }) => STATE_WORDS[state] },
];

export function AgentPredictions({ data }: { readonly data: AgentsData }): ReactNode {
  const predictions = data.detail?.predictions;
  const baselines = useBaselines();
  return (
    <>
      <section className="part-card agent-predictions" aria-label="Predictions">
        <header>
          <OutcomeText outcome={agentsOutcome(data, baselines)} />
        </header>
        {predictions && <PredictionWall predictions={predictions} />}
      </section>
      {predictions?.classes.length ? <ConfusionMatrix predictions={predictions} /> : null}
    </>
  );
}

export function AgentVotes(
  props: Pick<PageProps<"agents">, "selection" | "select"> & { readonly data: AgentsData },
): ReactNode {
  const {
    data: { detail, showsModel, team },
    selection,
    select,
  } = props;
  if (detail === null) return null;
  const live = team.rows.some(({ interest }) => interest)
    ? "; on a live change it votes for its interest"
    : "";
  return (
    <Card
      title={`Votes of ${detail.agent.agent}`}
      hint={showsModel ? `it trains with both values and compares its validation loss${live}` : ""}
    >
      <Table
        label="Recent votes"
        columns={VOTE_COLUMNS}
        rows={detail.votes}
        rowId={({ id }) => id}
        selected={selection}
        onSelect={({ id }) => select(id)}
        empty="The agent has not been asked yet."
      />
    </Card>
  );
}

/** The sentence above an agent's predictions: how well it predicts. */
export function agentsOutcome({ detail, metric }: AgentsData, baselines?: TableBaselines): TopicOutcome {
  if (detail === null) return { tone: "pending", text: "No agent has started yet." };
  const { agent, status, accuracy } = detail.agent;
  if (detail.predictions === null || accuracy === null)
    return status === "failed" || status === "stopped"
      ? { tone: "warning", text: `${agent} has ${status}, so it predicts nothing.` }
      : { tone: "pending", text: `${agent} has not validated its model yet.` };
  const { target } = detail.predictions;
  const score = METRICS[metric].text(accuracy);
  const beside = baselines === undefined ? "" : ` (${baselinesText(baselines)})`;
  if (metric === "r2")
    return {
      tone: "neutral",
      text: `${agent} predicts ${target} with an R² of ${score}${beside}; 1 would be perfect.`,
    };
  const what = target === null ? "digits" : "rows";
  return {
    tone: "neutral",
    text: `${agent} gets ${score} of the validation ${what} right${beside}.`,
  };
}
