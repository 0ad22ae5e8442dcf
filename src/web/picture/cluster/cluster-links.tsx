/** What runs between the nodes of the cluster picture: links, heartbeats, votes, moves and the clients' requests. */
import type { ReactNode } from "react";
import type { ClusterPictureData, PictureRequests } from "../../../analysis/cluster/picture-data.ts";
import { Control } from "../control.tsx";
import { betweenRims, type Point, pathData, pointOn } from "../geometry.ts";
import { Flow, Link, Token } from "../links.tsx";
import { Badge, Box, Label } from "../shapes.tsx";
import { CLIENT_BOX, type ClusterLayout, linkPath, movePath, type Sides } from "./layout.ts";
import { outsideTrouble } from "./wording.ts";

interface LayerProps {
  readonly data: ClusterPictureData;
  readonly layout: ClusterLayout;
}

interface MovingProps extends LayerProps {
  readonly speed: number;
}

export const VOTE_REQUEST = <path className="picture-dot" d="M0-8l8 8-8 8-8-8z" />;
export const HEARTBEAT = <circle className="picture-dot" r={3.5} />;
const GRANTED = <Badge at={{ x: 0, y: 0 }} sign="tick" tone="vote" radius={8} />;

/** With more nodes, the strokes through the cut links would fill the picture. */
const STRUCK_NODES_MAX = 9;

/** A pale ground under each side of a partition. */
export function SideGrounds({ data, layout, sides }: LayerProps & { readonly sides: Sides }): ReactNode {
  if (sides.length === 1) return null;
  return sides.map((side) => {
    const points = side.map((node) => layout.points[node] as Point);
    const d = points.flatMap((a) => points.map((b) => `M${a.x} ${a.y}L${b.x} ${b.y}`)).join("");
    const hasLeader = data.leader !== null && side.includes(data.leader);
    return (
      <path
        key={side.join()}
        className="cluster-side"
        data-tone={hasLeader ? "neutral" : "warning"}
        d={d}
        strokeWidth={2 * layout.radius + 18}
      />
    );
  });
}

/** Without `hasHeartbeats` the links are left to other messages. */
export function Links({
  data,
  layout,
  speed,
  hasHeartbeats,
}: MovingProps & { readonly hasHeartbeats: boolean }): ReactNode {
  const { nodes, cuts, leader } = data;
  const cut = new Set(cuts.map((pair) => pair.join()));
  const isUp = (index: number): boolean => nodes[index]?.status !== "down";
  const isOpen = (a: number, b: number): boolean =>
    a !== b && isUp(a) && isUp(b) && !cut.has([Math.min(a, b), Math.max(a, b)].join());
  const pairs = nodes.flatMap((_, a) => nodes.slice(0, a).map((__, b) => [b, a] as const));
  // A straight link runs from centre to centre, under the nodes. The prerendered first screen then has no numbers for its ends.
  const lineOf = (a: number, b: number): string => {
    const [path, from, to] = [linkPath(layout, a, b), layout.points[a] as Point, layout.points[b] as Point];
    return path.bend ? pathData(path) : `M${from.x} ${from.y}L${to.x} ${to.y}`;
  };
  const pathOf = (some: typeof pairs): string => some.map(([a, b]) => lineOf(a, b)).join("");
  const { borders = [] } = layout.lanes ?? {};
  const peersOf = (from: number): readonly number[] =>
    nodes.flatMap(({ role }, to) => (role !== null && isOpen(from, to) ? to : []));
  const candidates = nodes.flatMap(({ role, status, isCutOff }, i) =>
    role === "candidate" && status === "up" && !isCutOff ? i : [],
  );
  const followers =
    leader === null || !hasHeartbeats ? [] : peersOf(leader).filter((to) => nodes[to]?.timer === null);
  return (
    <>
      <path className="cluster-mesh" d={pathOf(pairs.filter(([a, b]) => isOpen(a, b)))} />
      <path className="cluster-mesh" data-lost d={pathOf(pairs.filter(([a, b]) => !isUp(a) || !isUp(b)))} />
      {borders.length > 0 ? <path className="cluster-mesh" data-lost d={pathOf([...cuts])} /> : null}
      {borders.map((y) => (
        <g key={y}>
          <Link from={{ x: layout.lanes?.ringLeft ?? 0, y }} to={{ x: layout.width, y }} isBroken width={3} />
          <Label at={{ x: (layout.lanes?.ringLeft ?? 0) - 6, y }} anchor="end" tone="bad" isBold>
            partition
          </Label>
        </g>
      ))}
      {(borders.length > 0 ? [] : cuts).map(([a, b]) => (
        <Link
          key={`${a} ${b}`}
          {...linkPath(layout, a, b)}
          tone="bad"
          isDashed
          isBroken={nodes.length <= STRUCK_NODES_MAX}
        />
      ))}
      {candidates.flatMap((from) =>
        peersOf(from).map((to) => (
          <Link key={`${from} ${to}`} {...linkPath(layout, from, to)} tone="vote" width={2} />
        )),
      )}
      {followers.map((to) => (
        <Flow key={to} {...linkPath(layout, leader ?? to, to)} count={1} tone="neutral" speed={speed}>
          {HEARTBEAT}
        </Flow>
      ))}
    </>
  );
}

export function Votes({ data, layout }: LayerProps): ReactNode {
  return data.votes.map(({ id, kind, from, to, sentUs, arrivesUs }) => (
    <Token key={id} {...linkPath(layout, from, to)} {...{ sentUs, arrivesUs }} tone="vote">
      {kind === "request" ? VOTE_REQUEST : GRANTED}
    </Token>
  ));
}

/** One arrow for all agents that went the same way. */
export function Moves({ data, layout }: LayerProps): ReactNode {
  const ways = data.agents.flatMap(({ movedFrom, node, status }) =>
    movedFrom === null || status !== "running" ? [] : [[`${movedFrom} ${node}`, [movedFrom, node]] as const],
  );
  return [...new Map(ways)].map(([key, [from, to]]) => (
    <Link key={key} {...movePath(layout, from, to)} tone="accent" width={2.5} isDashed hasArrow />
  ));
}

const WIDE_PX = 520;

interface RequestsProps extends MovingProps {
  readonly requests: PictureRequests;
  readonly onNode?: ((name: string) => void) | undefined;
}

export function Requests({ data, layout, requests, speed, onNode }: RequestsProps): ReactNode {
  const { client, points, radius } = layout;
  const total = requests.answered.reduce((sum: number, count) => sum + (count ?? 0), 0);
  const silent = data.nodes.filter(({ isExtra }, index) => !isExtra && requests.answered[index] === null);
  const isRerouted = silent.length > 0 && total > 0;
  const hasRoom = isRerouted && silent.length === 1 && layout.width > WIDE_PX;
  const detour = hasRoom ? `rerouted from ${silent[0]?.name}` : "rerouted";
  const box = hasRoom ? { ...CLIENT_BOX, width: 124 } : CLIENT_BOX;
  const spokes = requests.answered.map((count, index) => {
    const { name = "", isExtra = true } = data.nodes[index] ?? {};
    if (isExtra || count === 0) return null;
    const path = betweenRims({ from: client, to: points[index] as Point }, 0, radius + 4);
    return count === null ? (
      <g key={name}>
        <Link {...path} tone="bad" isDashed />
        <Badge at={pointOn(path, 0.8)} sign="cross" radius={8} />
      </g>
    ) : (
      <g key={name} className="cluster-requests">
        <Link {...path} tone="accent" />
        <Flow {...path} count={points.length > STRUCK_NODES_MAX ? 1 : 2} tone="accent" speed={speed} />
      </g>
    );
  });
  const [{ outside }, trouble] = [data, outsideTrouble(data)];
  const clients = (
    <Box
      at={{ x: client.x - box.width / 2, y: client.y - box.height / 2 }}
      {...box}
      tone={trouble ? "bad" : "accent"}
    >
      <Label at={{ x: box.width / 2, y: 11 }} isBold>
        {isRerouted ? "Requests" : "Clients"}
      </Label>
      <Label at={{ x: box.width / 2, y: 26 }}>{trouble ?? (isRerouted ? detour : `${total} req/s`)}</Label>
    </Box>
  );
  return (
    <>
      {spokes}
      {outside && onNode ? (
        <Control label={`Clients on ${outside.name}`} onPress={() => onNode(outside.name)}>
          {clients}
        </Control>
      ) : (
        clients
      )}
    </>
  );
}
