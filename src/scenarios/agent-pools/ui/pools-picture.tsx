/** Jobs flow through the load balancer into the queues of the agents in three pools. A click crashes or starts an agent. */

import { memo, type ReactNode } from "react";
import { labelAgent, nodeName, pluralize } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { TimeAxis, ValueAxis } from "#dashboard/parts/picture/axes.tsx";
import { Control } from "#dashboard/parts/picture/control.tsx";
import type { Point } from "#dashboard/parts/picture/geometry.ts";
import { Flow, Link } from "#dashboard/parts/picture/links.tsx";
import { type LegendEntry, Picture } from "#dashboard/parts/picture/picture.tsx";
import { AgentShape, Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import { formatDuration } from "#dashboard/parts/widgets/format.ts";
import { AGENT_TYPES, type AgentType } from "../model/agent-types.ts";
import { JOBS_MAX } from "../model/directory.ts";
import type { JobKind } from "../model/jobs.ts";
import type { Pools } from "../view/pools-view.ts";
import type { AgentQueue } from "../view/queues.ts";
import { sizeBefore } from "./pools-outcome.ts";

interface PoolsProps extends Pick<PageProps<"pools">, "act" | "playing" | "drawTimeUs"> {
  readonly data: Pools;
}

const ORIGIN: Point = { x: 0, y: 0 };
const TITLES: Readonly<Record<AgentType, string>> = {
  generalist: "Generalists",
  trainer: "Trainers",
  evaluator: "Evaluators",
};
const ROWS_MAX = 3;
const BALANCER_WIDTH = 108;
const WAITING_DRAWN_MAX = 32;

const WIDE = { balancer: { x: 124, y: 156 }, poolX: 320, poolWidth: 330, poolHeight: 122, rowHeight: 30 };
const NARROW = { balancer: { x: 2, y: 126 }, poolX: 128, poolWidth: 230, poolHeight: 108, rowHeight: 26 };
type Layout = typeof WIDE;

function Job({
  at,
  kind,
  isLate = false,
}: {
  readonly at: Point;
  readonly kind: JobKind;
  readonly isLate?: boolean;
}): ReactNode {
  const look =
    kind === "evaluation"
      ? ({ radius: 5, fill: "plain" } as const)
      : ({ radius: 1.5, fill: "solid" } as const);
  return (
    <Box
      at={{ x: at.x - 5, y: at.y - 5 }}
      width={10}
      height={10}
      tone={isLate ? "bad" : "accent"}
      {...look}
    />
  );
}

const LEGEND: readonly LegendEntry[] = [
  { mark: <circle className="picture-dot" data-tone="accent" r={5} />, text: "job on its way" },
  { mark: <Job at={ORIGIN} kind="training" />, text: "training job" },
  { mark: <Job at={ORIGIN} kind="evaluation" />, text: "evaluation job" },
  {
    mark: <AgentShape at={ORIGIN} radius={9} />,
    text: `agent with a queue of ${JOBS_MAX}; click to crash it`,
  },
];

export function PoolsPicture({ data, act, playing, drawTimeUs }: PoolsProps): ReactNode {
  const { queues, traffic } = data;
  const sizes = AGENT_TYPES.map((pool) => `${TITLES[pool]}: ${traffic.inService[pool]} in service.`).join(
    " ",
  );
  const description = `${sizes} ${pluralize(traffic.open - queues.waiting.length, "job is", "jobs are")} in the agents' queues, and ${pluralize(queues.waiting.length, "waits", "wait")} for room.`;
  return (
    <Picture
      label="Jobs and pools"
      legend={LEGEND}
      wide={{ width: 960, height: 384 }}
      {...{ description, playing, drawTimeUs }}
    >
      {({ isNarrow }) => {
        const layout = isNarrow ? NARROW : WIDE;
        return (
          <>
            {AGENT_TYPES.map((pool, index) => (
              <Pool key={pool} y={2 + index * (layout.poolHeight + 7)} {...{ pool, data, act, layout }} />
            ))}
            <Balancer {...{ data, layout, isNarrow }} />
            <LoadTrends {...{ data, isNarrow }} />
          </>
        );
      }}
    </Picture>
  );
}

function Balancer(props: {
  readonly data: Pools;
  readonly layout: Layout;
  readonly isNarrow: boolean;
}): ReactNode {
  const {
    data: {
      traffic,
      settings,
      isComparing,
      queues: { waiting },
      pinned,
    },
    layout: { balancer: at },
    isNarrow,
  } = props;
  const centre = at.x + BALANCER_WIDTH / 2;
  const inflow = isNarrow
    ? { from: { x: centre, y: 40 }, to: { x: centre, y: at.y } }
    : { from: { x: 4, y: at.y + 36 }, to: { x: at.x, y: at.y + 36 } };
  const caption = isNarrow ? { x: centre, y: 10 } : { x: 58, y: at.y - 2 };
  return (
    <>
      <Label at={caption} size={15} isBold>{`${isComparing ? 0 : settings.jobsPerSecond} jobs/s`}</Label>
      <Label at={{ x: caption.x, y: caption.y + 17 }} tone="neutral">
        {isComparing ? "arrivals pause" : "on average"}
      </Label>
      <Link {...inflow} />
      <Flow {...inflow} count={Math.min(6, Math.ceil(traffic.arrivedPerSecond / 8))} />
      <Box at={at} width={BALANCER_WIDTH} height={72} tone="accent" fill="tint">
        <Label at={{ x: BALANCER_WIDTH / 2, y: 16 }} isBold>
          Load
        </Label>
        <Label at={{ x: BALANCER_WIDTH / 2, y: 32 }} isBold>
          balancer
        </Label>
        <Label at={{ x: BALANCER_WIDTH / 2, y: 56 }} size={12} tone={pinned.poolSize > 0 ? "bad" : "neutral"}>
          {`auto-scaling ${pinned.poolSize > 0 ? "off" : "on"}`}
        </Label>
      </Box>
      {waiting.slice(0, WAITING_DRAWN_MAX).map((kind, index) => {
        const place = { x: at.x + 9 + 13 * (index % 8), y: at.y + 110 + 13 * Math.floor(index / 8) };
        return <Job key={`${place.x} ${place.y}`} at={place} kind={kind} isLate />;
      })}
      <Label
        at={{ x: centre, y: at.y + 90 }}
        isBold={waiting.length > 0}
        tone={waiting.length > 0 ? "bad" : "neutral"}
      >
        {waiting.length === 0 ? "no job waits" : `${waiting.length} waiting`}
      </Label>
      {traffic.dropped === 0 ? null : (
        <Label at={{ x: centre, y: at.y + 174 }} tone="bad" isBold>{`${traffic.dropped} dropped`}</Label>
      )}
    </>
  );
}

interface PoolProps extends Pick<PoolsProps, "data" | "act"> {
  readonly pool: AgentType;
  readonly y: number;
  readonly layout: Layout;
}

function Pool({ pool, y, data, act, layout }: PoolProps): ReactNode {
  const { poolX, poolWidth: width, poolHeight: height, balancer, rowHeight } = layout;
  const members = data.queues.agents.filter((one) => one.pool === pool);
  const serving = members.filter(({ status }) => status === "serving");
  const isFull = serving.every(({ jobs }) => jobs.length >= JOBS_MAX) && data.queues.waiting.length > 0;
  const before = sizeBefore(data, pool) ?? serving.length;
  const change =
    before === serving.length
      ? undefined
      : `${before < serving.length ? "grew" : "shrank"} ${before} → ${serving.length}`;
  const path = {
    from: { x: balancer.x + BALANCER_WIDTH, y: balancer.y + 36 },
    to: { x: poolX, y: y + height / 2 },
  };
  // A large pool shows its busiest agents.
  const shown =
    members.length > ROWS_MAX
      ? members.toSorted((a, b) => b.jobs.length - a.jobs.length).slice(0, ROWS_MAX)
      : members;
  return (
    <>
      <Link {...path} hasArrow />
      <Flow {...path} count={data.traffic.completedPerSecond > 0 ? Math.min(4, serving.length) : 0} />
      <Box
        at={{ x: poolX, y }}
        {...{ width, height }}
        tone={isFull ? "warning" : "quiet"}
        fill={isFull ? "tint" : "plain"}
      >
        <Label at={{ x: 10, y: 14 }} anchor="start" isBold>
          {TITLES[pool]}
        </Label>
        <Label
          at={{ x: width - 10, y: 14 }}
          anchor="end"
          isBold={change !== undefined}
          tone={change === undefined ? "neutral" : "accent"}
        >
          {change ?? `${serving.length} of ${members.length} in service`}
        </Label>
        {shown.map((queue, index) => (
          <AgentRow key={queue.agent} y={26 + (index + 0.5) * rowHeight} {...{ queue, act, width }} />
        ))}
      </Box>
    </>
  );
}

function AgentRow(
  props: Pick<PoolsProps, "act"> & { readonly queue: AgentQueue; readonly y: number; readonly width: number },
): ReactNode {
  const {
    queue: { agent, node, status, jobs },
    y,
    width,
    act,
  } = props;
  const [isServing, isFull] = [status === "serving", jobs.length >= JOBS_MAX];
  const isIdle = isServing || status === "standby";
  const tone = isFull || !isIdle ? "bad" : isServing ? "accent" : "quiet";
  const fill = isServing ? "tint" : isIdle ? "dashed" : "down";
  const queueWidth = width > 300 ? 150 : 96;
  const onPress = (): void =>
    act(
      isServing
        ? { kind: "kill_process", target: `${nodeName(node)}:${agent}`, reason: "crash" }
        : { kind: "start_agent", target: agent },
    );
  return (
    <Control label={`${isServing ? "Crash" : "Start"} ${agent}`} onPress={onPress}>
      <Box
        at={{ x: 10, y: y - 10 }}
        width={queueWidth}
        height={20}
        radius={4}
        tone={isServing && !isFull ? "neutral" : tone}
        fill={isServing ? "plain" : "dashed"}
      />
      {jobs.slice(0, JOBS_MAX).map((kind, index) => {
        const x = 10 + queueWidth * (1 - (index + 0.5) / JOBS_MAX);
        return <Job key={x} at={{ x, y }} kind={kind} />;
      })}
      <AgentShape at={{ x: queueWidth + 28, y }} radius={13} tone={isServing ? "accent" : tone} fill={fill}>
        <Label at={ORIGIN} size={12} isBold>
          {labelAgent(agent)}
        </Label>
      </AgentShape>
      <Label
        at={{ x: queueWidth + 48, y }}
        anchor="start"
        size={12}
        tone={tone === "accent" ? "neutral" : tone}
        isBold={tone === "bad"}
      >
        {isServing
          ? isFull
            ? "queue full"
            : `${jobs.length} of ${JOBS_MAX}${width > 300 ? " jobs" : ""}`
          : status}
      </Label>
    </Control>
  );
}

// The last half minute of load, pool size and latency, so that a burst that has been absorbed is still visible.

const SPAN_S = 30;

type Values = readonly (number | null)[];

function LoadTrends({ data, isNarrow }: { readonly data: Pools; readonly isNarrow: boolean }): ReactNode {
  return <Trends history={data.history} markS={data.loadChangedS} isNarrow={isNarrow} />;
}

const Trends = memo(function Trends(
  props: Pick<Pools, "history"> & { readonly markS: number | null; readonly isNarrow: boolean },
): ReactNode {
  const {
    history: { timeS, rates, pools, latency },
    markS,
    isNarrow,
  } = props;
  const serving = timeS.map((_, index) =>
    Object.values(pools).reduce((sum, sizes) => sum + (sizes[index] ?? 0), 0),
  );
  const trends = [
    {
      title: "Arrivals, measured",
      values: rates["Arrived"] ?? [],
      text: (value: number) => `${Math.round(value)} jobs/s`,
    },
    { title: isNarrow ? "Agents" : "Agents in service", values: serving, text: String },
    {
      title: isNarrow ? "Latency" : "Job latency, p95",
      values: latency["p95"] ?? [],
      text: (ms: number) => formatDuration(1_000 * ms),
      tick: (ms: number) => `${Number((ms / 1_000).toPrecision(ms < 100 ? 1 : 2))} s`,
    },
  ];
  const size = isNarrow ? { width: 116, height: 90 } : { width: 280, height: 122 };
  return trends.map((trend, index) => (
    <Box
      key={trend.title}
      at={isNarrow ? { x: 2 + 120 * index, y: 348 } : { x: 678, y: 2 + 129 * index }}
      tone="quiet"
      {...size}
    >
      <Trend {...trend} {...size} {...{ timeS, markS, isNarrow }} />
    </Box>
  ));
});

interface TrendProps {
  readonly title: string;
  readonly values: Values;
  readonly text: (value: number) => string;
  /** For the value axis; by default a whole number. */
  readonly tick?: (value: number) => string;
  readonly timeS: readonly number[];
  readonly markS: number | null;
  readonly width: number;
  readonly height: number;
  readonly isNarrow: boolean;
}

function Trend({ title, values, text, tick, timeS, markS, width, height, isNarrow }: TrendProps): ReactNode {
  const endS = Math.max(10, timeS.at(-1) ?? 0);
  const fromS = Math.max(0, endS - SPAN_S);
  const points = timeS.flatMap((atS, index) => {
    const value = values[index] ?? null;
    return atS < fromS || value === null ? [] : { atS, value };
  });
  const top = Math.max(1, ...points.map(({ value }) => value));
  const [left, right] = [isNarrow && tick === undefined ? 28 : 44, width - 10];
  const xOf = (atS: number): number => left + ((right - left) * (atS - fromS)) / (endS - fromS);
  const yOf = (value: number): number => height - 20 - ((height - 62) * value) / top;
  const latest = points.at(-1)?.value;
  return (
    <>
      <Label at={{ x: 10, y: 14 }} anchor="start" size={isNarrow ? 12 : 13} tone="neutral">
        {title}
      </Label>
      <Label
        at={isNarrow ? { x: 10, y: 29 } : { x: width - 10, y: 14 }}
        anchor={isNarrow ? "start" : "end"}
        isBold
      >
        {latest === undefined ? "–" : text(latest)}
      </Label>
      <ValueAxis
        {...{ left, right }}
        top={yOf(top)}
        bottom={yOf(0)}
        texts={["0", tick?.(top) ?? top.toFixed(0)]}
      />
      {isNarrow ? null : <TimeAxis {...{ left, right, fromS }} y={yOf(0)} toS={endS} />}
      <polyline
        className="picture-link"
        data-tone="accent"
        strokeWidth={2.5}
        points={points.map(({ atS, value }) => `${xOf(atS)},${yOf(value)}`).join(" ")}
      />
      {markS === null || markS < fromS || markS > endS ? null : (
        <>
          <Link
            from={{ x: xOf(markS), y: 38 }}
            to={{ x: xOf(markS), y: yOf(0) + 3 }}
            tone="warning"
            isDashed
          />
          <Label
            at={{ x: Math.min(width - 46, Math.max(46, xOf(markS))), y: isNarrow ? height - 10 : 31 }}
            size={12}
            tone="warning"
          >
            load changed
          </Label>
        </>
      )}
    </>
  );
}
