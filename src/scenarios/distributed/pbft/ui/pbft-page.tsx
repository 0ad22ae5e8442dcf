/** The PBFT page: who claims what for one request, with the message sequence and the tables below. */

import type { ReactNode } from "react";
import { formatDuration } from "../../../../analysis/figures/numbers.ts";
import { percentText } from "../../../../engine/base/index.ts";
import type { PageProps } from "../../../../web/page.ts";
import { Card, Page } from "../../../../web/parts/page.tsx";
import { type Stat, StatCards } from "../../../../web/parts/stat-cards.tsx";
import { type Column, Table } from "../../../../web/parts/table.tsx";
import { TimedSequence } from "../../../../web/parts/timed-sequence.tsx";
import type { TopicInput, TopicParts } from "../../../../web/picture/contract.ts";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import { Details } from "../../../../web/picture/topic.tsx";
import { Button } from "../../../../web/widgets/button.tsx";
import type { PbftAssigns, ReplicaRow, RequestRow } from "../view/pbft-view.ts";
import { type Change, inputsFromStart, isBroken, primaryChange, turnsFor } from "./changes.ts";
import { outcomeOf, STALLED_S } from "./outcome.ts";
import { Controls } from "./pbft-controls.tsx";
import { QuorumPicture } from "./quorum-picture.tsx";

const REQUEST_COLUMNS: readonly Column<RequestRow>[] = [
  { title: "Model", value: (row) => row.version, numeric: true, widthPx: 80 },
  {
    title: "Accuracy",
    value: (row) => row.accuracy,
    render: (row) => percentText(row.accuracy, 1),
    numeric: true,
  },
  {
    title: "Latency",
    value: (row) => row.waitedUs,
    render: ({ waitedUs }) => (waitedUs === null ? "–" : formatDuration(waitedUs)),
    numeric: true,
  },
  { title: "Messages", value: (row) => row.messages, numeric: true },
  { title: "Result", value: (row) => row.outcome },
];

const REPLICA_COLUMNS: readonly Column<ReplicaRow>[] = [
  { title: "Replica", value: (row) => row.node, widthPx: 90 },
  { title: "Behaviour", value: (row) => row.behaviour },
  { title: "Status", value: (row) => row.status },
  { title: "View", value: (row) => row.view, numeric: true, widthPx: 70 },
  { title: "Executed", value: (row) => row.executed, numeric: true },
  { title: "History digest", value: (row) => row.history },
  { title: "Checkpoint", value: (row) => row.lowWatermark, numeric: true },
  { title: "Forgeries seen", value: (row) => row.rejected, numeric: true },
];

function statsOf({ summary, waitingS }: PbftAssigns): readonly Stat[] {
  const { replicas, tolerated, quorum, byzantine, view, primary, decisions, messagesPerDecision, promoted } =
    summary;
  const isTooMany = byzantine.length > (tolerated ?? replicas);
  const isStalled = waitingS >= STALLED_S;
  return [
    {
      label: "Byzantine replicas",
      value: `${byzantine.length} of ${replicas}`,
      detail: `${isTooMany ? "more than" : "tolerates"} f = ${tolerated ?? "–"}`,
      hint: "f is the most Byzantine replicas that the group tolerates: fewer than a third",
      tone: isTooMany ? "bad" : undefined,
    },
    {
      label: "Quorum",
      value: `${quorum ?? "–"} of ${replicas}`,
      detail: `view ${view}, primary ${primary ?? "–"}`,
      hint: "⌈(n + f + 1) / 2⌉",
    },
    {
      label: "Decisions",
      value: `${decisions}`,
      detail: isStalled ? `stalled for ${waitingS} s` : `stable checkpoint at ${summary.stableCheckpoint}`,
      tone: isStalled ? "bad" : undefined,
    },
    {
      label: "Messages per decision",
      value: `${messagesPerDecision ?? "–"}`,
      detail: `2n(n − 1) = ${2 * replicas * (replicas - 1)}`,
      hint: "Pre-prepare, prepare and commit messages between replicas. The formula holds without faults.",
    },
    {
      label: "Promoted model",
      value: promoted === null ? "–" : percentText(promoted.accuracy, 1),
      detail: promoted === null ? "none confirmed" : `accuracy of model ${promoted.version}`,
    },
  ];
}

export function PageComponent(props: PageProps<"pbft">): ReactNode {
  const { assigns } = props;
  return (
    <Page label="PBFT">
      <PageTopic of={topicOf} page={props} />
      <Details title="Messages of one request">
        <Messages {...props} />
      </Details>
      <Details title="Other sizes and behaviours">
        <Controls {...props} replicas={assigns.summary.replicas} primary={assigns.summary.primary ?? "n1"} />
      </Details>
      <Details title="Figures and replicas">
        <StatCards label="Summary" stats={statsOf(assigns)} />
        <Replicas {...props} />
      </Details>
    </Page>
  );
}

export function topicOf(input: TopicInput<"pbft">): TopicParts {
  const { assigns, run, setParams, act, transport, rerun, playing, drawTimeUs } = input;
  const onChange = (change: Change): void => {
    setParams({});
    // Replicas that have disagreed never agree again, so after a safety violation the run starts afresh.
    if (isBroken(assigns)) {
      rerun({ faulty: 0 }, { inputs: inputsFromStart(assigns, change) });
      return;
    }
    for (const action of turnsFor(assigns, change)) act(action);
    transport({ kind: "join_inputs", fromUs: run.nowUs });
    transport({ kind: "play" });
  };
  const primary = primaryChange(assigns);
  return {
    outcome: outcomeOf(assigns),
    action: { label: primary.label, onPress: () => onChange(primary) },
    picture: <QuorumPicture {...{ assigns, playing, drawTimeUs, onChange }} />,
  };
}

function Messages({ assigns, params, setParams }: PageProps<"pbft">): ReactNode {
  const { summary, requests, lanes, shown } = assigns;
  const isPinned = params["request"] !== undefined;
  return (
    <>
      <Card
        title={shown === null ? "Messages" : `Messages for model ${shown.version}`}
        hint={`a replica that lacks a quorum asks for the votes again${summary.replicas >= lanes.length ? "; the last lane merges the remaining replicas" : ""}`}
        action={
          <Button onPress={() => setParams(isPinned ? {} : { request: shown?.version })}>
            {isPinned ? "Follow the newest" : "Hold this request"}
          </Button>
        }
      >
        <TimedSequence
          label="PBFT messages"
          lanes={lanes}
          messages={shown?.messages ?? []}
          phases={shown?.phases ?? []}
          empty="No message has arrived yet."
        />
      </Card>
      <Card title="Requests" hint="select one to see its messages">
        <Table
          label="Requests"
          columns={REQUEST_COLUMNS}
          rows={requests}
          rowId={(row) => `${row.version}`}
          selected={`${shown?.version}`}
          onSelect={(row) => setParams({ request: row.version })}
          visibleRowsMax={6}
          empty="The trainer has submitted no model, or is not running."
        />
      </Card>
    </>
  );
}

function Replicas({ assigns: { replicas }, selection, select }: PageProps<"pbft">): ReactNode {
  return (
    <Card title="Replicas" hint="replicas that have executed equally far must have the same history digest">
      <Table
        label="Replicas"
        columns={REPLICA_COLUMNS}
        rows={replicas}
        rowId={(row) => row.node}
        selected={selection}
        onSelect={(row) => select(row.node)}
        empty="No replica is running."
      />
    </Card>
  );
}
