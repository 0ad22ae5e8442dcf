/** The Raft picture: each server with its log, the side that has a majority and the one that has not, and who led when. */

import type { ReactNode } from "react";
import { TimeAxis } from "#dashboard/parts/picture/axes.tsx";
import { Control } from "#dashboard/parts/picture/control.tsx";
import { Ring } from "#dashboard/parts/picture/gauges.tsx";
import { betweenRims, type Path, type Point } from "#dashboard/parts/picture/geometry.ts";
import { Flow, Link } from "#dashboard/parts/picture/links.tsx";
import { type EntryLook, type LogCell, LogMark, LogRow } from "#dashboard/parts/picture/log.tsx";
import { Pill, type Verdict } from "#dashboard/parts/picture/panel.tsx";
import { PartitionGap, Side } from "#dashboard/parts/picture/partition.tsx";
import {
  type Canvas,
  type LegendEntry,
  Picture,
  type PictureProps,
} from "#dashboard/parts/picture/picture.tsx";
import { Badge, Label, NodeShape } from "#dashboard/parts/picture/shapes.tsx";
import { Lane, Span, timeScale } from "#dashboard/parts/picture/time-lanes.tsx";
import { LOG_COLUMNS, type RaftData, type RaftEntry, type RaftServer } from "../view/raft-assigns.ts";
import { COLUMN_PITCH, layOut, NODE_RADIUS, type Place, type RaftLayout, sizesOf } from "./raft-layout.ts";
import {
  asideWordsOf,
  captionOf,
  droppedTextOf,
  hasNewLeader,
  hasTrainers,
  hubOf,
  isAside,
  mainWordsOf,
  openWayOf,
  remarkOf,
  roleOf,
} from "./raft-words.ts";

const ORIGIN = { x: 0, y: 0 };
/** From the middle of a log to that of the text above or below it. */
const LINE = 18;
const [ENTRY_SIZE, DROPPED_SIZE] = [19, 14];
const PILL_WIDTH = 108;

const keyOf = (look: EntryLook, text: string): LegendEntry => ({
  mark: <LogMark look={look} />,
  text,
});

/** Until there has been a second term, the entries' terms tell nothing. */
const showsTerms = ({ servers }: RaftData): boolean => servers.some(({ term }) => term > 1);

/** Unsafe and dropped entries are labelled where they stand. */
function legendOf(data: RaftData): readonly LegendEntry[] {
  const { servers } = data;
  const timeout = { mark: <Ring at={ORIGIN} radius={7} share={0.6} tone="vote" />, text: "election timeout" };
  if (hasTrainers(data)) return [timeout];
  const hasSnapshot = servers.some(({ entries }) => entries.some((entry) => entry?.term === null));
  return [
    keyOf("committed", "committed entry"),
    keyOf("uncommitted", "uncommitted"),
    servers.some(({ isFounder }) => !isFounder) && keyOf("change", "change of members"),
    hasNewLeader(data) && keyOf("recent", "by the new leader"),
    timeout,
    showsTerms(data) && {
      mark: null,
      text: `An entry shows its term${hasSnapshot ? ", unless it is in a snapshot" : ""}.`,
    },
  ].filter((entry) => entry !== false);
}

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs"> {
  readonly data: RaftData;
  readonly isViolated: boolean;
  /** It also says whether the run, taken as a test, passes. */
  readonly isTest: boolean;
  readonly speed: number;
  /** Crashes a running server, and brings back a stopped one. */
  readonly onServer: (server: RaftServer) => void;
}

export const VERBS = { up: "Crash", paused: "Resume", down: "Restart" } as const;

export function RaftPicture({ data, isViolated, isTest, speed, onServer, ...clock }: Props): ReactNode {
  const { servers } = data;
  const [main, apart] = [mainWordsOf(data, isViolated), asideWordsOf(data)];
  const sides = servers.some(isAside) ? [apart, main] : [main];
  const description = [
    ...sides.map(({ title, verdict }) => `${title}, ${verdict.text}.`),
    ...servers.map((server) => `${server.name}: ${captionOf(data, server)}.`),
  ].join(" ");
  const legend = legendOf(data);
  const Row = hasTrainers(data) ? Trainer : Log;
  return (
    <Picture
      label="Raft servers and their logs"
      {...{ description, legend }}
      {...sizesOf(servers.length)}
      {...clock}
    >
      {(canvas) => {
        const layout = layOut(data, canvas);
        return (
          <>
            {layout.apart && <Side {...layout.apart} {...apart} />}
            <Side {...layout.main} {...main} />
            {isTest && (
              <Pill
                at={{ x: canvas.width - 58, y: layout.main.at.y + 17 }}
                width={100}
                fill="solid"
                {...(isViolated
                  ? { text: "test fails", tone: "bad" }
                  : { text: "test passes", tone: "good" })}
              />
            )}
            <Partition {...{ data, layout, canvas }} />
            <Messages {...{ data, layout, speed }} />
            {servers.map((server) => {
              const place = layout.places.get(server.name) as Place;
              return (
                <g key={server.name}>
                  <Row {...{ data, server, place }} />
                  <Control label={`${VERBS[server.status]} ${server.name}`} onPress={() => onServer(server)}>
                    <Server server={server} at={place.node} />
                  </Control>
                </g>
              );
            })}
            <History data={data} y={layout.historyY} right={canvas.width - 6} />
          </>
        );
      }}
    </Picture>
  );
}

interface ServerProps {
  readonly data: RaftData;
  readonly server: RaftServer;
  readonly place: Place;
}

export function Server({ server, at }: { readonly server: RaftServer; readonly at: Point }): ReactNode {
  const { name, status, role, membership, timeoutShare } = server;
  const isStanding = role === "candidate" || role === "pre_candidate";
  const fill = role === "leader" ? "solid" : membership === "none" ? "dashed" : "tint";
  const tone = isStanding ? "vote" : membership === "none" ? "neutral" : "accent";
  return (
    <>
      <NodeShape
        at={at}
        radius={NODE_RADIUS}
        {...(status === "down" ? { tone: "bad", fill: "down" } : { tone, fill })}
      >
        <Label at={ORIGIN} size={12} isBold>
          {name}
        </Label>
      </NodeShape>
      {timeoutShare === null ? null : (
        <Ring at={at} radius={NODE_RADIUS + 3} share={timeoutShare} tone="vote" />
      )}
      {status === "up" ? null : (
        <Badge at={{ x: at.x + 13, y: at.y - 14 }} radius={7} sign={status === "down" ? "cross" : "pause"} />
      )}
    </>
  );
}

function lookOf(data: RaftData, { state, term, isChange }: RaftEntry): EntryLook {
  if (state !== "committed") return state;
  if (isChange) return "change";
  return hasNewLeader(data) && term === data.term ? "recent" : "committed";
}

/** A trainer's log holds little but the time, so its batch size takes the log's place. */
function Trainer({ data, server, place: { node, logX, open } }: ServerProps): ReactNode {
  const { batchSize } = server;
  const end = open === 1 ? logX + LOG_COLUMNS * COLUMN_PITCH : logX;
  const pill = batchSize === null || server.status !== "up" ? 0 : PILL_WIDTH;
  return (
    <>
      {pill === 0 ? null : (
        <Pill
          at={{ x: end - (open * pill) / 2, y: node.y }}
          width={pill}
          text={batchSize === 0 ? "not training" : `batch size ${batchSize}`}
          tone={batchSize === 0 ? "warning" : "neutral"}
        />
      )}
      <Label
        at={{ x: end - open * (pill && pill + 8), y: node.y }}
        anchor={open === 1 ? "end" : "start"}
        size={12}
        isBold={server.role === "leader"}
      >
        {roleOf(data, server)}
      </Label>
    </>
  );
}

function placeCell(column: number, length: number): Pick<LogCell, "offset" | "length"> {
  return { offset: (column + 0.5) * COLUMN_PITCH - length / 2, length };
}

function Log({ data, server, place }: ServerProps): ReactNode {
  const cells = data.columns.flatMap((index, column, columns): LogCell[] => {
    const [entry, span] = [server.entries[column], placeCell(column, ENTRY_SIZE)];
    if (entry) return [{ ...span, look: lookOf(data, entry), term: showsTerms(data) ? entry.term : null }];
    return index === null && server.lastIndex > (columns[column - 1] ?? 0)
      ? [{ ...span, look: "omitted" }]
      : [];
  });
  return (
    <>
      <LogRow at={{ x: place.logX, y: place.node.y }} thickness={ENTRY_SIZE} cells={cells} />
      <LogWords {...{ data, server, place }} />
    </>
  );
}

/** The caption above a log, and its trouble below. In a tight row, trouble takes the caption's place. */
function LogWords({ data, server, place: { node, logX, isTight } }: ServerProps): ReactNode {
  const { columns } = data;
  // The first few stand under the start of the log, where the words fit beside them.
  const struck = server.hasTornWrite
    ? []
    : server.dropped.filter(({ index }) => columns.includes(index)).slice(0, 4);
  const firstColumn = Math.min(columns.indexOf(struck[0]?.index ?? -1), 3);
  const struckX = (i: number): number => logX + (firstColumn + i + 0.5) * COLUMN_PITCH;
  const remark: Verdict | undefined =
    struck.length > 0 ? { tone: "bad", text: droppedTextOf(data, server) } : remarkOf(data, server);
  const isReplacing = isTight && remark !== undefined && remark.tone !== "neutral";
  const y = node.y + (isReplacing ? -LINE : LINE);
  const textX = struck.length > 0 ? struckX(struck.length) - 10 : logX + (server.hasTornWrite ? 19 : 1);
  return (
    <>
      {isReplacing ? null : (
        <Label
          at={{ x: logX + 1, y: node.y - LINE }}
          anchor="start"
          size={12}
          isBold={server.role === "leader"}
        >
          {captionOf(data, server)}
        </Label>
      )}
      <LogRow
        at={{ x: logX, y }}
        thickness={DROPPED_SIZE}
        cells={struck.map(({ term }, i) => ({
          ...placeCell(firstColumn + i, DROPPED_SIZE),
          look: "dropped",
          term,
        }))}
      />
      {server.hasTornWrite ? (
        <path className="picture-fill" data-tone="bad" d={`M${logX + 2} ${y - 6}h12l-5 3 4 3-6 3 3 3h-8z`} />
      ) : null}
      {remark === undefined || (isTight && !isReplacing) ? null : (
        <Label at={{ x: textX, y }} anchor="start" size={12} tone={remark.tone} isBold={struck.length === 0}>
          {remark.text}
        </Label>
      )}
    </>
  );
}

interface LinksProps {
  readonly data: RaftData;
  readonly layout: RaftLayout;
}

/** Within a column, a link bends around the servers between its ends. */
function pathBetween({ places }: RaftLayout, a: RaftServer, b: RaftServer): Path {
  const [{ node: from, open }, { node: to }] = [places.get(a.name) as Place, places.get(b.name) as Place];
  const isPassed = ({ node }: Place): boolean => node.x === from.x && (node.y - from.y) * (node.y - to.y) < 0;
  const passed = from.x === to.x ? [...places.values()].filter(isPassed).length : 0;
  const bend = passed === 0 ? 0 : open * Math.sign(to.y - from.y) * (12 + 6 * passed);
  return betweenRims({ from, to, bend }, NODE_RADIUS + 6);
}

/** A link that flaps, in a moment in which it is up. */
function FlappingLink({ path, speed }: { readonly path: Path; readonly speed: number }): ReactNode {
  const at = { x: (path.from.x + path.to.x) / 2, y: (path.from.y + path.to.y) / 2 };
  return (
    <>
      <Link {...path} tone="warning" isDashed hasArrow />
      <Flow {...path} count={1} speed={speed} />
      <Pill at={at} width={76} text="flaps: up" tone="warning" fill="tint" />
    </>
  );
}

/** Heartbeats and entries from each leader, votes for each candidate, and the links that they cannot take. */
function Messages({
  data: { servers, outages },
  layout,
  speed,
}: LinksProps & { readonly speed: number }): ReactNode {
  const running = servers.filter(({ status, membership }) => status === "up" && membership !== "none");
  return running.flatMap((a) =>
    running.map((b) => {
      if (a === b || a.isApart !== b.isApart) return null;
      const key = a.name + b.name;
      if (a.role === "candidate" && b.votedFor === a.name && b.term === a.term)
        return <Link key={key} {...pathBetween(layout, b, a)} tone="vote" hasArrow />;
      if (a.role !== "leader") return null;
      const path = pathBetween(layout, a, b);
      if (a.cannotReach.includes(b.name) || b.cannotReach.includes(a.name))
        return <Link key={key} {...path} isBroken />;
      if (
        outages.some(
          ({ effect, links: [ends], toUs }) =>
            effect === "flap" && toUs === null && ends?.includes(a.name) && ends.includes(b.name),
        )
      )
        return <FlappingLink key={key} {...{ path, speed }} />;
      return b.follows === a.name ? (
        <g key={key}>
          <Link {...path} tone="accent" hasArrow />
          <Flow {...path} count={1} speed={speed} />
        </g>
      ) : null;
    }),
  );
}

/** The cut links between the sides, from the minority's last leader. Where a cut is one-way, an arrow shows what still passes. */
function Partition({ data, layout, canvas }: LinksProps & { readonly canvas: Canvas }): ReactNode {
  const hub = hubOf(data);
  if (hub === undefined) return null;
  const main = data.servers.filter(({ status, isApart }) => status === "up" && !isApart);
  const way = openWayOf(data, hub);
  const isOneWay = way !== undefined;
  return (
    <>
      <PartitionGap at={layout.gap} isStacked={canvas.isNarrow} text={isOneWay ? "one-way" : "partition"} />
      {canvas.isNarrow
        ? null
        : main.map((other) => {
            const [from, to] = way === "out" ? [hub, other] : [other, hub];
            return (
              <g key={other.name}>
                <Link {...pathBetween(layout, to, from)} bend={isOneWay ? 7 : 0} isBroken />
                {isOneWay ? <Link {...pathBetween(layout, from, to)} bend={7} hasArrow /> : null}
              </g>
            );
          })}
    </>
  );
}

function History({
  data,
  y,
  right,
}: {
  readonly data: RaftData;
  readonly y: number;
  readonly right: number;
}): ReactNode {
  const { outages, leaderships, nowUs, fromUs, toUs } = data;
  const left = 56;
  const xOf = timeScale(data, left, right);
  return (
    <>
      <Lane name="fault" y={y + 16} {...{ left, right }} />
      <Lane name="leader" y={y + 38} {...{ left, right }} />
      {outages.map(({ label, mark, effect, ...span }, i) => {
        // A fault that is still there when the next begins ends there in the drawing, and the next has a plus.
        const endUs = Math.min(span.toUs ?? nowUs, outages[i + 1]?.fromUs ?? nowUs);
        const isAdded = outages.slice(0, i).some(({ toUs }) => (toUs ?? nowUs) > span.fromUs);
        return endUs < fromUs ? null : (
          <Span
            key={`${span.fromUs} ${label}`}
            left={xOf(span.fromUs)}
            right={xOf(endUs)}
            y={y + 16}
            tone="warning"
            fill={effect === "flap" ? "dashed" : "tint"}
            texts={[label, mark].map((text) => (isAdded ? `+ ${text}` : text))}
          />
        );
      })}
      {leaderships.map(({ leader, term, ...span }) => (
        <Span
          key={term}
          left={xOf(span.fromUs)}
          right={xOf(span.toUs)}
          y={y + 38}
          tone="accent"
          fill="solid"
          texts={[`${leader}, term ${term}`, leader]}
        />
      ))}
      <TimeAxis {...{ left, right }} y={y + 49} fromS={fromUs / 1e6} toS={toUs / 1e6} />
    </>
  );
}
