/** The Fencing page: each printer's turns with the lock on a time axis, and below them the writes that reach the press. */

import type { ReactNode } from "react";
import type { InputRecord } from "../../../../host/protocol.ts";
import type { PageProps } from "../../../../web/page.ts";
import { Page } from "../../../../web/parts/page.tsx";
import { TimeAxis } from "../../../../web/picture/axes.tsx";
import type { TopicAction, TopicInput, TopicOutcome, TopicParts } from "../../../../web/picture/contract.ts";
import { Link } from "../../../../web/picture/links.tsx";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import { type Canvas, Picture } from "../../../../web/picture/picture.tsx";
import { Lane, timeScale } from "../../../../web/picture/sequence.tsx";
import { Badge, Box, Label, NodeShape } from "../../../../web/picture/shapes.tsx";
import { EmptyState } from "../../../../web/widgets/empty-state.tsx";
import type { FencingAssigns, Holding } from "../view/fencing-view.ts";

const WINDOW_US = 10_000_000;
/** Long enough for the lease to expire and others to write, also after an election. */
const PAUSE_US = 6_000_000;
const LEFT = 50;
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
        title="No press is running"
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

/** First a pause beyond the lease, and after the late write the same pause with the press's check switched over. */
function actionOf({ assigns: data, run, act, plan, rerun }: TopicInput<"fencing">): TopicAction {
  const { nowUs, names, pauses, holdings, writes, refusals, pressNode } = data;
  const nameOf = (node: number): string => names[node] ?? "";
  const paused = pauses.find(({ untilUs }) => untilUs === null);
  if (paused !== undefined) {
    const target = nameOf(paused.node);
    return { label: `Resume ${target}`, onPress: () => act({ kind: "resume_node", target }) };
  }
  if (refusals.length > 0 || writes.some(({ isStale }) => isStale)) {
    const fencing = run.parameters["fencing"] === false;
    const inputs = pauses.flatMap(({ node, fromUs, untilUs }) =>
      pauseOf(nameOf(node), fromUs, untilUs ?? nowUs),
    );
    return {
      label: `Repeat ${fencing ? "with" : "without"} fencing`,
      onPress: () =>
        rerun({ fencing, scripted: false }, { inputs: inputs.toSorted((a, b) => a.atUs - b.atUs) }),
    };
  }
  // The press would stop with its own node. If the latest holder has already written, the run goes back to its grant.
  const holding = holdings.findLast(({ node }) => node !== pressNode);
  const label = "Pause the lock holder";
  if (holding === undefined) return { label, onPress: undefined };
  const hasWritten = holding.untilUs !== undefined || writes.some(({ token }) => token === holding.token);
  const atUs = (hasWritten || holding.expiredUs !== undefined ? holding.fromUs : nowUs) + 1;
  return { label, onPress: () => plan(pauseOf(nameOf(holding.node), atUs, atUs + PAUSE_US)) };
}

function outcomeOf({ nowUs, names, holdings, writes, refusals, pauses }: FencingAssigns): TopicOutcome {
  const isShown = ({ atUs }: { readonly atUs: number }): boolean => atUs > nowUs - WINDOW_US;
  const stale = writes.filter(isShown).findLast(({ isStale }) => isStale);
  if (stale !== undefined)
    return {
      tone: "bad",
      text: `The press accepted a write with the stale token ${stale.token}, after newer holders had written.`,
    };
  const refused = refusals.findLast(isShown);
  if (refused !== undefined)
    return {
      tone: "good",
      text: `The press refused a write with the stale token ${refused.token}, because it had seen a newer one.`,
    };
  const isPaused = ({ node }: Holding): boolean =>
    pauses.some((one) => one.node === node && one.untilUs === null);
  const expired = holdings.findLast(
    (one) => one.expiredUs !== undefined && one.untilUs === undefined && isPaused(one),
  );
  if (expired !== undefined)
    return {
      tone: "warning",
      text: `The lease of ${names[expired.node]} has expired, but it is paused and does not know.`,
    };
  return { tone: "neutral", text: "The printers take the lock in turn, and each writes to the press once." };
}

interface Scale {
  readonly fromUs: number;
  readonly xOf: (us: number) => number;
  /** The lane after the last node's is that of the press. */
  readonly yOf: (lane: number) => number;
}

function Lanes({ data, canvas }: { readonly data: FencingAssigns; readonly canvas: Canvas }): ReactNode {
  const { nowUs, names, holdings, pauses } = data;
  const [right, bottom] = [canvas.width - 10, canvas.height - 20];
  const fromUs = Math.max(0, nowUs - WINDOW_US);
  const xOf = timeScale({ fromUs, toUs: fromUs + WINDOW_US }, LEFT, right);
  const yOf = (lane: number): number => ((lane + 0.6) * bottom) / (names.length + 1.6);
  const scale = { fromUs, xOf, yOf };
  return (
    <>
      {[...names, "press"].map((name, lane) => (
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
      {holdings.map((holding) => (
        <Turn key={holding.token} {...{ holding, data, scale }} />
      ))}
      <Writes {...{ data, scale }} />
      <TimeAxis left={LEFT} right={right} y={bottom} fromS={fromUs / 1e6} toS={(fromUs + WINDOW_US) / 1e6} />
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
  const y = yOf(node) - BAR / 2;
  return (
    <>
      <Box at={{ x: start, y }} width={lapse - start} height={BAR} radius={2} tone="accent" fill="tint">
        {lapse - start < 7 * String(token).length ? null : (
          <Label at={{ x: (lapse - start) / 2, y: BAR / 2 }} size={12}>
            {token}
          </Label>
        )}
      </Box>
      <Box at={{ x: lapse, y }} width={end - lapse} height={BAR} radius={2} tone="warning" fill="tint">
        {end - lapse < 80 ? null : (
          <Label at={{ x: (end - lapse) / 2, y: BAR / 2 }} size={12}>
            lease expired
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
              tone={tone}
              width={isStale ? 2.5 : 0.75}
              hasArrow={isStale}
            />
          )}
          {isStale ? (
            <>
              <Badge at={{ x, y }} sign={isRefused ? "tick" : "cross"} radius={11} />
              <Label at={{ x: Math.max(x + 10, 300), y: y + 23 }} anchor="end" tone={tone} isBold>
                {`stale token ${token} ${isRefused ? "refused" : "accepted"}`}
              </Label>
              <Label at={{ x: Math.max(x + 10, 300), y: y + 39 }} anchor="end" size={12} tone={tone}>
                {isRefused
                  ? `the press has already seen token ${newest}`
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
