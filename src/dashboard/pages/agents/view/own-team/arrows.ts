/**
 * The recent messages of a user's agents that are drawn as arrows. A busy team gets a sample.
 *
 * Invariant: a message of the sample appears when it is sent, and stays for about a second, so the picture does not flicker.
 */

import { nodeName } from "#beam/base/index.ts";
import type { World } from "#beam/world/world.ts";
import { type AgentMessage, messageText, readRecentMessages } from "#mabeam/platform/index.ts";
import type { OwnArrow, OwnRow } from "./assigns.ts";

/** Time is divided into periods of this length, and the sample has the first message of each. */
const PERIOD_US = 300_000;
const PERIODS_SHOWN = 4;
const LOST_SHOWN_US = 2_000_000;
const [ALL_SHOWN_MAX, LOST_SHOWN_MAX] = [12, 3];
const [MAP_SHOWN_US, MAP_LOST_SHOWN_US] = [500_000, 1_000_000];
/** The links of a team of over 100 are so short that many arrows would hide the agents. */
const [MAP_ARROWS_MAX, CROWD_ARROWS_MAX] = [60, 20];

export function copyId(agent: string, node: string): string {
  return `${agent}@${node}`;
}

/** A message as its kind of agent formats it, with long fractions rounded to four significant digits. */
export function shortText(...given: Parameters<typeof messageText>): string {
  return messageText(...given).replace(/\d+\.\d{7,}/g, (digits) =>
    String(Number(Number(digits).toPrecision(4))),
  );
}

const periodOf = (atUs: number): number => Math.floor(atUs / PERIOD_US);

function firstOfEachPeriod(messages: readonly AgentMessage[]): readonly AgentMessage[] {
  return messages.filter(({ sentUs }, at) => periodOf(sentUs) !== periodOf(messages[at - 1]?.sentUs ?? -1));
}

/** Returns a function that gives the ids of a message's two rows. An old copy has the messages of its own node. */
export function createEndFinder(
  rows: readonly OwnRow[],
): (message: AgentMessage) => Pick<OwnArrow, "from" | "to"> {
  const ids = new Set(rows.map(({ id }) => id));
  const rowOf = (agent: string | null, node: number | null): string => {
    const copy = copyId(agent ?? "", nodeName(node ?? 0));
    return node !== null && ids.has(copy) ? copy : (agent ?? "");
  };
  return ({ from, fromNode, to, toNode }) => ({ from: rowOf(from, fromNode), to: rowOf(to, toNode) });
}

/** The arrows of the map: the newest message of each pair of rows in the last half second, and recent lost ones. */
export function readMapArrows(world: World, rows: readonly OwnRow[], selected?: string): readonly OwnArrow[] {
  const findEnds = createEndFinder(rows);
  const recent = readRecentMessages(world, world.nowUs, MAP_LOST_SHOWN_US)
    .filter(({ from, to }) => from !== null && from !== to)
    .filter(({ sentUs, state }) => state === "lost" || world.nowUs - sentUs < MAP_SHOWN_US)
    .map((message) => ({ ...findEnds(message), message }));
  const newest = [...new Map(recent.map((one) => [`${one.from} ${one.to}`, one])).values()];
  const isOwn = ({ from, to }: (typeof newest)[number]): boolean => from === selected || to === selected;
  return [...newest.filter((one) => !isOwn(one)), ...newest.filter(isOwn)]
    .slice(-(rows.length > 100 ? CROWD_ARROWS_MAX : MAP_ARROWS_MAX))
    .map(({ from, to, message }) => ({
      from,
      to,
      text: shortText(world.nodes, message),
      isLost: message.state === "lost",
    }));
}

/** The arrows to draw: the selected row's messages first, then lost messages, then the others from old to new. */
export function readArrows(world: World, rows: readonly OwnRow[], selected?: string): readonly OwnArrow[] {
  const endsOf = createEndFinder(rows);
  const all = readRecentMessages(world, world.nowUs, LOST_SHOWN_US).filter(
    ({ from, to }) => from !== null && from !== to,
  );
  const recent = all.filter(({ sentUs }) => periodOf(world.nowUs) - periodOf(sentUs) < PERIODS_SHOWN);
  const shown = new Set([
    recent.findLast((one) => endsOf(one).from === selected),
    recent.findLast((one) => endsOf(one).to === selected),
    ...firstOfEachPeriod(all.filter(({ state }) => state === "lost")).slice(-LOST_SHOWN_MAX),
    ...(recent.length <= ALL_SHOWN_MAX ? recent : firstOfEachPeriod(recent)),
  ]);
  return [...shown]
    .filter((one) => one !== undefined)
    .map((one) => ({ ...endsOf(one), text: shortText(world.nodes, one), isLost: one.state === "lost" }));
}
