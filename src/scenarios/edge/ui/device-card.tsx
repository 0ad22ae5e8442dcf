/** One device: what it is doing, its battery, its link's backlog, its offline work and its version of the settings. */

import type { ReactNode } from "react";
import { formatSeconds } from "#analysis/figures/numbers.ts";
import { percentText } from "#beam/base/index.ts";
import { QUEUE_MAX_US } from "#beam/world/link-bandwidth.ts";
import { Gauge } from "#dashboard/parts/picture/gauges.tsx";
import type { Point } from "#dashboard/parts/picture/geometry.ts";
import { Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import type { Tone } from "#dashboard/parts/picture/tone.ts";
import { formatDuration } from "#dashboard/parts/widgets/format.ts";
import { counted } from "#dashboard/parts/widgets/words.ts";
import { CONGESTED_US, type DeviceState } from "./devices.ts";

/** A compact card has the figures without their bars, so that several rows of cards stay readable. */
export const CARD_HEIGHTS = { full: 250, compact: 136 } as const;
export type CardSize = keyof typeof CARD_HEIGHTS;
const ROWS_Y = { full: [64, 102, 140, 174], compact: [57, 74, 91, 103] } as const;
const BLOCK = 11;

function statusOf({
  isUp,
  isCut,
  agents,
  lacks,
  isCatchingUp,
}: DeviceState): readonly [string, Tone | undefined] {
  if (!isUp) return ["down", undefined];
  if (agents.length === 0) return ["no agent yet", "neutral"];
  if (lacks !== null) return [`low ${lacks}`, "warning"];
  if (isCut) return ["trains offline", "bad"];
  return isCatchingUp ? ["catching up", "warning"] : ["training", "neutral"];
}

interface RowProps {
  readonly y: number;
  readonly width: number;
  readonly title: string;
  readonly value: string;
  readonly tone?: Tone | undefined;
}

function Row({ y, width, title, value, tone }: RowProps): ReactNode {
  const size = width < 170 ? 11 : 13;
  return (
    <>
      <Label at={{ x: 8, y }} anchor="start" size={size} tone="neutral">
        {title}
      </Label>
      <Label at={{ x: width - 8, y }} anchor="end" size={size} isBold tone={tone}>
        {value}
      </Label>
    </>
  );
}

function Budgets({ device, width, cardSize }: Omit<Props, "at" | "version">): ReactNode {
  const { battery, lacks, isCut, backlogUs, unsyncedTasks } = device;
  const batteryTone = lacks === "battery" ? "warning" : undefined;
  const backlogTone = !isCut && backlogUs > CONGESTED_US ? "warning" : undefined;
  const isWide = width >= 220;
  const blocks = Array.from(
    { length: Math.min(unsyncedTasks, Math.floor((width - 14) / BLOCK)) },
    (_, index) => index,
  );
  const [batteryY, backlogY, tasksY] = ROWS_Y[cardSize];
  const figures = (
    <>
      <Row y={batteryY} width={width} title="Battery" value={percentText(battery ?? 0)} tone={batteryTone} />
      <Row
        y={backlogY}
        width={width}
        title={isWide ? "Delay on the link" : "Link delay"}
        value={isCut ? (isWide ? "no link" : "–") : formatSeconds(backlogUs / 1e6)}
        tone={backlogTone}
      />
      <Row
        y={tasksY}
        width={width}
        title={isWide ? "Offline work to upload" : "To upload"}
        value={isWide ? counted(unsyncedTasks, "task") : `${unsyncedTasks}`}
        tone={unsyncedTasks > 0 ? "warning" : undefined}
      />
    </>
  );
  if (cardSize === "compact") return figures;
  return (
    <>
      {figures}
      <Gauge at={{ x: 8, y: 75 }} width={width - 16} share={battery ?? 0} tone={batteryTone} />
      <Gauge
        at={{ x: 8, y: 113 }}
        width={width - 16}
        share={isCut ? 0 : backlogUs / QUEUE_MAX_US}
        tone={backlogTone}
      />
      {blocks.length === 0 ? <Gauge at={{ x: 8, y: 151 }} width={width - 16} share={0} /> : null}
      {blocks.map((index) => (
        <Box
          key={index}
          at={{ x: 9 + index * BLOCK, y: 152 }}
          width={BLOCK - 4}
          height={9}
          radius={1}
          tone="warning"
          fill="solid"
        />
      ))}
    </>
  );
}

function Version({ device, version, width, cardSize }: Omit<Props, "at">): ReactNode {
  const { versionsBehind, isCut, isCatchingUp, caughtUp } = device;
  const [x, isWide] = [width / 2, width >= 220];
  const own = `${isWide ? "settings " : ""}v${Math.max(0, version - versionsBehind)}`;
  const isBehind = versionsBehind > 0;
  const notes = isCut
    ? [isWide ? "no link, so it misses updates" : "misses updates"]
    : caughtUp === undefined || isCatchingUp
      ? []
      : isWide
        ? [
            `was offline, caught up in ${formatDuration(caughtUp.durationUs)}`,
            `and uploaded ${counted(caughtUp.tasks, "task")}`,
          ]
        : ["caught up in", formatDuration(caughtUp.durationUs)];
  return (
    <>
      <Box
        at={{ x: 6, y: ROWS_Y[cardSize][3] }}
        width={width - 12}
        height={28}
        radius={14}
        tone={isBehind ? (isCut ? "bad" : "warning") : "accent"}
        fill={isBehind && isCut ? "solid" : "tint"}
      >
        <Label at={{ x: x - 6, y: 14 }} size={isWide ? 14 : 11} isBold>
          {`${own}, ${isBehind ? `${versionsBehind} behind` : "current"}`}
        </Label>
      </Box>
      {(cardSize === "full" ? notes : []).map((note, line) => (
        <Label
          key={note}
          at={{ x, y: 218 + 16 * line }}
          size={isWide ? 13 : 11}
          tone={isCut ? "bad" : "good"}
        >
          {note}
        </Label>
      ))}
    </>
  );
}

interface Props {
  readonly device: DeviceState;
  /** The cloud's. */
  readonly version: number;
  readonly cardSize: CardSize;
  readonly at: Point;
  readonly width: number;
}

export function DeviceCard({ device, version, at, width, cardSize }: Props): ReactNode {
  const { node, size, isUp, isCut, lacks, agents } = device;
  const [status, statusTone] = statusOf(device);
  const tone = !isUp || isCut ? "bad" : lacks === null ? "neutral" : "warning";
  return (
    <Box {...{ at, width, tone }} height={CARD_HEIGHTS[cardSize]} radius={12} fill={isUp ? "plain" : "down"}>
      <Label at={{ x: width / 2, y: 18 }} size={width < 170 ? 13 : 15} isBold>
        {width < 220 ? `${node}, ${size}` : `${node}, a ${size} device`}
      </Label>
      <Label at={{ x: width / 2, y: 38 }} tone={statusTone} isBold={statusTone !== "neutral"}>
        {status}
      </Label>
      {agents.length === 0 ? null : (
        <>
          <Budgets {...{ device, width, cardSize }} />
          <Version {...{ device, version, width, cardSize }} />
        </>
      )}
    </Box>
  );
}
