/** The mechanism in three steps: the shards' histograms, their sum, and the tree that grows from it. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Flow, Link } from "../../../web/picture/links.tsx";
import { type Canvas, type LegendEntry, Picture } from "../../../web/picture/picture.tsx";
import { Label } from "../../../web/picture/shapes.tsx";
import { counted } from "../../../web/widgets/words.ts";
import type { BoostingData, ShardRow } from "../view/boosting-view.ts";
import type { Area } from "./histogram.tsx";
import { NodeStrip } from "./node-strip.tsx";
import type { Comparison } from "./outcome.ts";
import { ComparisonLine, ScorePanel, SumPanel, TrialsPanel } from "./panels.tsx";
import { isTakenOver, ShardCards } from "./shard-cards.tsx";
import { TreeDrawing } from "./tree-drawing.tsx";
import { conditionOf, fitted } from "./wording.ts";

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
