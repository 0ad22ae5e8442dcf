/**
 * A cluster's history, read from the run's domain events: election attempts, terms, and when entries were first known to be
 * committed.
 *
 * It is stored per run, because views are recreated after every seek. Invariant: it holds nothing later than the time shown,
 * and nothing from another branch.
 */

import { numberOf } from "#analysis/narration/facts.ts";
import type { Run } from "#analysis/run/run.ts";
import type { Timeline } from "#analysis/timeline/timeline.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";

export interface Attempt {
  readonly term: number;
  readonly candidates: number[];
  startedUs: number;
  leader: number | null;
  electedUs: number | null;
  waitedUs: number | null;
  untilUs: number | null;
}

export interface PreVote {
  readonly node: number;
  readonly atUs: number;
  readonly term: number;
}

export interface Commit {
  readonly index: number;
  readonly atUs: number;
}

export interface History {
  attempts: Attempt[];
  preVotes: PreVote[];
  /** Ascending in both fields. */
  commits: Commit[];
  /** The number of domain events read so far, and the branch that they belong to. */
  read: number;
  branch: string;
}

const PRE_VOTES_MAX = 64;
const COMMITS_MAX = 8_000;
/** A pre-vote belongs to the election that its server starts within this time. */
const ROUND_US = 1_500_000;

const histories = new WeakMap<Run, History>();

export function historyOf(run: Run, timeline: Timeline | undefined): History {
  const branch = timeline?.branch.id ?? "";
  const known = histories.get(run);
  const isContinued = known !== undefined && known.branch === branch && known.read <= run.domain.count;
  const history = isContinued ? known : reread(known, run, timeline);
  histories.set(run, history);
  if (history.read < run.domain.count) {
    for (const event of run.domain.since(history.read)) take(history, event);
    history.read = run.domain.count;
  }
  return history;
}

/** Rebuilds the history from the retained events, and keeps the earlier history that belongs to this branch. */
function reread(known: History | undefined, run: Run, timeline: Timeline | undefined): History {
  const branch = timeline?.branch.id ?? "";
  const firstUs = run.domain.since(0)[0]?.atUs ?? Number.POSITIVE_INFINITY;
  const forksUs = (timeline?.branches ?? []).flatMap(({ parent, fork }) =>
    parent === undefined ? [] : [fork.nowUs],
  );
  const sharedUs = known?.branch === branch ? run.world.nowUs : Math.min(run.world.nowUs, ...forksUs);
  const isOld = (atUs: number) => atUs < firstUs && atUs <= sharedUs;
  return {
    attempts:
      known?.attempts.filter(({ startedUs, electedUs }) => isOld(electedUs ?? startedUs)) ??
      marked(timeline, firstUs, run.world.nowUs),
    preVotes: [],
    commits: known?.commits.filter(({ atUs }) => isOld(atUs)) ?? [],
    read: 0,
    branch,
  };
}

/** Recovers elections older than the retained events from the timeline's marks. */
function marked(timeline: Timeline | undefined, beforeUs: number, nowUs: number): Attempt[] {
  const attempts: Attempt[] = [];
  for (const { election, atUs } of timeline?.branch.marks ?? []) {
    if (election === undefined || atUs >= beforeUs || atUs > nowUs) continue;
    const { node: leader, term } = election;
    attempts.push({ ...fresh(term, atUs), leader, electedUs: atUs, candidates: [leader] });
  }
  return attempts;
}

function fresh(term: number, startedUs: number): Attempt {
  return { term, startedUs, candidates: [], leader: null, electedUs: null, waitedUs: null, untilUs: null };
}

function take(history: History, event: DomainEvent): void {
  if (!event.name.startsWith("raft.")) return;
  const { node, atUs } = event;
  switch (event.name) {
    case "raft.pre_vote_started":
      history.preVotes.push({ node, atUs, term: numberOf(event, "term") || 0 });
      if (history.preVotes.length > PRE_VOTES_MAX) history.preVotes.shift();
      return;
    case "raft.election_started":
      addCandidate(history, numberOf(event, "term") || 0, node, atUs);
      return;
    case "raft.leader_elected": {
      const attempt = addCandidate(history, numberOf(event, "term") || 0, node, atUs);
      for (const before of history.attempts) if (before.leader === node) before.untilUs ??= atUs;
      Object.assign(attempt, {
        leader: node,
        electedUs: atUs,
        waitedUs: numberOf(event, "waitedUs") || 0,
        untilUs: null,
      });
      return;
    }
    case "raft.stepped_down": {
      const led = history.attempts.findLast(({ leader }) => leader === node);
      if (led !== undefined) led.untilUs ??= atUs;
      return;
    }
    case "raft.committed":
      addCommit(history.commits, numberOf(event, "index") || 0, atUs);
  }
}

function addCandidate({ attempts, preVotes }: History, term: number, node: number, atUs: number): Attempt {
  const asked = preVotes.findLast((round) => round.node === node && atUs - round.atUs < ROUND_US);
  const known = attempts.find((attempt) => attempt.term === term);
  const attempt = known ?? fresh(term, asked?.atUs ?? atUs);
  if (known === undefined) {
    attempts.push(attempt);
    attempts.sort((a, b) => a.term - b.term);
  }
  if (!attempt.candidates.includes(node)) {
    attempt.candidates.push(node);
    attempt.startedUs = Math.min(attempt.startedUs, asked?.atUs ?? atUs);
  }
  return attempt;
}

function addCommit(commits: Commit[], index: number, atUs: number): void {
  if (index <= (commits.at(-1)?.index ?? 0)) return;
  commits.push({ index, atUs });
  if (commits.length > COMMITS_MAX) commits.splice(0, COMMITS_MAX / 2);
}

/** When an index was first known to be committed; null when that is not known. */
export function committedUsOf({ commits }: History, index: number): number | null {
  const first = commits[0];
  if (first === undefined || (index < first.index && first.index > 1 && commits.length >= COMMITS_MAX / 2))
    return null;
  let low = 0;
  let high = commits.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((commits[middle] as Commit).index >= index) high = middle;
    else low = middle + 1;
  }
  return commits[low]?.atUs ?? null;
}
