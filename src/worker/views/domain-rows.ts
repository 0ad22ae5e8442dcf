/** Domain events and inputs as rows of sentences. */

import { describeInput } from "#analysis/narration/action-descriptions.ts";
import type { Level } from "#analysis/narration/level.ts";
import { tellEvent } from "#analysis/narration/narrate.ts";
import { type VariableNames, variableNames } from "#analysis/narration/variable-wording.ts";
import { eventIdText } from "#analysis/narration/why.ts";
import { isScripted } from "#analysis/run/input-note.ts";
import type { Run } from "#analysis/run/run.ts";
import { nodeName } from "#beam/base/index.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import type { Action } from "#beam/world/input.ts";
import type { EventRow } from "../assigns/events.ts";
import { namesOf } from "./names.ts";

/** The category of an event, by the first part of its name. Any other part is its own category. */
const CATEGORIES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    Supervision: ["otp"],
    Proposals: ["variables", "protocol", "coordination"],
    Agents: ["agent", "roster", "comms"],
    ExUnit: ["exunit"],
    Placement: ["placement"],
    Membership: ["membership", "detector"],
    Health: ["health", "alerts"],
    Services: ["service", "config", "registry", "event_store", "telemetry", "circuit", "hot_call"],
  }).flatMap(([category, parts]) => parts.map((part) => [part, category])),
);

export function categoryOf({ name }: DomainEvent): string {
  const [part = ""] = name.split(".");
  return CATEGORIES.get(part) ?? `${part.charAt(0).toUpperCase()}${part.slice(1).replaceAll("_", " ")}`;
}

const NO_PARTIES = { actor: null, peer: null, cause: null };

export function domainRow(run: Run, event: DomainEvent, level: Level, names?: VariableNames): EventRow {
  const { node, seq, atUs } = event;
  const text = tellEvent(
    event,
    namesOf(run).nameOf,
    level,
    names ? { world: run.world, variableNames: names } : run.world,
  );
  return {
    id: eventIdText(node, seq),
    atUs,
    node: nodeName(node),
    kind: categoryOf(event),
    text,
    ...NO_PARTIES,
  };
}

/** One drag gives an input for each link that it cuts or heals; they are told as one. */
export function inputRow(run: Run, number: number): EventRow | undefined {
  const { inputs, actions, scenario } = run.world;
  const input = inputs[number - 1];
  if (input === undefined) return undefined;
  const { kind } = input.action;
  const isLink = kind === "cut_link" || kind === "heal_link";
  const links = isLink
    ? inputs.filter(({ atUs, action }) => atUs === input.atUs && action.kind === kind)
    : [];
  const action: Action =
    links.length > 1
      ? {
          kind: kind === "cut_link" ? "cut_links" : "heal_links",
          target: "network",
          links: links.map((one) => one.action.target),
        }
      : input.action;
  const who = isScripted(run.world, { number }) ? "script" : "you";
  const note = run.notes.findLast((one) => one.number === number);
  const processName = (target: string): string =>
    note?.processLabel === undefined ? target : `${note.processLabel} (${/n\d+/.exec(note.pid ?? "")?.[0]})`;
  const text = `${describeInput(action, actions, { who, processName, names: variableNames(scenario) })}.`;
  return { id: `input ${number}`, atUs: input.atUs, node: "", kind: "Actions", text, ...NO_PARTIES };
}
