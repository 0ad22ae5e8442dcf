/**
 * A test cluster that runs one service under its own supervisor on each node. Tests start client processes, partition,
 * crash and restart nodes, and read the emitted events.
 */
import {
  type Context,
  type Module,
  type Node,
  type Process,
  receive,
  SIGNAL,
  type Term,
} from "#beam/kernel/index.ts";
import { type ChildSpec, defineSupervisor, supervisor } from "#beam/otp/index.ts";
import { Cluster, type ClusterOptions } from "./cluster.ts";

export interface ServiceOptions extends ClusterOptions {
  /** What each node runs. */
  readonly children: readonly ChildSpec[];
  /** Restarts that the supervisor allows; OTP's default when not given. */
  readonly intensity?: number;
  /** Process functions for `ask`, which emit their results. */
  readonly functions: object;
}

type Tree = readonly [flags: { readonly intensity?: number }, children: readonly ChildSpec[]];

const ROOT = defineSupervisor("test_root", (_ctx, tree: Tree) => ["ok", tree]);

function testModule(functions: object): Module {
  const all = {
    *start(ctx: Context, tree: Tree) {
      yield* supervisor.startLink(ctx, "test_root", tree as unknown as Term, { name: "test_root" });
      yield* receive(() => false);
    },
    ...functions,
  };
  return { name: "test", functions: all as never };
}

export class ServiceCluster extends Cluster {
  /** Domain events in order. */
  readonly log: {
    readonly node: number;
    readonly atUs: number;
    readonly event: string;
    readonly data: Term;
  }[] = [];
  /** The first violation that an observer has seen. */
  violation: string | undefined = undefined;
  readonly #tree: Term;
  #requests = 0;

  constructor({ children, intensity, functions, modules = [], ...options }: ServiceOptions) {
    super({ ...options, modules: [testModule(functions), ROOT, ...modules] });
    this.#tree = [intensity === undefined ? {} : { intensity }, children] as unknown as Term;
    for (const node of this.nodes) {
      node.onEmit = (event, data) => this.log.push({ node: node.index, atUs: node.nowUs, event, data });
      this.ask(node.index, "start", this.#tree);
    }
  }

  /** Spawns a process with one of the functions. */
  ask(id: number, fn: string, ...args: readonly Term[]): void {
    const node = this.nodes[id] as Node;
    node.idleUntil(this.nowUs);
    node.arrive(this.nowUs + 1, id, 1_000_000 + ++this.#requests, {
      kind: SIGNAL.message,
      to: { name: "spawner", node: id },
      from: undefined,
      body: ["spawn", "test", fn, args],
      causeNode: id,
      causeSeq: 0,
    });
  }

  restart(id: number): void {
    this.boot(this.nodes[id] as Node);
    this.ask(id, "start", this.#tree);
  }

  stop(id: number): void {
    this.crash(this.nodes[id] as Node);
  }

  /** Cuts this group from the others, or heals that. */
  cut(group: readonly number[], isCut = true): void {
    for (const { index: from } of this.nodes)
      for (const { index: to } of this.nodes)
        if (group.includes(from) !== group.includes(to)) this.setCut(from, to, isCut);
  }

  pass(us: number): void {
    this.run(this.nowUs + us);
  }

  /** What a reader finds in the process that has this name on a node; undefined when there is none. */
  read<View>(id: number, name: string, reader: (process: Process) => View | undefined): View | undefined {
    const node = this.nodes[id] as Node;
    const pid = node.names.get(name);
    const process = pid === undefined ? undefined : node.find(pid);
    return process === undefined ? undefined : reader(process);
  }

  /** Data of the events of one name, in order. */
  told(event = "told"): readonly Term[] {
    return this.log.filter((entry) => entry.event === event).map(({ data }) => data);
  }
}
