/** What a diagnosis has found outside the supervision tree: unsupervised processes, and what outlives its test. */

import type { ReactNode } from "react";
import { type Point, translate } from "../../../web/picture/geometry.ts";
import { Lifeline } from "../../../web/picture/lifeline.tsx";
import { Link } from "../../../web/picture/links.tsx";
import { Badge, Box, Label, NodeShape } from "../../../web/picture/shapes.tsx";
import { shortened } from "../../../web/widgets/words.ts";
import { CHARACTER, PlaceLink } from "./place-link.tsx";
import type { Crash, Leak, Report, Unsupervised } from "./report.ts";
import { furtherDebts, noticedText, shortName, tailOf } from "./wording.ts";

export const LOOSE_RADIUS = 25;
const ROWS = 3;

interface LooseRow {
  readonly process: Unsupervised;
  readonly crash: Crash | undefined;
  /** The centre of its circle, in the panel. */
  readonly at: Point;
}

/** The first few, and among them the one that was killed last. */
export function looseRows(report: Report, crashes: readonly Crash[], pitch: number): LooseRow[] {
  const last = crashes.at(-1)?.unsupervised ?? 0;
  const indices = [...report.unsupervised.keys()].slice(0, ROWS);
  if (last >= ROWS) indices[ROWS - 1] = last;
  return indices.map((index, row) => ({
    process: report.unsupervised[index] as Unsupervised,
    crash: crashes.findLast(({ unsupervised }) => unsupervised === index),
    at: { x: LOOSE_RADIUS + 4, y: 30 + pitch * (row + 0.5) },
  }));
}

interface HeadingProps {
  readonly title: string;
  readonly note?: string;
  readonly isTrouble: boolean;
}

function Heading({ title, note, isTrouble }: HeadingProps): ReactNode {
  return (
    <Label at={{ x: 0, y: 18 }} anchor="start" size={14} tone={isTrouble ? "bad" : "neutral"}>
      <tspan fontWeight={700}>{title}</tspan>
      {note === undefined ? null : <tspan fontSize={13}>{`\u2002${note}`}</tspan>}
    </Label>
  );
}

function Line(props: { readonly y: number; readonly children: ReactNode }): ReactNode {
  return (
    <Label at={{ x: 0, y: props.y }} anchor="start" tone="neutral">
      {props.children}
    </Label>
  );
}

interface SidePanelProps {
  readonly at: Point;
  readonly width: number;
  readonly report: Report;
}

export function UnsupervisedPanel(props: SidePanelProps & { readonly rows: readonly LooseRow[] }): ReactNode {
  const { at, width, report, rows } = props;
  const more = report.unsupervised.length - rows.length;
  return (
    <g transform={translate(at)}>
      <Heading title="Unsupervised" note="not restarted" isTrouble={rows.length > 0} />
      {rows.length === 0 && <Line y={46}>None found</Line>}
      {rows.map((row) => (
        <Loose key={row.at.y} {...row} width={width} />
      ))}
      {more > 0 && <Line y={(rows.at(-1)?.at.y ?? 0) + 43}>and {more} more in the list</Line>}
    </g>
  );
}

function Loose({ process, crash, at, width }: LooseRow & { readonly width: number }): ReactNode {
  const x = at.x + LOOSE_RADIUS + 9;
  const length = Math.floor((width - x) / CHARACTER);
  const isDown = crash?.isBack === false;
  const origin = process.observed
    ? `started by ${tailOf(shortName(process.observed.startedBy.name), length - 9)}`
    : "read from the source";
  const name = process.observed?.name ?? "";
  // The circle already says as much as these names do.
  const names = /^(#PID|(Task|Agent)?$)/.test(name) ? [] : [tailOf(shortName(name), length)];
  const lines = crash
    ? [shortened(noticedText(crash), length + 2), isDown ? "stays down" : "started again"]
    : [...names, origin];
  return (
    <g>
      <NodeShape at={at} radius={LOOSE_RADIUS} tone="bad" fill={isDown ? "down" : "dashed"}>
        <Label at={{ x: 0, y: 0 }} size={process.how.length > 6 ? 9 : 12} isBold>
          {shortened(process.how, 7)}
        </Label>
        {crash && <Badge at={{ x: 18, y: -18 }} sign={isDown ? "cross" : "alert"} />}
      </NodeShape>
      <PlaceLink place={process} at={{ x, y: at.y - 9 * lines.length }} anchor="start" width={width - x} />
      {lines.map((text, index) => (
        <Label
          key={text}
          at={{ x, y: at.y - 9 * lines.length + 18 * (index + 1) }}
          anchor="start"
          tone={crash ? "bad" : "neutral"}
          isBold={crash ? index === 1 : index < names.length}
        >
          {text}
        </Label>
      ))}
    </g>
  );
}

export function LeakPanel({
  at,
  width,
  report,
  isLow,
}: SidePanelProps & { readonly isLow: boolean }): ReactNode {
  const [leak] = report.leaks;
  const more = [
    ...(leak?.clashesWith ? ["can break another test"] : []),
    ...(report.leaks.length > 1 ? [`and ${report.leaks.length - 1} more in the list`] : []),
  ];
  const further = furtherDebts(report);
  const top = leak === undefined ? 46 : isLow ? 34 : 62;
  const bottom = top + (leak === undefined ? 24 : 132);
  const lines = isLow ? [...more.slice(-1), further.join(" · ")] : [...more, ...further];
  return (
    <g transform={translate(at)}>
      <Heading title="Leaked by a test" isTrouble={leak !== undefined} />
      {leak === undefined ? (
        <Line y={top}>{report.awaitsTests ? "The tests are running" : "None found"}</Line>
      ) : (
        <Outliving {...{ leak, top, width }} />
      )}
      {lines.map((text, index) => (
        <Line key={text} y={bottom + (isLow ? 17 * index - 6 : 20 * index + (index >= more.length ? 30 : 0))}>
          {shortened(text, Math.floor(width / 6.2))}
        </Line>
      ))}
    </g>
  );
}

/** Time runs to the right: the test ends, and what it has started goes on. */
function Outliving(props: { readonly leak: Leak; readonly top: number; readonly width: number }): ReactNode {
  const { leak, top, width } = props;
  const [endX, y] = [Math.round(width * 0.52), top + 56];
  const length = Math.floor(width / CHARACTER);
  return (
    <g>
      <Box at={{ x: 1, y: top }} width={endX - 1} height={26} radius={6}>
        <title>{leak.test}</title>
        <Label at={{ x: endX / 2, y: 13 }} size={12} isBold>
          test runs
        </Label>
      </Box>
      <Link from={{ x: 18, y: top + 26 }} to={{ x: 18, y: y - 13 }} hasArrow />
      <Link from={{ x: endX, y: top + 26 }} to={{ x: endX, y: y + 14 }} tone="neutral" isDashed />
      <Label at={{ x: endX + 6, y: top + 13 }} anchor="start" size={12} tone="neutral">
        test ends
      </Label>
      <Lifeline from={{ x: 18, y }} to={{ x: endX, y }} life="first" />
      <Link from={{ x: endX, y }} to={{ x: width - 4, y }} tone="warning" width={3} hasArrow />
      <NodeShape at={{ x: 18, y }} radius={13} tone="warning" fill="dashed" />
      <Label at={{ x: endX + 6, y: y - 14 }} anchor="start" size={12} tone="warning" isBold>
        {leak.what === "process" ? "still alive" : "still there"}
      </Label>
      <Line y={y + 30}>{`${leak.what} ${tailOf(leak.label, length - leak.what.length)}`}</Line>
      <PlaceLink place={leak} at={{ x: 0, y: y + 50 }} anchor="start" width={width} />
    </g>
  );
}
