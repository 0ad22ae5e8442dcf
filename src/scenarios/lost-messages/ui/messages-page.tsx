/** The page of the three protocols. At a step, its sentence says which messages arrive and leave at that instant. */

import type { ReactNode } from "react";
import type { PageProps } from "#dashboard/page.ts";
import { NextMessageButton } from "#dashboard/parts/figures/next-message-button.tsx";
import { Page } from "#dashboard/parts/page.tsx";
import type { Stepping, TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { Link, Token } from "#dashboard/parts/picture/links.tsx";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { Picture, type PictureProps } from "#dashboard/parts/picture/picture.tsx";
import { Badge, Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import { MESSAGE_LEGEND, MessageArrow } from "#dashboard/parts/sequence-arrow.tsx";
import { numberParam } from "#worker/live-view.ts";
import type { InputRecord } from "#worker/protocol.ts";
import type { MessagesData, SentMessage } from "../view/messages-view.ts";
import {
  isStale,
  type Judgement,
  judgeBroadcast,
  judgePrimaryBackup,
  judgeRpc,
  knowledgeOf,
  labelOf,
  nameOf,
  stepTextOf,
} from "./words.ts";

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

// A message diagram with time running downwards: a column for each participant, and a row for each message.

const [HEAD, ROW] = [64, 24];
const CHARACTER_WIDTH = 7;

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs"> {
  readonly data: MessagesData;
  /** The nodes, from left to right. */
  readonly columns: readonly number[];
  readonly rows: number;
  /** The nodes whose knowledge is marked as wrong. */
  readonly wrong: readonly number[];
}

const yOf = (row: number): number => HEAD + (row + 1) * ROW;

function MessageDiagram({ data, columns, rows, wrong, ...clock }: Props): ReactNode {
  const shown = data.messages
    .filter(({ from, to }) => columns.includes(from) && columns.includes(to))
    .slice(-rows);
  const height = yOf(rows - 1) + 8;
  const description = [
    ...shown.map(
      ({ from, to, message, fate }) =>
        `From ${nameOf(data, from)} to ${nameOf(data, to)}: ${labelOf(data, message)}, ${fate}.`,
    ),
    ...columns.map((node) => `State of ${nameOf(data, node)}: ${knowledgeOf(data, node).join(", ")}.`),
  ].join(" ");
  return (
    <Picture
      label="Message diagram"
      description={description}
      legend={MESSAGE_LEGEND}
      wide={{ width: 720, height }}
      narrow={{ width: 360, height }}
      {...clock}
    >
      {({ width, isNarrow }) => {
        const left = isNarrow ? 0 : 56;
        const pitch = (width - left) / columns.length;
        const xOf = (node: number): number => left + (columns.indexOf(node) + 0.5) * pitch;
        return (
          <>
            {columns.map((node) => (
              <Column
                key={node}
                x={xOf(node)}
                width={Math.min(150, pitch - 4)}
                isWrong={wrong.includes(node)}
                {...{ data, node, shown, height }}
              />
            ))}
            {shown.map((sent, row) => (
              <g key={sent.key}>
                {isNarrow || sent.sentUs === shown[row - 1]?.sentUs ? null : (
                  <Label at={{ x: left, y: yOf(row) }} anchor="end" size={12} tone="neutral">
                    {`${Math.round(sent.sentUs / 1_000)} ms`}
                  </Label>
                )}
                <Row y={yOf(row)} {...{ data, sent, xOf, width }} />
              </g>
            ))}
          </>
        );
      }}
    </Picture>
  );
}

interface ColumnProps {
  readonly data: MessagesData;
  readonly shown: readonly SentMessage[];
  readonly node: number;
  readonly x: number;
  readonly width: number;
  readonly height: number;
  readonly isWrong: boolean;
}

/** The line of a crashed node ends below the last message that was sent before the crash. */
function Column({ data, shown, node, x, width, height, isWrong }: ColumnProps): ReactNode {
  const crashedUs = data.participants[node]?.crashedUs ?? null;
  const isDown = crashedUs !== null;
  const y = isDown
    ? Math.min(height - 8, yOf(shown.filter(({ sentUs }) => sentUs < crashedUs).length - 0.3))
    : height;
  const lines = isDown ? ["crashed"] : knowledgeOf(data, node);
  const name = nameOf(data, node).replace(/^the /, "");
  const nameLines = width < 100 ? name.split(" ") : [name];
  const top = (HEAD - 14 * (nameLines.length - 1 + lines.length)) / 2 - 0.5;
  return (
    <>
      <Link from={{ x, y: HEAD }} to={{ x, y }} width={0.5} />
      {isDown && <Badge at={{ x, y }} sign="cross" radius={8} />}
      <Box
        at={{ x: x - width / 2, y: 1 }}
        width={width}
        height={HEAD - 1}
        tone={isWrong || isDown ? "bad" : "neutral"}
        fill={isDown ? "down" : isWrong ? "tint" : "plain"}
      >
        {nameLines.map((line, index) => (
          <Label key={line} at={{ x: width / 2, y: top + 14 * index }} isBold>
            {line}
          </Label>
        ))}
        {lines.map((line, index) => (
          <Label
            key={line}
            at={{ x: width / 2, y: top + 1 + 14 * (nameLines.length + index) }}
            size={width < 100 ? 11.5 : 12}
          >
            {line}
          </Label>
        ))}
        {isWrong && <Badge at={{ x: width - 11, y: 11 }} sign="alert" tone="bad" radius={7} />}
      </Box>
    </>
  );
}

interface RowProps extends Pick<ColumnProps, "data" | "width"> {
  readonly sent: SentMessage;
  readonly y: number;
  readonly xOf: (node: number) => number;
}

/** The label stands at the sender's end. A lost message ends just short of its receiver, because halfway may be on another line. */
function Row({ data, sent, y, xOf, width }: RowProps): ReactNode {
  const { fate, sentUs, arrivesUs } = sent;
  const path = { from: { x: xOf(sent.from), y }, to: { x: xOf(sent.to), y } };
  const isWrong = isStale(data, sent);
  const isOfStep = data.nowUs === sentUs || data.nowUs === arrivesUs;
  const remark = fate === "lost" ? ` (to ${nameOf(data, sent.to)}, lost)` : isWrong ? " (wrong)" : "";
  const text = labelOf(data, sent.message) + remark;
  const room = text.length * CHARACTER_WIDTH;
  const isRightwards = path.to.x > path.from.x;
  const x = isRightwards ? Math.min(path.from.x + 6, width - room) : Math.max(path.from.x - 6, room);
  return (
    <>
      <MessageArrow
        {...path}
        lostAt={1 - 20 / Math.abs(path.to.x - path.from.x)}
        fate={fate}
        tone={isWrong ? "bad" : "accent"}
        width={isOfStep ? 2.5 : 1.5}
      />
      {fate === "under way" && <Token {...path} {...{ sentUs, arrivesUs }} />}
      <Label
        at={{ x, y: y - 12 }}
        anchor={isRightwards ? "start" : "end"}
        size={12}
        isBold={isOfStep}
        tone={remark === "" ? undefined : "bad"}
      >
        {text}
      </Label>
    </>
  );
}
