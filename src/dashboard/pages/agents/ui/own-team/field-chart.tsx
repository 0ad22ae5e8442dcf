/** The chosen field of a user's agents over time, and their model's results, with the faults marked. */

import { memo, type ReactNode } from "react";
import { labelAgent, SECOND_US } from "#beam/base/index.ts";
import { pathOf, type Scales } from "../../../../parts/charts/light-plot.tsx";
import { fitted, textWidth } from "../../../../parts/picture/search/scales.ts";
import { Label } from "../../../../parts/picture/shapes.tsx";
import { LinePlot, type PlotLine } from "../../../shared/ui/line-plot.tsx";
import type { ChosenField, FieldLine, OwnTeamData } from "../../view/own-team/assigns.ts";
import { createColourer } from "./field-colours.ts";
import { valueText } from "./team-words.ts";

type Charted = Exclude<ChosenField, { readonly type: "text" }>;

interface FieldChartProps extends Pick<OwnTeamData, "spanS" | "faults"> {
  readonly field: Charted;
  /** The selected agent, whose line stands out from those of the others. */
  readonly agent: string | undefined;
}

/** The y-axis spans at least this fraction of the largest value, so that an amount in a message in transit shows as only a small dip. */
const SPAN_MIN_SHARE = 0.25;
const LABEL_WIDTH_MAX = 110;
/** Results share an axis only while one is at most this many times as large as the other. */
const SIZE_RATIO_MAX = 4;
/** The colours of a few agents or results, each of which has a line with its name. */
const TONES = ["accent", "second", "good", "vote"] as const;

/** The axis has room for six characters. */
function tickText(level: number): string {
  const texts = [valueText(level), ...[3, 2].map((digits) => String(Number(level.toPrecision(digits))))];
  return texts.find(({ length }) => length <= 6) ?? level.toExponential(1).replace("+", "");
}

export function chartTitle(field: Charted): string {
  if (field.type === "category") return `Agents by ${field.name}`;
  const { name, statistic } = field;
  return { sum: `Sum of ${name}`, mean: `Mean of ${name}`, each: `Each agent's ${name}` }[statistic];
}

function namedLines(field: Charted, agent: string | undefined): readonly PlotLine[] {
  const endOf = ({ points }: FieldLine): string => valueText(points.at(-1)?.[1] ?? 0);
  const colourOf = createColourer(field);
  if (field.type === "category")
    return field.lines.map((line) => ({
      label: fitted(line.name, LABEL_WIDTH_MAX),
      figure: endOf(line),
      points: line.points,
      tone: "accent",
      colour: colourOf(line.name),
    }));
  if (field.statistic !== "each")
    return field.lines.map((line) => ({
      label: "",
      figure: endOf(line),
      tone: "accent",
      points: line.points,
    }));
  if (field.lines.length <= TONES.length)
    return field.lines.map((line, at) => ({
      label: labelAgent(line.name, "words"),
      figure: endOf(line),
      tone: TONES[at] ?? "accent",
      points: line.points,
    }));
  return field.lines
    .filter(({ name }) => name === agent)
    .map(({ name, points }) => ({ label: name, tone: "vote", points }));
}

export const FieldChart = memo(function FieldChart(props: FieldChartProps): ReactNode {
  const { field, agent } = props;
  const spanS = field.burstS ?? props.spanS;
  const faults = listFaultsIn({ faults: props.faults, spanS });
  const values = field.lines.flatMap(({ points }) => points.map(([, value]) => value));
  const [first = 0] = values;
  const [low, high] = [Math.min(first, ...values), Math.max(first, ...values)];
  const isEach = field.type === "number" && field.statistic === "each";
  const missing = Math.max(0, (SPAN_MIN_SHARE * Math.max(-low, high) || 1) - (high - low));
  const range =
    field.type === "category" ? [0, Math.max(1, high)] : [low - 0.7 * missing, high + 0.3 * missing];
  const levels = field.type === "category" ? [high, 0] : isEach ? [high, low] : [first, high, low];
  const lines = namedLines(field, agent);
  const facts = [
    isEach
      ? `from ${valueText(low)} to ${valueText(high)}`
      : `now ${lines.map(({ label, figure }) => `${label} ${figure}`.trim()).join(", ")}`,
    ...faults.map(({ label, fromUs }) => `${label} at ${Math.round(fromUs / SECOND_US)} s`),
  ];
  return (
    <LinePlot
      label={`${chartTitle(field)} over time`}
      description={values.length === 0 ? "Nothing has been sampled yet." : `${facts.join("; ")}.`}
      range={range as [number, number]}
      ticks={values.length === 0 ? [] : levels.map((level) => [level, tickText(level)])}
      {...{ lines, spanS }}
    >
      {(scales) => (
        <>
          <FaultMarks {...{ faults, spanS, scales }} untilS={field.lines[0]?.points.at(-1)?.[0] ?? 0} />
          {isEach && field.lines.length > TONES.length && (
            <path
              className="team-lines"
              d={field.lines.map(({ points }) => pathOf(points, scales)).join("")}
            />
          )}
        </>
      )}
    </LinePlot>
  );
});

/** Those of a model's results that can share an axis with `first`, beginning with it. */
export function listSimilarResults(results: readonly FieldLine[], first: FieldLine): readonly FieldLine[] {
  const sizeOf = ({ points }: FieldLine): number => Math.max(...points.map(([, value]) => Math.abs(value)));
  const isSimilar = (other: FieldLine): boolean => {
    const sizes = [sizeOf(first), sizeOf(other)];
    return (
      other !== first && (sizes.includes(0) || Math.max(...sizes) <= SIZE_RATIO_MAX * Math.min(...sizes))
    );
  };
  return [first, ...results.filter(isSimilar)].slice(0, TONES.length);
}

/** Whether a field's sum or mean is one of these results times a constant, so that its chart would have the same curve. */
export function repeatsResult(field: ChosenField | null, results: readonly FieldLine[]): boolean {
  const own = new Map(field?.type === "number" && field.statistic !== "each" ? field.lines[0]?.points : []);
  return results.some(({ points }) => {
    const pairs = points.flatMap(([atS, value]) =>
      own.has(atS) ? [[value, own.get(atS) ?? 0] as const] : [],
    );
    const [a, b] = pairs.find(([value, level]) => value !== 0 && level !== 0) ?? [0, 0];
    // The first points of any two curves are proportional.
    return (
      a !== 0 && pairs.length > 2 && pairs.every(([value, level]) => Math.abs(value / a - level / b) < 1e-6)
    );
  });
}

const listFaultsIn = ({ faults, spanS }: Pick<OwnTeamData, "spanS" | "faults">): OwnTeamData["faults"] =>
  faults.filter(({ fromUs }) => fromUs <= spanS[1] * SECOND_US && fromUs >= spanS[0] * SECOND_US);

export function ResultChart(props: Pick<OwnTeamData, "results" | "spanS" | "faults">): ReactNode {
  const { results, spanS } = props;
  const faults = listFaultsIn(props);
  const values = results.flatMap(({ points }) => points.map(([, value]) => value));
  const [low, high] = [Math.min(0, ...values), Math.max(0, ...values)];
  const lines = results.map(({ name, points }, at) => ({
    label: results.length > 1 ? name : "",
    figure: valueText(points.at(-1)?.[1] ?? 0),
    tone: TONES[at] ?? "accent",
    isFilled: results.length === 1,
    points,
  }));
  return (
    <LinePlot
      label={`${results.map(({ name }) => name).join(", ")} over time`}
      description={`now ${lines.map(({ label, figure }) => `${label} ${figure}`.trim()).join(", ")}.`}
      range={[low, high]}
      ticks={[high, low].map((level) => [level, tickText(level)])}
      {...{ lines, spanS }}
    >
      {(scales) => <FaultMarks {...{ faults, spanS, scales }} untilS={results[0]?.points.at(-1)?.[0] ?? 0} />}
    </LinePlot>
  );
}

/** Draws each fault as a line, with a band for its duration. Where two labels would overlap, the newer one is shown. */
function FaultMarks({
  faults,
  spanS,
  scales: { xOf, yOf },
  untilS,
}: Pick<OwnTeamData, "faults" | "spanS"> & { readonly scales: Scales; readonly untilS: number }): ReactNode {
  const [top, bottom] = [yOf(Infinity), yOf(-Infinity)];
  let freeUntil = Infinity;
  return [...faults.entries()].toReversed().map(([at, { label, fromUs, toUs }]) => {
    const x = xOf(fromUs / SECOND_US);
    const width = Math.max(0, xOf(toUs === null ? untilS : toUs / SECOND_US) - x);
    // The labels share their line with the two ends of the time axis.
    const half = textWidth(label) / 2;
    const middle = Math.max(xOf(spanS[0]) + 28 + half, Math.min(x, xOf(spanS[1]) - 44 - half));
    const hasLabel = middle + half < freeUntil;
    if (hasLabel) freeUntil = middle - half;
    return (
      <g key={at} className="team-fault">
        <rect x={x} y={top} width={width} height={bottom - top} />
        <path d={`M${x} ${top}V${bottom + 4}`} />
        {hasLabel && (
          <Label at={{ x: middle, y: bottom + 13 }} tone="bad">
            {label}
          </Label>
        )}
      </g>
    );
  });
}
