/** A user's application on the platform: its supervision tree once, and each process's state in a column for each node. */

import { memo, type ReactNode, useState } from "react";
import type { ApplicationPictureData } from "../../../analysis/application/states.ts";
import { describePlatform } from "../cluster/cluster-picture.tsx";
import type { TuningMarks } from "../cluster/marks.ts";
import { noteTrials } from "../cluster/node-row.tsx";
import { type LegendEntry, Picture } from "../picture.tsx";
import { Box } from "../shapes.tsx";
import { layOut, type Wanted } from "./layout.ts";
import { type ColumnProps, NodeColumn, OtherNodes, Slab } from "./node-column.tsx";
import { PlatformRow } from "./platform-row.tsx";
import { Tree } from "./tree.tsx";
import { describeApplication } from "./wording.ts";
import "../cluster/cluster.css";
import "./application.css";

interface ApplicationPictureProps extends Omit<ColumnProps, "layout" | "column"> {
  readonly application: ApplicationPictureData;
  readonly marks?: TuningMarks | undefined;
  readonly onPlatform?: (() => void) | undefined;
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
  const [wanted, setWanted] = useState<Wanted>({ rows: [], nodes: [] });
  const hasChanges = rows.some(({ cells }) => cells.some((cell) => cell?.isChanged));
  return (
    <Picture
      label={`${name} on each node`}
      description={`${describeApplication(rows, cluster)} ${describePlatform({ data: cluster, marks, requests })}`}
      legend={hasChanges ? [CHANGED] : []}
      isFluid
      wide={{ width: 700, height: 340 }}
      narrow={{ width: 360, height: 480 }}
      {...{ playing, drawTimeUs }}
    >
      {(canvas) => {
        const scale = Math.min(1, canvas.height / HEIGHT_MIN);
        const size = { width: canvas.width / scale, height: canvas.height / scale };
        const layout = layOut(size, rows, cluster, wanted);
        const shared = { cluster, requests, layout, selection, onSelect };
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
            <PlatformRow {...{ cluster, marks, layout, onPlatform }} />
          </g>
        );
      }}
    </Picture>
  );
});
