/** The mechanism in three steps: the shards' histograms, their sum, and the tree that grows from it. */

import type { ReactNode } from "react";
import { labelAgent } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { Bars } from "#dashboard/parts/picture/bars.tsx";
import { translate } from "#dashboard/parts/picture/geometry.ts";
import { Flow, Link } from "#dashboard/parts/picture/links.tsx";
import { Pill } from "#dashboard/parts/picture/panel.tsx";
import { type Canvas, type LegendEntry, Picture } from "#dashboard/parts/picture/picture.tsx";
import { Badge, Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import type { Tone } from "#dashboard/parts/picture/tone.ts";
import { formatNumber } from "#dashboard/parts/widgets/format.ts";
import { counted, secondsText } from "#dashboard/parts/widgets/words.ts";
import { LINEAR_BASELINE, METRIC_TITLES, type ModelReport, metricText } from "#ml/scoring/index.ts";
import type { BoostingData, ShardRow } from "../view/boosting-view.ts";
import { type Area, Histogram } from "./histogram.tsx";
import type { Comparison } from "./outcome.ts";
import { isTakenOver, ShardCards } from "./shard-cards.tsx";
import { TreeDrawing } from "./tree-drawing.tsx";
import { conditionOf, fitted, hyperparametersText, lossName } from "./wording.ts";

interface Props extends Pick<PageProps<"boosting">, "playing" | "drawTimeUs"> {
  readonly data: BoostingData;
  readonly comparison: Comparison;
  readonly onKill: (shard: ShardRow) => void;
}

const area = (x: number, y: number, width: number, height: number): Area => ({ at: { x, y }, width, height });

const WIDE = {
  shards: area(1, 60, 290, 248),
  sum: area(326, 60, 170, 248),
  tree: area(530, 60, 348, 248),
  trials: area(326, 60, 552, 248),
};

const NARROW = {
  shards: area(1, 54, 358, 114),
  sum: area(1, 196, 104, 190),
  tree: area(112, 196, 247, 190),
  trials: area(1, 196, 358, 222),
};

const swatch = (tone: string): ReactNode => (
  <rect className="picture-dot" data-tone={tone} x={-5} y={-8} width={10} height={16} />
);

const LEGEND: readonly LegendEntry[] = [
  { mark: swatch("quiet"), text: "the model's errors, by the value of one column" },
  { mark: swatch("accent"), text: "goes left" },
  { mark: swatch("second"), text: "goes right" },
  { mark: null, text: "Click an agent to kill it." },
];

export function BoostingPicture({ playing, drawTimeUs, ...props }: Props): ReactNode {
  return (
    <Picture
      label="Gradient boosting"
      description={describe(props.data)}
      legend={LEGEND}
      wide={{ width: 880, height: 340 }}
      narrow={{ width: 360, height: 420 }}
      {...{ playing, drawTimeUs }}
    >
      {(canvas) => (
        <>
          <NodeStrip data={props.data} {...canvas} />
          <Scene {...props} {...canvas} />
        </>
      )}
    </Picture>
  );
}

function Heading({ over, children }: { readonly over: Area; readonly children: string }): ReactNode {
  return (
    <Label at={{ x: over.at.x, y: over.at.y - 13 }} anchor="start" isBold>
      {fitted(children, over.width + 12, 13)}
    </Label>
  );
}

function Scene({
  data,
  comparison,
  onKill,
  isNarrow,
  height,
}: Omit<Props, "playing" | "drawTimeUs"> & Canvas): ReactNode {
  const areas = isNarrow ? NARROW : WIDE;
  const { phase, tree, report, hyperparameters, growing } = data;
  const shards = (
    <>
      <Heading over={areas.shards}>1. Each agent holds some of the rows</Heading>
      <ShardCards {...areas.shards} {...{ data, onKill }} />
    </>
  );
  if (phase === "tune")
    return (
      <>
        {shards}
        <Heading over={areas.trials}>Trials, and votes on the better ones</Heading>
        <TrialsPanel {...areas.trials} data={data} />
      </>
    );
  const scores = phase === "done" ? report : null;
  const drawn = data.previousTree ?? tree;
  const toSum = { from: { x: 296, y: 184 }, to: { x: 322, y: 184 } };
  return (
    <>
      {shards}
      <Heading over={areas.sum}>
        {scores ? "2. Test score" : isNarrow ? "2. Their sum" : "2. Their errors, added"}
      </Heading>
      {scores ? <ScorePanel {...areas.sum} report={scores} /> : <SumPanel {...areas.sum} data={data} />}
      <Heading over={areas.tree}>{treeTitle(data)}</Heading>
      {drawn === null ? null : <TreeDrawing {...areas.tree} tree={drawn} depth={hyperparameters.depth} />}
      {data.log.length > 0 && <ComparisonLine y={height - 12} {...{ comparison, isNarrow }} />}
      {isNarrow || growing === null ? null : (
        <>
          <Link {...toSum} hasArrow />
          <Flow {...toSum} count={data.shards.some(({ hasAnswered }) => hasAnswered) ? 1 : 0} />
          <Link from={{ x: 500, y: 184 }} to={{ x: 526, y: 184 }} hasArrow />
        </>
      )}
    </>
  );
}

function treeTitle({ tree, previousTree, growing, classes, progress }: BoostingData): string {
  const name = classes.length > 2 && tree !== null ? `, class ${classes[tree.output]}` : "";
  return `3. Tree of round ${growing === null || previousTree !== null ? Math.max(1, progress.done) : growing.round}${name}`;
}

function describe(data: BoostingData): string {
  const { shards, tree, log } = data;
  const rule = tree?.histograms && tree.rules[tree.focus];
  const splits = tree?.rules.filter((one) => one !== null).length ?? 0;
  return [
    ...data.nodes.flatMap(({ name, isUp }) => (isUp ? [] : `${name} has crashed.`)),
    `The rows are in ${counted(shards.length, "shard")}.`,
    ...shards.flatMap((one) =>
      one.isLost
        ? `Shard ${one.shard + 1} has lost ${one.holder}.`
        : isTakenOver(one)
          ? `${one.holder} holds shard ${one.shard + 1} in place of ${one.owner}.`
          : [],
    ),
    tree === null
      ? `${counted(data.trials.length, "trial")} so far.`
      : `The tree has ${counted(splits, "split")}.`,
    rule ? `The sum of the histograms chose “${rule.column} ${conditionOf(rule)}”.` : "",
    `${counted(log.at(-1)?.round ?? 0, "round")} in the Raft log.`,
  ].join(" ");
}

// The nodes in a row, and how training has gone on since one was lost.

const RUNNING_MAX = 5;
const DOWN_MAX = 2;

function takeoverText({ takeover, shards }: BoostingData, isNarrow: boolean): string {
  const lost = shards.filter(({ isLost }) => isLost).length;
  if (lost > 0) return `${counted(lost, "shard")} lost: training waits`;
  if (takeover === null) return "";
  const trained = `${counted(takeover.rounds, "round")} trained since`;
  return isNarrow ? trained : `${trained} the takeover at ${secondsText(takeover.atUs)}`;
}

function NodeStrip(props: {
  readonly data: BoostingData;
  readonly width: number;
  readonly isNarrow: boolean;
}): ReactNode {
  const { data, width, isNarrow } = props;
  const down = data.nodes.filter(({ isUp }) => !isUp).slice(0, DOWN_MAX);
  const running = data.nodes
    .filter(({ isUp }) => isUp)
    .slice(0, isNarrow ? 2 * (DOWN_MAX - down.length) : RUNNING_MAX);
  let x = 1;
  const pills = [...running, ...down].map(({ name, isUp }) => {
    const pillWidth = isUp ? 32 : 88;
    x += pillWidth + 5;
    const at = { x: x - 5 - pillWidth / 2, y: 14 };
    return (
      <Pill
        key={name}
        at={at}
        width={pillWidth}
        text={isUp ? name : `${name} crashed`}
        tone={isUp ? "neutral" : "bad"}
        fill={isUp ? "plain" : "down"}
      />
    );
  });
  const text = takeoverText(data, isNarrow);
  return (
    <>
      {pills}
      {text !== "" && down.length > 0 && (
        <Link from={{ x, y: 14 }} to={{ x: x + 20, y: 14 }} tone="warning" hasArrow />
      )}
      <Label at={{ x: x + 26, y: 14 }} anchor="start" size={isNarrow ? 12 : 14} tone="warning" isBold>
        {fitted(text, width - x - 20, isNarrow ? 12 : 14)}
      </Label>
    </>
  );
}

// The smaller parts of the picture: the summed histogram, the test score, the trials and the comparison with one machine.

type PanelProps = Area & { readonly data: BoostingData };

function SumPanel({ data: { tree, shards, growing }, at, width, height }: PanelProps): ReactNode {
  const histograms = tree?.histograms;
  const rule = tree?.rules[tree.focus];
  const line = (y: number, text: string, tone?: Tone): ReactNode => (
    <Label at={{ x: width / 2, y }} size={12} isBold={tone !== "neutral"} tone={tone}>
      {fitted(text, width - 4, 12)}
    </Label>
  );
  const sent = histograms?.shards.filter((bars) => bars !== null).length ?? 0;
  const isWaiting = shards.some(({ isLost, hasAnswered }) => isLost && !hasAnswered) && growing !== null;
  const verdict = rule ? conditionOf(rule) : tree?.open.includes(tree.focus) ? "no split yet" : "no split";
  return (
    <Box {...{ at, width, height }} tone={isWaiting ? "warning" : "neutral"}>
      {histograms ? (
        <>
          {line(16, histograms.column)}
          {line(33, verdict, rule ? "accent" : "neutral")}
          <Histogram
            at={{ x: 8, y: 46 }}
            width={width - 16}
            height={height - 76}
            bars={histograms.sum}
            leftBars={histograms.leftBars}
            range={histograms.sum}
          />
        </>
      ) : null}
      {isWaiting
        ? line(height - 15, width < 150 ? "waiting" : "waiting for a lost shard", "warning")
        : histograms && line(height - 15, `${sent} of ${counted(shards.length, "shard")}`, "neutral")}
    </Box>
  );
}

function ScorePanel({ report, at, width }: Area & { readonly report: ModelReport }): ReactNode {
  const { metric, score, baselines } = report;
  const bar = (label: string, value: number, tone: Tone) => ({
    label,
    value: metricText(metric, value),
    share: value,
    tone,
  });
  const bars = [
    ...(report.model === LINEAR_BASELINE
      ? [bar("Linear", score.value, "accent")]
      : [bar("Model", score.value, "accent"), bar("Linear", baselines.linear.value, "quiet")]),
    bar("Dummy", baselines.dummy.value, "quiet"),
  ];
  return <Bars at={at} width={width - 6} title={METRIC_TITLES[metric]} bars={bars} rowHeight={44} />;
}

const TRIAL_HEIGHT = 44;

const VERDICTS: Readonly<Record<BoostingData["trials"][number]["outcome"], readonly [string, Tone]>> = {
  baseline: ["current values", "neutral"],
  no_gain: ["no gain", "neutral"],
  voting: ["agents vote…", "vote"],
  accepted: ["accepted", "good"],
  rejected: ["rejected", "neutral"],
};

function TrialsPanel({ data, at, width, height }: PanelProps): ReactNode {
  const room = Math.floor(height / (TRIAL_HEIGHT + 6));
  const shown = [...data.trials.entries()].slice(-room);
  return (
    <g transform={translate(at)}>
      {shown.length > 0 ? null : (
        <Box at={{ x: 0, y: 0 }} width={width} height={TRIAL_HEIGHT} tone="quiet" fill="dashed">
          <Label at={{ x: width / 2, y: TRIAL_HEIGHT / 2 }}>The first trial has not ended yet.</Label>
        </Box>
      )}
      {shown.map(([index, { agent, values, validationLoss, outcome }], row) => {
        const [verdict, tone] = VERDICTS[outcome];
        return (
          <Box
            key={index}
            at={{ x: 0, y: row * (TRIAL_HEIGHT + 6) }}
            width={width}
            height={TRIAL_HEIGHT}
            tone={tone}
          >
            <Label at={{ x: 10, y: 14 }} anchor="start" isBold>
              {hyperparametersText(values)}
            </Label>
            <Label at={{ x: 10, y: 31 }} anchor="start" size={12} tone="neutral">
              {`${lossName(data)} ${formatNumber(validationLoss)}, measured by agent ${labelAgent(agent)}`}
            </Label>
            <Label at={{ x: width - 10, y: 14 }} anchor="end" isBold tone={tone}>
              {verdict}
            </Label>
          </Box>
        );
      })}
    </g>
  );
}

/** What the invariant has found that grows the same trees again from all rows. */
function ComparisonLine(props: {
  readonly comparison: Comparison;
  readonly y: number;
  readonly isNarrow: boolean;
}): ReactNode {
  const { comparison, y, isNarrow } = props;
  if (comparison === "none") return null;
  const isSame = comparison === "same";
  const machine = isNarrow ? "one machine's" : "those that one machine grows from all the rows";
  return (
    <>
      <Badge at={{ x: 11, y }} sign={isSame ? "tick" : "cross"} />
      <Label at={{ x: 27, y }} anchor="start" tone={isSame ? "good" : "bad"} isBold>
        {`The trees ${isSame ? "are exactly" : "differ from"} ${machine}`}
      </Label>
    </>
  );
}
