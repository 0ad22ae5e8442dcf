/** The ground of the cluster picture, on which a stroke cuts the links that it crosses. */
import { type ReactNode, useRef } from "react";
import type { ClusterPictureData } from "../../../analysis/cluster/picture-data.ts";
import type { Action } from "../../../host/protocol.ts";
import { Link } from "../links.tsx";
import { useCutDrag } from "../use-cut-drag.ts";
import { actionOf, crossedBy } from "./cuts.ts";
import { type ClusterLayout, linkPath } from "./layout.ts";

interface CutLayerProps extends Pick<ClusterPictureData, "cuts"> {
  readonly layout: ClusterLayout;
  readonly act: (action: Action) => void;
}

export function CutLayer({ layout, cuts, act }: CutLayerProps): ReactNode {
  const picture = useRef<SVGRectElement>(null);
  const { line, handlers } = useCutDrag({
    picture,
    onCut(stroke) {
      const action = actionOf(stroke, layout.points, cuts);
      if (action !== undefined) act(action);
    },
    onLongPress: () => undefined,
  });
  return (
    <>
      {line &&
        crossedBy(line, layout.points, cuts).map(([a, b]) => (
          <Link key={`${a} ${b}`} {...linkPath(layout, a, b)} tone="bad" width={2} />
        ))}
      {line && <Link from={line.a} to={line.b} tone="bad" width={3} />}
      <rect
        ref={picture}
        className="cluster-ground"
        width={layout.width}
        height={layout.height}
        {...handlers}
      />
    </>
  );
}
