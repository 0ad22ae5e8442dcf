/** What runs between the nodes of the cluster picture: links, heartbeats, votes, moves and the clients' requests. */
import type { ReactNode } from "react";
import type { ClusterPictureData, PictureRequests } from "../../../analysis/cluster/picture-data.ts";
import { betweenRims, type Path, type Point, pathData, pointOn } from "../geometry.ts";
import { Flow, Link, Token } from "../links.tsx";
import { Badge, Box, Label } from "../shapes.tsx";
import { type ClusterLayout, linkPath } from "./layout.ts";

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

export function Links({ data, layout, speed }: MovingProps): ReactNode {
  const { nodes, cuts, leader } = data;
  const cut = new Set(cuts.map((pair) => pair.join()));
  const isUp = (index: number): boolean => nodes[index]?.status !== "down";
  const isOpen = (a: number, b: number): boolean =>
    a !== b && isUp(a) && isUp(b) && !cut.has([Math.min(a, b), Math.max(a, b)].join());
  const pairs = nodes.flatMap((_, a) => nodes.slice(0, a).map((__, b) => [b, a] as const));
  const pathOf = (some: typeof pairs): string =>
    some.map(([a, b]) => pathData(linkPath(layout, a, b))).join("");
  const peersOf = (from: number): readonly number[] =>
    nodes.flatMap(({ role }, to) => (role !== null && isOpen(from, to) ? to : []));
  const candidates = nodes.flatMap(({ role, status }, i) =>
    role === "candidate" && status === "up" ? i : [],
  );
  const followers = leader === null ? [] : peersOf(leader).filter((to) => nodes[to]?.timer === null);
  return (
    <>
      <path className="cluster-mesh" d={pathOf(pairs.filter(([a, b]) => isOpen(a, b)))} />
      <path className="cluster-mesh" data-lost d={pathOf(pairs.filter(([a, b]) => !isUp(a) || !isUp(b)))} />
      {cuts.map(([a, b]) => (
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

/** It curves away from the centre. */
function movePath({ points, radius, client }: ClusterLayout, from: number, to: number): Path {
  const ends = { from: points[from] as Point, to: points[to] as Point };
  const away = (bend: number): number => {
    const { x, y } = pointOn({ ...ends, bend }, 0.5);
    return Math.hypot(x - client.x, y - client.y);
  };
  const bend = 0.3 * radius;
  return betweenRims({ ...ends, bend: away(bend) > away(-bend) ? bend : -bend }, radius + 2, radius + 5);
}

const CLIENT = { width: 78, height: 38 };

export function Requests(props: MovingProps & { readonly requests: PictureRequests }): ReactNode {
  const { data, layout, requests, speed } = props;
  const { client, points, radius } = layout;
  const total = requests.answered.reduce((sum: number, count) => sum + (count ?? 0), 0);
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
        <Link {...path} tone="second" />
        <Flow {...path} count={points.length > STRUCK_NODES_MAX ? 1 : 2} tone="second" speed={speed} />
      </g>
    );
  });
  return (
    <>
      {spokes}
      <Box at={{ x: client.x - CLIENT.width / 2, y: client.y - CLIENT.height / 2 }} {...CLIENT} tone="second">
        <Label at={{ x: CLIENT.width / 2, y: 12 }} size={12} isBold>
          Clients
        </Label>
        <Label at={{ x: CLIENT.width / 2, y: 27 }} size={11}>
          {total} req/s
        </Label>
      </Box>
    </>
  );
}
