/** The values that were tried before an uncontested vote, each with a bar for what it gave. */

import type { ReactNode } from "react";
import { formatSeconds } from "../../../../../analysis/figures/numbers.ts";
import type { SearchData } from "../../../../../analysis/tuning/search-data.ts";
import { figureText } from "../../../../../analysis/tuning/wording.ts";
import { listed } from "../../../../../engine/base/index.ts";
import { Link } from "../../../../../web/picture/links.tsx";
import { type Canvas, Picture } from "../../../../../web/picture/picture.tsx";
import { fitted, placeText, textWidth } from "../../../../../web/picture/search/scales.ts";
import { NO_MOTION } from "../../../../../web/picture/search/search-layout.ts";
import { Badge, Box, Label } from "../../../../../web/picture/shapes.tsx";
import type { CoordinationData, Findings, ShownProposal, TriedRow } from "../../../view/proposals/assigns.ts";

interface FindingsProps {
  readonly data: CoordinationData;
  readonly shown: ShownProposal;
  readonly search: SearchData;
  readonly findings: Findings;
}

const SIZES = { wide: { width: 720, height: 300 }, narrow: { width: 360, height: 340 } };
const FAILING = "misses an objective or a constraint";
const ROWS = { top: 52, pitchMax: 96 } as const;
/** The room beside the longest bar for its failure badge and its number. */
const FIGURE_WIDTH = 100;

function headingOf({ data, search: { specs, titles } }: FindingsProps): string {
  const isLabel = data.variables.some(({ spec, isLabel }) => isLabel && spec.name === specs[0].name);
  return `What each ${isLabel ? "value of " : ""}${listed(titles)} gave`;
}

function figureOf({ mean }: TriedRow, { quantity }: SearchData): string {
  return Number.isFinite(mean) ? figureText(mean, quantity.unit) : "failing";
}

function roleText({ role }: TriedRow, { state }: ShownProposal): string {
  if (role === "other") return "";
  if (role === "base") return state === "open" ? "in force" : state === "rejected" ? "kept" : "before";
  if (state === "open") return "proposed";
  return state === "rejected" ? "rejected" : state === "rolled_back" ? "rolled back" : "chosen";
}

/** The legend's sentence, which says why nobody contested the vote. */
function ruleText({ byInterest, decidedUs }: ShownProposal): string {
  const vote = decidedUs === null ? "" : `The vote at ${formatSeconds(decidedUs / 1e6)} was not contested. `;
  if (byInterest?.decidedBy === "slo")
    return `${vote}While the service misses an objective, every agent votes for a value that helps.`;
  if (byInterest?.decidedBy === "harm") return `${vote}No agent votes for a value that does harm.`;
  return `${vote}All agents judge the same measurements.`;
}

function describe(props: FindingsProps): string {
  const { shown, search, findings } = props;
  const rows = findings.rows.map((row) => {
    const role = roleText(row, shown);
    return `${placeText(row.place)}${role && ` (${role})`}: ${figureOf(row, search)}${row.isFailing ? `, which ${FAILING}` : ""}.`;
  });
  return [`${headingOf(props)}, as its ${search.quantity.name}.`, ...rows, ruleText(shown)].join(" ");
}

export function FindingsPicture(props: FindingsProps): ReactNode {
  const failing = { text: FAILING, mark: <Badge at={{ x: 0, y: 0 }} sign="cross" /> };
  const legend = [
    ...(props.findings.rows.some(({ isFailing }) => isFailing) ? [failing] : []),
    { text: ruleText(props.shown), mark: null },
  ];
  return (
    <Picture
      label="Tried values"
      description={describe(props)}
      legend={legend}
      isFluid
      {...SIZES}
      {...NO_MOTION}
    >
      {(canvas) => <Bars {...props} canvas={canvas} />}
    </Picture>
  );
}

function Bars(props: FindingsProps & { readonly canvas: Canvas }): ReactNode {
  const { shown, search, findings, canvas } = props;
  const { quantity, target } = search;
  const { rows } = findings;
  const names = rows.map((row) => [placeText(row.place), roleText(row, shown)].filter(Boolean).join(", "));
  const left = Math.min(0.4 * canvas.width, 14 + Math.max(...names.map((name) => textWidth(name, 14))));
  const right = canvas.width - FIGURE_WIDTH;
  const figures = [0, target ?? 0, ...rows.map(({ mean }) => mean).filter(Number.isFinite)];
  const [least, most] = [Math.min(...figures), Math.max(...figures)];
  // A value whose measurement is infinite is worse than all others, so it gets the longest bar.
  const end = rows.every(({ mean }) => Number.isFinite(mean)) ? most : 1.5 * most;
  const xOf = (figure: number): number =>
    left + ((right - left) * (Math.min(figure, end) - least)) / (end - least || 1);
  const pitch = Math.min(ROWS.pitchMax, (canvas.height - ROWS.top - 22) / rows.length);
  const [bottom, height] = [ROWS.top + rows.length * pitch, 0.62 * pitch];
  return (
    <>
      <Label at={{ x: 0, y: 11 }} anchor="start" size={15} isBold>
        {fitted(headingOf(props), canvas.width, 15)}
      </Label>
      <Label at={{ x: 0, y: 33 }} anchor="start" tone="neutral">
        {`${fitted(`${quantity.name}, on the nodes`, canvas.width - 125)} (${quantity.isMaximized ? "higher" : "lower"} is better)`}
      </Label>
      {target !== null && (
        <>
          <Link from={{ x: xOf(target), y: ROWS.top }} to={{ x: xOf(target), y: bottom + 2 }} isDashed />
          <Label
            at={{ x: xOf(target), y: bottom + 12 }}
          >{`objective ${figureText(target, quantity.unit)}`}</Label>
        </>
      )}
      {rows.map((row, at) => {
        const y = ROWS.top + (at + 0.5) * pitch;
        const [from, to] = [Math.min(xOf(0), xOf(row.mean)), Math.max(xOf(0), xOf(row.mean))];
        const isChosen = roleText(row, shown) === "chosen";
        const [tone, isBold] = [
          isChosen ? "good" : row.isFailing ? "bad" : "neutral",
          row.role !== "other",
        ] as const;
        return (
          <g key={String(row.place)} className="decisions-points">
            <Label at={{ x: left - 8, y }} anchor="end" size={14} isBold={isBold}>
              {fitted(names[at] ?? "", left - 8, 14)}
            </Label>
            <Box
              at={{ x: from, y: y - height / 2 }}
              width={Math.max(2, to - from)}
              radius={3}
              fill={isChosen ? "solid" : "tint"}
              {...{ height, tone }}
            />
            {row.isFailing && <Badge at={{ x: to + 14, y }} sign="cross" radius={8} />}
            <Label at={{ x: to + (row.isFailing ? 28 : 8), y }} anchor="start" size={14} isBold={isBold}>
              {figureOf(row, search)}
            </Label>
          </g>
        );
      })}
    </>
  );
}
