/**
 * PBFT's messages, and the tags that authenticate them.
 *
 * A tag is a digest of the signer's name and the content. It stands for a signature: it is unforgeable because no code,
 * the Byzantine behaviours included, signs in a name whose key it would not have.
 */

import { createLanes, lanesToHex } from "#beam/base/index.ts";
import { mixTerm, type Term } from "#beam/kernel/index.ts";
import type { Group } from "./group.ts";

type Signed<Body> = Body & { readonly group: string; readonly from: number; readonly tag: string };

/** A client has one request outstanding at a time, and its timestamps increase. */
export type ClientRequest = {
  readonly client: string;
  readonly timestamp: number;
  readonly operation: Term;
  readonly tag: string;
};

type Position = { readonly view: number; readonly sequence: number; readonly digest: string };

/** A null request is the no-op that fills a gap. */
export type PrePrepare = Signed<
  Position & { readonly kind: "pre-prepare"; readonly request: ClientRequest | null }
>;
export type Vote = Signed<Position & { readonly kind: "prepare" | "commit" }>;
export type Checkpoint = Signed<{
  readonly kind: "checkpoint";
  readonly sequence: number;
  readonly digest: string;
}>;

export type PreparedCertificate = { readonly proposal: PrePrepare; readonly prepares: readonly Vote[] };
export type CommitCertificate = Position & {
  readonly request: ClientRequest | null;
  readonly commits: readonly Vote[];
};

export type Outcome = {
  readonly client: string;
  readonly timestamp: number;
  readonly sequence: number;
  readonly result: Term;
};

/** The replicated state after executing `sequence`. */
export type Snapshot = {
  readonly sequence: number;
  /** A hash chain over the digests of everything executed. */
  readonly history: string;
  /** The last outcome of each client, so that a repeated request is answered but not executed again. */
  readonly outcomes: readonly Outcome[];
  readonly service: Term;
};

export type StableCheckpoint = { readonly snapshot: Snapshot; readonly proof: readonly Checkpoint[] };

export type ViewChange = Signed<{
  readonly kind: "view-change";
  readonly view: number;
  readonly stable: StableCheckpoint;
  readonly prepared: readonly PreparedCertificate[];
}>;

export type NewView = Signed<{
  readonly kind: "new-view";
  readonly view: number;
  readonly viewChanges: readonly ViewChange[];
  readonly proposals: readonly PrePrepare[];
}>;

/** Sent by a replica that has waited without progress; the others answer with what it lacks. */
export type Status = Signed<{
  readonly kind: "status";
  readonly view: number;
  readonly isChangingView: boolean;
  readonly executed: number;
  readonly lowWatermark: number;
}>;

export type StateTransfer = Signed<{
  readonly kind: "state-transfer";
  readonly stable: StableCheckpoint | null;
  readonly decided: readonly CommitCertificate[];
}>;

export type Forward = Signed<{ readonly kind: "forward"; readonly request: ClientRequest }>;
export type Reply = Signed<Outcome & { readonly kind: "reply" }>;

export type Message =
  PrePrepare | Vote | Checkpoint | ViewChange | NewView | Status | StateTransfer | Forward;

export function digestOf(term: Term): string {
  const lanes = createLanes();
  mixTerm(lanes, term);
  return lanesToHex(lanes);
}

export const NO_OP_DIGEST = digestOf(null);

type Content = { readonly [key: string]: Term };

export function tagOf(content: Content): string {
  return digestOf({ ...content, tag: "" });
}

/** Also signs a changed copy of a signed message. */
export function sign<const Body extends Content>(group: Group, from: number, body: Body): Signed<Body> {
  const content = { ...body, group: group.id, from };
  return { ...content, tag: tagOf(content) };
}

export function createRequest(client: string, timestamp: number, operation: Term): ClientRequest {
  const content = { client, timestamp, operation };
  return { ...content, tag: tagOf(content) };
}

export function isSamePosition(a: Position, b: Position): boolean {
  return a.digest === b.digest && a.view === b.view && a.sequence === b.sequence;
}
