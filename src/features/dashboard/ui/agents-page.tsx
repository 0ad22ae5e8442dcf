/** The Agents page: the team, and then the chosen agent's predictions. Its votes are one click further. */

import { type ReactNode, useState } from "react";
import { nodeName } from "../../../engine/base/index.ts";
import { fileNameOf } from "../../../engine/world/attachments.ts";
import type { PlatformParameters } from "../../../platform/cluster/index.ts";
import type { PageProps } from "../../../web/page.ts";
import { Card, Page } from "../../../web/parts/page.tsx";
import { PageIntro } from "../../../web/parts/story-cards.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { Details, OutcomeText } from "../../../web/picture/topic.tsx";
import { useBaselines } from "../../../web/report/use-baselines.ts";
import { IncidentLine } from "../../../web/shell/incident-line.tsx";
import { useRun } from "../../../web/state/hooks.ts";
import { Button } from "../../../web/widgets/button.tsx";
import type { AgentDetail, AgentVote } from "../view/assigns.ts";
import { capitalised, lossChangeText, STATE_WORDS, VOTE_WORDS, voteKind } from "../view/messages.ts";
import { AgentTeam } from "./agent-team.tsx";
import { agentsOutcome } from "./agents-outcome.ts";
import { ConfusionMatrix } from "./confusion-matrix.tsx";
import { NoPlatform, openPage } from "./page-elements.tsx";
import { PredictionWall } from "./prediction-wall.tsx";

const BALLOT_WORDS = { ...VOTE_WORDS, accept: "in favour", reject: "against", abstain: "abstained" };

/** A late ballot is in no tally, so it must not read like a counted one. */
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

export function PageComponent({
  assigns,
  act,
  selection,
  select,
  params,
  setParams,
}: PageProps<"agents">): ReactNode {
  const { data } = assigns;
  const file = fileNameOf(
    String(useRun((run) => (run.parameters as PlatformParameters | undefined)?.data) ?? ""),
  );
  const baselines = useBaselines();
  if (data === null) return <NoPlatform />;
  const { nodesUp, detail, interests, votedOn, showsModel } = data;
  return (
    <Page label="Agents">
      <PageIntro text={`Agents ${showsModel ? "train models" : "try values"}, and vote on settings.`}>
        <Button onPress={() => act({ kind: "add_agent", target: "network" })}>Add an agent</Button>
        {showsModel && (
          <Button variant="primary" onPress={() => openPage("data")}>
            {file === "" ? "Use your own data" : "Change the data"}
          </Button>
        )}
      </PageIntro>
      <IncidentLine />
      <Card title="Team" hint={votedOn === null ? "" : `Last vote: ${votedOn}`}>
        <AgentTeam data={data} onChoose={(agent) => setParams({ ...params, agent })} />
      </Card>
      <section className="part-card agent-predictions" aria-label={showsModel ? "Predictions" : "Agent"}>
        <header>
          <OutcomeText outcome={agentsOutcome(data, baselines)} />
          {detail === null ? null : <Lifecycle {...{ detail, nodesUp, act, select }} />}
        </header>
        {detail?.predictions && <PredictionWall predictions={detail.predictions} />}
      </section>
      {detail?.predictions?.classes.length ? (
        <Details title="Confusion matrix">
          <ConfusionMatrix predictions={detail.predictions} />
        </Details>
      ) : null}
      {detail === null ? null : (
        <Details title="Recent votes">
          <Card
            title={`Votes of ${detail.agent.agent}`}
            hint={
              !showsModel
                ? ""
                : `it trains with both values and compares its validation loss${interests.length ? "; on a live change it votes for its interest" : ""}`
            }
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
        </Details>
      )}
    </Page>
  );
}

interface LifecycleProps extends Pick<PageProps<"agents">, "act" | "select"> {
  readonly detail: AgentDetail;
  readonly nodesUp: readonly string[];
}

function Lifecycle({ detail: { agent, verbs }, nodesUp, act, select }: LifecycleProps): ReactNode {
  const target = agent.agent;
  const [wanted, setWanted] = useState("");
  const others = nodesUp.filter((node) => node !== nodeName(agent.node));
  const to = others.find((node) => node === wanted) ?? others[0];
  // Opposites share a button, so that the focus stays on it when the status changes.
  const offered = [
    verbs.includes("resume") ? "resume" : "suspend",
    verbs.includes("start") ? "start" : "stop",
    "retire",
  ] as const;
  return (
    <fieldset className="platform-controls" aria-label={`Lifecycle of ${target}`}>
      {offered.map((verb, index) => (
        <Button
          // biome-ignore lint/suspicious/noArrayIndexKey: the position is the button's identity.
          key={index}
          disabled={!verbs.includes(verb)}
          onPress={() => act({ kind: `${verb}_agent`, target })}
        >
          {capitalised(verb)}
        </Button>
      ))}
      <Button
        disabled={to === undefined || !verbs.includes("migrate")}
        onPress={() => to && act({ kind: "migrate_agent", target, to: [to] })}
      >
        Migrate to
      </Button>
      <select aria-label="Node to migrate to" value={to} onChange={(event) => setWanted(event.target.value)}>
        {others.map((node) => (
          <option key={node}>{node}</option>
        ))}
      </select>
      <Button onPress={() => select(target)}>Inspect</Button>
    </fieldset>
  );
}
