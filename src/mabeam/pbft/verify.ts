/** Checks that need no replica state: tags, membership, digests and certificates. */

import type { Term } from "#beam/kernel/index.ts";
import { type Group, logSize, primaryOf } from "./group.ts";
import {
  type ClientRequest,
  type CommitCertificate,
  digestOf,
  isSamePosition,
  type Message,
  type NewView,
  type PreparedCertificate,
  type Reply,
  type StableCheckpoint,
  tagOf,
  type ViewChange,
} from "./messages.ts";
import { planNewView } from "./new-view-plan.ts";

/** A broadcast gives all replicas the same immutable object, so it is verified once instead of n times. */
const verified = new WeakMap<object, Group>();

function verifiesAlike(a: Group, b: Group): boolean {
  return (
    a.id === b.id &&
    a.size === b.size &&
    a.quorum === b.quorum &&
    a.checksTags === b.checksTags &&
    a.trustsProposals === b.trustsProposals &&
    a.checkpointInterval === b.checkpointInterval
  );
}

function isRecord(term: Term): term is { readonly [key: string]: Term } {
  return typeof term === "object" && term !== null && "tag" in term;
}

export function isValidRequest(group: Group, term: Term): term is ClientRequest {
  if (!isRecord(term)) return false;
  const { client, timestamp, tag } = term;
  if (typeof client !== "string" || typeof timestamp !== "number") return false;
  return !group.checksTags || tag === tagOf(term);
}

/** Accepts any term. */
export function isValid(group: Group, term: Term): term is Message | Reply {
  if (!isRecord(term)) return false;
  const known = verified.get(term);
  if (known !== undefined && verifiesAlike(known, group)) return true;
  const { group: id, from, tag } = term;
  const isMember = typeof from === "number" && Number.isInteger(from) && from >= 0 && from < group.size;
  if (id !== group.id || !isMember || (group.checksTags && tag !== tagOf(term))) return false;
  if (!hasValidContent(group, term as Message | Reply)) return false;
  verified.set(term, group);
  return true;
}

function hasValidContent(group: Group, message: Message | Reply): boolean {
  switch (message.kind) {
    case "pre-prepare":
      return message.from === primaryOf(group, message.view) && matchesRequest(group, message);
    case "prepare":
      return message.from !== primaryOf(group, message.view);
    case "view-change":
      return isValidViewChange(group, message);
    case "new-view":
      return isValidNewView(group, message);
    case "state-transfer":
      return (
        (message.stable === null || isStable(group, message.stable)) &&
        message.decided.every((certificate) => isCommitted(group, certificate))
      );
    case "forward":
      return isValidRequest(group, message.request);
    default:
      return ["commit", "checkpoint", "status", "reply"].includes(message.kind);
  }
}

function matchesRequest(
  group: Group,
  { request, digest }: Pick<CommitCertificate, "request" | "digest">,
): boolean {
  const isAuthentic = request === null || group.trustsProposals === true || isValidRequest(group, request);
  return isAuthentic && digest === digestOf(request);
}

/** Counts senders, not messages: a replica that repeats itself is still one replica. */
function countSenders<M extends Message>(
  group: Group,
  messages: readonly M[],
  fits: (message: M) => boolean,
): number {
  const allFit = messages.every((message) => isValid(group, message) && fits(message));
  return allFit ? new Set(messages.map(({ from }) => from)).size : -1;
}

function isStable(group: Group, { snapshot, proof }: StableCheckpoint): boolean {
  // Nobody ever installs the initial state, so it needs no proof.
  if (snapshot.sequence === 0) return true;
  const digest = digestOf(snapshot);
  return (
    countSenders(group, proof, (vote) => vote.kind === "checkpoint" && vote.digest === digest) >= group.quorum
  );
}

function isPrepared(group: Group, { proposal, prepares }: PreparedCertificate): boolean {
  if (!isValid(group, proposal) || proposal.kind !== "pre-prepare") return false;
  const backups = countSenders(
    group,
    prepares,
    (vote) => vote.kind === "prepare" && isSamePosition(vote, proposal),
  );
  return backups >= group.quorum - 1;
}

function isCommitted(group: Group, certificate: CommitCertificate): boolean {
  const senders = countSenders(
    group,
    certificate.commits,
    (vote) => vote.kind === "commit" && isSamePosition(vote, certificate),
  );
  return senders >= group.quorum && matchesRequest(group, certificate);
}

function isValidViewChange(group: Group, { view, stable, prepared }: ViewChange): boolean {
  const high = stable.snapshot.sequence + logSize(group);
  return (
    isStable(group, stable) &&
    prepared.every(
      (one) => isPrepared(group, one) && one.proposal.view < view && one.proposal.sequence <= high,
    )
  );
}

function isValidNewView(group: Group, { from, view, viewChanges, proposals }: NewView): boolean {
  const senders = countSenders(group, viewChanges, (one) => one.kind === "view-change" && one.view === view);
  if (from !== primaryOf(group, view) || senders < group.quorum) return false;
  const { stable, requests } = planNewView(viewChanges);
  return (
    proposals.length === requests.length &&
    proposals.every((proposal, index) => {
      const expected = {
        view,
        sequence: stable.snapshot.sequence + index + 1,
        digest: digestOf(requests[index]),
      };
      return (
        isValid(group, proposal) && proposal.kind === "pre-prepare" && isSamePosition(proposal, expected)
      );
    })
  );
}
