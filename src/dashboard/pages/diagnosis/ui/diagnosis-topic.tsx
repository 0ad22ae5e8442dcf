/** The picture of a project's diagnosis, with its outcome and the button that crashes a process in the live run. */

import type { ReactNode } from "react";
import type { Diagnosis, Progress } from "#elixir/diagnosis/report.ts";
import type { TopicOf } from "../../../parts/picture/contract.ts";
import { Gauge } from "../../../parts/picture/gauges.tsx";
import { type Point, translate } from "../../../parts/picture/geometry.ts";
import { Lifeline } from "../../../parts/picture/lifeline.tsx";
import { Link } from "../../../parts/picture/links.tsx";
import { type Canvas, type LegendEntry, Picture } from "../../../parts/picture/picture.tsx";
import { Message } from "../../../parts/picture/queue.tsx";
import { Badge, Box, Label, NodeShape } from "../../../parts/picture/shapes.tsx";
import { counted, shortened } from "../../../parts/widgets/words.ts";
import { CRASH_LABEL, crashAction, isInLiveRun, type OpenMoment } from "./crash-action.ts";
import { CHARACTER, PlaceLink } from "./place-link.tsx";
import { type Crash, crashOf, type Leak, type Report, reportOf, type Unsupervised } from "./report.ts";
import { TREE_HEIGHT, TreePanel, treeGeometry } from "./tree-panel.tsx";
import {
  crashOutcome,
  furtherDebts,
  noticedText,
  placeText,
  reportOutcome,
  shortName,
  tailOf,
} from "./wording.ts";

const FRAME = {
  label: "Diagnosis",
  wide: { width: 900, height: TREE_HEIGHT },
  narrow: { width: 360, height: 800 },
};
const ORIGIN = { x: 0, y: 0 };

const LEGEND: readonly LegendEntry[] = [
  { mark: <Box at={{ x: -9, y: -6 }} width={18} height={12} radius={3} />, text: "supervisor" },
  { mark: <NodeShape at={ORIGIN} radius={8} tone="accent" fill="tint" />, text: "supervised process" },
  { mark: <NodeShape at={ORIGIN} radius={8} tone="bad" fill="dashed" />, text: "no supervisor" },
  {
    mark: <path className="picture-link" data-tone="quiet" strokeDasharray="2 3" d="M-10 0h20" />,
    text: "started by",
  },
  { mark: <Message tone="bad" />, text: "waiting calls" },
  { mark: <Badge at={ORIGIN} sign="alert" />, text: "noticed the crash" },
];

function describe({ tree, hot, unsupervised, leaks }: Report): string {
  const [server, leak] = [hot, leaks[0]];
  const places = unsupervised.slice(0, 3).map(placeText).join(", ");
  return [
    `The supervision tree has ${counted(tree.length, "process", "processes")}.`,
    server && `Up to ${counted(server.queueMax, "call")} wait for ${server.name}.`,
    places && `Processes without a supervisor start at ${places}.`,
    leak && `The ${leak.what} ${leak.label} outlives the test “${leak.test}”.`,
  ]
    .filter(Boolean)
    .join(" ");
}

interface FindingsProps {
  readonly report: Report;
  readonly crashes: readonly Crash[];
  readonly canvas: Canvas;
}

function Findings({ report, crashes, canvas: { isNarrow, width } }: FindingsProps): ReactNode {
  const treeWidth = isNarrow ? width : 450;
  const geometry = treeGeometry(report, crashes, treeWidth);
  const rows = looseRows(report, crashes, isNarrow ? 68 : 98);
  const loose = isNarrow ? { x: 4, y: TREE_HEIGHT + 4 } : { x: treeWidth + 20, y: 0 };
  const leak = isNarrow ? { x: 4, y: loose.y + (rows.at(-1)?.at.y ?? 10) + 54 } : { x: 734, y: 0 };
  // From under each starter, along the edge of the tree, to what it has started.
  const origins = rows.flatMap(({ process, at }) => {
    const from = geometry.below(process.observed?.startedBy.name);
    if (from === undefined) return [];
    const [x, y] = [treeWidth + 8, from.y + 10];
    return [`M${from.x} ${from.y}V${y}H${x}`, `M${x} ${y}V${at.y}H${loose.x + at.x - LOOSE_RADIUS}`];
  });
  return (
    <>
      <TreePanel report={report} crashes={crashes} geometry={geometry} width={treeWidth}>
        {!isNarrow && (
          <path
            className="picture-link"
            data-tone="quiet"
            strokeDasharray="2 3"
            d={[...new Set(origins)].join("")}
          />
        )}
      </TreePanel>
      <UnsupervisedPanel at={loose} width={isNarrow ? width - 8 : 248} report={report} rows={rows} />
      {!isNarrow && (
        <Link from={{ x: leak.x - 12, y: 6 }} to={{ x: leak.x - 12, y: TREE_HEIGHT - 6 }} width={0.5} />
      )}
      <LeakPanel at={leak} width={width - leak.x - 4} report={report} isLow={isNarrow} />
    </>
  );
}

/** With `awaitsTests`, the diagnosis has only the application's findings. */
export function topicOfDiagnosis(
  diagnosis: Diagnosis,
  open?: OpenMoment,
  awaitsTests = false,
): TopicOf<"diagnosis"> {
  const report = reportOf(diagnosis, awaitsTests);
  return (input) => {
    const { assigns, playing, drawTimeUs } = input;
    const crashes = assigns.killed.map((killed) => crashOf(killed, report, (one) => isInLiveRun(one, input)));
    const last = crashes.at(-1);
    const violation = Object.values(input.run.invariants).find((one) => one.violation)?.violation?.text;
    return {
      outcome: last === undefined ? reportOutcome(report, violation) : crashOutcome(last, report),
      action: crashAction(report, last, input, open),
      picture: (
        <Picture
          {...FRAME}
          playing={playing}
          drawTimeUs={drawTimeUs}
          legend={LEGEND}
          description={describe(report)}
        >
          {(canvas) => <Findings report={report} crashes={crashes} canvas={canvas} />}
        </Picture>
      ),
    };
  };
}

export function topicOfProgress({ phase, done, total }: Progress): TopicOf<"diagnosis"> {
  const text = total > 1 ? `${phase}: ${done} of ${total}` : phase;
  return ({ playing, drawTimeUs }) => ({
    outcome: { tone: "pending", text: "Diagnosing the project…", isSteady: true },
    action: { label: CRASH_LABEL, onPress: undefined },
    picture: (
      <Picture {...FRAME} playing={playing} drawTimeUs={drawTimeUs} description={text}>
        {({ width }) => (
          <>
            <Gauge at={{ x: width / 2 - 150, y: 110 }} width={300} share={done / total} />
            <Label at={{ x: width / 2, y: 140 }} tone="neutral">
              {text}
            </Label>
          </>
        )}
      </Picture>
    ),
  });
}

// What a diagnosis has found outside the supervision tree: unsupervised processes, and what outlives its test.

const LOOSE_RADIUS = 25;
const ROWS = 3;

interface LooseRow {
  readonly process: Unsupervised;
  readonly crash: Crash | undefined;
  /** The centre of its circle, in the panel. */
  readonly at: Point;
}

/** The first few, and among them the one that was killed last. */
function looseRows(report: Report, crashes: readonly Crash[], pitch: number): LooseRow[] {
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

function UnsupervisedPanel(props: SidePanelProps & { readonly rows: readonly LooseRow[] }): ReactNode {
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

function LeakPanel({ at, width, report, isLow }: SidePanelProps & { readonly isLow: boolean }): ReactNode {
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
        <Outliving leak={leak} top={top} width={width} />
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
