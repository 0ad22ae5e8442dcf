/**
 * The service that the agents replicate under PBFT: the tally of the ballots that the coordinator hands them. With safeguards
 * each replica verifies the ballots first, and the Raft log takes a verdict only with f + 1 replies that vouch for it.
 */

import type { Context, Term } from "#beam/kernel/index.ts";
import {
  createGroup,
  digestOf,
  type Group,
  isReply,
  quorumSize,
  type Service,
  toleratedFaults,
} from "../pbft/index.ts";
import type { ConcludeCommand, Proposal } from "../variables/index.ts";
import { type Entry, entryOf, subjectOf, type TaggedEntry, tagOf } from "./ballot-tags.ts";
import { SKIPS_BALLOT_TAGS } from "./bugs.ts";
import type { Ballot, Values } from "./messages.ts";
import type { Conclusion } from "./session.ts";

type Votes = readonly Pick<Ballot, "agent" | "decision">[];
type Operation = { readonly electors: number; readonly votes: Votes };

/** Short enough for a few view changes within a voting deadline. */
const VIEW_TIMEOUT_US = 500_000;
const REFUSED = "refused: ";

/** One replica for each elector, in their order. */
export function groupOf(id: string, { electorate }: Proposal): Group {
  return createGroup({ id, size: electorate.length, viewTimeoutUs: VIEW_TIMEOUT_US });
}

export function acceptsIn(votes: Votes): number {
  return votes.filter(({ decision }) => decision === "accept").length;
}

export function verdictByQuorum({ electors, votes }: Operation): Conclusion["verdict"] {
  return acceptsIn(votes) >= quorumSize(electors) ? "accepted" : "rejected";
}

/** Whether the missing ballots could not change the verdict. */
export function isConclusive({ electors, votes }: Operation): boolean {
  const [quorum, accepts] = [quorumSize(electors), acceptsIn(votes)];
  return accepts >= quorum || votes.length - accepts > electors - quorum;
}

/** Takes the coordinator's word for the ballots. */
export const TRUSTING_TALLY: Service = (_state, operation) => {
  const verdict = verdictByQuorum(operation as Operation);
  return { state: verdict, result: verdict };
};

/** What a replica reports about verified ballots. It fits no other verdict, proposal, values or ballots. */
export function endorsementOf(verdict: string, subject: string, entries: readonly Entry[]): string {
  return `${verdict} ${digestOf([subject, entries.map(({ agent, decision, detail }) => [agent, decision, detail])])}`;
}

/** The reason, if a replica's result is a refusal. */
export function refusalIn(result: Term): string | undefined {
  return typeof result === "string" && result.startsWith(REFUSED) ? result.slice(REFUSED.length) : undefined;
}

export function verifyingTally(ctx: Pick<Context, "hasDefect">, proposal: Proposal): Service {
  return (_state, operation) => {
    const { votes } = operation as { readonly votes: readonly TaggedEntry[] };
    const subject = subjectOf(proposal);
    const problem = problemWithEntries(ctx, proposal, subject, votes);
    const verdict = verdictByQuorum({ electors: proposal.electorate.length, votes });
    const result = problem === undefined ? endorsementOf(verdict, subject, votes) : `${REFUSED}${problem}`;
    return { state: result, result };
  };
}

function problemWithEntries(
  ctx: Pick<Context, "hasDefect">,
  { electorate }: Proposal,
  subject: string,
  entries: readonly TaggedEntry[],
): string | undefined {
  const electors = new Set(electorate.map(({ agent }) => agent));
  const seen = new Set<string>();
  for (const entry of entries) {
    const { agent, tag } = entry;
    if (!electors.has(agent)) return `${agent} is not an elector`;
    if (tag !== tagOf(subject, entry) && !ctx.hasDefect(SKIPS_BALLOT_TAGS))
      return `the authenticator on the ballot of ${agent} is invalid`;
    if (seen.has(agent)) return `the ballot of ${agent} is listed twice`;
    seen.add(agent);
  }
  // Up to f agents may be silent, so only a coordinator that withholds more ballots can be told from an honest one.
  const { size } = electors;
  return isConclusive({ electors: size, votes: entries }) || entries.length >= size - toleratedFaults(size)
    ? undefined
    : "too many ballots are missing";
}

/** Why the Raft log must not take this conclusion. Its certificate may be any term. */
export function whyUncertified(proposal: Proposal, command: ConcludeCommand): string | undefined {
  const { certificate } = (command.result ?? {}) as { readonly certificate?: Term };
  const replies: readonly Term[] = Array.isArray(certificate) ? certificate : [];
  const group = groupOf(String((replies[0] as { readonly group?: Term } | undefined)?.group), proposal);
  const subject = subjectOf(proposal, command.values as Values);
  const due = endorsementOf(command.verdict, subject, command.votes.map(entryOf));
  const vouching = new Set(
    replies.flatMap((reply) => (isReply(group, reply) && reply.result === due ? [reply.from] : [])),
  );
  const needed = group.tolerated + 1;
  return vouching.size >= needed
    ? undefined
    : `${vouching.size} replicas vouch for the verdict, and it takes ${needed}`;
}
