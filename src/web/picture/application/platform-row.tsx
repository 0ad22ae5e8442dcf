/** The platform as one folded row below the application: each node's agents, and whether it leads or runs a trial. */

import type { ReactNode } from "react";
import type { ClusterPictureData } from "../../../analysis/cluster/picture-data.ts";
import { Agents } from "../cluster/agents.tsx";
import type { TuningMarks } from "../cluster/marks.ts";
import { noteTrials } from "../cluster/node-row.tsx";
import { measureNote, NOTE_HEIGHT, Notes } from "../cluster/notes.tsx";
import { type Note, noteState } from "../cluster/wording.ts";
import { Control } from "../control.tsx";
import { Box, Label } from "../shapes.tsx";
import type { Column, Layout } from "./layout.ts";
import { measureText } from "./wording.ts";

interface PlatformRowProps {
  readonly cluster: ClusterPictureData;
  readonly marks?: TuningMarks | undefined;
  readonly layout: Layout;
  /** Unfolds it. */
  readonly onPlatform?: (() => void) | undefined;
}

const PARTS = ["agents, Raft, telemetry", "agents, Raft"];
const AGENT_RADIUS = { min: 5, max: 13 } as const;

export function PlatformRow({ cluster, marks, layout, onPlatform }: PlatformRowProps): ReactNode {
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
        <OnNode key={column.x} {...{ cluster, marks, column }} y={top + height - 19} />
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
      {nodes.length === 1 && <Agents data={cluster} {...{ index, place }} />}
      {note && text && <Notes notes={[{ key: "0", text, tone: note.tone, width: noteWidth, at }]} />}
    </>
  );
}
