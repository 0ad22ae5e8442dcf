/** The state of the consensus server of a node: plain data. */

import { type Draft, mistake } from "#beam/base/index.ts";
import type { Context, Pid, Ref, Term } from "#beam/kernel/index.ts";
import type { RaftOptions } from "./raft-config.ts";
import type { RaftState } from "./raft-state.ts";
import type { Replicated } from "./replicated.ts";
import type { ClientRequest } from "./request.ts";
import type { StateMachine } from "./state-machine.ts";
import type { ServedRead, WaitingRead } from "./waiting-reads.ts";

/** Name of the module, and the name every consensus server is registered under on its node. */
export const CONSENSUS = "consensus";

/**
 * Start arguments: the module name of the state machine, the indexes of the nodes that vote, and any of the
 * protocol's times and limits (µs, entries) that should differ from the defaults.
 */
export type ConsensusArgs = { readonly machine: string } & Omit<RaftOptions, "id" | "defects">;

export type Subscriber = { readonly pid: Pid; readonly ref: Ref; readonly topics?: readonly Term[] };

export type ConsensusState = {
  /** Module name of the state machine. */
  readonly machine: string;
  readonly raft: RaftState;
  readonly replicated: Replicated;
  readonly requests: readonly ClientRequest[];
  /** The next time at which a request times out or is due for a retry. */
  readonly requestsDueUs: number;
  readonly reads: readonly WaitingRead[];
  readonly readsDueUs: number;
  /** The reads that were answered last, all in one event. */
  readonly served: readonly ServedRead[];
  readonly subscribers: readonly Subscriber[];
  /** The one running timer, and when it fires. */
  readonly timer: Ref | null;
  readonly timerDueUs: number;
};

/** A copy whose fields may be assigned while a message is handled; `draft.ts` says why it is written out. */
export function draftOfServer(server: ConsensusState): Draft<ConsensusState> {
  return {
    machine: server.machine,
    raft: server.raft,
    replicated: server.replicated,
    requests: server.requests,
    requestsDueUs: server.requestsDueUs,
    reads: server.reads,
    readsDueUs: server.readsDueUs,
    served: server.served,
    subscribers: server.subscribers,
    timer: server.timer,
    timerDueUs: server.timerDueUs,
  };
}

/** The state machine named in the start arguments. */
export function machineOf({ code }: Pick<Context, "code">, name: string): StateMachine<Term> {
  const module =
    code.get(name) ?? mistake(`no state machine "${name}": list its module in the scenario's code`);
  return (module.callbacks ??
    mistake(`module "${name}" is no state machine`)) as unknown as StateMachine<Term>;
}
