/** A lane for each node: its heartbeats as one observer gets them or its leases, its time as leader, and its jobs. */

import type { ReactNode } from "react";
import { TimeAxis } from "#dashboard/parts/picture/axes.tsx";
import { Control } from "#dashboard/parts/picture/control.tsx";
import { type LegendEntry, Picture, type PictureProps } from "#dashboard/parts/picture/picture.tsx";
import { Badge, type Box, Label, NodeShape } from "#dashboard/parts/picture/shapes.tsx";
import { Span, timeScale } from "#dashboard/parts/picture/time-lanes.tsx";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { Action } from "#worker/protocol.ts";
import type { ClusterAssigns, ClusterNode } from "../view/cluster-assigns.ts";
import type { FailoverHistory, JobChange, Silence } from "../view/failover-view.ts";
import { describeLeases, LEASE_LEGEND, LeaseLane } from "./lease-lane.tsx";

const [TOP, PITCH, LEFT] = [46, 58, 42];

const LEADER: LegendEntry = {
  mark: <Span left={-9} right={9} y={0} height={12} tone="accent" fill="solid" />,
  text: "acts as leader",
};

const OUTAGE: LegendEntry = {
  mark: <Span left={-9} right={9} y={0} tone="bad" fill="dashed" />,
  text: "what really happened",
};

const LEGEND: readonly LegendEntry[] = [
  { mark: <Heartbeats left={-10} right={10} y={0} />, text: "heartbeats arrive" },
  {
    mark: <Span left={-9} right={9} y={0} height={12} tone="warning" fill="solid" />,
    text: "suspected to be dead",
  },
  LEADER,
  OUTAGE,
];

const LEASE: LegendEntry = { mark: null, text: "A lease is a majority's permission to run jobs." };

export function leadersOf({ nodes }: ClusterAssigns): readonly string[] {
  return Object.values(nodes).flatMap(({ id, status, election }) =>
    status === "up" && election?.leader === id ? id : [],
  );
}

/** What had really happened to the node when it was suspected, as the mark of its fault. */
export function causeOf(
  { outages }: FailoverHistory,
  { node, heardUs, suspectedUs }: Silence,
): string | undefined {
  return outages.findLast(
    ({ nodes, fromUs, toUs }) =>
      nodes.includes(node) && fromUs <= suspectedUs && (toUs ?? suspectedUs) >= heardUs,
  )?.mark;
}

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs"> {
  readonly cluster: ClusterAssigns;
  readonly history: FailoverHistory;
  readonly act: (action: Action) => void;
}

const TOGGLES = {
  up: ["Crash", "crash_node"],
  down: ["Restart", "restart_node"],
  paused: ["Resume", "resume_node"],
} as const;

function describe(cluster: ClusterAssigns, history: FailoverHistory): string {
  const { observer, silences } = history;
  const suspicions = silences.map(({ node, suspectedUs, heardUs }) => {
    const silenceMs = Math.round((suspectedUs - heardUs) / 1_000);
    return `${observer} suspected ${node} after ${silenceMs} ms of silence.`;
  });
  const nodes = Object.values(cluster.nodes);
  const states = nodes.map(
    (node) => `${node.id}: ${stateOf(cluster, node, history).filter(Boolean).join(", ")}.`,
  );
  return [...(history.leases === null ? suspicions : describeLeases(history, cluster.order)), ...states].join(
    " ",
  );
}

function labelOf({ leases, showsLeaders }: FailoverHistory): string {
  if (leases !== null) return "Leases and jobs";
  return showsLeaders ? "Heartbeats, suspicions, leaders and jobs" : "Heartbeats and suspicions";
}

function legendOf(nodes: readonly ClusterNode[], history: FailoverHistory): readonly LegendEntry[] {
  if (history.leases !== null) return [...LEASE_LEGEND, OUTAGE];
  const legend = LEGEND.filter((entry) => history.showsLeaders || entry !== LEADER);
  return history.showsJobs && nodes.some(({ hasLease }) => hasLease === false) ? [...legend, LEASE] : legend;
}

export function FailoverPicture({ cluster, history, act, ...clock }: Props): ReactNode {
  const nodes = cluster.order.flatMap((id) => cluster.nodes[id] ?? []);
  const height = TOP + PITCH * nodes.length + 20;
  return (
    <Picture
      label={labelOf(history)}
      description={describe(cluster, history)}
      legend={legendOf(nodes, history)}
      wide={{ width: 720, height }}
      narrow={{ width: 360, height }}
      {...clock}
    >
      {({ width, isNarrow }) => {
        const right = width - (isNarrow ? 88 : 124);
        const xOf = timeScale(history, LEFT, right);
        return (
          <>
            <Heading {...{ cluster, history, xOf, right }} />
            {nodes.map((node, row) => {
              const y = TOP + PITCH * (row + 0.5);
              const [verb, kind] = TOGGLES[node.status];
              return (
                <g key={node.id}>
                  <NodeLane {...{ history, xOf, y, right }} node={node.id} />
                  <Control label={`${verb} ${node.id}`} onPress={() => act({ kind, target: node.id })}>
                    <NodeShape at={{ x: 19, y }} radius={15} {...lookOf(node, history)}>
                      <Label at={{ x: 0, y: 0 }} size={12} isBold>
                        {node.id}
                      </Label>
                    </NodeShape>
                  </Control>
                  <State {...{ cluster, history, node, y }} x={right + 10} size={isNarrow ? 11 : 13} />
                </g>
              );
            })}
            <TimeAxis
              left={LEFT}
              right={right}
              y={height - 18}
              fromS={history.fromUs / 1e6}
              toS={history.toUs / 1e6}
            />
          </>
        );
      }}
    </Picture>
  );
}

function Heading(props: Pick<Props, "cluster" | "history"> & Pick<LaneProps, "xOf" | "right">): ReactNode {
  const { cluster, history, xOf, right } = props;
  const leaders = leadersOf(cluster).length;
  const running = cluster.jobs.filter(({ copies }) => Object.values(copies).includes("running")).length;
  const [now, tally] =
    leaders > 1
      ? ["Split brain", `${leaders} leaders`]
      : ["Now", history.showsJobs ? `${running} of ${counted(cluster.jobs.length, "job")}` : ""];
  const tone = leaders > 1 ? "bad" : undefined;
  return (
    <>
      <Label at={{ x: 4, y: 10 }} anchor="start" isBold>
        {history.leases === null ? `Heartbeats that ${history.observer} receives` : "Each node’s lease"}
      </Label>
      <Label at={{ x: right + 10, y: 10 }} anchor="start" size={12} tone={tone} isBold>
        {now}
      </Label>
      <Label at={{ x: right + 10, y: 27 }} anchor="start" size={12} tone={tone}>
        {tally}
      </Label>
      {history.outages.map(({ label, mark, fromUs, toUs }) => (
        <Span
          key={`${fromUs} ${label}`}
          left={xOf(fromUs)}
          right={xOf(toUs ?? history.nowUs)}
          y={32}
          tone="bad"
          fill="tint"
          texts={[label, mark]}
        />
      ))}
    </>
  );
}

function lookOf(
  { id, status, election }: ClusterNode,
  { showsLeaders }: FailoverHistory,
): Pick<Parameters<typeof Box>[0], "tone" | "fill"> {
  if (status === "down") return { tone: "bad", fill: "down" };
  return {
    tone: status === "paused" ? "warning" : "accent",
    fill: showsLeaders && election?.leader === id ? "solid" : "tint",
  };
}

/** Its role, and its jobs. */
function stateOf(
  cluster: ClusterAssigns,
  { id, status, election, hasLease }: ClusterNode,
  { showsLeaders, showsJobs }: FailoverHistory,
): readonly [string, string] {
  const count = cluster.jobs.filter(({ copies }) => copies[id] === "running").length;
  const jobs = !showsJobs || status === "down" ? "" : hasLease === false ? "no lease" : counted(count, "job");
  if (status !== "up") return [status === "down" ? "crashed" : "paused", jobs];
  if (!showsLeaders) return ["running", jobs];
  const leader = election?.leader ?? null;
  if (leader === id) return ["leader", jobs];
  return [leader === null ? "no leader" : `follows ${leader}`, jobs];
}

function State(
  props: Pick<Props, "cluster" | "history"> & { readonly node: ClusterNode } & Readonly<
      Record<"x" | "y" | "size", number>
    >,
): ReactNode {
  const { cluster, history, node, x, y, size } = props;
  const [role, jobs] = stateOf(cluster, node, history);
  const isRival = leadersOf(cluster).length > 1 && leadersOf(cluster).includes(node.id);
  return (
    <>
      <Label
        at={{ x, y: jobs === "" ? y : y - 8 }}
        anchor="start"
        size={size}
        tone={isRival ? "bad" : undefined}
        isBold
      >
        {role}
      </Label>
      <Label
        at={{ x, y: y + 9 }}
        anchor="start"
        size={size}
        tone={node.hasLease === false ? "warning" : "neutral"}
      >
        {jobs}
      </Label>
    </>
  );
}

/** The ticks stand for a steady stream, and not each for one heartbeat. */
function Heartbeats({ left, right, y }: Readonly<Record<"left" | "right" | "y", number>>): ReactNode {
  if (right <= left) return null;
  return (
    <path
      className="picture-link"
      data-tone="neutral"
      d={`M${left} ${y}H${right}`}
      strokeWidth={8}
      strokeDasharray="1.2 5"
    />
  );
}

interface LaneProps {
  readonly history: FailoverHistory;
  readonly node: string;
  readonly xOf: (us: number) => number;
  readonly y: number;
  readonly right: number;
}

function HeartbeatLane({ history, node, xOf, y }: Omit<LaneProps, "right">): ReactNode {
  const { nowUs, observer } = history;
  const silences = history.silences.filter((one) => one.node === node);
  const heardFromUs = [history.fromUs, ...silences.map(({ untilUs }) => untilUs ?? nowUs)];
  return (
    <>
      {node === observer ? (
        <Span
          left={LEFT}
          right={xOf(nowUs)}
          y={y}
          height={15}
          tone="quiet"
          fill="plain"
          texts={["listens to the others", "listens"]}
        />
      ) : (
        heardFromUs.map((us, i) => (
          <Heartbeats key={us} left={xOf(us)} right={xOf(silences[i]?.heardUs ?? nowUs)} y={y} />
        ))
      )}
      {silences.map((silence) => (
        <Suspicion key={silence.suspectedUs} {...{ history, silence, xOf, y }} />
      ))}
    </>
  );
}

function NodeLane({ history, node, xOf, y, right }: LaneProps): ReactNode {
  const { nowUs, leases } = history;
  const own = <T extends { readonly node: string }>(all: readonly T[]): T[] =>
    all.filter((one) => one.node === node);
  const Lane = leases === null ? HeartbeatLane : LeaseLane;
  // The bar of a lease has its own mark for its end.
  const changes = own(history.jobChanges).filter(({ kind }) => leases === null || kind === "started");
  return (
    <>
      {history.outages
        .filter(({ nodes }) => nodes.includes(node))
        .map(({ mark, fromUs, toUs }) => (
          <Span
            key={`${fromUs} ${mark}`}
            left={xOf(fromUs)}
            right={xOf(toUs ?? nowUs)}
            y={y}
            height={leases === null ? PITCH - 6 : 22}
            tone="bad"
            fill="dashed"
          />
        ))}
      <Lane {...{ history, node, xOf, y }} />
      {own(history.showsLeaders ? history.leads : []).map(({ fromUs, toUs }) => (
        <Span
          key={fromUs}
          left={xOf(fromUs)}
          right={xOf(toUs)}
          y={y - 17.5}
          height={14}
          tone="accent"
          fill="solid"
          texts={history.isBully ? ["leader: the highest number in reach", "leader"] : ["leader"]}
        />
      ))}
      {(history.showsJobs ? changes : []).map((change, i, all) => (
        <JobMark
          key={change.atUs}
          change={change}
          verb={leases === null ? "takes over" : "starts"}
          at={{ x: xOf(change.atUs), y: y + 17 }}
          end={all[i + 1] ? xOf(all[i + 1]?.atUs ?? 0) - 8 : right}
        />
      ))}
    </>
  );
}

function Suspicion(
  props: Pick<LaneProps, "history" | "xOf" | "y"> & { readonly silence: Silence },
): ReactNode {
  const { history, silence, xOf, y } = props;
  const cause = causeOf(history, silence);
  const isAlive = cause === "paused" || cause === "cut off";
  return (
    <Span
      left={xOf(silence.suspectedUs)}
      right={xOf(silence.untilUs ?? history.nowUs)}
      y={y}
      height={15}
      tone="warning"
      fill="solid"
      texts={isAlive ? ["suspected, but alive", "suspected"] : ["suspected"]}
    />
  );
}

interface JobMarkProps {
  readonly change: JobChange;
  /** For jobs that start. */
  readonly verb: string;
  readonly at: { readonly x: number; readonly y: number };
  /** Where the room for its words ends. */
  readonly end: number;
}

function JobMark({ change: { kind, count }, verb, at, end }: JobMarkProps): ReactNode {
  const isStart = kind === "started";
  const jobs = counted(count, "job");
  const texts = isStart ? [`${verb} ${jobs}`, `+${jobs}`] : [`lease ends: stops ${jobs}`, "lease ends"];
  return (
    <>
      <Badge at={at} radius={6} sign={isStart ? "tick" : "cross"} />
      <Label at={{ x: at.x + 9, y: at.y }} anchor="start" size={12} tone={isStart ? "good" : "bad"}>
        {texts.find(({ length }) => at.x + 9 + 6.8 * length <= end)}
      </Label>
    </>
  );
}
