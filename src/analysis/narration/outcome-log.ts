/**
 * The outcome for the replicated log: which nodes have caught up, how far a write has got, and which entries were
 * overwritten.
 */

import { nodeName } from "../../engine/base/index.ts";
import { isTagged } from "../../engine/kernel/index.ts";
import type { DomainEvent } from "../../engine/world/domain-log.ts";
import { clusterNodes } from "../../engine/world/scenario.ts";
import type { World } from "../../engine/world/world.ts";
import {
  consensusStateOf,
  entryAt,
  readConfiguration,
  readEntryTerm,
  readLeader,
  readQuorum,
  readServer,
} from "../../platform/foundation/consensus/index.ts";
import type { InputNote } from "../run/input-note.ts";
import { numberOf, spanText } from "./facts.ts";
import { majorityText } from "./outcome-majority.ts";
import { final, type OutcomeText, sayNodes, waiting } from "./outcome-text.ts";
import type { Say } from "./say-outcome.ts";

/** After nodes or links recover: whether every live server has committed at least what any server had at that time. */
export function caughtUp(
  world: World,
  note: InputNote,
  events: readonly DomainEvent[],
  say: Say,
): OutcomeText {
  const { committed } = note;
  if (readQuorum(world) === undefined) return final(majorityText(world, say), "bad");
  const leader = readLeader(world.nodes);
  if (leader === undefined) return waiting(say("no_leader_yet", {}));
  const configuration = readConfiguration(world.nodes);
  const members = [configuration?.voters, configuration?.outgoing, configuration?.learners].flatMap(
    (group) => group ?? [],
  );
  const up = world.nodes.filter(({ up, paused, index }) => up && !paused && members.includes(index));
  const missing = up.filter((node) => (readServer(node)?.commitIndex ?? -1) < committed);
  if (missing.length > 0) return waiting(say("catching_up", { nodes: sayNodes(missing, say) }));
  const replaced = replacedText(world, note, say);
  // Other nodes may still be down.
  const tone = up.length === new Set(members).size ? "good" : "neutral";
  const reached = note.behind.flatMap((node) => {
    const event = events.find(
      (one) => one.name === "raft.committed" && one.node === node && numberOf(one, "index") >= committed,
    );
    return event === undefined ? [] : [event.atUs];
  });
  if (reached.length === 0) return final(`${say("nothing_missed", { count: up.length })}${replaced}`, tone);
  const after = spanText(Math.max(...reached) - note.record.atUs);
  return final(`${say("caught_up", { count: up.length, after, index: committed })}${replaced}`, tone);
}

/** Describes the entries that some servers held when the input took effect and a leader has overwritten; "" if none. */
export function replacedText(world: World, note: InputNote, say: Say): string {
  const leader = readLeader(world.nodes);
  if (leader === undefined) return "";
  const replaced = note.open.filter(({ index, term, nodes }) => {
    const now = nodes.flatMap((id) => {
      const node = world.nodes[id];
      return node === undefined || readServer(node) === undefined ? [] : [readEntryTerm(node, index)];
    });
    return now.length > 0 && now.every((other) => other !== undefined && other !== term);
  });
  const [widest] = replaced.sort((a, b) => b.nodes.length - a.nodes.length);
  if (widest === undefined) return "";
  const node = nodeName(leader.node);
  const isOnMost = widest.nodes.length * 2 > clusterNodes(world).length;
  if (replaced.length > 1 && !isOnMost) return ` ${say("replaced_many", { entries: replaced.length, node })}`;
  const { index, term, nodes } = widest;
  return ` ${say("replaced", { index, term, count: nodes.length, all: clusterNodes(world).length, node })}`;
}

/** The outcome of a user's write to a log that holds only writes; undefined if no server's log has it. */
export function written(
  world: World,
  { record: { atUs, action }, lastIndex }: InputNote,
  events: readonly DomainEvent[],
  say: Say,
): OutcomeText | undefined {
  if (action.kind !== "propose") return undefined;
  const value = String(action.value);
  const found = world.nodes.flatMap((node) => writeOn(node, lastIndex, value) ?? []);
  const [first] = found;
  if (first === undefined) return undefined;
  const { index, term } = first;
  const holders = world.nodes.filter((node) => readEntryTerm(node, index) === term);
  const committed = events.find(
    (event) =>
      event.name === "raft.committed" &&
      numberOf(event, "index") >= index &&
      holders.some((node) => node.index === event.node),
  );
  if (committed !== undefined)
    return final(say("written", { value, index, after: spanText(committed.atUs - atUs) }), "good");
  const where = { nodes: sayNodes(holders, say), count: holders.length, all: world.nodes.length };
  return waiting(say("write_open", { value, index, ...where }));
}

function writeOn(node: World["nodes"][number], after: number, value: string) {
  const server = readServer(node);
  const log = server === undefined ? undefined : consensusStateOf(server.process)?.raft.durable.log;
  for (let index = after + 1; log !== undefined; index++) {
    const entry = entryAt(log, index);
    if (entry === undefined) return undefined;
    const command = entry.kind === "command" ? entry.command : undefined;
    if (isTagged(command, "write") && String(command[1]) === value) return entry;
  }
  return undefined;
}
