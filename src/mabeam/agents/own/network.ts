/**
 * The network of a user's own team: which agents are neighbours. It is a pure function of the option, the team's size and the
 * run's seed, so every node computes the same one without messages. It does not limit to whom an agent can send.
 */

import { createPrng, memoizeByObject, type Prng } from "#beam/base/index.ts";
import type { Context } from "#beam/kernel/index.ts";
import { agentName } from "../roster.ts";
import { type Link, type OwnTeam, ownTeamOf, sizeOf, type Topology } from "./team.ts";

/** Attempts to rewire each link of a random network. Ten leave no trace of the regular network that it starts from. */
const SWAPS_PER_LINK = 10;

export interface TeamNetwork {
  readonly shape: Topology["shape"];
  /** The agents in a row of a grid, which is filled row by row. Null for the other shapes. */
  readonly columns: number | null;
  /** By agent. Links have no direction, so each is listed at both ends. An agent that was added during the run is absent. */
  readonly neighbours: ReadonlyMap<string, readonly string[]>;
}

const range = (length: number): number[] => Array.from({ length }, (_, index) => index);
const columnsOf = (size: number): number => Math.ceil(Math.sqrt(size));

function listGridLinks(size: number): readonly Link[] {
  const columns = columnsOf(size);
  return range(size).flatMap((at): Link[] => [
    ...(at % columns > 0 ? [[at - 1, at] as const] : []),
    ...(at >= columns ? [[at - columns, at] as const] : []),
  ]);
}

/**
 * Draws a graph in which each agent has `degree` neighbours; if that and the size are both odd, one agent has one fewer. It starts
 * from a circulant graph and swaps the ends of random links. One cycle through all agents is kept, so the graph stays connected.
 */
function drawRegularLinks(size: number, degree: number, prng: Prng): readonly Link[] {
  const half = Math.floor(size / 2);
  const [cycle = [], ...chords] = range(Math.floor(degree / 2)).map((step) =>
    range(size).map((at): Link => [at, (at + step + 1) % size]),
  );
  const free = [...chords.flat(), ...range(degree % 2 === 1 ? half : 0).map((at): Link => [at, at + half])];
  const keyOf = ([a, b]: Link): number => Math.min(a, b) * size + Math.max(a, b);
  const taken = new Set([...cycle, ...free].map(keyOf));
  for (let swap = 0; swap < SWAPS_PER_LINK * free.length; swap++) {
    const [first, second] = [prng.nextBelow(free.length), prng.nextBelow(free.length)];
    const [[a, b], [x, y]] = [free[first] as Link, free[second] as Link];
    const [c, d] = prng.nextBelow(2) === 0 ? [x, y] : [y, x];
    if (a === c || b === d || taken.has(keyOf([a, c])) || taken.has(keyOf([b, d])) || first === second)
      continue;
    taken.delete(keyOf([a, b]));
    taken.delete(keyOf([c, d]));
    taken.add(keyOf([a, c])).add(keyOf([b, d]));
    free[first] = [a, c];
    free[second] = [b, d];
  }
  const order: number[] = [];
  for (const at of range(size)) order.splice(prng.nextBelow(at + 1), 0, at);
  return [...cycle, ...free].map(([a, b]) => [order[a], order[b]] as Link);
}

/** Each agent's neighbours, as indexes. In a ring they are the previous agent and the next one, and otherwise they ascend. */
export function listNeighbours(
  topology: Topology,
  size: number,
  seed: number,
): readonly (readonly number[])[] {
  if (topology.shape === "ring")
    return range(size).map((at) =>
      [...new Set([(at + size - 1) % size, (at + 1) % size])].filter((other) => other !== at),
    );
  const links =
    topology.shape === "pairs"
      ? topology.links
      : topology.shape === "grid"
        ? listGridLinks(size)
        : drawRegularLinks(size, topology.degree, createPrng(seed, "team network"));
  const neighbours = range(size).map(() => new Set<number>());
  for (const [a, b] of links) {
    neighbours[a]?.add(b);
    neighbours[b]?.add(a);
  }
  return neighbours.map((others) => [...others].sort((a, b) => a - b));
}

const networksOf = memoizeByObject((_team: OwnTeam) => new Map<number, TeamNetwork>());

/** The team's network; undefined without the option `network`. Takes a process's context, or any node. A run always gets the same object. */
export function readTeamNetwork(where: Pick<Context, "code" | "seed"> | undefined): TeamNetwork | undefined {
  const team = ownTeamOf(where);
  if (where?.seed === undefined || team?.topology === undefined) return undefined;
  const known = networksOf(team).get(where.seed);
  if (known !== undefined) return known;
  const [{ shape }, size] = [team.topology, sizeOf(team)];
  const lists = listNeighbours(team.topology, size, where.seed);
  const network = {
    shape,
    columns: shape === "grid" ? columnsOf(size) : null,
    neighbours: new Map(lists.map((others, at) => [agentName(at), Object.freeze(others.map(agentName))])),
  };
  networksOf(team).set(where.seed, network);
  return network;
}
