/** The workers with their pods. Each pod has two lights: what Kubernetes believes, and what Raft is doing. */

import type { ReactNode } from "react";
import { Control } from "#dashboard/parts/picture/control.tsx";
import { type Point, translate } from "#dashboard/parts/picture/geometry.ts";
import { Badge, Box, Label, NodeShape } from "#dashboard/parts/picture/shapes.tsx";
import type { PodRow, PodsData } from "../view/pods-view.ts";

const HEIGHT = 132;
const [POD_TOP, POD_INSET] = [22, 9];
const [READY_Y, RAFT_Y] = [62, 88];
const [COLUMN_MIN, COLUMN_MAX] = [34, 130];
/** A narrower column has only numbers and the shortest words. Its rows are named on the left. */
const WORDED_MIN = 60;

const SHORT_STATUS: Readonly<Record<string, string>> = {
  Terminating: "stopping",
  ContainerCreating: "starting",
  CrashLoopBackOff: "crashing",
};

function Light({ at, state }: { readonly at: Point; readonly state: "on" | "off" | "wrong" }): ReactNode {
  if (state === "off") return <NodeShape at={at} radius={8} fill="dashed" />;
  return <Badge at={at} sign={state === "on" ? "tick" : "cross"} tone={state === "on" ? "accent" : "bad"} />;
}

function PodShape({
  pod,
  x,
  width,
  data,
}: {
  readonly pod: PodRow;
  readonly x: number;
  readonly width: number;
  readonly data: PodsData;
}): ReactNode {
  const { status, isReady, isMemberRunning, revision, raftRole } = pod;
  const isRunning = status === "Running";
  const isFalselyReady = isReady && !isMemberRunning;
  const version = data.revision === 1 ? raftRole : revision === data.revision ? "new" : "old";
  const note = isRunning ? (version ?? "starting") : (SHORT_STATUS[status] ?? status.toLowerCase());
  const centre = width / 2;
  const isTerse = width + POD_INSET < WORDED_MIN;
  return (
    <Box
      at={{ x, y: POD_TOP }}
      width={width}
      height={HEIGHT - POD_TOP - 4}
      radius={6}
      tone={isFalselyReady ? "bad" : isMemberRunning ? "neutral" : "warning"}
      fill={!isRunning ? "down" : isMemberRunning ? "plain" : "tint"}
    >
      <Label at={{ x: centre, y: 15 }} size={12} isBold>
        {pod.pod.replace("mabeam-", isTerse ? "" : "pod ")}
      </Label>
      <Label
        at={{ x: centre, y: 35 }}
        size={isTerse ? 11 : 12}
        tone={note === "new" ? "accent" : undefined}
        isBold={note === "new"}
      >
        {isTerse && note.length > 3 ? "" : note}
      </Label>
      <Light at={{ x: centre, y: READY_Y }} state={isReady ? "on" : "off"} />
      <Light at={{ x: centre, y: RAFT_Y }} state={isMemberRunning ? "on" : isReady ? "wrong" : "off"} />
    </Box>
  );
}

const TERSE_ROWS = [
  ["worker", 12],
  ["pod", POD_TOP + 15],
] as const;

function workerTitle(worker: number | null, isCordoned: boolean, isTerse: boolean): string {
  if (worker === null) return isTerse ? "none" : "waiting";
  if (isTerse) return isCordoned ? `${worker} ✕` : `${worker}`;
  return isCordoned ? "cordoned" : `worker ${worker}`;
}

interface Props {
  readonly data: PodsData;
  readonly at: Point;
  readonly width: number;
  readonly isNarrow: boolean;
  readonly toggleDrain: (worker: number) => void;
}

export function Workers({ data, at, width, isNarrow, toggleDrain }: Props): ReactNode {
  const { pods, cordoned, settings } = data;
  const workers = Array.from({ length: settings.maxReplicas }, (_, index) => index + 1);
  const groups = [...workers, ...(pods.some(({ worker }) => worker === null) ? [null] : [])].map((worker) => {
    const own = pods.filter((pod) => pod.worker === worker);
    return { worker, own, columns: Math.max(1, own.length) };
  });
  const columnsIn = (some: typeof groups): number => some.reduce((sum, { columns }) => sum + columns, 0);
  const left = isNarrow ? 46 : 104;
  const column = Math.min(COLUMN_MAX, Math.max(COLUMN_MIN, (width - left) / columnsIn(groups)));
  const scale = Math.min(1, width / (left + column * columnsIn(groups)));
  const isTerse = column < WORDED_MIN;
  return (
    <g transform={`${translate(at)} scale(${scale})`}>
      {(isTerse ? TERSE_ROWS : []).map(([title, y]) => (
        <Label key={title} at={{ x: left - 4, y }} anchor="end" size={11}>
          {title}
        </Label>
      ))}
      <Label at={{ x: left - 6, y: POD_TOP + READY_Y }} anchor="end" size={isNarrow ? 11 : 12} isBold>
        {isNarrow ? "Ready" : "Reports Ready"}
      </Label>
      <Label at={{ x: left - 6, y: POD_TOP + RAFT_Y }} anchor="end" size={isNarrow ? 11 : 12} isBold>
        {isNarrow ? "Raft" : "Raft is up"}
      </Label>
      {groups.map(({ worker, own, columns }, index) => {
        const isCordoned = worker !== null && cordoned.includes(worker);
        const boxWidth = columns * column - 3;
        const box = (
          <Box
            key={worker}
            at={{ x: left + columnsIn(groups.slice(0, index)) * column, y: 0 }}
            width={boxWidth}
            height={HEIGHT}
            tone={isCordoned || worker === null ? "warning" : "quiet"}
            fill={isCordoned || worker === null ? "dashed" : "tint"}
          >
            <Label at={{ x: boxWidth / 2, y: 12 }} size={isTerse ? 11 : 12}>
              {workerTitle(worker, isCordoned, isTerse)}
            </Label>
            {own.map((pod, place) => (
              <PodShape key={pod.pod} {...{ pod, data }} x={3 + place * column} width={column - POD_INSET} />
            ))}
          </Box>
        );
        return worker === null ? (
          box
        ) : (
          <Control
            key={worker}
            label={`${isCordoned ? "Uncordon" : "Drain"} worker ${worker}`}
            onPress={() => toggleDrain(worker)}
          >
            {box}
          </Control>
        );
      })}
    </g>
  );
}
