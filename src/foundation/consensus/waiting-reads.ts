/**
 * Pending reads of local clients. Each waits for a read index from the leader, then for this server to apply up to it. Reads
 * write nothing, so they are simply retried.
 */

import type { Context, Term } from "#beam/kernel/index.ts";
import { cast } from "#beam/otp/index.ts";
import type { ReadBy, ReadyRead } from "./reading.ts";
import { answer, type Client, sweepDueUs } from "./request.ts";
import { CONSENSUS, type ConsensusState } from "./server-state.ts";

export type WaitingRead = {
  /** Unique on this node; never reused. */
  readonly id: number;
  readonly client: Client;
  readonly isLeased: boolean;
  readonly deadlineUs: number;
  /** When a leader was last asked; null: never. */
  readonly handedUs: number | null;
  /** The read index and how it was confirmed; null until the leader has answered. */
  readonly granted: { readonly index: number; readonly by: ReadBy } | null;
};

/** A read as it was answered, for observers. */
export type ServedRead = {
  readonly id: number;
  /** The applied index of the state that was returned. */
  readonly index: number;
  readonly by: ReadBy;
};

/** The read that a client asks for with `["read", by, timeoutUs, …]`. */
export function waitingRead(ctx: Context, request: readonly Term[], client: Client): WaitingRead {
  const [, by, timeoutUs] = request as readonly [Term, ReadBy, number];
  const deadlineUs = ctx.now() + timeoutUs;
  return {
    id: ctx.makeRef().serial,
    client,
    isLeased: by === "lease",
    deadlineUs,
    handedUs: null,
    granted: null,
  };
}

/**
 * The earliest time at which a read times out or is due for a retry. A granted read only waits for entries and is never retried;
 * a retry timer for it would fire endlessly at one instant.
 */
export function readsDueUs(reads: readonly WaitingRead[], retryUs: number): number {
  const asking = reads.filter(({ granted }) => granted === null);
  const granted = reads.filter((read) => read.granted !== null);
  return Math.min(sweepDueUs(asking, retryUs), sweepDueUs(granted, Number.POSITIVE_INFINITY));
}

/** On the leader, sends each confirmed read index to the server that requested it. */
export function passOn(ctx: Context, server: ConsensusState, ready: readonly ReadyRead[]): ConsensusState {
  if (ready.length === 0) return server;
  const own = ready.filter(({ from }) => from === ctx.node);
  for (const read of ready) {
    if (read.from !== ctx.node) cast(ctx, { name: CONSENSUS, node: read.from }, ["ready", read]);
  }
  return own.length === 0 ? server : granted(server, own);
}

/** Records the read indexes. Those of reads that are no longer pending are ignored. */
export function granted(server: ConsensusState, ready: readonly ReadyRead[]): ConsensusState {
  const reads = server.reads.map((read) => {
    const found = ready.find(({ id }) => id === read.id);
    return found === undefined ? read : { ...read, granted: { index: found.index, by: found.by } };
  });
  return { ...server, reads };
}

/** Answers the reads that this server has applied enough for. */
export function served(ctx: Context, server: ConsensusState): ConsensusState {
  if (server.reads.length === 0) return server;
  const { index, machineState: state } = server.replicated;
  const done: ServedRead[] = [];
  for (const { id, client, granted: said } of server.reads) {
    if (said === null || said.index > index) continue;
    answer(ctx, client, ["ok", { index, state, by: said.by }]);
    done.push({ id, index, by: said.by });
  }
  if (done.length === 0) return server;
  const reads = server.reads.filter(({ id }) => !done.some((read) => read.id === id));
  return { ...server, reads, served: done };
}
