/**
 * The machine on which a test runs. It stands in for `epmd` and the operating system: it names nodes, starts and stops them, and
 * carries the standard I/O between a peer and its controller. `ErlangDistribution` connects them.
 *
 * Invariants
 * - Only the world's first node runs from the start. A name keeps its node, so the pid of a stopped node still tells its name.
 * - A run does not depend on how many nodes are left unused, so one that runs out of them can be repeated in a larger world.
 */

import type { Lanes } from "#beam/base/index.ts";
import {
  mixSignal,
  mixTerm,
  NODE_NAMES,
  type Node,
  type Pid,
  type RemoteSignal,
  SIGNAL,
  type Term,
} from "#beam/kernel/index.ts";
import { takeDown } from "#beam/world/connections.ts";
import type { Distribution } from "#beam/world/distribution.ts";
import type { LinkModel } from "#beam/world/network.ts";
import type { World } from "#beam/world/world.ts";
import { NO_NAME } from "../runtime/node-names.ts";
import { ErlangDistribution } from "./erlang-distribution.ts";
import { hasName, tellSubscribers } from "./net-kernel.ts";
import { nodeAt } from "./stream.ts";

export const LOOPBACK: LinkModel = {
  latencyUs: { kind: "uniform", low: 20, high: 100 },
  minUs: 20,
  lossPpm: 0,
};
const CRASH_NOTICE_US = 1_000;

export const NAMED_EVENT = "elixir.node_named";

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents {
    [NAMED_EVENT]: { readonly name: string };
  }
}

/** Those with a reference are answered with `{ref, result}`. */
type Request =
  | readonly [kind: "name", ref: Term, name: string]
  | readonly [kind: "boot", ref: Term, name: string]
  | readonly [kind: "names", ref: Term, unused: null]
  | readonly [kind: "send", to: Pid, message: Term]
  | readonly [kind: "halt", status: Term];

/** A running peer, and the process that has started it and gets `{:exit_status, status}`. */
type Port = { readonly node: number; readonly owner: Pid; readonly status: Term };

interface State {
  readonly requests: readonly RemoteSignal[];
  readonly ports: readonly Port[];
  /** Including one for which the world had no room. */
  readonly peers: number;
}

export class Localhost implements Distribution {
  private readonly world: World;
  private readonly connections: ErlangDistribution;
  private state: State = { requests: [], ports: [], peers: 0 };

  constructor(world: World) {
    this.world = world;
    this.connections = new ErlangDistribution(world, {
      join: "manual",
      preventsOverlap: true,
      crashNoticeUs: CRASH_NOTICE_US,
    });
  }

  get changedUs(): number {
    return this.connections.changedUs;
  }

  get isSettled(): boolean {
    return this.world.controls.nextUs === Number.POSITIVE_INFINITY;
  }

  /** How many nodes the run has needed besides the first. */
  get peers(): number {
    return this.state.peers;
  }

  start(): void {
    this.world.bootNode(nodeAt(this.world, 0), 0);
  }

  transmit(from: number, to: number, signal: RemoteSignal): void {
    const node = nodeAt(this.world, from);
    if (node.halting) return;
    if (from === to) this.accept(node, signal);
    else this.connections.transmit(from, to, signal);
  }

  update(inputSeq: number): void {
    const { requests } = this.state;
    this.state = { ...this.state, requests: [] };
    for (const port of this.state.ports) this.closeIfEnded(port);
    for (const signal of requests) this.serve(signal);
    this.connections.update(inputSeq);
  }

  mix(lanes: Lanes): void {
    const { requests, ports, peers } = this.state;
    for (const signal of requests) mixSignal(lanes, signal);
    mixTerm(lanes, [ports, peers]);
    this.connections.mix(lanes);
  }

  snapshot(): unknown {
    return [this.state, this.connections.snapshot()];
  }

  restore(snapshot: unknown): void {
    const [state, connections] = snapshot as [State, unknown];
    this.state = state;
    this.connections.restore(connections);
  }

  /** A node halts at once. Other requests touch other nodes, so they wait until the sender's event is over. */
  private accept(node: Node, signal: RemoteSignal): void {
    const { state, world } = this;
    const [kind, status] = signal.body as Request;
    if (kind === "halt") {
      node.halting = true;
      this.state = {
        ...state,
        ports: state.ports.map((port) => (port.node === node.index ? { ...port, status } : port)),
      };
    } else {
      this.state = { ...state, requests: [...state.requests, signal] };
      world.controls.schedule(world.nowUs + 1, { kind: "distribution", inputSeq: 0 });
    }
  }

  private serve({ from, body }: RemoteSignal): void {
    const [caller, request] = [from as Pid, body as Exclude<Request, { 0: "halt" }>];
    const names = this.world.nodes.flatMap((node) => (node.up && hasName(node) ? node.localName : []));
    const reply = (result: Term): void => this.deliver(caller, [request[1], result]);
    if (request[0] === "send") this.deliver(request[1], request[2]);
    else if (request[0] === "names") reply(names);
    else if (names.includes(request[2])) reply("taken");
    else if (request[0] === "boot") reply(this.boot(caller, request[2]));
    else reply(this.rename(nodeAt(this.world, caller.node), request[2]));
  }

  private deliver(to: Pid, message: Term): void {
    const node = nodeAt(this.world, to.node);
    if (node.up) node.arrivals.push(SIGNAL.message, to, undefined, message, node.trace.seq);
  }

  /** Returns the node's first process, or `{:full, peers}`. */
  private boot(owner: Pid, name: string): Term {
    const { state, world } = this;
    const former = world.nodes.find((node) => name !== NO_NAME && node.index > 0 && node.localName === name);
    const index = former?.index ?? Math.min(state.peers + 1, world.nodes.length);
    const node = world.nodes[index];
    const ports = node ? [...state.ports, { node: index, owner, status: 1 }] : state.ports;
    this.state = { ...state, ports, peers: Math.max(state.peers, index) };
    if (node === undefined) return ["full", index - 1];
    // An input may have restarted a node that no test had started.
    if (node.up) takeDown(world, node, 0);
    if (node.incarnation > 0)
      world.outages.add({ atUs: world.nowUs, node: index, peer: null, isOver: true, inputSeq: 0 });
    world.bootNode(node, 0);
    setName(world.nodes, node, name);
    return node.initPid;
  }

  /** The others go on calling a node by its name after it has given that up. */
  private rename(node: Node, name: string): Term {
    const isStopping = name === NO_NAME;
    if (isStopping)
      tellSubscribers(node, ["nodedown", node.localName], { nodedown_reason: "net_kernel_terminated" });
    else tellSubscribers(node, ["nodeup", name], {});
    setName(isStopping ? [node] : this.world.nodes, node, name);
    return "ok";
  }

  /** A peer ends with the node that has started it. */
  private closeIfEnded(port: Port): void {
    const { world } = this;
    const node = nodeAt(world, port.node);
    if (node.up && !nodeAt(world, port.owner.node).up) takeDown(world, node, 0);
    if (node.up) return;
    this.state = { ...this.state, ports: this.state.ports.filter((other) => other !== port) };
    this.deliver(port.owner, ["exit_status", port.status]);
  }
}

function setName(observers: readonly Node[], node: Node, name: string): void {
  for (const observer of observers) {
    const names = (observer.clusterNames ?? []).toSpliced(node.index, 1, name);
    observer.conditions = { ...observer.conditions, [NODE_NAMES]: names };
  }
  node.onEmit?.(NAMED_EVENT, { name }, node.trace.seq);
}
