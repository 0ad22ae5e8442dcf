/** The leader of each term, and the votes of one election. */

import type { Run } from "#analysis/run/run.ts";
import { nodeName } from "#beam/base/index.ts";
import { EVENT_KIND } from "#beam/kernel/index.ts";
import type {
  ConsensusBallot,
  ConsensusElection,
  ConsensusRound,
  ConsensusTerm,
} from "../../assigns/raft-log.ts";
import type { Context } from "./context.ts";
import type { Attempt, PreVote } from "./history.ts";
import { votersOf } from "./messages.ts";
import { raftMessageIn } from "./reading.ts";

/** How long to wait for late replies after an election is decided. */
const SETTLE_US = 250_000;

/** Caches a finished election, so that it is read from the traces only once. */
export interface SettledElection {
  settled: { readonly key: string; readonly election: ConsensusElection } | null;
}

export function termsOf(context: Context): ConsensusTerm[] {
  const shown = context.history.attempts;
  return shown.map((attempt, i) => {
    const { term, leader, candidates, electedUs, waitedUs } = attempt;
    const next = shown.find((later, place) => place > i && later.leader !== null);
    return {
      term,
      leader: leader === null ? null : nodeName(leader),
      candidates: candidates.map(nodeName),
      electedUs,
      untilUs: leader === null ? null : endOf(context, attempt, next),
      waitedUs,
    };
  });
}

/** A leadership ends when the leader steps down or stops, and at the latest when its successor is elected. */
function endOf({ run, lanes }: Context, attempt: Attempt, next: Attempt | undefined): number | null {
  const { leader, term, electedUs, untilUs } = attempt;
  const lane = leader === null ? undefined : lanes[leader];
  if (lane?.raft?.role.kind === "leader" && lane.term === term && !lane.node.paused) return null;
  // A leader outlasts a pause that ends before its successor's election.
  const stopped = run.faults.find(({ effect, nodes, fromUs, toUs, input }) => {
    if (fromUs <= (electedUs ?? 0) || !nodes.includes(lane?.node.name ?? "")) return false;
    const isOfServer = run.notes.some(({ number, isLeaderProcess }) => number === input && isLeaderProcess);
    if (effect === "kill") return isOfServer;
    return (
      (effect === "pause" || (effect === "hang" && isOfServer)) &&
      (toUs ?? Infinity) >= (next?.startedUs ?? Infinity)
    );
  });
  const down = run.world.outages.items.find(
    ({ node, peer, atUs }) => node === leader && peer === null && atUs > (electedUs ?? 0),
  );
  const ends = [untilUs, stopped?.fromUs, down?.atUs, next?.electedUs];
  const known = ends.filter((us) => typeof us === "number");
  return known.length === 0 ? null : Math.max(electedUs ?? 0, Math.min(...known));
}

/** The election of `term`, or the newest if there was none in that term. */
export function readElection(
  memory: SettledElection,
  { run, history, lanes, situation }: Context,
  term: number,
): ConsensusElection | null {
  const asked = history.attempts.find((one) => one.term === term);
  const attempt = asked ?? history.attempts.at(-1);
  const preVote = history.preVotes.at(-1);
  const voters = votersOf(situation.configuration);
  const isOver = attempt === undefined || attempt.leader !== null;
  const isAsking = lanes[preVote?.node ?? -1]?.raft?.role.kind === "pre_candidate";
  // A pre-vote is shown only while there is no leader, because on the minority side of a partition pre-votes never stop.
  if (asked === undefined && preVote !== undefined && isAsking && isOver && situation.leader === null)
    return preElectionOf(run, preVote, voters);
  if (attempt === undefined) return null;
  const key = `${history.branch} ${attempt.term} ${attempt.electedUs}`;
  if (memory.settled?.key === key) return memory.settled.election;
  const election = electionOf(
    run,
    attempt,
    voters,
    history.attempts.find((one) => one.term > attempt.term)?.startedUs,
  );
  if (attempt.electedUs !== null && run.world.nowUs > attempt.electedUs + SETTLE_US)
    memory.settled = { key, election };
  return election;
}

// Reconstructs vote requests, replies and their reasons from the messages in the nodes' traces.
//
// A rejection carries no reason, but only a few are possible: a later term, a vote already given in this term, or a more
// up-to-date log. A server that has recently heard from a leader does not reply at all.

interface Said {
  readonly node: number;
  readonly atUs: number;
  readonly isSent: boolean;
  readonly peer: number;
  readonly isLost: boolean;
  readonly message: Readonly<Record<string, unknown>>;
}

interface Asked {
  readonly candidate: number;
  readonly kind: "pre_vote" | "vote";
  readonly term: number;
  readonly atUs: number;
}

const ROUNDS_MAX = 6;
/** Replies are looked for up to this long after the election was decided. */
const AFTER_US = 200_000;
const VOTE_KINDS = ["pre_vote", "request_vote", "vote_reply"];

/** Reconstructs an election from its messages. `voters` are the servers whose votes count, and `nextUs` is the start of the next one. */
function electionOf(
  run: Run,
  attempt: Attempt,
  voters: readonly number[],
  nextUs?: number,
): ConsensusElection {
  const endUs = attempt.electedUs ?? nextUs ?? run.world.nowUs;
  const said = saidBetween(run, attempt.startedUs, endUs + AFTER_US);
  const rounds = roundsIn(said).filter(
    ({ term, kind, candidate }) =>
      term === attempt.term && (kind === "vote" || attempt.candidates.includes(candidate)),
  );
  const winner = attempt.leader === null ? null : nodeName(attempt.leader);
  return {
    term: attempt.term,
    startedUs: attempt.startedUs,
    winner,
    title: titleOf(attempt, nextUs !== undefined),
    rounds: rounds.slice(-ROUNDS_MAX).map((asked) => roundOf(run, asked, said, voters)),
  };
}

/** Reconstructs a pre-vote that has not led to an election. */
function preElectionOf(run: Run, preVote: PreVote, voters: readonly number[]): ConsensusElection {
  const said = saidBetween(run, preVote.atUs, run.world.nowUs);
  const term = preVote.term + 1;
  const rounds = roundsIn(said).filter(
    (asked) => asked.candidate === preVote.node && asked.kind === "pre_vote",
  );
  return {
    term,
    startedUs: preVote.atUs,
    winner: null,
    title: `${nodeName(preVote.node)} is running a PreVote for term ${term}, which has not started yet`,
    rounds: rounds.slice(-1).map((asked) => roundOf(run, asked, said, voters)),
  };
}

function titleOf({ term, leader, candidates }: Attempt, isOver: boolean): string {
  const names = candidates.map(nodeName).join(" and ");
  if (leader !== null) return `${nodeName(leader)} won term ${term}`;
  return candidates.length > 1
    ? `${names} split the vote in term ${term}`
    : `${names} ${isOver ? "did not win" : "is a candidate in"} term ${term}`;
}

function saidBetween(run: Run, fromUs: number, untilUs: number): Said[] {
  const said: Said[] = [];
  for (const { index: node, trace } of run.world.nodes) {
    for (let seq = firstAt(trace, fromUs); seq <= trace.seq; seq++) {
      const record = trace.read(seq);
      if (record === undefined || record.timeUs < fromUs) continue;
      if (record.timeUs > untilUs) break;
      const found = raftMessageIn(record);
      if (found === undefined || !VOTE_KINDS.includes(String(found.message["kind"]))) continue;
      const isLost = record.kind === EVENT_KIND.net_lost;
      said.push({ node, atUs: record.timeUs, peer: record.peerNode, isLost, ...found });
    }
  }
  return said.sort((a, b) => a.atUs - b.atUs || a.node - b.node);
}

interface Trace {
  readonly seq: number;
  oldest(): number;
  read(seq: number): { readonly timeUs: number } | undefined;
}

/** The first record at or after a time, among those that are held. */
function firstAt(trace: Trace, atUs: number): number {
  let low = trace.oldest();
  let high = trace.seq + 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    const record = trace.read(middle);
    if (record === undefined || record.timeUs < atUs) low = middle + 1;
    else high = middle;
  }
  return low;
}

function roundsIn(said: readonly Said[]): Asked[] {
  const rounds: Asked[] = [];
  for (const { node, atUs, isSent, message } of said) {
    if (!isSent || message["kind"] === "vote_reply") continue;
    const kind = message["kind"] === "pre_vote" ? "pre_vote" : "vote";
    const term = Number(message["term"]);
    const isKnown = rounds.some(
      (round) =>
        round.candidate === node && round.kind === kind && round.term === term && atUs - round.atUs < 1_000,
    );
    if (!isKnown) rounds.push({ candidate: node, kind, term, atUs });
  }
  return rounds;
}

function roundOf(run: Run, asked: Asked, said: readonly Said[], voters: readonly number[]): ConsensusRound {
  const { candidate, kind, term, atUs } = asked;
  return {
    candidate: nodeName(candidate),
    kind,
    term,
    atUs,
    ballots: voters.map((voter) =>
      voter === candidate
        ? { from: nodeName(voter), answer: "granted", why: "its own vote" }
        : ballotOf(run, asked, said, voter),
    ),
  };
}

function ballotOf(run: Run, asked: Asked, said: readonly Said[], voter: number): ConsensusBallot {
  const from = nodeName(voter);
  const isPreVote = asked.kind === "pre_vote";
  const later = said.filter(({ atUs }) => atUs >= asked.atUs);
  const reply = later.find(
    ({ node, peer, isSent, message }) =>
      node === voter &&
      isSent &&
      peer === asked.candidate &&
      message["kind"] === "vote_reply" &&
      message["isPreVote"] === isPreVote,
  );
  if (reply === undefined) return { from, answer: "none", why: silence(run, asked, later, voter) };
  const hasArrived = later.some(
    ({ node, isSent, message }) => node === asked.candidate && !isSent && isSame(message, reply.message),
  );
  const onItsWay = hasArrived ? "" : reply.isLost ? "; the reply was lost" : "; the reply is in flight";
  if (reply.message["granted"] === true)
    return {
      from,
      answer: "granted",
      why: `the log of ${nodeName(asked.candidate)} is at least as up to date${onItsWay}`,
    };
  return { from, answer: "refused", why: `${refusal(asked, reply, said)}${onItsWay}` };
}

/** Compares by fields, because a message that has crossed to another worker is a copy. */
function isSame(a: Said["message"], b: Said["message"]): boolean {
  return ["kind", "from", "term", "isPreVote", "granted"].every((field) => a[field] === b[field]);
}

function refusal(asked: Asked, { node, atUs, message }: Said, said: readonly Said[]): string {
  const term = Number(message["term"]);
  if (term > asked.term || (asked.kind === "pre_vote" && term === asked.term))
    return `it is already in term ${term}`;
  const before = said.filter(
    (one) => one.node === node && one.isSent && one.atUs <= atUs && one.message !== message,
  );
  const isOfTerm = (one: Said) => Number(one.message["term"]) === asked.term;
  if (before.some((one) => one.message["kind"] === "request_vote" && isOfTerm(one)))
    return `it is also a candidate in term ${asked.term}`;
  const given = before.find(
    (one) =>
      one.message["kind"] === "vote_reply" &&
      one.message["granted"] === true &&
      one.message["isPreVote"] === false &&
      isOfTerm(one),
  );
  if (given !== undefined) return `it already voted for ${nodeName(given.peer)} in term ${asked.term}`;
  return `its log is more up to date than that of ${nodeName(asked.candidate)}`;
}

function silence(run: Run, asked: Asked, later: readonly Said[], voter: number): string {
  const { nodes, network } = run.world;
  const wanted = asked.kind === "pre_vote" ? "pre_vote" : "request_vote";
  const isQuestion = ({ message }: Said) =>
    message["kind"] === wanted && Number(message["term"]) === asked.term;
  const isHeard = later.some(
    (one) => one.node === voter && !one.isSent && one.peer === asked.candidate && isQuestion(one),
  );
  if (isHeard) return "it recently heard from a leader and ignores the request";
  if (run.world.nowUs - asked.atUs > AFTER_US) return explainMissedRequest(run, asked, voter);
  const node = nodes[voter];
  if (node?.up !== true) return "it is down";
  if (network.isCut(asked.candidate, voter)) return "the link is cut";
  if (node.paused) return "it is paused";
  return "no reply yet";
}

/** A voter's present state says nothing about an earlier election, so this reads only what was recorded then. */
function explainMissedRequest({ faults }: Run, { atUs, candidate }: Asked, voter: number): string {
  for (const { effect, nodes, links, fromUs, toUs } of faults) {
    if (fromUs > atUs || (toUs ?? atUs) < atUs) continue;
    const [hasVoter, hasCandidate] = [voter, candidate].map((node) => nodes.includes(nodeName(node)));
    if (effect === "partition" && hasVoter !== hasCandidate) return "the link was cut";
    const isTheirLink = (ends: readonly string[]): boolean =>
      ends.includes(nodeName(voter)) && ends.includes(nodeName(candidate));
    if (effect === "cut" && links.some(isTheirLink)) return "the link was cut";
    if (effect === "crash" && hasVoter) return "it was down";
    if (effect === "pause" && hasVoter) return "it was paused";
  }
  return "the request did not reach it in time";
}
