/** The pods now, and below them the latest rollout or drain over time, beside the last one with another safeguard. */

import type { ReactNode } from "react";
import {
  type Canvas,
  type LegendEntry,
  Picture,
  type PictureProps,
} from "#dashboard/parts/picture/picture.tsx";
import { QuorumBar } from "#dashboard/parts/picture/quorum-bar.tsx";
import { Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import type { VoterState } from "../timeline.ts";
import type { OperationRow, PodsData } from "../view/pods-view.ts";
import { LOOKS, OperationChart } from "./operation-chart.tsx";
import { countUpdated } from "./rollout.ts";
import { Workers } from "./workers.tsx";

const SPAN_MIN_US = 7_000_000;
const WIDE = { width: 820, height: 392 };
/** Where the progress and the quorum stand in the wide layout. */
const ASIDE_X = WIDE.width - 254;

function entry(state: VoterState, text: string): LegendEntry {
  return { mark: <Box at={{ x: -9, y: -5 }} width={18} height={10} radius={2} {...LOOKS[state]} />, text };
}

const LEGEND: readonly LegendEntry[] = [
  entry("voting", "voting"),
  entry("away", "not Ready"),
  entry("falsely_ready", "Ready, but Raft is not up"),
  { mark: null, text: "Click a worker to drain it." },
];

function shownOperations({ operations }: PodsData): readonly OperationRow[] {
  const last = operations.at(-1);
  const contrast = operations.findLast(
    ({ kind, safeguard }) => kind === last?.kind && safeguard !== last.safeguard,
  );
  return [contrast, last].filter((one) => one !== undefined);
}

function progressText(data: PodsData): string {
  if (data.revision === 1) return "No rolling update yet";
  return `Rolling update: ${data.isRollingOut ? `${countUpdated(data)} of ${data.replicas} pods` : "finished"}`;
}

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs"> {
  readonly data: PodsData;
  readonly toggleDrain: (worker: number) => void;
}

function History({ data, isNarrow }: { readonly data: PodsData; readonly isNarrow: boolean }): ReactNode {
  const shown = shownOperations(data);
  const area = isNarrow
    ? { x: 2, y: 236, width: 356, height: 284 }
    : { x: 2, y: 148, width: WIDE.width - 4, height: 240 };
  if (shown.length === 0) {
    const x = area.width / 2;
    return (
      <Box at={area} {...area} tone="quiet">
        <Label at={{ x, y: area.height / 2 - 10 }} tone="neutral">
          A rollout or a drain is recorded here:
        </Label>
        <Label at={{ x, y: area.height / 2 + 10 }} tone="neutral">
          each pod over time, and Raft's quorum.
        </Label>
      </Box>
    );
  }
  const spanUs = Math.max(SPAN_MIN_US, ...shown.map(({ durationUs }) => durationUs));
  const width = isNarrow ? area.width : (area.width + 30) / shown.length - 30;
  const height = isNarrow ? area.height / shown.length : area.height;
  return shown.map((operation, index) => (
    <OperationChart
      key={operation.startedUs}
      at={
        isNarrow ? { x: area.x, y: area.y + index * height } : { x: area.x + index * (width + 30), y: area.y }
      }
      {...{ operation, width, height, spanUs }}
    />
  ));
}

function Scene({ data, toggleDrain, isNarrow }: Pick<Props, "data" | "toggleDrain"> & Canvas): ReactNode {
  const text = isNarrow ? { x: 2, y: 10 } : { x: ASIDE_X, y: 14 };
  return (
    <>
      <Workers
        at={{ x: 2, y: isNarrow ? 26 : 4 }}
        width={isNarrow ? 358 : ASIDE_X - 22}
        {...{ data, isNarrow, toggleDrain }}
      />
      <Label at={text} anchor="start" isBold>
        {progressText(data)}
      </Label>
      <QuorumBar
        at={isNarrow ? { x: 2, y: 166 } : { x: ASIDE_X, y: 50 }}
        width={isNarrow ? 356 : 252}
        {...data.voters}
      />
      <History {...{ data, isNarrow }} />
    </>
  );
}

function describe(data: PodsData): string {
  const pods = data.pods.map(
    ({ pod, isReady, isMemberRunning }) =>
      `${pod} is ${isReady ? "" : "not "}Ready and its Raft member is ${isMemberRunning ? "up" : "down"}.`,
  );
  const past = shownOperations(data).map(
    ({ kind, safeguard, quorumLostUs }) =>
      `The ${kind} with ${safeguard} has ${quorumLostUs > 0 ? "lost" : "kept"} the quorum.`,
  );
  return [`${progressText(data)}.`, ...pods, ...past].join(" ");
}

export function PodsPicture({ data, toggleDrain, ...clock }: Props): ReactNode {
  return (
    <Picture
      label="Pods and the quorum"
      description={describe(data)}
      legend={LEGEND}
      wide={WIDE}
      narrow={{ width: 360, height: 520 }}
      {...clock}
    >
      {(canvas) => <Scene {...{ data, toggleDrain }} {...canvas} />}
    </Picture>
  );
}
