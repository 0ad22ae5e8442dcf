/** A replica's state, and the effects of one step. */

import type { Draft } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import { type Group, logSize, membersOf, primaryOf } from "./group.ts";
import {
  type Checkpoint,
  type ClientRequest,
  type CommitCertificate,
  type Message,
  type NewView,
  NO_OP_DIGEST,
  type PrePrepare,
  type PreparedCertificate,
  type Reply,
  type Snapshot,
  type StableCheckpoint,
  type ViewChange,
  type Vote,
} from "./messages.ts";

/** What a replica knows about one sequence number. */
export type Slot = {
  readonly proposal: PrePrepare | null;
  /** One vote per sender, that of its highest view. Votes may arrive before the proposal or the new view. */
  readonly prepares: readonly Vote[];
  readonly commits: readonly Vote[];
  /** From the highest view in which this replica prepared. */
  readonly prepared: PreparedCertificate | null;
  readonly decided: CommitCertificate | null;
};

export type Replica = {
  readonly group: Group;
  readonly self: number;
  readonly view: number;
  /** It has asked for `view`, and has not yet seen the new-view message. */
  readonly isChangingView: boolean;
  /** The view in which a request was last executed. The timeout doubles with each view after it. */
  readonly productiveView: number;
  /** As primary: the last sequence number given out. */
  readonly assigned: number;
  /** Requests that are not executed yet, oldest first. */
  readonly pending: readonly ClientRequest[];
  /** Index 0 is the sequence number after the low watermark. */
  readonly log: readonly (Slot | null)[];
  readonly current: Snapshot;
  /** Its sequence number is the low watermark. */
  readonly stable: StableCheckpoint;
  /** Own checkpoints that are not stable yet, and everybody's votes for such. */
  readonly snapshots: readonly Snapshot[];
  readonly checkpoints: readonly Checkpoint[];
  /** The latest of each sender. */
  readonly viewChanges: readonly ViewChange[];
  readonly newView: NewView | null;
  /** What each running timer waits for. A timer that fires with another key is stale. */
  readonly viewTimer: string | null;
  readonly retransmitTimer: string | null;
  /** Messages that failed verification. */
  readonly rejected: number;
  /** Checkpoints installed from other replicas. */
  readonly stateTransfers: number;
};

export type Outgoing = { readonly to: readonly number[]; readonly message: Message };

export type Timer =
  | { readonly kind: "view" | "retransmit"; readonly key: string }
  | { readonly kind: "release"; readonly messages: readonly Outgoing[]; readonly replies: readonly Reply[] };

export type Input =
  | { readonly kind: "request"; readonly request: Term }
  | { readonly kind: "message"; readonly message: Term }
  | { readonly kind: "timer"; readonly timer: Timer }
  /** The state was read back after a crash, and its timers are gone. */
  | { readonly kind: "restart" };

export type Execution = {
  readonly sequence: number;
  readonly view: number;
  readonly digest: string;
  /** Null for a no-op, and for a request that had been executed before. */
  readonly request: ClientRequest | null;
  readonly result: Term;
};

/** The deterministic service that is replicated. */
export type Service = (state: Term, operation: Term) => { readonly state: Term; readonly result: Term };

export interface Step {
  readonly state: Replica;
  readonly messages: readonly Outgoing[];
  readonly replies: readonly Reply[];
  /** Timers are never cancelled: give each back as an input when it is due. */
  readonly timers: readonly { readonly afterUs: number; readonly timer: Timer }[];
  readonly executed: readonly Execution[];
}

/** A step under construction. */
export interface Turn extends Step {
  readonly state: Draft<Replica>;
  readonly messages: Outgoing[];
  readonly replies: Reply[];
  readonly timers: Step["timers"][number][];
  readonly executed: Execution[];
}

export function createReplica(group: Group, self: number, service: Term = null): Replica {
  const current = { sequence: 0, history: NO_OP_DIGEST, outcomes: [], service };
  return {
    group,
    self,
    view: 0,
    isChangingView: false,
    productiveView: 0,
    assigned: 0,
    pending: [],
    log: Array.from({ length: logSize(group) }, () => null),
    current,
    stable: { snapshot: current, proof: [] },
    snapshots: [],
    checkpoints: [],
    viewChanges: [],
    newView: null,
    viewTimer: null,
    retransmitTimer: null,
    rejected: 0,
    stateTransfers: 0,
  };
}

export function beginTurn(state: Replica): Turn {
  return { state: { ...state }, messages: [], replies: [], timers: [], executed: [] };
}

export function lowWatermark(state: Replica): number {
  return state.stable.snapshot.sequence;
}

export function isPrimary(state: Replica): boolean {
  return primaryOf(state.group, state.view) === state.self;
}

const EMPTY_SLOT: Slot = { proposal: null, prepares: [], commits: [], prepared: null, decided: null };

/** Undefined outside the watermarks. */
export function slotAt(state: Replica, sequence: number): Slot | undefined {
  const slot = state.log[sequence - lowWatermark(state) - 1];
  return slot === null ? EMPTY_SLOT : slot;
}

export function putSlot(state: Draft<Replica>, sequence: number, slot: Slot): void {
  const log = [...state.log];
  log[sequence - lowWatermark(state) - 1] = slot;
  state.log = log;
}

export function broadcast({ state, messages }: Turn, message: Message): void {
  const to = membersOf(state.group).filter((replica) => replica !== state.self);
  if (to.length > 0) messages.push({ to, message });
}

/** `known` with `message` in place of its sender's message from a lower view; `known` itself if it is nothing new. */
export function withLatest<M extends Vote | ViewChange>(known: readonly M[], message: M): readonly M[] {
  const earlier = known.find(({ from }) => from === message.from);
  if (earlier === undefined) return [...known, message];
  return earlier.view >= message.view ? known : known.map((one) => (one === earlier ? message : one));
}

export function wasExecuted({ outcomes }: Snapshot, request: ClientRequest): boolean {
  return outcomes.some(
    ({ client, timestamp }) => client === request.client && timestamp >= request.timestamp,
  );
}
