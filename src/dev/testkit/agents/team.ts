/**
 * A team of learning agents for tests: nodes with consensus and the agent layer, and a network between them that
 * delays a little and can be cut. A function of its options.
 */

import { createLanes, createPrng, ensure, lanesToHex, type Prng } from "../../../engine/base/index.ts";
import {
  type Code,
  crashNode,
  exitFromOutside,
  mixNode,
  Node,
  type NodeSnapshot,
  type Process,
  peerDown,
  peerUp,
  type RemoteSignal,
  restoreSnapshot,
  sendFromOutside,
  type Term,
  takeSnapshot,
} from "../../../engine/kernel/index.ts";
import { type AgentView, readAgent } from "../../../platform/mabeam/agents/index.ts";
import { readVariables, type VariablesView } from "./read-variables.ts";
import { configOf, createTeamCode, type TeamOptions } from "./team-code.ts";

const LATENCY_MIN_US = 2_000;
const LATENCY_SPREAD_US = 6_000;

export interface TeamEvent {
  readonly atUs: number;
  readonly node: number;
  readonly name: string;
  readonly data: { readonly [field: string]: Term };
}

export class Team {
  readonly nodes: readonly Node[];
  readonly code: Code;
  readonly events: TeamEvent[] = [];
  observer: ((node: Node) => void) | undefined = undefined;
  nowUs = 0;
  steps = 0;
  readonly #options: TeamOptions;
  #prng: Prng;
  #sent = 0;
  readonly #cuts = new Set<string>();

  constructor(options: TeamOptions) {
    this.#options = options;
    const { seed, nodes = 5, defects = [] } = options;
    this.#prng = createPrng(seed, "team network");
    this.code = createTeamCode(options);
    this.nodes = Array.from({ length: nodes }, (_, index) => {
      const transmit = (to: number, signal: RemoteSignal): void => this.#transmit(index, to, signal);
      const node = new Node({
        index,
        seed,
        code: this.code,
        schedulers: 4,
        defects: new Set(defects),
        transmit,
        traceCapacity: 0x400,
      });
      node.onEmit = (name, data) => {
        this.events.push({ atUs: this.nowUs, node: index, name, data: data as TeamEvent["data"] });
      };
      return node;
    });
    for (const node of this.nodes) this.boot(node);
  }

  boot(node: Node): void {
    node.idleUntil(this.nowUs);
    for (const other of this.nodes) {
      if (other === node || this.#cuts.has(linkOf(node.index, other.index))) continue;
      node.connected.add(other.index);
      if (other.up) peerUp(other, node.index, 0, 0);
    }
    const args = { config: configOf(this.#options, node.index), children: this.#options.children ?? [] };
    node.boot(["team_boot", "start", [args as unknown as Term]], 0);
  }

  run(untilUs: number): void {
    while (this.step(untilUs));
  }

  /** Runs until the condition holds, or fails. */
  runUntil(condition: () => boolean, limitUs: number): void {
    while (!condition()) {
      if (!this.step(limitUs)) throw new Error(`not reached within ${limitUs / 1e6} s`);
    }
  }

  step(untilUs: number): boolean {
    let first: Node | undefined;
    let atUs = untilUs + 1;
    for (const node of this.nodes) {
      const dueUs = node.up ? node.nextTimeUs() : Number.POSITIVE_INFINITY;
      if (dueUs < atUs) {
        first = node;
        atUs = dueUs;
      }
    }
    if (first === undefined) {
      this.nowUs = untilUs;
      return false;
    }
    this.nowUs = atUs;
    first.step();
    this.steps++;
    this.observer?.(first);
    return true;
  }

  hash(): string {
    const lanes = createLanes();
    for (const node of this.nodes) mixNode(lanes, node);
    return lanesToHex(lanes);
  }

  snapshot() {
    const nodes = this.nodes.map(takeSnapshot);
    return { nowUs: this.nowUs, sent: this.#sent, drawn: this.#prng.state(), nodes };
  }

  restore(
    { nowUs, sent, nodes }: { nowUs: number; sent: number; nodes: readonly NodeSnapshot[] },
    prng: Prng,
  ): void {
    this.nowUs = nowUs;
    this.#sent = sent;
    this.#prng = prng;
    for (const [i, snapshot] of nodes.entries()) restoreSnapshot(this.nodes[i] as Node, snapshot);
  }

  /** Splits the nodes into the group and the rest, noticed at once. */
  partition(group: readonly number[]): void {
    for (const a of this.nodes) {
      for (const b of this.nodes) {
        if (a.index >= b.index || group.includes(a.index) === group.includes(b.index)) continue;
        this.#cuts.add(linkOf(a.index, b.index));
        this.#bothNotice(a, b, peerDown);
      }
    }
  }

  heal(): void {
    this.#cuts.clear();
    for (const a of this.nodes) {
      for (const b of this.nodes) if (a.index < b.index) this.#bothNotice(a, b, peerUp);
    }
  }

  crash(index: number): void {
    const node = this.nodes[index] as Node;
    node.idleUntil(this.nowUs);
    crashNode(node, 0);
    for (const other of this.nodes) if (other !== node && other.up) this.#notice(other, index, peerDown);
  }

  kill(index: number, name: string): void {
    const node = this.nodes[index] as Node;
    node.idleUntil(this.nowUs);
    exitFromOutside(node, ensure(node.names.get(name), `${name} runs on n${index + 1}`), "kill", 0);
  }

  propose(index: number, variable: string, value: Term): void {
    this.tell(index, "variables", ["propose", variable, value]);
  }

  tell(index: number, name: string, message: Term): void {
    const node = this.nodes[index] as Node;
    node.idleUntil(this.nowUs);
    sendFromOutside(node, name, message, 0);
  }

  process(index: number, name: string): Process | undefined {
    const node = this.nodes[index] as Node;
    const pid = node.names.get(name);
    return pid === undefined ? undefined : node.find(pid);
  }

  /** Views of all agents that run, in order of nodes. */
  agents(): AgentView[] {
    return this.nodes.flatMap((node) =>
      node.up ? node.processes().flatMap((one) => readAgent(one) ?? []) : [],
    );
  }

  variables(index: number): VariablesView | undefined {
    const process = this.process(index, "variables");
    return process === undefined ? undefined : readVariables(process);
  }

  named(name: string): TeamEvent[] {
    return this.events.filter((event) => event.name === name);
  }

  #bothNotice(a: Node, b: Node, notice: typeof peerUp): void {
    if (!a.up || !b.up) return;
    this.#notice(a, b.index, notice);
    this.#notice(b, a.index, notice);
  }

  #notice(node: Node, peer: number, notice: typeof peerUp): void {
    node.idleUntil(this.nowUs);
    notice(node, peer, 0, 0);
  }

  #transmit(from: number, to: number, signal: RemoteSignal): void {
    const target = this.nodes[to];
    const delayUs = LATENCY_MIN_US + this.#prng.nextBelow(LATENCY_SPREAD_US);
    if (target === undefined || !target.up || this.#cuts.has(linkOf(from, to))) return;
    target.arrive(this.nowUs + delayUs, from, ++this.#sent, signal);
  }
}

function linkOf(a: number, b: number): string {
  return a < b ? `${a}-${b}` : `${b}-${a}`;
}
