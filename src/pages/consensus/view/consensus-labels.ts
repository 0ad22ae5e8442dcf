/** What entries of the Raft log hold, in two to four words. */

import { formatCount, formatVariableValue } from "../../../analysis/figures/numbers.ts";
import { formatTerm, type Term } from "../../../engine/kernel/index.ts";
import type { Scenario } from "../../../engine/world/scenario.ts";
import type { EntryReading } from "../../../host/raft-log/reading.ts";

const TERM_LENGTH_MAX = 16;

/** By a command's kind, or the state machine that it is for. */
const TOPICS: ReadonlyMap<unknown, string> = new Map([
  ["declare", "New variables"],
  ["open", "Proposal"],
  ["vote", "Ballots"],
  ["conclude", "Verdict"],
  ["activate", "New value"],
  ["ack", "Agents confirm"],
  ["health", "Health reports"],
  ["agent_up", "Agents join"],
  ["agent_down", "Agents leave"],
  ["batch", "Agent updates"],
  ["placement", "Agent placement"],
  ["tuning_loop", "Trial data"],
  ["model_registry", "Model updates"],
]);

/** "batch size 16". */
export function subjectOf(
  changes: readonly { readonly variable: string; readonly value: Term }[],
  { variables }: Scenario,
): string {
  const [change] = changes;
  if (change === undefined || changes.length > 1) return `${changes.length} changes`;
  const { title = change.variable.replaceAll("_", " "), unit } =
    variables?.find(({ name }) => name === change.variable) ?? {};
  const value = formatVariableValue(change.value);
  return value.length > TERM_LENGTH_MAX ? title : [title, value, unit ?? []].flat().join(" ");
}

function topicOf({ kind, command }: EntryReading): string {
  if (kind !== "command") return kind === "noop" ? "New leader" : "Change members";
  const tag: unknown = Array.isArray(command)
    ? command[0]
    : (command as { readonly kind?: unknown } | null)?.kind;
  if (typeof tag !== "string") return formatTerm(command as Term, TERM_LENGTH_MAX);
  return (
    TOPICS.get(tag) ?? tag.charAt(0).toUpperCase() + tag.slice(1, 2 * TERM_LENGTH_MAX).replaceAll("_", " ")
  );
}

export function entryLabel(entry: EntryReading): string {
  const terms: readonly Term[] = Array.isArray(entry.command) ? entry.command.slice(0, 4) : [];
  const [verb, key, value, next] = terms.map((term) =>
    typeof term === "object" && term !== null ? "…" : formatTerm(term, TERM_LENGTH_MAX),
  );
  if (verb === "write") return value === undefined ? `Write ${key}` : `Write ${key} = ${value}`;
  if (verb === "cas") return `Swap ${key} to ${next}`;
  return verb === "read" ? `Read ${key}` : topicOf(entry);
}

/** Their topic if they share a known one, and otherwise their number. */
export function foldLabel(
  from: number,
  to: number,
  entryAt: (index: number) => EntryReading | undefined,
): string {
  const first = entryAt(from);
  if (first !== undefined && from === to) return entryLabel(first);
  const count = `${formatCount(to - from + 1)} ${from === 1 ? "earlier" : "more"}`;
  const topic = first && topicOf(first);
  if (topic === undefined || ![...TOPICS.values()].includes(topic)) return count;
  for (let index = from + 1; index <= to; index++) {
    const entry = entryAt(index);
    if (entry === undefined || topicOf(entry) !== topic) return count;
  }
  return topic;
}
