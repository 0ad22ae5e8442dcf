/**
 * Folds the leader's log into a few columns. Proposals and elections know their own indexes, so their columns stay when
 * the entries have been compacted.
 */

import type { Election } from "../../../analysis/run/elections.ts";
import { nodeName } from "../../../engine/base/index.ts";
import type { Scenario } from "../../../engine/world/scenario.ts";
import type { Context } from "../../../host/raft-log/context.ts";
import type { Proposal } from "../../../platform/mabeam/variables/index.ts";
import type { LogColumn } from "./consensus-assigns.ts";
import { entryLabel, foldLabel, subjectOf } from "./consensus-labels.ts";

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

interface Focus {
  readonly proposals: readonly Proposal[];
  readonly followed: Proposal | undefined;
  /** Indexes at which a column must begin. */
  readonly breaks: readonly number[];
}

function landmarksOf(context: Context, { proposals, followed, breaks }: Focus): readonly Landmark[] {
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
