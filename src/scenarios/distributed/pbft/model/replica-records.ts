/** What a replica's server measures beside the protocol: the messages that it has sent and received. */

import { type Message, type Outgoing, type Replica, slotAt } from "../../../../platform/mabeam/pbft/index.ts";
import type { Receipt } from "./receipts.ts";
import { describeOperation } from "./registry.ts";

/** Pre-prepare, prepare and commit messages sent for the newest sequence numbers. */
export type SentCounts = readonly (readonly [sequence: number, messages: number])[];

const SEQUENCES_KEPT = 24;

export function withSent(counts: SentCounts, messages: readonly Outgoing[]): SentCounts {
  let next = counts;
  for (const { to, message } of messages) {
    if (message.kind !== "pre-prepare" && message.kind !== "prepare" && message.kind !== "commit") continue;
    const before = next.find(([sequence]) => sequence === message.sequence);
    const others = next.filter((one) => one !== before).slice(1 - SEQUENCES_KEPT);
    next = [...others, [message.sequence, (before?.[1] ?? 0) + to.length]];
  }
  return next;
}

type Content = Pick<Receipt, "view" | "sequence" | "subject" | "votes">;

/** Undefined for the kinds that are not drawn. `replica` has handled the message. */
export function contentOf(replica: Replica, message: Message): Content | undefined {
  switch (message.kind) {
    case "pre-prepare": {
      const { view, sequence, request } = message;
      return { view, sequence, subject: describeOperation(request?.operation), votes: 0 };
    }
    case "prepare":
    case "commit": {
      const { kind, view, sequence, digest } = message;
      return {
        view,
        sequence,
        subject: `digest ${digest.slice(0, 6)}`,
        votes: matchingVotes(replica, kind, sequence, view),
      };
    }
    case "view-change": {
      const votes = replica.viewChanges.filter(({ view }) => view === message.view).length;
      return {
        view: message.view,
        sequence: 0,
        subject: `${message.prepared.length} prepared certificates`,
        votes,
      };
    }
    case "new-view":
      return {
        view: message.view,
        sequence: 0,
        subject: `${message.proposals.length} proposals`,
        votes: message.viewChanges.length,
      };
    case "state-transfer":
      return {
        view: 0,
        sequence: message.decided[0]?.sequence ?? 0,
        subject: `${message.decided.length} commit certificates`,
        votes: 0,
      };
    default:
      return undefined;
  }
}

/** The pre-prepare counts as the primary's prepare. */
function matchingVotes(replica: Replica, kind: "prepare" | "commit", sequence: number, view: number): number {
  const slot = slotAt(replica, sequence);
  if (slot?.proposal?.view !== view) return 0;
  const { digest } = slot.proposal;
  const votes = kind === "prepare" ? slot.prepares : slot.commits;
  return (
    votes.filter((vote) => vote.view === view && vote.digest === digest).length + (kind === "prepare" ? 1 : 0)
  );
}
