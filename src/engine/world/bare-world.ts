/**
 * A world left to itself: nodes that share nothing, and the network between them. `world.ts` adds inputs and snapshots, which
 * the first picture of a visit does without.
 *
 * Total order of events: (time, class, node): at one instant the controls of the world come first, then the nodes by
 * index, each until it has nothing left to do at that instant. No signal crosses nodes within an instant, so this
 * order is the same whoever computes it.
 *
 * Invariants
 * - It is a function of (scenario, parameters, seed). Neither the sizes of the slices in which it is run nor its
 *   observers change it.
 * - Time never goes back.
 */

import { createLanes, KeyHeap, lanesToHex, mix } from "../base/index.ts";
import { type Code, createCode, mixNode, Node, type RemoteSignal } from "../kernel/index.ts";
import { connectAll, noticeConnect, noticeDisconnect, takeDown } from "./connections.ts";
import { type Control, Controls } from "./controls.ts";
import { Flights } from "./flights.ts";
import { Network } from "./network.ts";
import { type Parameters, type Resources, type Scenario, settled } from "./scenario.ts";
import { traceCapacityOf } from "./trace-capacity.ts";
import { LinkTransport } from "./transport.ts";

export interface WorldOptions {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly parameters: Parameters;
  readonly resources: Resources;
  /** Planted defects to switch on; see the catalogue of each room. */
  readonly defects?: readonly string[];
  /** Nobody looks at the records of this run: traces are short and keep no payloads. The hash is the same. */
  readonly isLean?: boolean;
}

/** Told after each event; it may read everything and must touch nothing. */
export type Observer = (node: Node) => void;

export class BareWorld {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly parameters: Parameters;
  /** Planted defects that are switched on. */
  readonly defects: readonly string[];
  readonly code: Code;
  readonly nodes: readonly Node[];
  readonly network: Network;
  readonly flights = new Flights();
  readonly controls = new Controls();
  nowUs = 0;
  events = 0;
  /** Events and controls handled so far: with the time, the exact place in the run. */
  steps = 0;
  /** Inputs that have taken effect. */
  applied = 0;
  observer: Observer | undefined = undefined;
  protected readonly transport: LinkTransport;
  private readonly order: KeyHeap;

  constructor(options: WorldOptions) {
    const { seed, parameters } = options;
    const scenario = settled(options.scenario, seed, parameters);
    this.scenario = scenario;
    this.seed = seed;
    this.parameters = parameters;
    this.code = createCode(scenario.code(parameters, options.resources));
    this.network = new Network(scenario.nodes, seed, scenario.link);
    this.order = new KeyHeap(scenario.nodes);
    this.transport = new LinkTransport(this, scenario.nodes);
    this.defects = options.defects ?? [];
    const defects = new Set(this.defects);
    const traceCapacity = traceCapacityOf(scenario.nodes, options.isLean === true);
    this.nodes = Array.from({ length: scenario.nodes }, (_, index) => {
      const transmit = (to: number, signal: RemoteSignal): void => this.transport.transmit(index, to, signal);
      const { schedulers, handlerCostUs } = scenario;
      const nodeOptions = { index, seed, code: this.code, schedulers, handlerCostUs, defects, transmit };
      const node = new Node({ ...nodeOptions, traceCapacity });
      node.trace.recording = options.isLean !== true;
      return node;
    });
    for (const node of this.nodes) node.disk.syncUs = this.syncUs;
    connectAll(this);
    for (const node of this.nodes) this.bootNode(node, 0);
  }

  /** How long a write to disk takes to become durable, in µs, unless an input says otherwise. */
  get syncUs(): number {
    return this.scenario.syncUs ?? 0;
  }

  bootNode(node: Node, inputSeq: number): void {
    node.idleUntil(this.nowUs);
    node.boot(this.scenario.boot(node.index, this.parameters), inputSeq);
    this.refresh(node);
  }

  nextTimeUs(): number {
    return Math.min(this.controls.nextUs, this.order.priority(this.order.top()));
  }

  /** Handles one event or control; false when nothing is left to happen. */
  step(): boolean {
    const index = this.order.top();
    const atUs = this.order.priority(index);
    if (this.controls.nextUs <= atUs) return this.control();
    if (atUs === Number.POSITIVE_INFINITY) return false;
    const node = this.nodes[index] as Node;
    this.nowUs = atUs;
    node.step();
    this.events++;
    this.steps++;
    if (node.halting) takeDown(this, node, 0);
    this.refresh(node);
    this.observer?.(node);
    return true;
  }

  /** Runs until all events up to `untilUs` are handled or `maxEvents` have been; the number handled. */
  runUntil(untilUs: number, maxEvents: number): number {
    let count = 0;
    while (count < maxEvents && this.nextTimeUs() <= untilUs && this.step()) count++;
    if (this.nextTimeUs() > untilUs && untilUs !== Number.POSITIVE_INFINITY)
      this.nowUs = Math.max(this.nowUs, untilUs);
    return count;
  }

  /** Hash of all events so far and of the whole state, as 16 hexadecimal digits. */
  hash(): string {
    const lanes = createLanes();
    mix(lanes, this.applied);
    for (const node of this.nodes) mixNode(lanes, node);
    this.network.mix(lanes);
    return lanesToHex(lanes);
  }

  /** Recomputes when a node has its next event, after it was touched from outside. */
  refresh(node: Node): void {
    this.order.update(node.index, node.up ? node.nextTimeUs() : Number.POSITIVE_INFINITY);
  }

  /** As `refresh`, when all that is new is a signal that arrives at `atUs`. */
  expect(node: Node, atUs: number): void {
    if (atUs < this.order.priority(node.index)) this.refresh(node);
  }

  private control(): boolean {
    const entry = this.controls.take();
    if (entry === undefined) return false;
    this.nowUs = Math.max(this.nowUs, entry.atUs);
    const { control } = entry;
    this.steps++;
    const touched = this.touchedBy(control);
    for (const node of touched) {
      node.ran = undefined;
      if (!node.paused) node.idleUntil(this.nowUs);
    }
    this.carryOut(control);
    for (const node of touched) {
      if (node.halting) takeDown(this, node, 0);
      this.refresh(node);
      this.observer?.(node);
    }
    return true;
  }

  /** An input may do anything anywhere; a connection concerns its two ends. */
  private touchedBy(control: Control): readonly Node[] {
    if (control.kind === "input" || control.kind === "effect") return this.nodes;
    return [this.nodes[control.a] as Node, this.nodes[control.b] as Node];
  }

  /** Without inputs, all that a world has to do by itself concerns connections. */
  protected carryOut(control: Control): void {
    if (control.kind === "disconnect") noticeDisconnect(this, control.a, control.b, control.inputSeq);
    else if (control.kind === "connect") noticeConnect(this, control.a, control.b, control.inputSeq);
  }
}
