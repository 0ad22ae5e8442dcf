/** Below the quorums: the requests, the cost of a decision, and each replica. */

import { percentText } from "../../../../engine/base/index.ts";
import type { PageProps } from "../../../../web/page.ts";
import type { CardPanel } from "../../../../web/parts/panel-types.ts";
import {
  defineTable,
  formatCell,
  listActionForms,
  type PanelList,
  type Sections,
} from "../../../../web/parts/panel-types.ts";
import { TimedSequence } from "../../../../web/parts/timed-sequence.tsx";
import { formatDuration } from "../../../../web/widgets/format.ts";

export function declareDetails(page: PageProps<"pbft">): Sections {
  const { assigns, setParams } = page;
  return {
    "Messages of one request": () => [
      declareSequence(page),
      {
        title: "Requests",
        hint: "select one to see its messages",
        table: defineTable({
          rows: assigns.requests,
          id: (row) => row.version,
          selected: assigns.shown?.version,
          onSelect: (row) => setParams({ request: row.version }),
          columns: {
            Model: (row) => row.version,
            Accuracy: (row) => formatCell(row.accuracy, (share) => percentText(share, 1)),
            Latency: (row) => formatCell(row.waitedUs, formatDuration),
            Messages: (row) => row.messages,
            Result: (row) => row.outcome,
          },
          empty: "The trainer has submitted no model, or is not running.",
        }),
      },
    ],
    "Figures and replicas": () => declareReplicas(page),
  };
}

function declareSequence({
  assigns: { summary, lanes, shown },
  params,
  setParams,
}: PageProps<"pbft">): CardPanel {
  const isPinned = params["request"] !== undefined;
  return {
    title: shown === null ? "Messages" : `Messages for model ${shown.version}`,
    hint: `a replica that lacks a quorum asks for the votes again${summary.replicas >= lanes.length ? "; the last lane merges the remaining replicas" : ""}`,
    controls: [
      {
        label: isPinned ? "Follow the newest" : "Hold this request",
        onPress: () => setParams(isPinned ? {} : { request: shown?.version }),
      },
    ],
    diagram: (
      <TimedSequence
        label="PBFT messages"
        lanes={lanes}
        messages={shown?.messages ?? []}
        phases={shown?.phases ?? []}
        empty="No message has arrived yet."
      />
    ),
  };
}

function declareReplicas({ assigns, selection, select }: PageProps<"pbft">): PanelList {
  const { replicas, tolerated, byzantine, view, primary, decisions, messagesPerDecision } = assigns.summary;
  const isTooMany = byzantine.length > (tolerated ?? replicas);
  return [
    {
      title: "Summary",
      stats: [
        {
          label: "Byzantine replicas",
          value: `${byzantine.length} of ${replicas}`,
          detail: `${isTooMany ? "more than" : "tolerates"} f = ${tolerated ?? "–"}`,
          hint: "f is fewer than a third of the replicas, and a quorum is ⌈(n + f + 1) / 2⌉",
          tone: isTooMany ? "bad" : undefined,
        },
        { label: "Decisions", value: `${decisions}`, detail: `view ${view}, primary ${primary ?? "–"}` },
        {
          label: "Messages per decision",
          value: `${messagesPerDecision ?? "–"}`,
          detail: `2n(n − 1) = ${2 * replicas * (replicas - 1)}`,
          hint: "Pre-prepare, prepare and commit messages between replicas. The formula holds without faults.",
        },
      ],
    },
    {
      title: "Replicas",
      hint: "Replicas that have executed equally far must have the same history digest. Tools → Parameters sets their number",
      controls: listActionForms(
        { turn_replica: "Change a replica's behaviour" },
        { targets: assigns.replicas.map(({ node }) => node), values: { behaviour: "silent" } },
      ),
      table: defineTable({
        rows: assigns.replicas,
        id: (row) => row.node,
        selected: selection,
        onSelect: (row) => select(row.node),
        columns: {
          Replica: (row) => row.node,
          Behaviour: (row) => row.behaviour,
          Status: (row) => row.status,
          View: (row) => row.view,
          Executed: (row) => row.executed,
          "History digest": (row) => row.history,
          Checkpoint: (row) => row.lowWatermark,
          "Forgeries seen": (row) => row.rejected,
        },
        empty: "No replica is running.",
      }),
    },
  ];
}
