/** What a lost node or a partition has meant for the agents, or the jobs, that a distributed supervisor places. */

import { type DomainEvent, isNamed } from "../../engine/world/domain-log.ts";
import type { World } from "../../engine/world/world.ts";
import type { InputNote } from "../run/input-note.ts";
import { numberOf, textOf } from "./facts.ts";
import { sayNodes } from "./outcome-text.ts";
import type { Say } from "./say-outcome.ts";

/** Sentences with a leading space; "" where nothing has moved or stopped. */
export function placementText(
  world: World,
  note: InputNote,
  events: readonly DomainEvent[],
  say: Say,
): string {
  const lost = new Set(
    events.flatMap((event) => (event.name === "placement.node_lost" ? numberOf(event, "member") : [])),
  );
  const moved = new Map<string, number>();
  for (const event of events.filter(isNamed("placement.copy_started"))) {
    const from = note.placed.get(textOf(event, "id"));
    if (lost.has(from ?? -1) && !lost.has(event.node)) moved.set(textOf(event, "id"), event.node);
  }
  const stopped = [...note.placed].filter(([id, node]) => {
    const home = world.nodes[node ?? -1];
    return home !== undefined && (!home.up || home.paused) && !moved.has(id);
  });
  const stale = [...moved.keys()].filter((id) => {
    const old = world.nodes[note.placed.get(id) ?? -1];
    return old?.up === true && old.names.has(id);
  });
  const nodes = sayNodes(
    [...new Set(moved.values())].sort((a, b) => a - b),
    say,
  );
  return [
    moved.size === 0 ? "" : ` ${say("moved", { who: subjectOf([...moved.keys()], say), nodes })}`,
    stale.length === 0 ? "" : ` ${say("fenced", {})}`,
    stopped.length === 0
      ? ""
      : ` ${say("halted", {
          who: subjectOf(
            stopped.map(([id]) => id),
            say,
          ),
        })}`,
  ].join("");
}

function subjectOf(ids: readonly string[], say: Say): string {
  if (ids.length === 1) return String(ids[0]);
  return say(ids.every((id) => id.startsWith("agent")) ? "agents" : "jobs", { count: ids.length });
}
