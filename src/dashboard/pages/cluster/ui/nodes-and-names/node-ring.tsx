/** The nodes of a cluster with their connections, and where each of them finds the chosen name. */

import type { ReactNode } from "react";
import type { NameLink, NameNode } from "#worker/assigns/distribution.ts";
import type { TopicInput } from "../../../../parts/picture/contract.ts";
import { Control } from "../../../../parts/picture/control.tsx";
import {
  betweenRims,
  onEllipse,
  type Path,
  type Point,
  pathData,
} from "../../../../parts/picture/geometry.ts";
import { Link } from "../../../../parts/picture/links.tsx";
import { Badge, Label, NodeShape } from "../../../../parts/picture/shapes.tsx";
import { shortened } from "../../../../parts/widgets/words.ts";

interface RingProps extends Pick<TopicInput<"distribution">, "assigns" | "act" | "select"> {
  readonly width: number;
  readonly height: number;
}

const TITLE_HEIGHT = 34;

/** On an ellipse, stretched so that the nodes use the whole height. */
function positionsOf(count: number, width: number, top: number, bottom: number): Point[] {
  const unit = Array.from({ length: count }, (_, index) =>
    onEllipse({ x: 0, y: 1 }, { x: 1, y: 1 }, count === 2 ? index - 0.5 : index, count),
  );
  const lowest = Math.max(...unit.map(({ y }) => y));
  return unit.map(({ x, y }) => ({
    x: width / 2 + 0.37 * width * x,
    y: top + (bottom - top) * (count > 2 ? y / lowest : 0.5),
  }));
}

export function NodeRing({ assigns, act, select, width, height }: RingProps): ReactNode {
  const { nodes, links, chosen } = assigns;
  const radius = nodes.length > 4 ? 29 : 40;
  const positions = positionsOf(nodes.length, width, TITLE_HEIGHT + radius, height - radius - 6);
  const at = (id: string): Point => positions[nodes.findIndex((node) => node.id === id)] as Point;
  return (
    <>
      <Label
        at={{ x: width / 2, y: 14 }}
        size={14}
        isBold={chosen !== null}
        tone={chosen ? undefined : "neutral"}
      >
        {chosen ? `Who has ${shortened(chosen.label, 32)}?` : "No cluster-wide name is registered"}
      </Label>
      {links.map((link) => (
        <Connection
          key={link.ends.join()}
          path={betweenRims({ from: at(link.ends[0]), to: at(link.ends[1]) }, radius + 3)}
          {...{ link, act }}
        />
      ))}
      {nodes.map((node) => (
        <Control key={node.id} label={`Inspect ${node.id}`} onPress={() => select(node.id)}>
          <Member at={at(node.id)} ownerCount={chosen?.owners.length} {...{ node, radius }} />
        </Control>
      ))}
    </>
  );
}

function Connection(
  props: Pick<RingProps, "act"> & { readonly link: NameLink; readonly path: Path },
): ReactNode {
  const { link, path, act } = props;
  const { ends, isConnected, isCut } = link;
  const target = ends.join("-");
  return (
    <Control
      label={`${isCut ? "Heal" : "Cut"} the link ${target}`}
      onPress={() => act({ kind: isCut ? "heal_link" : "cut_link", target })}
    >
      <path d={pathData(path)} fill="none" stroke="transparent" strokeWidth={24} />
      <Link
        {...path}
        isBroken={isCut}
        isDashed={!isConnected}
        width={isConnected ? 2.5 : 1.25}
        tone={isCut ? "bad" : isConnected ? "neutral" : "warning"}
      />
    </Control>
  );
}

export function captionOf({ role, resolvesTo }: NameNode, hasName: boolean): string {
  if (role !== "up" || !hasName) return role;
  return resolvesTo === null ? "no owner" : `sees ${resolvesTo}`;
}

interface MemberProps {
  readonly node: NameNode;
  readonly at: Point;
  readonly radius: number;
  /** Undefined without a name. */
  readonly ownerCount: number | undefined;
}

function Member({ node, at, radius, ownerCount }: MemberProps): ReactNode {
  const { id, role, resolvesTo } = node;
  const hasName = ownerCount !== undefined;
  const isFailing = role === "down" || (role === "up" && hasName && resolvesTo === null);
  const isRival = role === "owner" && ownerCount !== 1;
  const sign = isFailing ? "cross" : isRival ? "alert" : role === "paused" ? "pause" : undefined;
  const tone = isFailing ? "bad" : sign ? "warning" : role === "owner" ? "accent" : "neutral";
  const fill = role === "down" ? "down" : role === "owner" ? "solid" : sign ? "tint" : "plain";
  return (
    <NodeShape {...{ at, radius, tone, fill }}>
      <Label at={{ x: 0, y: -9 }} size={16} isBold>
        {id}
      </Label>
      <Label at={{ x: 0, y: 0.27 * radius }} size={radius > 30 ? 13 : 11}>
        {captionOf(node, hasName)}
      </Label>
      {sign && <Badge at={{ x: 0.72 * radius, y: -0.72 * radius }} sign={sign} />}
    </NodeShape>
  );
}
