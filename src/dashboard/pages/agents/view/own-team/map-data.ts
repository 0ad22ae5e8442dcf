/** The Map of a user's agents: the links between neighbours, and the space of their fields `x` and `y`. */

import type { Run } from "#analysis/run/run.ts";
import { memoizeByObject, SECOND_US } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import {
  agentName,
  type Fields,
  isRecord,
  ownAgentsIn,
  readCurrentState,
  readFirstState,
  readTeamNetwork,
} from "#mabeam/platform/index.ts";
import { findNamedAgent } from "./agent-names.ts";
import type { MapLink, MapSpace, TeamMap } from "./assigns.ts";
import { extentOf } from "./field-history.ts";
import type { Team } from "./team-past.ts";

const BOARD_SIDE_MAX = 40;
/** A team has gathered when it takes less than this share of the width and of the height that it began with, and the reverse has spread. */
const GATHERED_SHARE = 0.4;

export function readMap(run: Run, team: Team): Omit<TeamMap, "pointers" | "caption" | "tags"> {
  const { nodes } = run.world;
  const agents = team.rows.flatMap(({ agent, isCopy }) => (isCopy ? [] : agent));
  const network = readTeamNetwork(nodes[0]);
  // A state's own neighbours come first, because a model may rewire the network that it was given.
  const linksIn = (readState: typeof readFirstState): readonly MapLink[] =>
    listLinks(
      agents,
      (agent) => listNeighbours(readState(nodes, agent)) ?? network?.neighbours.get(agent) ?? [],
    );
  const [links, first] = [linksIn(readCurrentState), linksIn(readFirstState)];
  return {
    agents,
    links,
    firstLinks: first.length === 0 || first.join() === links.join() ? null : first,
    columns: network?.columns ?? null,
    space: readSpace(run, team),
  };
}

/** The arrows of a field that names agents. On a network they must all follow its links, unless the visitor has chosen the field. */
export function readPointers(
  { rows }: Team,
  { agents, links }: Pick<TeamMap, "agents" | "links">,
  name: string | undefined,
  isChosen: boolean,
): TeamMap["pointers"] {
  if (name === undefined) return null;
  const arrows = rows.flatMap(({ agent: from, isCopy, fields }) => {
    const to = findNamedAgent(fields?.[name]);
    return to === undefined || to === from || isCopy ? [] : { from, to };
  });
  const linked = new Set(links.map(([a, b]) => `${agents[a]} ${agents[b]}`));
  const isOnLinks = arrows.every(
    ({ from, to }) => linked.has(`${from} ${to}`) || linked.has(`${to} ${from}`),
  );
  return isChosen || links.length === 0 || isOnLinks ? { name, arrows } : null;
}

function listLinks(
  agents: readonly string[],
  neighboursOf: (agent: string) => readonly string[],
): readonly MapLink[] {
  const places = new Map(agents.map((agent, at) => [agent, at]));
  const keys = new Set<number>();
  for (const [at, agent] of agents.entries())
    for (const neighbour of neighboursOf(agent)) {
      const other = places.get(neighbour) ?? at;
      if (other !== at) keys.add(Math.min(at, other) * agents.length + Math.max(at, other));
    }
  return [...keys].sort((a, b) => a - b).map((key) => [Math.floor(key / agents.length), key % agents.length]);
}

/** The agents in a state's field `neighbours` or `neighbors`; undefined if it has none, or one that names no agent. */
function listNeighbours(state: Term): readonly string[] | undefined {
  const field = isRecord(state) ? (state["neighbours"] ?? state["neighbors"]) : undefined;
  return typeof field === "object" && field !== null ? findAgents(field) : undefined;
}

/**
 * The names anywhere in a value, so that a list, a set and a map of weights all work in either language. A value without names is
 * taken for a list of indexes.
 */
const findAgents = memoizeByObject((field: object): readonly string[] => {
  const [names, indexes]: [string[], number[]] = [[], []];
  for (const pending: unknown[] = [field]; pending.length > 0;) {
    const part = pending.pop();
    if (typeof part === "string" && /^agent_\d+$/.test(part)) names.push(part);
    else if (Number.isInteger(part)) indexes.push(part as number);
    else if (typeof part === "object" && part !== null)
      for (const [key, value] of Object.entries(part)) pending.push(key, key === "size" ? null : value);
  }
  return names.length > 0 ? names : indexes.map(agentName);
});

type Position = readonly [x: number, y: number];

function findPosition(fields: Fields | null): readonly Position[] {
  const { x, y } = fields ?? {};
  return typeof x === "number" && typeof y === "number" ? [[x, y]] : [];
}

/** The corners of the positions in one sample, and whether all are whole numbers. */
function summarize(all: readonly (Fields | null)[]): { corners: readonly Position[]; isWhole: boolean } {
  const positions = all.flatMap(findPosition);
  const [xs, ys] = [extentOf(positions.map(([x]) => x)), extentOf(positions.map(([, y]) => y))];
  const corners: readonly Position[] = [
    [xs[0], ys[0]],
    [xs[1], ys[1]],
  ];
  return {
    corners: positions.length === 0 ? [] : corners,
    isWhole: positions.flat().every(Number.isInteger),
  };
}

const summarizeSample = memoizeByObject(({ custom }: Run["samples"][number]) =>
  summarize(Object.values(ownAgentsIn(custom))),
);

function readSpace({ samples, world }: Run, { rows, past }: Team): MapSpace | null {
  const now = summarize(rows.map(({ fields }) => fields));
  if (now.corners.length === 0) return null;
  const first = summarize([...past.first.values()]);
  const all = [first, ...samples.map(summarizeSample), now];
  const corners = all.flatMap((one) => one.corners);
  const [x, y] = [extentOf(corners.map(([one]) => one)), extentOf(corners.map(([, one]) => one))];
  const side = Math.max(x[1] - x[0], y[1] - y[0]);
  if (side < BOARD_SIDE_MAX && all.every(({ isWhole }) => isWhole))
    return { x, y, isBoard: true, before: {}, starts: {} };
  // The bounds are round numbers, so they do not move with each agent that comes near one.
  const unit = 10 ** Math.floor(Math.log10(side / 5 || 1));
  const widen = ([low, high]: Position): Position => [
    Math.floor(low / unit) * unit,
    Math.ceil(high / unit) * unit,
  ];
  const earlier = samples.findLast(({ atUs }) => atUs <= world.nowUs - SECOND_US / 2);
  const locate = (states: readonly (readonly [string, Fields])[]): MapSpace["before"] =>
    Object.fromEntries(states.flatMap(([agent, fields]) => findPosition(fields).map((at) => [agent, at])));
  const sizeOf = ({ corners: [low = [0, 0], high = [0, 0]] }: typeof now): number =>
    Math.max(high[0] - low[0], high[1] - low[1]);
  const sizes = [sizeOf(now), sizeOf(first)];
  return {
    x: widen(x),
    y: widen(y),
    isBoard: false,
    before: locate(Object.entries(earlier === undefined ? {} : ownAgentsIn(earlier.custom))),
    starts: locate(Math.min(...sizes) < GATHERED_SHARE * Math.max(...sizes) ? [...past.first] : []),
  };
}
