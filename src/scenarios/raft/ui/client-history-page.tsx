/** The Client history page: every call of the register clients on a time axis, by node and by the way it was served. */

import type { ReactNode } from "react";
import { listed, nodeName } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import { TimeAxis } from "#dashboard/parts/picture/axes.tsx";
import type { TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import type { Point } from "#dashboard/parts/picture/geometry.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { type Canvas, Picture } from "#dashboard/parts/picture/picture.tsx";
import { Badge, Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import { timeScale } from "#dashboard/parts/picture/time-lanes.tsx";
import { formatDuration } from "#dashboard/parts/widgets/format.ts";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { RunAssigns } from "#worker/assigns/views.ts";
import type { ClientCall } from "../model/client-calls.ts";
import type { ClientHistory } from "../view/client-history-view.ts";

const target = "network";
/** Of the verdict above the lanes. */
const TOP = 42;
const LAG_MAX_US = 500_000;

const LEGEND = [
  { mark: <Call outcome="answered" x={-2} y={0} width={4} />, text: "answered call" },
  { mark: <Call outcome="unanswered" x={-9} y={0} width={18} />, text: "no answer: no leader in reach" },
  { mark: <Call outcome="stale" x={0} y={0} width={0} />, text: "stale read" },
  { mark: <FaultBand x={-9} y={-9} width={18} height={18} />, text: "fault" },
];

export function topicOf({
  assigns: history,
  run,
  act,
  playing,
  drawTimeUs,
}: TopicInput<"client-history">): TopicParts {
  const outcome = outcomeOf(history);
  const group = history.nodes.slice(-2).map(({ name }) => name);
  const action = history.nodes.some(({ isCutOff }) => isCutOff)
    ? { label: "Heal the partition", onPress: () => act({ kind: "heal_all", target }) }
    : { label: `Cut off ${group.join(" and ")}`, onPress: () => act({ kind: "partition", target, group }) };
  return {
    outcome,
    action,
    picture: (
      <Picture
        label="Calls by node"
        description={outcome.text}
        legend={LEGEND}
        wide={{ width: 720, height: 362 }}
        narrow={{ width: 360, height: 430 }}
        {...{ playing, drawTimeUs }}
      >
        {(canvas) => (
          <>
            <Verdict calls={history.calls} isNarrow={canvas.isNarrow} />
            <g transform={`translate(0 ${TOP})`}>
              <Lanes {...{ history, run }} canvas={{ ...canvas, height: canvas.height - TOP }} />
            </g>
          </>
        )}
      </Picture>
    ),
  };
}

export function PageComponent(page: PageProps<"client-history">): ReactNode {
  return (
    <Page label="Client history">
      <PageTopic of={topicOf} page={page} />
    </Page>
  );
}

const having = (calls: readonly ClientCall[], wanted: ClientCall["outcome"]): readonly ClientCall[] =>
  calls.filter(({ outcome }) => outcome === wanted);

/** Whether the stale reads are only the usual lag of a follower. */
const isLag = (stale: readonly ClientCall[]): boolean => stale.every(({ ageUs = 0 }) => ageUs < LAG_MAX_US);

function outcomeOf({ calls, nodes }: ClientHistory): TopicOutcome {
  if (calls.length === 0) return { tone: "pending", text: "No client has finished a call yet." };
  const stale = having(calls, "stale").length;
  const reads = `${counted(stale, "read")} of a local copy ${stale === 1 ? "was" : "were"} stale, so the history is not linearizable.`;
  const cutOff = nodes.filter(({ isCutOff }) => isCutOff).map(({ name }) => name);
  if (cutOff.length > 0) {
    const refusal = `Without a majority, Raft gives no answer on ${listed(cutOff)}.`;
    return stale > 0 ? { tone: "bad", text: `${refusal} ${reads}` } : { tone: "warning", text: refusal };
  }
  if (!isLag(having(calls, "stale")))
    return {
      tone: "bad",
      text: `Of these ${calls.length} calls, ${having(calls, "unanswered").length} got no answer and ${stale} read a stale value. The history is not linearizable.`,
    };
  if (stale > 0) return { tone: "warning", text: `A local copy can lag behind the leader: ${reads}` };
  const answered = having(calls, "answered").length;
  return {
    tone: "neutral",
    text: `${answered} of these ${calls.length} calls were answered, and no read is provably stale.`,
  };
}

function Verdict({
  calls,
  isNarrow,
}: {
  readonly calls: readonly ClientCall[];
  readonly isNarrow: boolean;
}): ReactNode {
  const stale = having(calls, "stale");
  const oldest = stale.toSorted((a, b) => (b.ageUs ?? 0) - (a.ageUs ?? 0))[0];
  const isHarmed = !isLag(stale);
  const [verdict, detail] =
    oldest === undefined
      ? ["No stale read so far", "A client on each node reads and writes shared values."]
      : [
          `Not linearizable: ${counted(stale.length, "stale read")}`,
          `${nodeName(oldest.node)} read a value that was ${formatDuration(oldest.ageUs ?? 0)} old${isNarrow ? "" : ", although a newer write had been acknowledged"}.`,
        ];
  return (
    <>
      <Label at={{ x: 2, y: 10 }} anchor="start" size={14} tone={isHarmed ? "bad" : undefined} isBold>
        {verdict}
      </Label>
      <Label at={{ x: 2, y: 28 }} anchor="start" size={12}>
        {detail}
      </Label>
    </>
  );
}

function Remark(props: {
  readonly calls: readonly ClientCall[];
  readonly isCutOff: boolean;
  readonly isNarrow: boolean;
  readonly at: Point;
}): ReactNode {
  const { calls, isCutOff, isNarrow, at } = props;
  const isStale = having(calls, "stale").length > 0;
  const cut = isNarrow
    ? "no majority: no answer, or an old value"
    : "no majority: Raft gives no answer, and the local copy is out of date";
  const lag = isLag(having(calls, "stale"))
    ? "even connected, a local copy lags a little"
    : "its copy was out of date during the fault";
  if (!isCutOff && !isStale) return null;
  return (
    <Label
      at={at}
      anchor="end"
      size={isNarrow ? 11 : 12}
      tone={isCutOff ? "bad" : "neutral"}
      isBold={isCutOff}
    >
      {!isCutOff ? lag : isStale ? cut : "no majority, so no answer"}
    </Label>
  );
}

interface LanesProps {
  readonly history: ClientHistory;
  readonly run: RunAssigns;
  readonly canvas: Canvas;
}

function Lanes({ history, run, canvas }: LanesProps): ReactNode {
  const { fromUs, toUs, nodes, calls } = history;
  const [left, right, bottom] = [canvas.isNarrow ? 104 : 136, canvas.width - 10, canvas.height - 20];
  const pitch = bottom / nodes.length;
  const xOf = timeScale(history, left, right);
  const yOf = (node: number, isLocal: boolean): number => (node + (isLocal ? 0.49 : 0.2)) * pitch;
  return (
    <>
      {nodes.map(({ name, isCutOff }, node) => (
        <g key={name}>
          <Box
            at={{ x: 1, y: node * pitch + 1 }}
            width={canvas.width - 2}
            height={pitch - 4}
            tone={isCutOff ? "warning" : "quiet"}
            fill={isCutOff ? "dashed" : "plain"}
          />
          <Label at={{ x: 8, y: yOf(node, false) }} anchor="start" size={15} isBold>
            {name}
          </Label>
          {isCutOff ? (
            <Label at={{ x: 8, y: (node + 0.77) * pitch }} anchor="start" size={12} tone="warning">
              cut off
            </Label>
          ) : null}
          {[false, true].map((isLocal) => (
            <Label
              key={String(isLocal)}
              at={{ x: left - 8, y: yOf(node, isLocal) }}
              anchor="end"
              size={canvas.isNarrow ? 11 : 12}
              tone="quiet"
            >
              {isLocal ? "local read" : "via Raft"}
            </Label>
          ))}
        </g>
      ))}
      <Faults {...{ history, run, xOf, bottom }} />
      {[...calls.filter(({ outcome }) => outcome !== "stale"), ...having(calls, "stale")].map(
        ({ node, isLocal, callUs, returnUs, outcome }) => (
          <Call
            key={`${node} ${callUs} ${returnUs}`}
            outcome={outcome}
            x={xOf(callUs)}
            y={yOf(node, isLocal)}
            width={xOf(returnUs) - xOf(callUs)}
          />
        ),
      )}
      {nodes.map(({ name, isCutOff }, node) => (
        <Remark
          key={name}
          calls={calls.filter((call) => call.node === node)}
          {...{ isCutOff, isNarrow: canvas.isNarrow }}
          at={{ x: right - 2, y: (node + 0.77) * pitch }}
        />
      ))}
      <TimeAxis {...{ left, right }} y={bottom} fromS={fromUs / 1e6} toS={toUs / 1e6} />
    </>
  );
}

interface FaultsProps extends Omit<LanesProps, "canvas"> {
  readonly xOf: (us: number) => number;
  readonly bottom: number;
}

/** A band behind the calls for as long as each fault lasts, as in the charts. */
function Faults({ history: { fromUs, toUs }, run, xOf, bottom }: FaultsProps): ReactNode {
  const { faults = [], nowUs } = run;
  return faults.map((fault) => {
    const endUs = Math.min(fault.toUs ?? nowUs, toUs);
    if (endUs <= Math.max(fault.fromUs, fromUs)) return null;
    const [x, width] = [xOf(fault.fromUs), xOf(endUs) - xOf(fault.fromUs)];
    return <FaultBand key={`${fault.fromUs} ${fault.label}`} {...{ x, width }} y={0} height={bottom - 5} />;
  });
}

function FaultBand(box: Readonly<Record<"x" | "y" | "width" | "height", number>>): ReactNode {
  return <rect {...box} fill="var(--danger)" fillOpacity={0.1} />;
}

type CallProps = Pick<ClientCall, "outcome"> & Readonly<Record<"x" | "y" | "width", number>>;

function Call({ outcome, x, y, width }: CallProps): ReactNode {
  if (outcome === "stale") return <Badge at={{ x, y }} sign="cross" radius={6} />;
  const look =
    outcome === "answered"
      ? ({ tone: "accent", fill: "solid" } as const)
      : ({ tone: "warning", fill: "tint" } as const);
  const height = outcome === "answered" ? 8 : 16;
  return (
    <Box at={{ x, y: y - height / 2 }} width={Math.max(2, width)} height={height} radius={1} {...look} />
  );
}
