/** The ground of the cluster picture, on which a stroke cuts links. */
import { type ReactNode, useRef } from "react";
import type { ClusterPictureData } from "#analysis/cluster/picture-data.ts";
import type { Action } from "#worker/protocol.ts";
import { Link } from "../links.tsx";
import type { Segment } from "../segments.ts";
import { useCutDrag } from "../use-cut-drag.ts";
import { chooseCutAction, isCut, listLinks } from "./cuts.ts";
import { isLinkStruck, type RowLayout, routeLink } from "./row-layout.ts";

interface CutLayerProps extends Pick<ClusterPictureData, "cuts"> {
  readonly layout: RowLayout;
  readonly act: (action: Action) => void;
}

export function CutLayer({ layout, cuts, act }: CutLayerProps): ReactNode {
  const picture = useRef<SVGRectElement>(null);
  // The pointer moves in pixels, and a projector enlarges the picture's units.
  const inUnits = ({ a, b }: Segment): Segment => {
    const scale = layout.width / (picture.current?.getBoundingClientRect().width || layout.width);
    return { a: { x: scale * a.x, y: scale * a.y }, b: { x: scale * b.x, y: scale * b.y } };
  };
  const struckBy = (stroke: Segment): CutLayerProps["cuts"] =>
    listLinks(layout.ys.length).filter(([a, b]) => !isCut(cuts, a, b) && isLinkStruck(layout, stroke, a, b));
  const { line, handlers } = useCutDrag({
    picture,
    onCut(stroke) {
      const action = chooseCutAction(layout.ys.length, cuts, struckBy(inUnits(stroke)));
      if (action !== undefined) act(action);
    },
    onLongPress: () => undefined,
  });
  const drawn = line && inUnits(line);
  return (
    <>
      {drawn &&
        struckBy(drawn).map(([a, b]) => (
          <Link key={`${a} ${b}`} {...routeLink(layout, a, b)} tone="bad" width={2} />
        ))}
      {drawn && <Link from={drawn.a} to={drawn.b} tone="bad" width={3} />}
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
