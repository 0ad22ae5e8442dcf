/** What runs between the nodes of a cluster picture: links, heartbeats, votes, moves and lost messages. The layout gives the paths. */
import type { ReactNode } from "react";
import type { ClusterPictureData } from "#analysis/cluster/picture-data.ts";
import { type Path, type Point, pathData, pointOn } from "../geometry.ts";
import { Flow, Link, Token } from "../links.tsx";
import { Badge } from "../shapes.tsx";
import { isCut, listLinks } from "./cuts.ts";
import type { TuningMarks } from "./marks.ts";

interface LayerProps {
  readonly data: ClusterPictureData;
  readonly route: (from: number, to: number) => Path;
}

interface MovingProps extends LayerProps {
  readonly speed?: number;
}

type Pairs = ClusterPictureData["cuts"];

export const VOTE_REQUEST = <path className="picture-dot" d="M0-8l8 8-8 8-8-8z" />;
export const HEARTBEAT = <circle className="picture-dot" r={3.5} />;
const GRANTED = <Badge at={{ x: 0, y: 0 }} sign="tick" tone="vote" radius={8} />;

/** With more nodes, all links would fill the picture. It then has only those of the leader, and those with a fault of their own. */
const MESH_NODES_MAX = 9;

interface LinksProps extends MovingProps {
  /** The cut links to strike through. A border or a gap stands for the others. */
  readonly struck: Pairs;
  /** Without heartbeats the links are left to other messages. */
  readonly hasHeartbeats: boolean;
}

export function Links({ data, route, speed = 1, struck, hasHeartbeats }: LinksProps): ReactNode {
  const { nodes, cuts, leader } = data;
  const isUp = (index: number): boolean => nodes[index]?.status !== "down";
  const isOpen = (a: number, b: number): boolean => a !== b && isUp(a) && isUp(b) && !isCut(cuts, a, b);
  const hasMesh = nodes.length <= MESH_NODES_MAX;
  const mesh = hasMesh ? listLinks(nodes.length).filter(([a, b]) => !isCut(struck, a, b)) : [];
  const join = (pairs: Pairs): string => pairs.map(([a, b]) => pathData(route(a, b))).join("");
  const peersOf = (from: number): readonly number[] =>
    nodes.flatMap(({ role }, to) => (role !== null && isOpen(from, to) ? to : []));
  const candidates = nodes.flatMap(({ role, status, isCutOff }, i) =>
    role === "candidate" && status === "up" && !isCutOff ? i : [],
  );
  const led = leader === null ? [] : peersOf(leader).map((to) => [leader, to] as const);
  return (
    <>
      <path className="cluster-mesh" d={join(mesh.filter(([a, b]) => isOpen(a, b)))} />
      <path className="cluster-mesh" data-lost d={join(mesh.filter(([a, b]) => !isOpen(a, b)))} />
      <path className="cluster-mesh" data-led={hasMesh || undefined} d={join(led)} />
      {struck.map(([a, b]) => (
        <Link key={`${a} ${b}`} {...route(a, b)} tone="bad" isDashed isBroken={hasMesh} />
      ))}
      {candidates.flatMap((from) =>
        peersOf(from).map((to) => <Link key={`${from} ${to}`} {...route(from, to)} tone="vote" width={2} />),
      )}
      {led.map(([from, to]) =>
        hasHeartbeats && nodes[to]?.timer === null ? (
          <Flow key={to} {...route(from, to)} count={1} tone="neutral" speed={speed}>
            {HEARTBEAT}
          </Flow>
        ) : null,
      )}
    </>
  );
}

/** Raft's votes. */
export function Votes({ data, route }: LayerProps): ReactNode {
  return data.votes.map(({ id, kind, from, to, sentUs, arrivesUs }) => (
    <Token key={id} {...route(from, to)} {...{ sentUs, arrivesUs }} tone="vote">
      {kind === "request" ? VOTE_REQUEST : GRANTED}
    </Token>
  ));
}

/** The agents' votes on their way to the leader. */
export function Ballots({
  data,
  route,
  marks,
  speed = 1,
}: MovingProps & { readonly marks: TuningMarks }): ReactNode {
  const { leader, agents, nodes } = data;
  if (leader === null) return null;
  const votesFrom = (node: number, stages: readonly string[]): number =>
    marks.votes.filter(
      ({ agent, stage }) =>
        stages.includes(stage) && agents.some((one) => one.name === agent && one.node === node),
    ).length;
  return nodes.map(({ name, status, isCutOff }, node) => {
    if (node === leader || status !== "up" || isCutOff) return null;
    if (votesFrom(node, ["sent", "counted", "late"]) === 0) return null;
    const path = route(node, leader);
    return (
      <g key={name}>
        <Link {...path} tone="vote" width={2} hasArrow />
        <Flow {...path} count={Math.min(2, votesFrom(node, ["sent"]))} tone="vote" speed={speed}>
          {VOTE_REQUEST}
        </Flow>
      </g>
    );
  });
}

/** One arrow for all agents that went the same way. */
export function Moves({ data, route }: LayerProps): ReactNode {
  const ways = data.agents.flatMap(({ movedFrom, node, status }) =>
    movedFrom === null || status !== "running" ? [] : [[`${movedFrom} ${node}`, [movedFrom, node]] as const],
  );
  return [...new Map(ways)].map(([key, [from, to]]) => (
    <Link key={key} {...route(from, to)} tone="accent" width={2.5} isDashed hasArrow />
  ));
}

/** A cross on each link that has just lost a message. */
export function Losses({ data: { losses }, route }: LayerProps): ReactNode {
  if (losses === undefined) return null;
  const paths = losses.map(([a, b]) => route(a, b));
  return (
    <>
      <path className="cluster-mesh" data-lossy d={paths.map(pathData).join("")} />
      <Crosses points={paths.map((path) => pointOn(path, 0.5))} />
    </>
  );
}

/** They are one path, however many links lose messages. */
export function Crosses({ points }: { readonly points: readonly Point[] }): ReactNode {
  const d = points.map(({ x, y }) => `M${Math.round(x - 4)} ${Math.round(y - 4)}l8 8m0-8l-8 8`).join("");
  return <path className="cluster-crosses" d={d} />;
}
