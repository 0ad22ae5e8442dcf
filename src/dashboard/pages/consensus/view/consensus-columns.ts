/**
 * Folds the leader's log into a few columns. Proposals and elections know their own indexes, so their columns stay when
 * the entries have been compacted.
 */

import { formatCount, formatVariableValue } from "#analysis/figures/numbers.ts";
import type { Election } from "#analysis/run/elections.ts";
import { nodeName } from "#beam/base/index.ts";
import { formatTerm, type Term } from "#beam/kernel/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { type Proposal, parseCommand } from "#mabeam/variables/index.ts";
import type { Context } from "#worker/views/raft-log/context.ts";
import type { EntryReading } from "#worker/views/raft-log/reading.ts";
import type { LogColumn } from "./consensus-assigns.ts";

/** Of committed entries. What is required is shown in any case, and the rest while it fits. */
const COLUMNS_MAX = 10;

type Landmark = Pick<LogColumn, "from" | "to" | "label" | "proposal">;

const VERBS: Readonly<Partial<Record<Proposal["state"], string>>> = {
  accepted: "Accept",
  rejected: "Reject",
  expired: "Time out",
  withdrawn: "Withdraw",
  stale: "Drop",
  rolled_back: "Roll back",
};

const single = (index: number, label: string, proposal: string | null = null): Landmark => ({
  from: index,
  to: index,
  label,
  proposal,
});

/** The term of an entry of the leader's log, also of a compacted one. */
export function termAt({ reference, run }: Context, index: number): number | undefined {
  if (reference === undefined || index > reference.baseIndex) return reference?.entryAt(index)?.term;
  return run.elections.findLast(({ firstIndex }) => firstIndex <= index)?.term;
}

function stepsOf({ id, changes, transitions, isForced }: Proposal, scenario: Scenario): readonly Landmark[] {
  const asked = changes.map(({ variable, value, proposedValue = value }) => ({
    variable,
    value: proposedValue,
  }));
  const opened = transitions[0]?.index ?? 0;
  const hasVote = !isForced && transitions[1]?.index !== opened;
  return [
    single(opened, `${hasVote ? "Propose" : "Set"} ${subjectOf(asked, scenario)}`, id),
    ...transitions.flatMap(({ state, index }) =>
      index > opened && state in VERBS
        ? single(index, `${VERBS[state]} ${subjectOf(changes, scenario)}`, id)
        : [],
    ),
  ];
}

/** The landmarks in order, with the entries between them folded. A fold also ends before each of `breaks`. */
function rangesOf(
  landmarks: readonly Landmark[],
  breaks: readonly number[],
  last: number,
): readonly Landmark[] {
  const edges = [1, ...breaks, ...landmarks.flatMap(({ from, to }) => [from, to + 1])];
  const starts = [...new Set(edges)].filter((index) => index >= 1 && index <= last).sort((a, b) => a - b);
  return starts.map((from, place) => ({
    ...(landmarks.find((one) => one.from === from) ?? single(from, "")),
    to: (starts[place + 1] ?? last + 1) - 1,
  }));
}

/** For a log without proposals, newest first. Neighbours with the same label share a column. */
function newestEntries({ reference, committed }: Context): readonly Landmark[] {
  const found: Landmark[] = [];
  for (let index = committed; found.length <= COLUMNS_MAX; index--) {
    const entry = reference?.entryAt(index);
    if (entry === undefined) break;
    const label = entryLabel(entry);
    const same = found.at(-1)?.label === label ? found.pop() : undefined;
    found.push({ ...(same ?? single(index, label)), from: index });
  }
  return found;
}

/** The user's newest proposal among the leader's uncommitted entries. The variables' state machine has not seen it yet. */
export function findWaitingProposal({ reference, committed, run }: Context): Landmark | undefined {
  for (let index = reference?.lastIndex ?? 0; index > committed; index--) {
    const parsed = parseCommand(reference?.entryAt(index)?.command as Term);
    if (!parsed.ok) continue;
    const commands = parsed.value.kind === "batch" ? parsed.value.commands.map(parseCommand) : [parsed];
    for (const command of commands.flatMap((one) => (one.ok ? one.value : [])))
      if (command.kind === "open" && command.proposer === "person")
        return single(index, `Propose ${subjectOf(command.changes, run.world.scenario)}`, command.id);
  }
  return undefined;
}

interface Focus {
  readonly waiting: Landmark | undefined;
  readonly proposals: readonly Proposal[];
  readonly followed: Proposal | undefined;
  /** Indexes at which a column must begin. */
  readonly breaks: readonly number[];
}

function landmarksOf(context: Context, { proposals, followed, waiting, breaks }: Focus): readonly Landmark[] {
  const { run, committed } = context;
  const { scenario } = run.world;
  const leads = ({ firstIndex, leader }: Election): Landmark =>
    single(firstIndex, `${nodeName(leader)} leads`);
  const elections = run.elections
    .filter(({ firstIndex, term }) => termAt(context, firstIndex) === term)
    .map(leads);
  const optional = [
    ...elections
      .filter(({ from }) => from > 1)
      .slice(-2)
      .reverse()
      .map((one) => [one]),
    ...proposals
      .slice(-COLUMNS_MAX)
      .reverse()
      .map((one) => stepsOf(one, scenario)),
    ...(proposals.length === 0 ? newestEntries(context).map((one) => [one]) : []),
  ];
  const chosen = [
    ...(waiting ? [waiting] : []),
    ...(followed ? stepsOf(followed, scenario) : []),
    ...elections.filter(({ from }) => breaks.includes(from)),
  ];
  for (const more of optional) {
    // Room is kept for the next entry, so that no landmark appears only to give way to it.
    if (rangesOf([...chosen, ...more], breaks, committed + 1).length > COLUMNS_MAX) break;
    chosen.push(...more);
  }
  return chosen;
}

export function columnsOf(context: Context, focus: Focus): readonly LogColumn[] {
  const { reference, committed } = context;
  const entryAt = reference?.entryAt ?? (() => undefined);
  const { votes = [], transitions = [] } = focus.followed ?? {};
  const ballots = votes
    .map(({ index }) => index)
    .filter((index) => index < (transitions[1]?.index ?? committed + 1));
  const breaks = [...focus.breaks, ...ballots.slice(0, 1)];
  const last = Math.max(committed, reference?.lastIndex ?? 0);
  return rangesOf(landmarksOf(context, { ...focus, breaks }), [...breaks, committed + 1], last).map(
    (range) => {
      const { from, to } = range;
      const hasBallots = ballots.some((index) => from <= index && index <= to);
      const term = termAt(context, from);
      return {
        ...range,
        label: range.label || (hasBallots ? "Ballots" : foldLabel(from, to, entryAt)),
        term: term === termAt(context, to) ? (term ?? null) : null,
        isFolded: range.label === "" && !hasBallots,
        isCommitted: to <= committed,
      };
    },
  );
}

// What entries of the Raft log hold, in two to four words.

const TERM_LENGTH_MAX = 16;

/** By a command's kind, or the state machine that it is for. */
const CATEGORIES: ReadonlyMap<unknown, string> = new Map([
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
function subjectOf(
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

function categoryOf({ kind, command }: EntryReading): string {
  if (kind !== "command") return kind === "noop" ? "New leader" : "Change members";
  const tag: unknown = Array.isArray(command)
    ? command[0]
    : (command as { readonly kind?: unknown } | null)?.kind;
  if (typeof tag !== "string") return formatTerm(command as Term, TERM_LENGTH_MAX);
  return (
    CATEGORIES.get(tag) ??
    tag.charAt(0).toUpperCase() + tag.slice(1, 2 * TERM_LENGTH_MAX).replaceAll("_", " ")
  );
}

function entryLabel(entry: EntryReading): string {
  const terms: readonly Term[] = Array.isArray(entry.command) ? entry.command.slice(0, 4) : [];
  const [verb, key, value, next] = terms.map((term) =>
    typeof term === "object" && term !== null ? "…" : formatTerm(term, TERM_LENGTH_MAX),
  );
  if (verb === "write") return value === undefined ? `Write ${key}` : `Write ${key} = ${value}`;
  if (verb === "cas") return `Swap ${key} to ${next}`;
  return verb === "read" ? `Read ${key}` : categoryOf(entry);
}

/** Their category if they share a known one, and otherwise their number. */
function foldLabel(from: number, to: number, entryAt: (index: number) => EntryReading | undefined): string {
  const first = entryAt(from);
  if (first !== undefined && from === to) return entryLabel(first);
  const count = `${formatCount(to - from + 1)} ${from === 1 ? "earlier" : "more"}`;
  const category = first && categoryOf(first);
  if (category === undefined || ![...CATEGORIES.values()].includes(category)) return count;
  for (let index = from + 1; index <= to; index++) {
    const entry = entryAt(index);
    if (entry === undefined || categoryOf(entry) !== category) return count;
  }
  return category;
}
