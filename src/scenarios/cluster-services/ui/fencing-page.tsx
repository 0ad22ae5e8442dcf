/** The Fencing page: each node's turns with the lock on a time axis, and below them the writes that reach the store. */

import type { ReactNode } from "react";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import { TimeAxis } from "#dashboard/parts/picture/axes.tsx";
import type { TopicAction, TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { type Canvas, Picture } from "#dashboard/parts/picture/picture.tsx";
import { Badge, Box, Label, NodeShape } from "#dashboard/parts/picture/shapes.tsx";
import { Lane, timeScale } from "#dashboard/parts/picture/time-lanes.tsx";
import { EmptyState } from "#dashboard/parts/widgets/empty-state.tsx";
import type { InputRecord } from "#worker/protocol.ts";
import type { SharedPressParameters } from "../scenarios/shared-press.ts";
import type { FencingAssigns, Holding } from "../view/fencing-view.ts";

const WINDOW_US = 10_000_000;
/** The window stretches up to this length to keep the newest pause in view. */
const WINDOW_MAX_US = 20_000_000;
/** Long enough for the lease to expire and others to write, also after an election. */
const PAUSE_US = 7_000_000;
/** A resumed holder that has not written after this time has crashed. */
const WRITE_WITHIN_US = 3_000_000;
const [LEFT, TOP] = [50, 24];
const BAR = 22;
const swatch = { at: { x: -9, y: -7 }, width: 18, height: 14, radius: 2 };

const LEGEND = [
  { mark: <Box {...swatch} tone="accent" fill="tint" />, text: "holds the lock, with its token" },
  { mark: <Box {...swatch} tone="warning" fill="tint" />, text: "lease expired" },
  { mark: <NodeShape at={{ x: 0, y: 0 }} radius={4} tone="accent" fill="solid" />, text: "write accepted" },
];

export function topicOf(input: TopicInput<"fencing">): TopicParts | null {
  const { assigns: data, playing, drawTimeUs } = input;
  if (!data.isPress) return null;
  const outcome = outcomeOf(data);
  return {
    outcome,
    action: actionOf(input),
    picture: (
      <Picture
        label="Lock holders and writes"
        description={outcome.text}
        legend={LEGEND}
        wide={{ width: 720, height: 380 }}
        narrow={{ width: 360, height: 400 }}
        {...{ playing, drawTimeUs }}
      >
        {(canvas) => <Lanes {...{ data, canvas }} />}
      </Picture>
    ),
  };
}

export function PageComponent(page: PageProps<"fencing">): ReactNode {
  if (!page.assigns.isPress)
    return (
      <EmptyState
        title="No store is running"
        reason="This page shows the lock of the scenario shared-press."
      />
    );
  return (
    <Page label="Fencing">
      <PageTopic of={topicOf} page={page} />
    </Page>
  );
}

function pauseOf(target: string, fromUs: number, untilUs: number): readonly InputRecord[] {
  return [
    { atUs: fromUs, action: { kind: "pause_node", target } },
    { atUs: untilUs, action: { kind: "resume_node", target } },
  ];
}

/** First a pause beyond the lease, and after the late write the same pause with the store's check switched over. */
function actionOf({ assigns: data, run, act, plan, rerun }: TopicInput<"fencing">): TopicAction {
  const { nowUs, names, pauses, holdings, writes, refusals, pressNode } = data;
  const nameOf = (node: number): string => names[node] ?? "";
  const paused = pauses.find(({ untilUs }) => untilUs === null);
  if (paused !== undefined) {
    const target = nameOf(paused.node);
    return { label: `Resume ${target}`, onPress: () => act({ kind: "resume_node", target }) };
  }
  if (refusals.length > 0 || writes.some(({ isStale }) => isStale)) {
    const fencing = (run.parameters as SharedPressParameters).fencing === false;
    const inputs = pauses.flatMap(({ node, fromUs, untilUs }) =>
      pauseOf(nameOf(node), fromUs, untilUs ?? nowUs),
    );
    return {
      label: `Repeat ${fencing ? "with" : "without"} fencing`,
      onPress: () =>
        rerun({ fencing, scripted: false }, { inputs: inputs.toSorted((a, b) => a.atUs - b.atUs) }),
    };
  }
  // The store would stop with its own node. If the latest holder has already written, the run goes back to its grant.
  const holding = holdings.findLast(({ node }) => node !== pressNode);
  const label = "Pause the lock holder";
  if (holding === undefined || unawareOf(data) !== undefined) return { label, onPress: undefined };
  const hasWritten = holding.untilUs !== undefined || writes.some(({ token }) => token === holding.token);
  const atUs = (hasWritten || holding.expiredUs !== undefined ? holding.fromUs : nowUs) + 1;
  return { label, onPress: () => plan(pauseOf(nameOf(holding.node), atUs, atUs + PAUSE_US)) };
}

/** A holder whose lease expired during a pause, and that has not yet written. */
function unawareOf({ holdings, pauses, nowUs }: FencingAssigns): Holding | undefined {
  return holdings.findLast(
    ({ node, expiredUs, untilUs }) =>
      expiredUs !== undefined &&
      untilUs === undefined &&
      pauses.some(
        (one) =>
          one.node === node && one.fromUs <= expiredUs && nowUs < (one.untilUs ?? nowUs) + WRITE_WITHIN_US,
      ),
  );
}

function windowOf({ nowUs, pauses }: FencingAssigns): { readonly fromUs: number; readonly toUs: number } {
  const sinceUs = nowUs - (pauses.at(-1)?.fromUs ?? nowUs) + 1_000_000;
  const spanUs = Math.min(WINDOW_MAX_US, Math.max(WINDOW_US, sinceUs));
  return { fromUs: Math.max(0, nowUs - spanUs), toUs: Math.max(nowUs, WINDOW_US) };
}

function outcomeOf(data: FencingAssigns): TopicOutcome {
  const { names, holdings, writes, refusals, pauses } = data;
  // The result of the newest pause stays after it has left the picture.
  const sinceUs = Math.min(windowOf(data).fromUs, pauses.at(-1)?.fromUs ?? Number.POSITIVE_INFINITY);
  const isTold = ({ atUs }: { readonly atUs: number }): boolean => atUs > sinceUs;
  const stale = writes.filter(isTold).findLast(({ isStale }) => isStale);
  if (stale !== undefined)
    return {
      tone: "bad",
      text: `The store accepted a write with the stale token ${stale.token}, after newer holders had written.`,
    };
  const refused = refusals.findLast(isTold);
  if (refused !== undefined)
    return {
      tone: "good",
      text: `The store refused a write with the stale token ${refused.token}, because it had seen a newer one.`,
    };
  const isPaused = ({ node }: Holding): boolean =>
    pauses.some((one) => one.node === node && one.untilUs === null);
  const expired = unawareOf(data);
  if (expired !== undefined)
    return {
      tone: "warning",
      text: `The lease of ${names[expired.node]} has expired, but it ${isPaused(expired) ? "is" : "was"} paused and does not know.`,
    };
  const holder = holdings.findLast((one) => one.untilUs === undefined && isPaused(one));
  if (holder !== undefined)
    return {
      tone: "pending",
      text: `${names[holder.node]} is paused with the lock, so the others wait until its lease expires.`,
    };
  return { tone: "neutral", text: "The nodes take the lock in turn, and each writes to the store once." };
}

interface Scale {
  readonly fromUs: number;
  readonly xOf: (us: number) => number;
  /** The lane after the last node's is that of the store. */
  readonly yOf: (lane: number) => number;
}

function Lanes({ data, canvas }: { readonly data: FencingAssigns; readonly canvas: Canvas }): ReactNode {
  const { nowUs, names, holdings, pauses } = data;
  const [right, bottom] = [canvas.width - 10, canvas.height - 20];
  const { fromUs, toUs } = windowOf(data);
  const xOf = timeScale({ fromUs, toUs }, LEFT, right);
  const yOf = (lane: number): number => TOP + ((lane + 0.6) * (bottom - TOP)) / (names.length + 1.6);
  const scale = { fromUs, xOf, yOf };
  return (
    <>
      <Label at={{ x: 2, y: 10 }} anchor="start" isBold>
        {canvas.isNarrow
          ? "Only the lock's holder should write"
          : "The store is a shared resource: only the lock's holder should write to it"}
      </Label>
      {[...names, "store"].map((name, lane) => (
        <Lane key={name} name={name} y={yOf(lane)} left={LEFT} right={right} />
      ))}
      {pauses.map(({ node, fromUs: startUs, untilUs }) => {
        const width = xOf(untilUs ?? nowUs) - xOf(startUs);
        return width === 0 ? null : (
          <Box
            key={`${node} ${startUs}`}
            at={{ x: xOf(startUs), y: yOf(node) - 30 }}
            width={width}
            height={47}
            tone="warning"
            fill="dashed"
          >
            {width < 50 ? null : (
              <Label at={{ x: width / 2, y: 10 }} size={12} tone="warning">
                paused
              </Label>
            )}
          </Box>
        );
      })}
      <Writes {...{ data, scale }} />
      {holdings.map((holding) => (
        <Turn key={holding.token} {...{ holding, data, scale }} />
      ))}
      <TimeAxis left={LEFT} right={right} y={bottom} fromS={fromUs / 1e6} toS={toUs / 1e6} />
    </>
  );
}

interface PartProps {
  readonly data: FencingAssigns;
  readonly scale: Scale;
}

function Turn({ holding, data, scale: { xOf, yOf } }: PartProps & { readonly holding: Holding }): ReactNode {
  const { node, token, fromUs, expiredUs } = holding;
  // A holder that crashed never gives the lock back. Only a paused one goes on believing that it has it.
  const pause = data.pauses.findLast(
    (one) => one.node === node && one.fromUs >= fromUs && one.fromUs <= (expiredUs ?? -1),
  );
  const untilUs = holding.untilUs ?? (pause === undefined ? expiredUs : pause.untilUs) ?? data.nowUs;
  const [start, lapse, end] = [xOf(fromUs), xOf(Math.min(untilUs, expiredUs ?? untilUs)), xOf(untilUs)];
  if (end === LEFT) return null;
  const [y, held] = [yOf(node) - BAR / 2, lapse - start];
  const fits = held >= 8.5 * String(token).length;
  return (
    <>
      <Box at={{ x: start, y }} width={held} height={BAR} radius={2} tone="accent" fill="tint">
        {/* A token that does not fit into its bar stands above it, and ends with it, clear of the next write. */}
        <Label
          at={fits ? { x: held / 2, y: BAR / 2 } : { x: held, y: -7 }}
          anchor={fits ? "middle" : "end"}
          size={12}
        >
          {held < 90 ? token : `token ${token}`}
        </Label>
      </Box>
      <Box at={{ x: lapse, y }} width={end - lapse} height={BAR} radius={2} tone="warning" fill="tint">
        {end - lapse < 50 ? null : (
          <Label at={{ x: (end - lapse) / 2, y: BAR / 2 }} size={12}>
            {end - lapse < 90 ? "expired" : "lease expired"}
          </Label>
        )}
      </Box>
    </>
  );
}

function Writes({ data, scale: { fromUs, xOf, yOf } }: PartProps): ReactNode {
  const y = yOf(data.names.length);
  const all = [
    ...data.writes.map((write, i) => ({
      ...write,
      newest: Math.max(...data.writes.slice(Math.max(0, i - 4), i).map(({ token }) => token)),
      isRefused: false,
    })),
    ...data.refusals.map((refusal) => ({ ...refusal, isStale: true, isRefused: true })),
  ];
  return all
    .filter(({ atUs }) => atUs > fromUs)
    .sort((a, b) => Number(a.isStale) - Number(b.isStale))
    .map(({ atUs, token, newest, isStale, isRefused }) => {
      const x = xOf(atUs);
      const node = data.holdings.find((holding) => holding.token === token)?.node;
      const tone = isStale ? (isRefused ? "good" : "bad") : "quiet";
      return (
        <g key={`${atUs} ${token}`}>
          {node === undefined ? null : (
            <Link
              from={{ x, y: yOf(node) + BAR / 2 }}
              to={{ x, y: y - (isStale ? 11 : 0) }}
              tone={isStale ? "bad" : tone}
              width={isStale ? 2.5 : 0.75}
              hasArrow={isStale}
            />
          )}
          {isStale ? (
            <>
              <Badge at={{ x, y }} sign={isRefused ? "cross" : "alert"} tone="bad" radius={11} />
              <Label at={{ x: Math.max(x + 10, 300), y: y + 23 }} anchor="end" tone={tone} isBold>
                {`stale token ${token} ${isRefused ? "refused" : "accepted"}`}
              </Label>
              <Label at={{ x: Math.max(x + 10, 300), y: y + 39 }} anchor="end" size={12} tone={tone}>
                {isRefused
                  ? `the store has already seen token ${newest}`
                  : `it overwrites the work of token ${newest}`}
              </Label>
            </>
          ) : (
            <NodeShape at={{ x, y }} radius={4} tone="accent" fill="solid" />
          )}
        </g>
      );
    });
}
