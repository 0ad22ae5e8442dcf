/** What lies between the nodes of the topology: links, the sides of a partition, notes and messages. */
import { memo, type ReactNode, useRef } from "react";
import {
  FLIGHT_CLASS,
  FLIGHT_STRIDE,
  type StageAssigns,
  type StageLink,
  type StageNode,
} from "#worker/assigns/views.ts";
import { type Path, type Point, pathData, pointOn } from "../../../../parts/picture/geometry.ts";
import { Link } from "../../../../parts/picture/links.tsx";
import { useMotion } from "../../../../parts/picture/motion.ts";
import { Box, Label } from "../../../../parts/picture/shapes.tsx";
import { type EntityState, entityProps } from "./entity.ts";
import { type Layout, linkPath } from "./layout.ts";
import { hasRoomForProcesses } from "./process-layout.ts";
import { CHARACTER_WIDTH, linkWords, type Note, noteOn, type Side } from "./words.ts";

/** More links would be slow as elements, and could not be told apart. They share two paths. */
const OWN_LINKS_MAX = 120;
/** With more, the strokes through the cut links would fill the picture. */
const STRUCK_LINKS_MAX = 36;

interface LinksProps extends EntityState, Pick<StageAssigns, "order" | "links"> {
  readonly layout: Layout;
  /** The names of the nodes that are down, as one string so that it can be compared. */
  readonly down: string;
}

export const Links = memo(function Links(props: LinksProps): ReactNode {
  const { order, layout, selection, tabStop } = props;
  const [links, down] = [Object.values(props.links), props.down.split(" ")];
  const pathOf = ({ from, to }: StageLink): Path => linkPath(layout, order.indexOf(from), order.indexOf(to));
  const isOwn = ({ id }: StageLink): boolean =>
    links.length <= OWN_LINKS_MAX || id === selection || id === tabStop;
  const shared = (isCut: boolean): string =>
    links.flatMap((link) => (link.cut === isCut && !isOwn(link) ? pathData(pathOf(link)) : [])).join("");
  return (
    <>
      {links.length > OWN_LINKS_MAX ? (
        <>
          <path className="topology-mesh" data-tone="quiet" d={shared(false)} />
          <path className="topology-mesh" data-tone="bad" strokeDasharray="5 4" d={shared(true)} />
        </>
      ) : null}
      {links.filter(isOwn).map((link) => {
        const [path, isLossy] = [pathOf(link), link.lossPercent > 0];
        return (
          <g key={link.id} className="topology-link" {...entityProps(link.id, linkWords(link), props)}>
            <path className="topology-target" d={pathData(path)} />
            <Link
              {...path}
              width={link.cut || isLossy ? 1.5 : 1}
              tone={link.cut ? "bad" : isLossy ? "warning" : "quiet"}
              isDashed={link.cut || isLossy || down.includes(link.from) || down.includes(link.to)}
              isBroken={link.cut && links.length <= STRUCK_LINKS_MAX}
            />
          </g>
        );
      })}
    </>
  );
});

interface SidesProps {
  readonly sides: readonly Side[];
  readonly layout: Layout;
}

/** A pale ground under each side. */
export function SideGrounds({ sides, layout: { points, box } }: SidesProps): ReactNode {
  return sides.map(({ letter, indices, isWorking }) => {
    const centres = indices.map((index) => points[index] as Point);
    const [width, height] = [box.width + 14, box.height + 14];
    return (
      <g key={letter} className="topology-side" data-tone={isWorking ? "neutral" : "warning"}>
        <polygon
          points={centres.map(({ x, y }) => `${x},${y}`).join(" ")}
          strokeWidth={0.8 * Math.min(width, height)}
        />
        {centres.map(({ x, y }) => (
          <rect
            key={`${x} ${y}`}
            x={x - width / 2}
            y={y - height / 2}
            rx={14}
            stroke="none"
            {...{ width, height }}
          />
        ))}
      </g>
    );
  });
}

const NAMED_SIDES_MAX = 6;
const TAG_HEIGHT = 18;
/** In a narrower picture a note keeps only its first clause, so that it stays at its node. */
const LONG_NOTES_WIDTH_MIN = 520;

/** A side's name lies on the outer edge of its middle node, and a note on the inner edge of its node. Small nodes have no notes. */
export function Tags({
  nodes,
  sides,
  layout,
}: SidesProps & { readonly nodes: readonly StageNode[] }): ReactNode {
  const middle = { x: layout.width / 2, y: layout.height / 2 };
  const isRoomy = hasRoomForProcesses(layout.box);
  const onEdge = (index: number, outwards: number): Point => {
    const { x, y } = layout.points[index] as Point;
    if (!isRoomy) return pointOn({ from: { x, y }, to: middle }, 0.4);
    return { x, y: y + outwards * (y > middle.y + 1 ? 1 : -1) * (layout.box.height / 2 + 7) };
  };
  const placed: (Point & { readonly width: number })[] = [];
  const tag = (key: string, index: number, outwards: number, [tone, text]: Note): ReactNode => {
    const at = onEdge(index, outwards);
    const width = 0.95 * CHARACTER_WIDTH * text.length + 10;
    const x = Math.max(1, Math.min(at.x - width / 2, layout.width - width - 1));
    const isFree = (y: number): boolean =>
      y >= 0 &&
      y + TAG_HEIGHT <= layout.height &&
      placed.every(
        (one) => Math.abs(one.y - y) >= TAG_HEIGHT || one.x >= x + width || x >= one.x + one.width,
      );
    // In a narrow picture the tags of two neighbours meet, and the second gives way.
    const step = (TAG_HEIGHT + 2) * (at.y > (layout.points[index] as Point).y ? 1 : -1);
    const top = at.y - TAG_HEIGHT / 2;
    const y = [top, top + step, top - step].find(isFree) ?? top;
    placed.push({ x, y, width });
    return (
      <Box key={key} at={{ x, y }} height={TAG_HEIGHT} radius={9} {...{ width, tone }}>
        <Label at={{ x: width / 2, y: 9 }} size={11} tone={tone} isBold>
          {text}
        </Label>
      </Box>
    );
  };
  return [
    ...(isRoomy ? nodes : []).map((node, index) => {
      const [tone, text = ""] = noteOn(node) ?? [];
      const shown = layout.width < LONG_NOTES_WIDTH_MIN ? text.replace(/[:,] .*/, "") : text;
      return tone && tag(node.id, index, -1, [tone, shown]);
    }),
    ...(sides.length > NAMED_SIDES_MAX ? [] : sides).map(({ letter, indices, caption, isWorking }) => {
      const index = indices[Math.floor((indices.length - 1) / 2)] ?? 0;
      return tag(letter, index, 1, [isWorking ? "neutral" : "warning", caption]);
    }),
  ];
}

/** Each is drawn from a mark's centre. */
export const MESSAGE_MARKS = [
  { text: "heartbeat or reply", tone: "quiet", shape: "m-3 0a3 3 0 1 0 6 0a3 3 0 1 0-6 0" },
  { text: "message", tone: "accent", shape: "m-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0" },
  { text: "vote", tone: "vote", shape: "m0-7l7 7-7 7-7-7z" },
  { text: "lost", tone: "bad", shape: "m-6-4l2-2 4 4 4-4 2 2-4 4 4 4-2 2-4-4-4 4-2-2 4-4z" },
] as const;

const LOST = 3;
/** It is shared among the nodes, or the trails of a large cluster would fill the picture. */
const TRAILS_WIDTH = 14;
const MARK_OF_CLASS: Readonly<Record<number, number>> = {
  [FLIGHT_CLASS.append]: 1,
  [FLIGHT_CLASS.work]: 1,
  [FLIGHT_CLASS.vote]: 2,
};

/**
 * Messages are too many for a `Token` each, so those of one kind share a path. Most arrive within one frame of the
 * screen, and so they leave a trail that shrinks towards the receiver.
 */
export function Messages(
  props: Pick<StageAssigns, "flights" | "trailUs"> & Pick<SidesProps, "layout">,
): ReactNode {
  const { flights, trailUs, layout } = props;
  const group = useRef<SVGGElement>(null);
  useMotion((nowUs, isReduced) => {
    const drawn = MESSAGE_MARKS.map(() => ({ marks: new Set<string>(), trails: new Map<number, string>() }));
    for (let at = 0; at < flights.length; at += FLIGHT_STRIDE) {
      const [, from = 0, to = 0, sentUs = 0, arrivesUs = 0, kind = 0, isLost] = flights.subarray(
        at,
        at + FLIGHT_STRIDE,
      );
      const index = isLost ? LOST : (MARK_OF_CLASS[kind] ?? 0);
      const [mark, target] = [MESSAGE_MARKS[index], drawn[index]];
      if (nowUs < sentUs || from === to || Math.max(from, to) >= layout.points.length || !mark || !target)
        continue;
      const point = (share: number): string => onLane(linkPath(layout, from, to), share);
      const [flown, faded] = [
        (nowUs - sentUs) / Math.max(1, arrivesUs - sentUs),
        (nowUs - arrivesUs) / trailUs,
      ];
      if (isLost) target.marks.add(`M${point(0.3)}${mark.shape}`);
      else if (flown < 1) target.marks.add(`M${point(isReduced ? 0.5 : flown)}${mark.shape}`);
      else if (faded < 1)
        target.trails.set(from * layout.points.length + to, `M${point(isReduced ? 0.7 : faded)}L${point(1)}`);
    }
    for (const [index, { marks, trails }] of drawn.entries()) {
      const [trailPath, markPath] = group.current?.children[index]?.children ?? [];
      trailPath?.setAttribute("d", [...trails.values()].join(""));
      markPath?.setAttribute("d", [...marks].join(""));
    }
  });
  return (
    <g ref={group} className="topology-messages">
      {MESSAGE_MARKS.map(({ tone }) => (
        <g key={tone} data-tone={tone}>
          <path className="topology-trail" strokeWidth={Math.min(2, TRAILS_WIDTH / layout.points.length)} />
          <path className="picture-dot" />
        </g>
      ))}
    </g>
  );
}

/** Messages keep to the right of their link, so that the two directions can be told apart. */
function onLane({ from, to }: Path, share: number): string {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const offset = 3 / (Math.hypot(dx, dy) || 1);
  return `${(from.x + share * dx - offset * dy).toFixed(1)} ${(from.y + share * dy + offset * dx).toFixed(1)}`;
}
