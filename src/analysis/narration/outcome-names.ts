/** The outcome of healing a cluster without a replicated log: how registry name conflicts were resolved. */

import type { DomainEvent } from "../../engine/world/domain-log.ts";
import type { InputNote } from "../run/input-note.ts";
import { textOf } from "./facts.ts";
import { final, type OutcomeText } from "./outcome-text.ts";
import type { Say } from "./say-outcome.ts";

export function reunited({ record }: InputNote, events: readonly DomainEvent[], say: Say): OutcomeText {
  const { kind, target: node } = record.action;
  const isNode = kind === "restart_node" || kind === "resume_node";
  const back = isNode ? say("node_back", { node }) : say("links_back", {});
  const names = events
    .filter((event) => event.name === "registry.name_lost")
    .map((event) => textOf(event, "key"));
  const [first] = names;
  if (first === undefined) return final(back);
  const told =
    names.length === 1 ? say("name_twice", { name: first }) : say("names_twice", { count: names.length });
  return final(`${back} ${told}`, "warning");
}
