/** The smaller parts of the picture: the summed histogram, the test score, the trials and the comparison with one machine. */

import type { ReactNode } from "react";
import { labelAgent } from "../../../engine/base/index.ts";
import {
  LINEAR_BASELINE,
  METRIC_TITLES,
  type ModelReport,
  metricText,
} from "../../../platform/mabeam/scoring/index.ts";
import { Bars } from "../../../web/picture/bars.tsx";
import { translate } from "../../../web/picture/geometry.ts";
import { Badge, Box, Label } from "../../../web/picture/shapes.tsx";
import type { Tone } from "../../../web/picture/tone.ts";
import { formatNumber } from "../../../web/widgets/format.ts";
import { counted } from "../../../web/widgets/words.ts";
import type { BoostingData } from "../view/boosting-view.ts";
import { type Area, Histogram } from "./histogram.tsx";
import type { Comparison } from "./outcome.ts";
import { conditionOf, fitted, hyperparametersText, lossName } from "./wording.ts";

type PanelProps = Area & { readonly data: BoostingData };

export function SumPanel({ data: { tree, shards, growing }, at, width, height }: PanelProps): ReactNode {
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

export function ScorePanel({ report, at, width }: Area & { readonly report: ModelReport }): ReactNode {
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

export function TrialsPanel({ data, at, width, height }: PanelProps): ReactNode {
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
export function ComparisonLine(props: {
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
