/**
 * Raft servers driven by hand: the pure core, an outbox per server, and a network that is a list of messages. Nothing happens
 * unless a command says so, and time passes only for the server that is told to tick.
 *
 * What a server writes is durable at once; its messages wait in its outbox until they are put on the network.
 */

import {
  createRaft,
  type Durable,
  type Envelope,
  type RaftInput,
  type RaftOptions,
  type RaftState,
  type ReadyRead,
  type Snapshot,
  step,
} from "#foundation/consensus/index.ts";

/** One tick of a script in µs: a heartbeat is one, the shortest election timeout three. */
const TICK_US = 100_000;
const ELECTION_TICKS = 3;

export interface ScriptServer {
  readonly id: number;
  state: RaftState;
  clockUs: number;
  outbox: Envelope[];
  isUp: boolean;
  /** Reads by read index that may be answered. */
  reads: readonly ReadyRead[];
}

/** The initial configuration of new servers, as if restored from a snapshot at `index`. */
export interface Beginning {
  readonly voters: readonly number[];
  readonly learners: readonly number[];
  readonly index: number;
  readonly options: Partial<RaftOptions>;
}

export class ScriptCluster {
  readonly servers = new Map<number, ScriptServer>();
  /** Messages under way, oldest first. */
  network: Envelope[] = [];

  add(beginning: Beginning): void {
    const id = this.servers.size + 1;
    const { voters, learners, index, options } = beginning;
    const term = index > 0 ? 1 : 0;
    const configuration = { voters, outgoing: [], learners };
    const snapshot: Snapshot = { index, term, configuration, configurationIndex: 0, data: "" };
    const log = { baseIndex: index, baseTerm: term, length: 0, chunks: [] };
    const state = createRaft({ id, members: [id], ...TIMES, ...options });
    this.servers.set(id, { id, state, clockUs: TICK_US, outbox: [], isUp: true, reads: [] });
    this.restart(id, { term: 0, votedFor: null, log, snapshot }, index);
  }

  /** Starts a server from its disk. `lostIndex` is how far its log had been durable, if entries have been lost. */
  restart(id: number, durable: Durable, commitIndex: number, lostIndex = 0): void {
    const server = this.servers.get(id) as ScriptServer;
    server.isUp = true;
    this.give(id, { kind: "restart", durable, commitIndex, lostIndex });
  }

  /** Steps a server with one input. `settings` apply to this step only. */
  give(id: number, input: RaftInput, settings: Partial<RaftOptions> = {}): void {
    const server = this.servers.get(id);
    if (server === undefined || !server.isUp) return;
    server.clockUs++;
    const { state: before, clockUs: nowUs } = server;
    const { config } = before;
    const { state, effects } = step({ ...before, config: { ...config, ...settings } }, input, {
      nowUs,
      random: 0,
    });
    server.state = { ...state, config };
    server.outbox.push(...effects.messages);
    server.reads = [...server.reads, ...effects.ready];
  }

  tick(id: number, ticks: number): void {
    const server = this.servers.get(id);
    for (let i = 0; server !== undefined && i < ticks; i++) {
      server.clockUs += TICK_US;
      this.give(id, { kind: "tick" });
    }
  }

  /** Puts what a server has to send on the network; true when there was something. */
  send(id: number): boolean {
    const server = this.servers.get(id);
    if (server === undefined || server.outbox.length === 0) return false;
    this.network.push(...server.outbox);
    server.outbox = [];
    return true;
  }

  /** Delivers what is on its way to a server, or loses it; true when there was something. */
  deliver(id: number, isLost: boolean, isMeant: (envelope: Envelope) => boolean = () => true): boolean {
    const arriving = this.network.filter((envelope) => envelope.to === id && isMeant(envelope));
    this.network = this.network.filter((envelope) => !arriving.includes(envelope));
    if (!isLost) for (const { message } of arriving) this.give(id, { kind: "message", message });
    return arriving.length > 0;
  }

  /** Lets these servers send and receive, in the order of their numbers, until nothing is left for them to do. */
  stabilize(ids: readonly number[]): void {
    let isBusy = true;
    while (isBusy) {
      const sent = ids.filter((id) => this.send(id));
      const received = ids.filter((id) => this.deliver(id, false));
      isBusy = sent.length > 0 || received.length > 0;
    }
  }
}

const TIMES = {
  heartbeatUs: TICK_US,
  electionTimeoutMinUs: ELECTION_TICKS * TICK_US,
  electionTimeoutMaxUs: 2 * ELECTION_TICKS * TICK_US - 1,
  keptEntries: 1_000_000,
  clockDriftMaxPpm: 0,
} as const;
