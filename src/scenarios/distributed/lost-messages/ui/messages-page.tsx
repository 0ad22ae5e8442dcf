/** The page of the three protocols. At a step, its sentence says which messages arrive and leave at that instant. */

import type { ReactNode } from "react";
import { numberParam } from "../../../../host/live-view.ts";
import type { InputRecord } from "../../../../host/protocol.ts";
import { NextMessageButton } from "../../../../web/figures/next-message-button.tsx";
import type { PageProps } from "../../../../web/page.ts";
import { Page } from "../../../../web/parts/page.tsx";
import type { Stepping, TopicInput, TopicParts } from "../../../../web/picture/contract.ts";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import type { MessagesData } from "../view/messages-view.ts";
import { MessageDiagram } from "./message-diagram.tsx";
import { type Judgement, judgeBroadcast, judgePrimaryBackup, judgeRpc, stepTextOf } from "./words.ts";

interface Protocol {
  readonly columns: readonly number[];
  readonly rows: number;
  readonly judge: (data: MessagesData) => Judgement;
  /** The primary button, and the faults that it starts the run with. */
  readonly label: string;
  readonly inputs: readonly InputRecord[];
}

const ROWS_MAX = 30;
const target = "network";
const cut = (atUs: number, ...links: string[]): InputRecord => ({
  atUs,
  action: { kind: "cut_links", target, links },
});
const heal = (atUs: number, ...links: string[]): InputRecord => ({
  atUs,
  action: { kind: "heal_links", target, links },
});

const PROTOCOLS: Readonly<Record<MessagesData["scenario"], Protocol>> = {
  "lost-reply": {
    columns: [0, 1],
    rows: 4,
    judge: judgeRpc,
    label: "Lose the first reply",
    inputs: [cut(90_000, "n2>n1"), heal(150_000, "n2>n1")],
  },
  "partial-broadcast": {
    columns: [0, 1, 2, 3],
    rows: 8,
    judge: judgeBroadcast,
    label: "Lose two messages and crash n1",
    inputs: [cut(90_000, "n1>n3", "n1>n4"), { atUs: 170_000, action: { kind: "crash_node", target: "n1" } }],
  },
  "stale-primary": {
    columns: [4, 0, 1, 3, 2],
    rows: 12,
    judge: judgePrimaryBackup,
    label: "Cut n1 and Bob off from the view service",
    inputs: [cut(240_000, "n1-n3", "n3-n5")],
  },
};

const SALE: Protocol = { ...PROTOCOLS["stale-primary"], columns: [3, 0, 1], rows: 4 };

function steppingOf(data: MessagesData | null | undefined): Stepping | undefined {
  return data ? { isAtStep: stepTextOf(data) !== "", nextUs: data.nextUs } : undefined;
}

export function topicOf(input: TopicInput<"messages">): TopicParts | null {
  const { assigns, run, params, rerun, playing, drawTimeUs } = input;
  const { data } = assigns;
  if (data === null) return null;
  const { columns, judge, label, inputs, ...protocol } = data.isSaleOnly ? SALE : PROTOCOLS[data.scenario];
  const rows = Math.min(ROWS_MAX, Math.max(1, Math.round(numberParam(params, "rows", protocol.rows))));
  const { wrong = [], ...outcome } = judge(data);
  const text = playing ? "" : stepTextOf(data);
  return {
    outcome: text === "" ? outcome : { tone: "neutral", text, isSteady: true },
    action:
      run.inputs.length === 0
        ? { label, onPress: () => rerun({}, { inputs }) }
        : { label: "Start again without faults", onPress: () => rerun({}, { inputs: [] }) },
    picture: <MessageDiagram {...{ data, columns, rows, wrong, playing, drawTimeUs }} />,
    stepping: steppingOf(data),
  };
}

export function PageComponent(page: PageProps<"messages">): ReactNode {
  const next = <NextMessageButton steppingIn={(assigns) => steppingOf(assigns.messages?.data)} />;
  return (
    <Page label="Messages">
      <PageTopic of={topicOf} page={page} controls={next} />
    </Page>
  );
}
