/** The page that steps through Raft's messages. At a step, its sentence says what the servers do at that instant. */

import type { ReactNode } from "react";
import type { PageProps } from "#dashboard/page.ts";
import { NextMessageButton } from "#dashboard/parts/figures/next-message-button.tsx";
import { Page } from "#dashboard/parts/page.tsx";
import type { Stepping, TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { Control } from "#dashboard/parts/picture/control.tsx";
import { Ring } from "#dashboard/parts/picture/gauges.tsx";
import { Link, Polyline, Token } from "#dashboard/parts/picture/links.tsx";
import { type LogCell, LogMark, LogRow } from "#dashboard/parts/picture/log.tsx";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { type LegendEntry, Picture, type PictureProps } from "#dashboard/parts/picture/picture.tsx";
import { Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import { MESSAGE_LEGEND, MessageArrow } from "#dashboard/parts/sequence-arrow.tsx";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { ProtocolData, ProtocolMessage, ProtocolRow } from "../view/protocol-assigns.ts";
import type { RaftServer } from "../view/raft-assigns.ts";
import { electionTextOf, labelOf, stepTextOf } from "./protocol-words.ts";
import { actionOf, toggleOf } from "./raft-action.ts";
import { Server, VERBS } from "./raft-picture.tsx";
import { outcomeOf } from "./raft-words.ts";

function steppingOf(data: ProtocolData | null | undefined): Stepping | undefined {
  return data ? { isAtStep: data.steps.length + data.faults.length > 0, nextUs: data.nextUs } : undefined;
}

function sentenceOf(data: ProtocolData, violated: string | undefined, isPlaying: boolean): TopicOutcome {
  if (violated !== undefined) return outcomeOf(data.raft, violated);
  const step = isPlaying ? "" : stepTextOf(data);
  if (step !== "") return { tone: "neutral", text: step, isSteady: true };
  const election = electionTextOf(data);
  return election === undefined ? outcomeOf(data.raft, undefined) : { tone: "pending", text: election };
}

export function topicOf(input: TopicInput<"raft-messages">): TopicParts | null {
  const { assigns, run, act, playing, drawTimeUs } = input;
  const { data } = assigns;
  if (data === null) return null;
  const violated = Object.values(run.invariants).find(({ violation }) => violation !== null)?.title;
  return {
    outcome: sentenceOf(data, violated, playing),
    action: actionOf(input, data.raft, violated !== undefined),
    picture: (
      <ProtocolPicture {...{ data, playing, drawTimeUs }} onServer={(server) => act(toggleOf(server))} />
    ),
    stepping: steppingOf(data),
  };
}

export function PageComponent(page: PageProps<"raft-messages">): ReactNode {
  const next = <NextMessageButton steppingIn={(assigns) => steppingOf(assigns["raft-messages"]?.data)} />;
  return (
    <Page label="Raft messages">
      <PageTopic of={topicOf} page={page} controls={next} />
    </Page>
  );
}

// Raft, message by message. Each server keeps its row: the request to it and its reply, its role, term and vote, and its log.

const HEAD = 36;
/** The x of each part of a row. In the narrow layout, role, term and vote stand above the log. */
const WIDE = { isNarrow: false, width: 720, row: 58, node: 290, log: 498, pitch: 44 };
const NARROW = { isNarrow: true, width: 360, row: 74, node: 148, log: 170, pitch: 37.5 };
const [ROLE_X, TERM_X, VOTE_X] = [316, 438, 476];
const ENTRY_SIZE = 23;
const VALUE_LENGTH_MAX = 6;

type Layout = typeof WIDE;

const ORIGIN = { x: 0, y: 0 };
const LEGEND: readonly LegendEntry[] = [
  { mark: <LogMark look="uncommitted" />, text: "entry (shows its term)" },
  { mark: <LogMark look="committed" />, text: "known to be committed" },
  { mark: <Ring at={ORIGIN} radius={7} share={0.6} tone="vote" />, text: "election timeout" },
  ...MESSAGE_LEGEND,
];

const yOf = ({ row }: Layout, index: number): number => HEAD + (index + 0.5) * row;
const xOf = ({ log, pitch }: Layout, column: number): number => log + (column + 0.5) * pitch;

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs"> {
  readonly data: ProtocolData;
  readonly onServer: (server: RaftServer) => void;
}

function ProtocolPicture({ data, onServer, ...clock }: Props): ReactNode {
  const rows = data.raft.servers.map((server, index) => ({
    server,
    index,
    row: data.rows[index] as ProtocolRow,
  }));
  const sizeOf = ({ width, row }: Layout) => ({ width, height: HEAD + rows.length * row });
  return (
    <Picture
      label="Raft messages, terms, votes and logs"
      description={rows.map(({ server, row }) => describe(data, server, row)).join(" ")}
      legend={LEGEND}
      wide={sizeOf(WIDE)}
      narrow={sizeOf(NARROW)}
      {...clock}
    >
      {({ isNarrow }) => {
        const layout = isNarrow ? NARROW : WIDE;
        return (
          <>
            <Headings {...{ data, layout }} />
            {rows.map(({ server, row, index }) => (
              <g key={server.name} transform={`translate(0 ${yOf(layout, index)})`}>
                <Status {...{ data, server, row, layout }} />
                <Log {...{ data, server, row, layout }} />
                <Control label={`${VERBS[server.status]} ${server.name}`} onPress={() => onServer(server)}>
                  <Server server={server} at={{ x: layout.node, y: 0 }} />
                </Control>
              </g>
            ))}
            {rows.map(({ server, row: { request, reply }, index }) => (
              <g key={server.name}>
                {request && <Message message={request} {...{ data, layout, index }} />}
                {reply && <Message message={reply} {...{ data, layout, index }} />}
              </g>
            ))}
          </>
        );
      }}
    </Picture>
  );
}

function roleOf({ status, role, membership }: RaftServer): string {
  if (status !== "up") return status === "down" ? "crashed" : "paused";
  if (membership === "none") return "no member";
  return role === "unknown" ? "starting" : role.replace("_", "-");
}

function describe({ columns }: ProtocolData, server: RaftServer, row: ProtocolRow): string {
  const entries = row.entries.flatMap((entry, column) =>
    entry?.term
      ? `${server.name} has entry ${columns[column]} of term ${entry.term}, ${entry.value}, ${entry.isCommitted ? "committed" : "open"}.`
      : [],
  );
  const state = `${server.name}: ${roleOf(server)}, term ${server.term}, voted for ${server.votedFor ?? "nobody"}.`;
  return [state, ...entries].join(" ");
}

interface PartProps {
  readonly data: ProtocolData;
  readonly layout: Layout;
}

function Headings({ data: { columns }, layout }: PartProps): ReactNode {
  const heading = (x: number, y: number, text: string): ReactNode => (
    <Label at={{ x, y }} size={12} tone="neutral">
      {text}
    </Label>
  );
  return (
    <>
      {heading(layout.node / 2, 25, "request and reply")}
      {!layout.isNarrow && heading(TERM_X, 25, "term")}
      {!layout.isNarrow && heading(VOTE_X, 25, "vote")}
      {heading((layout.log + layout.width) / 2, 9, "log index")}
      {columns.map((index, column) => (
        <Label key={index} at={{ x: xOf(layout, column), y: 25 }} size={index > 999 ? 9 : 12} isBold>
          {index}
        </Label>
      ))}
    </>
  );
}

interface RowProps extends PartProps {
  readonly server: RaftServer;
  readonly row: ProtocolRow;
}

/** A server's status, term and vote. It is drawn around y = 0, as the log is. */
function Status({ data, server, row: { votes }, layout }: RowProps): ReactNode {
  const { isNarrow, width, row, node, log } = layout;
  const { status, term, votedFor } = server;
  const isCutOff = status === "up" && server.isApart;
  const tally = votes === null ? "" : `${counted(votes, "vote")}, needs ${data.raft.needed}`;
  const note = tally || (isCutOff ? "cut off" : "");
  const [left, top] = [node - 22, -row / 2];
  return (
    <>
      {(isCutOff || status !== "up") && (
        <Box
          at={{ x: left, y: top + 2 }}
          width={width - left - 1}
          height={row - 4}
          tone={status === "down" ? "bad" : "warning"}
          fill="pale"
        />
      )}
      <Link from={{ x: left, y: top }} to={{ x: width, y: top }} width={0.25} />
      <Label
        at={isNarrow ? { x: log + 2, y: -25 } : { x: ROLE_X, y: note ? -8 : 0 }}
        anchor="start"
        size={isNarrow ? 12 : 13}
        isBold={server.role === "leader"}
      >
        {roleOf(server) + (isNarrow ? `, term ${term}, ${votedFor ? `vote ${votedFor}` : "no vote"}` : "")}
      </Label>
      <Label
        at={isNarrow ? { x: log + 2, y: 27 } : { x: ROLE_X, y: 12 }}
        anchor="start"
        size={12}
        tone={tally ? "vote" : "warning"}
        isBold
      >
        {note}
      </Label>
      {!isNarrow && (
        <>
          <Label at={{ x: TERM_X, y: 0 }} isBold>
            {term}
          </Label>
          <Label at={{ x: VOTE_X, y: 0 }}>{votedFor ?? "–"}</Label>
        </>
      )}
    </>
  );
}

function Log({ server, row: { entries }, layout }: RowProps): ReactNode {
  if (server.lastIndex > 0 && entries.every((entry) => entry === null))
    return (
      <Label at={{ x: layout.log + 2, y: 0 }} anchor="start" size={12} tone="warning">
        {`its log ends at index ${server.lastIndex}`}
      </Label>
    );
  const cells = entries.flatMap((entry, column): LogCell[] => {
    if (entry === null) return [];
    const { term, value, isCommitted } = entry;
    const caption = value.length > VALUE_LENGTH_MAX ? `${value.slice(0, VALUE_LENGTH_MAX - 2)}…` : value;
    const offset = xOf(layout, column) - ENTRY_SIZE / 2;
    return [{ offset, length: ENTRY_SIZE, look: isCommitted ? "committed" : "uncommitted", term, caption }];
  });
  return <LogRow at={{ x: 0, y: -5 }} thickness={ENTRY_SIZE} cells={cells} />;
}

/**
 * A request or its reply. It stands in the row of the server that is asked. A line along the left edge joins it
 * to the leader or candidate that asks.
 */
function Message(
  props: PartProps & { readonly message: ProtocolMessage; readonly index: number },
): ReactNode {
  const { data, layout, message, index } = props;
  const { fate, sentUs, arrivesUs } = message;
  const isReply = "isYes" in message;
  const asker = data.raft.servers.findIndex(({ name }) => name === (isReply ? message.to : message.from));
  const [left, right] = [6 + (layout.isNarrow ? 2 : 4) * asker, layout.node - 23];
  const [y, askerY] = [yOf(layout, index) + (isReply ? 7 : -7), yOf(layout, asker)];
  const [outer, inner] = [
    { x: left, y },
    { x: right, y },
  ];
  const path = isReply ? { from: inner, to: outer } : { from: outer, to: inner };
  const tone = isReply && !message.isYes ? "warning" : /vote/i.test(message.kind) ? "vote" : "accent";
  const isOfStep = data.steps.length > 0 && data.raft.nowUs === (fate === "delivered" ? arrivesUs : sentUs);
  const [name, fields] = labelOf(message);
  return (
    <>
      <Polyline points={[{ x: right, y: askerY }, { x: left, y: askerY }, outer]} />
      <MessageArrow {...path} {...{ fate, tone }} width={isOfStep ? 2.5 : 1} />
      {fate === "under way" && <Token {...path} {...{ tone, sentUs, arrivesUs }} />}
      <Label
        at={{ x: layout.isNarrow ? 20 : 34, y: y + (isReply ? 11 : -12) }}
        anchor="start"
        size={layout.isNarrow ? 11.5 : 12}
        isBold={isOfStep}
        tone={isOfStep ? undefined : "neutral"}
      >
        {layout.isNarrow ? name : `${name}: ${fields}`}
      </Label>
    </>
  );
}
