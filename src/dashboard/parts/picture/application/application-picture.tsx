/** A user's application: its supervision tree once, and each process's state in a column for each node. */

import { memo, type ReactNode, useState } from "react";
import type { ClusterPictureData } from "#analysis/cluster/picture-data.ts";
import type { OutageWindow } from "#analysis/faults/fault.ts";
import { tellExits } from "#beam/world/application-exits.ts";
import { TimeAxis } from "../axes.tsx";
import { Agents } from "../cluster/agents.tsx";
import { describePlatform } from "../cluster/cluster-picture.tsx";
import type { TuningMarks } from "../cluster/marks.ts";
import { noteTrials } from "../cluster/node-row.tsx";
import { measureNote, NOTE_HEIGHT, Notes } from "../cluster/notes.tsx";
import { type Note, noteState } from "../cluster/wording.ts";
import { Control } from "../control.tsx";
import { type LegendEntry, Picture } from "../picture.tsx";
import { Box, type Fill, Label } from "../shapes.tsx";
import { FaultLane } from "../time-lanes.tsx";
import type { Tone } from "../tone.ts";
import { type Column, LABEL_PADDING, type Layout, layOut, type PlacedRow, type Wanted } from "./layout.ts";
import { type ColumnProps, NodeColumn, OtherNodes, Slab } from "./node-column.tsx";
import { chooseText, describeApplication, listShortNames, measureText } from "./wording.ts";
import "../cluster/cluster.css";
import "./application.css";

interface ApplicationPictureProps extends Omit<ColumnProps, "layout" | "column"> {
  readonly marks?: TuningMarks | undefined;
  readonly onPlatform?: (() => void) | undefined;
  /** Where no platform runs, they take the place of its row. */
  readonly faults?: OutageWindow;
  readonly playing: boolean;
  readonly drawTimeUs: () => number;
}

const CHANGED: LegendEntry = {
  mark: <Box at={{ x: -10, y: -7 }} width={20} height={14} radius={4} tone="warning" fill="tint" />,
  text: "new state since the fault",
};

/** A lower picture shrinks as a whole. */
const HEIGHT_MIN = 230;

export const ApplicationPicture = memo(function ApplicationPicture(
  props: ApplicationPictureProps,
): ReactNode {
  const { application, cluster, requests, marks, selection, onSelect, onPlatform, playing, drawTimeUs } =
    props;
  const { name, rows } = application;
  const { faults } = props;
  const foot = faults
    ? faults.outages.map(({ label }) => `Fault: ${label}.`).join(" ")
    : describePlatform({ data: cluster, marks, requests });
  const [wanted, setWanted] = useState<Wanted>({ rows: [], nodes: [] });
  const hasChanges = rows.some(({ cells }) => cells.some((cell) => cell?.isChanged));
  return (
    <Picture
      label={`${name} on each node`}
      description={[...tellExits(application.exits), describeApplication(rows, cluster), foot].join(" ")}
      legend={hasChanges ? [CHANGED] : []}
      isFluid
      wide={{ width: 700, height: 340 }}
      narrow={{ width: 360, height: 480 }}
      playing={playing}
      drawTimeUs={drawTimeUs}
    >
      {(canvas) => {
        const scale = Math.min(1, canvas.height / HEIGHT_MIN);
        const size = { width: canvas.width / scale, height: canvas.height / scale };
        const layout = layOut(size, rows, cluster, wanted);
        const shared = { application, cluster, requests, layout, selection, onSelect };
        const lastShown = layout.columns.at(-2)?.nodes[0] ?? 0;
        const showNext = (nodes: readonly number[]): void =>
          setWanted({ ...wanted, nodes: [...nodes.filter((node) => node > lastShown), ...nodes] });
        return (
          <g className="application" transform={`scale(${scale})`}>
            {layout.columns.map((column) => (
              <Slab key={column.x} {...shared} column={column} />
            ))}
            <Tree layout={layout} onUnfold={(folded) => setWanted({ ...wanted, rows: folded })} />
            {layout.columns.map((column) => {
              const [node = 0, other] = column.nodes;
              return other === undefined ? (
                <NodeColumn
                  key={node}
                  {...shared}
                  column={column}
                  trialTone={noteTrials(marks, node)[0]?.tone}
                />
              ) : (
                <OtherNodes key="others" {...shared} column={column} onNext={() => showNext(column.nodes)} />
              );
            })}
            {faults ? (
              <FaultRow faults={faults} layout={layout} />
            ) : (
              <PlatformRow cluster={cluster} marks={marks} layout={layout} onPlatform={onPlatform} />
            )}
          </g>
        );
      }}
    </Picture>
  );
});

function FaultRow({ faults, layout }: { readonly faults: OutageWindow; readonly layout: Layout }): ReactNode {
  const { top, height } = layout.platform;
  const ends = { left: 56, right: layout.width - 4 };
  return (
    <>
      <FaultLane window={faults} y={top + 10} height={18} {...ends} />
      <TimeAxis {...ends} y={top + height - 18} fromS={faults.fromUs / 1e6} toS={faults.toUs / 1e6} />
    </>
  );
}

// The application's supervision tree as an outline, at the left of its cells or above them.

interface TreeProps {
  readonly layout: Layout;
  readonly onUnfold: (rows: readonly string[]) => void;
}

const NOTE_GAP = 8;

function Tree({ layout, onUnfold }: TreeProps): ReactNode {
  const { rows } = layout;
  const edges = rows.flatMap(({ parent, x, y }) => {
    const above = rows.find(({ id }) => id === parent);
    return above ? `M${(above.x + x) / 2} ${above.y}V${y}H${x}` : [];
  });
  // One strategy alone would be taken for that of the whole tree.
  const hasStrategies = rows.every(
    (row) => row.kind !== "supervisor" || !row.note || fitRow(row, layout).note,
  );
  return (
    <>
      <path className="application-edges" d={edges.join("")} />
      {rows.map((row) => (
        <RowLabel key={row.id} row={row} layout={layout} onUnfold={onUnfold} hasStrategies={hasStrategies} />
      ))}
    </>
  );
}

function lookOf(row: PlacedRow): readonly [Tone, Fill] {
  if (row.hasTrouble) return ["warning", "plain"];
  if (row.kind === "worker" || row.kind === "store") return ["neutral", "pale"];
  return ["accent", row.depth === 0 && row.kind === "supervisor" ? "solid" : "tint"];
}

/** A row's name and note, as far as they fit. The name gives up its namespaces to make room for the note. */
function fitRow(row: PlacedRow, { isStacked }: Layout): { text: string; width: number; note: string } {
  const { label, room, folded } = row;
  const isBold = lookOf(row)[0] !== "neutral";
  const count = folded.length > 0 ? ` +${folded.length}` : "";
  const measure = (name: string): number => measureText(name + count, isBold) + LABEL_PADDING;
  // Above the cells, a note would cross the borders of the nodes' columns.
  const notes = isStacked ? [] : listShortNames(row.note);
  const findNote = (name: string): string =>
    notes.find((one) => measure(name) + NOTE_GAP + measureText(one) <= room) ?? "";
  const names = listShortNames(label);
  const name =
    (row.kind === "supervisor" && names.find(findNote)) ||
    chooseText(names, room - LABEL_PADDING - measureText(count, true), isBold);
  return { text: name + count, width: measure(name), note: findNote(name) };
}

function RowLabel(
  props: TreeProps & { readonly row: PlacedRow; readonly hasStrategies: boolean },
): ReactNode {
  const { row, layout, onUnfold, hasStrategies } = props;
  const { label, kind, x, y, folded } = row;
  const { labelHeight: height, columns, isStacked } = layout;
  const [tone, fill] = lookOf(row);
  const isBold = tone !== "neutral";
  const { text, width, note } = fitRow(row, layout);
  const shortNote = hasStrategies || kind !== "supervisor" ? note : "";
  const end = x + width + (shortNote === "" ? 0 : NOTE_GAP + measureText(shortNote)) + NOTE_GAP;
  const box = (
    <Box
      at={{ x, y: y - height / 2 }}
      radius={kind === "worker" ? height / 2 : 5}
      width={width}
      height={height}
      tone={tone}
      fill={fill}
    >
      <Label at={{ x: width / 2, y: height / 2 }} isBold={isBold}>
        {text}
      </Label>
    </Box>
  );
  return (
    <g data-row={label}>
      {kind !== "supervisor" && !isStacked && (
        <path className="application-leader" d={`M${end} ${y}H${Math.max(end, columns[0]?.x ?? 0)}`} />
      )}
      {folded.length === 0 ? (
        <g>
          <title>{label}</title>
          {box}
        </g>
      ) : (
        <Control label={`Show ${folded.length} more below ${label}`} onPress={() => onUnfold(folded)}>
          {box}
        </Control>
      )}
      {shortNote !== "" && (
        <Label at={{ x: x + width + NOTE_GAP, y }} anchor="start" tone="neutral">
          {shortNote}
        </Label>
      )}
    </g>
  );
}

// The platform as one folded row below the application: each node's agents, and whether it leads or runs a trial.

interface PlatformRowProps {
  readonly cluster: ClusterPictureData;
  readonly marks?: TuningMarks | undefined;
  readonly layout: Layout;
  /** Unfolds it. */
  readonly onPlatform?: (() => void) | undefined;
}

const PARTS = ["agents, Raft, telemetry", "agents, Raft"];
const AGENT_RADIUS = { min: 5, max: 13 } as const;

function PlatformRow({ cluster, marks, layout, onPlatform }: PlatformRowProps): ReactNode {
  const { platform, columns, isStacked, width } = layout;
  const { top, height } = platform;
  const [x, y] = [onPlatform ? 28 : 12, isStacked ? 14 : height / 2];
  const partsX = x + measureText("Platform", true) + 10;
  const parts = PARTS.find((text) => isStacked || partsX + measureText(text) < (columns[0]?.x ?? 0));
  const row = (
    <>
      <Box at={{ x: 1, y: top }} width={width - 2} height={height} radius={10} tone="quiet">
        {onPlatform && <path className="cluster-next" d={`M12 ${y - 5}l5 5-5 5`} />}
        <Label at={{ x, y }} anchor="start" isBold>
          Platform
        </Label>
        {parts && (
          <Label at={{ x: partsX, y }} anchor="start" tone="neutral">
            {parts}
          </Label>
        )}
      </Box>
      {columns.map((column) => (
        <OnNode key={column.x} cluster={cluster} marks={marks} column={column} y={top + height - 19} />
      ))}
    </>
  );
  if (onPlatform === undefined) return row;
  return (
    <Control label="Show the platform" onPress={onPlatform}>
      {row}
    </Control>
  );
}

function OnNode(
  props: Omit<PlatformRowProps, "layout"> & { readonly column: Column; readonly y: number },
): ReactNode {
  const { cluster, marks, column, y } = props;
  const { nodes, x, width } = column;
  const [index = 0] = nodes;
  const isLeader = ({ text }: Note): boolean => text === "leader";
  const [note] = [
    ...nodes.flatMap((node) => noteTrials(marks, node)),
    ...nodes.flatMap((node) => noteState(cluster, node).filter(isLeader)),
  ];
  const text = note && [note.text, note.short, "trial"].find((one) => measureNote(one) <= width - 8);
  const noteWidth = text === undefined ? 0 : measureNote(text);
  const place = (count: number) => {
    const radius = Math.min(AGENT_RADIUS.max, (width - noteWidth - 12) / (1.9 * count));
    const points = Array.from({ length: count }, (_, at) => ({ x: x + 6 + (1.9 * at + 1) * radius, y }));
    return { radius: radius < AGENT_RADIUS.min ? 0 : radius, points };
  };
  const at = { x: x + width - noteWidth - 4, y: y - NOTE_HEIGHT / 2 };
  return (
    <>
      {nodes.length === 1 && <Agents data={cluster} index={index} place={place} />}
      {note && text && <Notes notes={[{ key: "0", text, tone: note.tone, width: noteWidth, at }]} />}
    </>
  );
}
