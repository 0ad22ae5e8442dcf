/** One node's column, with a cell for each process, and the column that stands for all nodes that have no room. */

import type { ReactNode } from "react";
import {
  type ApplicationPictureData,
  FIELD,
  isCellTroubled,
  type PictureCell,
} from "#analysis/application/states.ts";
import {
  type ClusterPictureData,
  isTooSlow,
  type PictureNode,
  type PictureRequests,
} from "#analysis/cluster/picture-data.ts";
import { NodeDisc } from "../cluster/node-disc.tsx";
import { Control } from "../control.tsx";
import { Box, type Fill, Label } from "../shapes.tsx";
import type { Tone } from "../tone.ts";
import type { Column, Layout, PlacedRow } from "./layout.ts";
import { chooseText, fitText, listCellTexts, measureText } from "./wording.ts";

export interface ColumnProps {
  readonly application: ApplicationPictureData;
  readonly cluster: ClusterPictureData;
  readonly requests?: PictureRequests | undefined;
  readonly layout: Layout;
  readonly column: Column;
  /** A node's name, or a pid. */
  readonly selection?: string | null | undefined;
  readonly onSelect?: ((target: string) => void) | undefined;
}

const DISC_RADIUS = 15;
const DOT_PITCH = 12;
/** Fewer requests without an answer may all have been sent at the end of their second. */
const UNANSWERED_MIN = 3;

const insetOf = ({ width }: Column): number => (width < 130 ? 4 : 9);

function isFailing({ requests }: Pick<ColumnProps, "requests">, node: number): boolean {
  const { queues = [], errorBudget = 0 } = requests?.clients ?? {};
  return (queues[node]?.failedShare ?? 0) > errorBudget;
}

function hasExited({ application, cluster }: ColumnProps, node: number): boolean {
  return application.exits.some((exit) => exit.node === cluster.nodes[node]?.name);
}

/** Whether its answers are late, or it has none although requests are being sent and no node answers. */
function isSlow({ requests }: Pick<ColumnProps, "requests">, node: number): boolean {
  if (requests === undefined) return false;
  const { queues, objectiveMs, sentPerSecond, succeeded } = requests.clients;
  // A node without an answer in the last second is judged by the others.
  const judged = queues[node]?.p95Ms == null ? requests.clients : queues[node];
  return judged.p95Ms === null
    ? sentPerSecond >= UNANSWERED_MIN && succeeded === 0
    : isTooSlow(judged, objectiveMs);
}

/** As `.cluster-slab` colours it. */
function findTrouble(props: ColumnProps, node: number): string | undefined {
  const { status, isCutOff } = props.cluster.nodes[node] as PictureNode;
  if (hasExited(props, node)) return "down";
  if (status !== "up") return status;
  if (isCutOff) return "cut off";
  return isFailing(props, node) ? "overloaded" : isSlow(props, node) ? "slow" : undefined;
}

function lookOf(cell: PictureCell): readonly [Tone, Fill] {
  if (cell.status === "stopped") return ["bad", "tint"];
  if (isCellTroubled(cell)) return ["warning", "tint"];
  return cell.isRestarted ? ["good", "tint"] : ["quiet", "plain"];
}

/** A supervisor has no state to show, so it has a cell only when something has happened to it. */
function findCell({ cells, kind }: PlacedRow, node: number): PictureCell | undefined {
  const cell = cells[node] ?? undefined;
  return cell && (kind !== "supervisor" || isCellTroubled(cell)) ? cell : undefined;
}

function Pressable(props: {
  readonly label: string;
  readonly target: string | null;
  readonly onSelect: ColumnProps["onSelect"];
  readonly children: ReactNode;
}): ReactNode {
  const { label, target, onSelect, children } = props;
  if (target === null || onSelect === undefined) return children;
  return (
    <Control label={label} onPress={() => onSelect(target)}>
      {children}
    </Control>
  );
}

export function Slab(props: ColumnProps): ReactNode {
  const { layout, column } = props;
  const troubles = [...new Set(column.nodes.map((node) => findTrouble(props, node)))];
  return (
    <rect
      className="cluster-slab"
      data-trouble={troubles.length === 1 ? troubles[0] : undefined}
      x={column.x}
      y={layout.top}
      width={column.width}
      height={layout.bottom - layout.top}
      rx={12}
    />
  );
}

/** What is wrong with the node, or else its answers, from the longest wording to the shortest. */
function describeNode(props: ColumnProps, node: number): readonly [Tone, readonly string[]] {
  const { nodes } = props.cluster;
  const { status, isCutOff, marks = [] } = nodes[node] as PictureNode;
  if (hasExited(props, node)) return ["bad", ["application exited", "exited"]];
  if (status !== "up") return status === "down" ? ["bad", ["crashed", "down"]] : ["warning", ["paused"]];
  if (isCutOff) return ["warning", ["cut off"]];
  const answered = props.requests?.answered[node];
  const rates = answered == null ? [""] : [`${answered} answers/s`, `${answered}/s`];
  // The cards name a fault of all nodes.
  const own = marks.filter((mark) => !nodes.every((one) => one.isExtra || one.marks?.includes(mark)));
  if (isFailing(props, node)) return ["bad", [...own, ...rates]];
  if (isSlow(props, node)) return ["warning", [...own, "too slow", "slow"]];
  return [own.length > 0 ? "warning" : "neutral", [...own, ...rates]];
}

export function NodeColumn(props: ColumnProps & { readonly trialTone: Tone | undefined }): ReactNode {
  const { cluster, layout, column, selection, onSelect, trialTone } = props;
  const [index = 0] = column.nodes;
  const { name } = cluster.nodes[index] as PictureNode;
  const [tone, texts] = describeNode(props, index);
  const x = column.x + insetOf(column) + DISC_RADIUS;
  const textX = x + DISC_RADIUS + insetOf(column);
  return (
    <g data-node={name}>
      <Pressable label={`${name} ${texts[0]}`.trim()} target={name} onSelect={onSelect}>
        <NodeDisc
          data={cluster}
          index={index}
          radius={DISC_RADIUS}
          timerRadius={DISC_RADIUS + 2}
          leaderFill="plain"
          at={{ x, y: layout.headY }}
        >
          {selection === name && <circle className="cluster-selected" r={DISC_RADIUS + 3} />}
          <Label at={{ x: 0, y: 0 }} size={name.length > 2 ? 12 : 13} isBold>
            {name}
          </Label>
        </NodeDisc>
      </Pressable>
      <Label at={{ x: textX, y: layout.headY }} anchor="start" tone={tone} isBold={tone !== "neutral"}>
        {chooseText(texts, column.x + column.width - textX - 2, true)}
      </Label>
      {layout.rows.map((row) => {
        const cell = findCell(row, index);
        return (
          cell && (
            <g key={row.id} data-cell={row.label} data-changed={cell.isChanged || undefined}>
              <Pressable
                label={`${row.label} on ${name}: ${listCellTexts(cell)[0]}`}
                target={cell.pid}
                onSelect={onSelect}
              >
                <Cell
                  cell={cell}
                  row={row}
                  layout={layout}
                  column={column}
                  trialTone={trialTone}
                  isSelected={selection != null && selection === cell.pid}
                />
              </Pressable>
            </g>
          )
        );
      })}
    </g>
  );
}

interface CellProps extends Pick<ColumnProps, "layout" | "column"> {
  readonly cell: PictureCell;
  readonly row: PlacedRow;
  readonly trialTone: Tone | undefined;
  readonly isSelected: boolean;
}

function Cell({ cell, row, layout, column, trialTone, isSelected }: CellProps): ReactNode {
  const [inset, height] = [insetOf(column), layout.cellHeight];
  const width = column.width - 2 * inset;
  const padding = inset + 1;
  const [tone, fill] = lookOf(cell);
  const isBold = tone !== "quiet";
  const [first] = cell.fields;
  const count = first?.id === FIELD.members && cell.status === "running" ? Number(first.value) : undefined;
  const countTone = isBold ? tone : trialTone;
  const { text, size } =
    count === undefined
      ? fitText(listCellTexts(cell), width - 2 * padding + 2, isBold)
      : { text: `${count}`, size: 13 };
  const room = width - 2 * padding - measureText(text, true) - 4;
  const saysRestart = count !== undefined && cell.isRestarted && measureText("restarted", true) <= room;
  return (
    <Box
      at={{ x: column.x + inset, y: row.cellY - height / 2 }}
      radius={6}
      width={width}
      height={height}
      tone={tone}
      fill={fill}
    >
      {isSelected && <rect className="cluster-selected" rx={6} width={width} height={height} />}
      {(count === undefined || saysRestart) && (
        <Label
          at={{ x: padding, y: height / 2 }}
          anchor="start"
          tone={isBold ? tone : "neutral"}
          size={size}
          isBold={isBold}
        >
          {saysRestart ? "restarted" : text}
        </Label>
      )}
      {count !== undefined && (
        <>
          {!saysRestart && (
            <Dots count={count} height={height} x={padding} width={room} tone={countTone ?? "accent"} />
          )}
          <Label at={{ x: width - padding, y: height / 2 }} anchor="end" tone={countTone} isBold>
            {text}
          </Label>
        </>
      )}
    </Box>
  );
}

/** The pitch and the number of lines with which `count` marks fill a box best. */
function packMarks(count: number, width: number, height: number): { pitch: number; lines: number } {
  const packings = [1, 2, 3, 4, 5].map((lines) => ({
    lines,
    pitch: Math.min(DOT_PITCH, height / lines, width / Math.ceil(count / lines)),
  }));
  return packings.reduce((best, one) => (one.pitch > best.pitch ? one : best));
}

/** A dot for each member of a pool. They shrink as it grows, until they fill the cell. */
function Dots(props: { count: number; x: number; width: number; height: number; tone: Tone }): ReactNode {
  const { x, width, height, tone } = props;
  const count = Math.min(props.count, Math.floor(width / 4) * Math.min(5, Math.floor((height - 4) / 4)));
  const { pitch, lines } = packMarks(count, width, height - 4);
  const dots = Array.from({ length: Math.max(0, count) }, (_, at) => {
    const [across, down] = [Math.floor(at / lines) + 0.5, (at % lines) - (lines - 1) / 2];
    return `M${(x + across * pitch).toFixed(1)} ${(height / 2 + down * pitch).toFixed(1)}h.01`;
  });
  return <path className="application-dots" data-tone={tone} strokeWidth={0.8 * pitch} d={dots.join("")} />;
}

/** Each row has a square for each of its nodes, in the colour that the node's cell would have. */
export function OtherNodes(props: ColumnProps & { readonly onNext: () => void }): ReactNode {
  const { cluster, layout, column, onNext } = props;
  const { nodes, x, width } = column;
  const inset = insetOf(column) + 2;
  const { pitch, lines } = packMarks(nodes.length, width - 2 * inset, layout.cellHeight);
  const perLine = Math.ceil(nodes.length / lines);
  const toneOf = (row: PlacedRow, node: number): Tone | undefined => {
    const { status, isCutOff } = cluster.nodes[node] as PictureNode;
    if (row.kind === "supervisor" && findCell(row, node) === undefined) return undefined;
    if (hasExited(props, node)) return "bad";
    if (status !== "up" || isCutOff) return status === "down" ? "bad" : "warning";
    const cell = findCell(row, node);
    return cell && lookOf(cell)[0];
  };
  return (
    <Control label={`Show the next of ${nodes.length} more nodes`} onPress={onNext}>
      <rect x={x} y={layout.top} width={width} height={layout.bottom - layout.top} fill="transparent" />
      <Label at={{ x: x + width / 2, y: layout.headY }} tone="accent" isBold>
        {chooseText([`${nodes.length} more nodes`, `${nodes.length} more`], width - 8, true)}
      </Label>
      {layout.rows.flatMap((row) =>
        nodes.map((node, at) => {
          const tone = toneOf(row, node);
          return (
            tone && (
              <rect
                key={`${row.id} ${node}`}
                className="application-square"
                data-tone={tone}
                x={x + inset + (at % perLine) * pitch}
                y={row.cellY + (Math.floor(at / perLine) - lines / 2 + 0.1) * pitch}
                width={0.8 * pitch}
                height={0.8 * pitch}
                rx={2}
              />
            )
          );
        }),
      )}
    </Control>
  );
}
