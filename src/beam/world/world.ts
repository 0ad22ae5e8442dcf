/**
 * The simulated cluster: nodes that share nothing, the network between them, scheduled inputs and snapshots.
 *
 * Events are totally ordered: by time, then controls before nodes, then by node index.
 *
 * Invariants
 * - A world is a function of (scenario, parameters, seed, inputs); observers and slice sizes do not change it.
 * - An input is applied strictly after everything that had happened when it was given.
 */

import { assert, createLanes, KeyHeap, lanesToHex, mix } from "../base/index.ts";
import {
  type Code,
  mixNode,
  Node,
  type NodeSnapshot,
  type RemoteSignal,
  restoreSnapshot,
  takeSnapshot,
} from "../kernel/index.ts";
import { AppendLog } from "./append-log.ts";
import { applyInput } from "./apply-input.ts";
import { connectAll, noticeConnect, noticeDisconnect, type Outage, takeDown } from "./connections.ts";
import { codeWithConsole } from "./console.ts";
import { hasConsoleInput, tryReading } from "./console-errors.ts";
import { type Control, Controls } from "./controls.ts";
import { deferUntilStarted } from "./defer-input.ts";
import type { Distribution } from "./distribution.ts";
import { recordDowntime } from "./downtime.ts";
import type { Action, InputRecord } from "./faults/action.ts";
import type { ActionSet } from "./faults/action-set.ts";
import { actionsOf } from "./faults/core-actions.ts";
import { Flights } from "./flights.ts";
import { Network } from "./network.ts";
import { Requests } from "./requests.ts";
import { type Parameters, type Resources, type Scenario, settled } from "./scenario.ts";
import { traceCapacityOf } from "./trace-capacity.ts";
import { LinkTransport } from "./transport.ts";
import type { WorldSnapshot } from "./world-snapshot.ts";

export interface WorldOptions {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly parameters: Parameters;
  readonly resources: Resources;
  /** Seeded bugs to switch on. */
  readonly defects?: readonly string[];
  /** Keeps traces short and without payloads, for runs that nobody inspects. The hash is the same. */
  readonly isLean?: boolean;
  /** Definitions for describing inputs that the scenario does not support. They are never applied. */
  readonly knownActions?: ActionSet;
}

/** Called after each event. It must not change the world. */
export type Observer = (node: Node) => void;

export class World {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly parameters: Parameters;
  /** Seeded bugs that are switched on. */
  readonly defects: readonly string[];
  readonly resources: Resources;
  /** The scenario's actions and `knownActions`. */
  readonly actions: ActionSet;
  readonly code: Code;
  /** See `Scenario.aliases`. */
  readonly aliases: ReadonlyMap<string, string> | undefined;
  readonly nodes: readonly Node[];
  readonly network: Network;
  readonly transport: LinkTransport;
  readonly distribution: Distribution | undefined;
  readonly flights = new Flights();
  readonly controls = new Controls();
  readonly requests: Requests = new Requests(this);
  nowUs = 0;
  events = 0;
  /** Events and controls handled so far: with the time, the exact place in the run. */
  steps = 0;
  /** Inputs that have taken effect. */
  applied = 0;
  /** What `Scenario.measure` returned last. Snapshots keep it; the hash leaves it out. */
  measured: unknown = undefined;
  /** For observers, oldest first. Snapshots keep it; the hash leaves it out. */
  readonly outages = new AppendLog<Outage>();
  observer: Observer | undefined = undefined;
  /** Called just before an input takes effect; `number` is its place in the journal, from 1. */
  onInput: ((record: InputRecord, number: number) => void) | undefined = undefined;
  /** Called after an input, or a later step of one, has been applied. */
  onApplied: ((number: number) => void) | undefined = undefined;
  /** Called when a node sends a signal to another. `arriveUs` is undefined if it is lost, or held by a clog. */
  onSend:
    | ((from: number, to: number, signal: RemoteSignal, arriveUs: number | undefined) => void)
    | undefined = undefined;
  private scheduled: InputRecord[] = [];
  private readonly order: KeyHeap;

  constructor(options: WorldOptions) {
    const { seed, parameters } = options;
    const scenario = settled(options.scenario, seed, parameters);
    this.scenario = scenario;
    this.seed = seed;
    this.parameters = parameters;
    this.actions = options.knownActions?.with(scenario.actions) ?? actionsOf(scenario);
    this.resources = options.resources;
    this.code = codeWithConsole(scenario.code(parameters, this.resources), () => this.scheduled);
    this.aliases = scenario.aliases?.(parameters, this.resources);
    this.network = new Network(scenario.nodes, seed, scenario.link, scenario.linkBetween);
    this.order = new KeyHeap(scenario.nodes);
    this.transport = new LinkTransport(this, scenario.nodes);
    this.distribution = scenario.distribution?.(this);
    const carrier = this.distribution ?? this.transport;
    this.defects = options.defects ?? [];
    const defects = new Set(this.defects);
    const traceCapacity = traceCapacityOf(scenario.nodes, options.isLean === true);
    const acknowledge = (inputSeq: number): void => this.requests.reported(inputSeq, this.nowUs);
    const containsErrors = (): boolean => hasConsoleInput(this);
    this.nodes = Array.from({ length: scenario.nodes }, (_, index) => {
      const transmit = (to: number, signal: RemoteSignal): void => carrier.transmit(index, to, signal);
      const { schedulers, handlerCostUs } = scenario;
      const nodeOptions = { index, seed, code: this.code, schedulers, handlerCostUs, defects, transmit };
      const node = new Node({ ...nodeOptions, traceCapacity, acknowledge, containsErrors });
      node.trace.recording = options.isLean !== true;
      return node;
    });
    for (const node of this.nodes) node.disk.syncUs = this.syncUs;
    if (this.distribution === undefined) {
      connectAll(this);
      for (const node of this.nodes) this.bootNode(node, 0);
    } else this.distribution.start();
    for (const record of scenario.script ?? []) this.schedule(record);
  }

  /** How long a write to disk takes to become durable, in µs, unless an input says otherwise. */
  get syncUs(): number {
    return this.scenario.syncUs ?? 0;
  }

  bootNode(node: Node, inputSeq: number): void {
    node.idleUntil(this.nowUs);
    node.boot(this.scenario.boot(node.index, this.parameters, this.seed), inputSeq);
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
    if (node.halting) {
      takeDown(this, node, 0);
      recordDowntime(node, atUs);
    }
    this.refresh(node);
    if (this.scenario.measure !== undefined) this.measure();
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
    this.distribution?.mix(lanes);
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

  /** Every input scheduled so far: those of the scenario's script, then those given from outside. */
  get inputs(): readonly InputRecord[] {
    return this.scheduled;
  }

  /** Inputs given from outside, in order of time: what a journal holds. */
  givenInputs(): readonly InputRecord[] {
    return this.scheduled.slice(this.scenario.script?.length ?? 0);
  }

  /** Schedules an action for the next microsecond without checking it; `giveInput` checks first. */
  take(action: Action): InputRecord {
    const record = { atUs: this.nowUs + 1, action };
    const given = this.givenInputs();
    const coming = given.filter(({ atUs }) => atUs > record.atUs);
    if (coming.length === 0) this.schedule(record);
    else this.replaceGiven([...given.slice(0, given.length - coming.length), record, ...coming]);
    return record;
  }

  /** Schedules an input of a journal at its own time. */
  schedule(record: InputRecord): void {
    this.scheduled.push(record);
    this.controls.schedule(record.atUs, { kind: "input", record, inputSeq: this.scheduled.length });
  }

  /**
   * Makes `given` the inputs from outside. Those that have taken effect must be among them, first and in their order;
   * of the others only these are still to come.
   */
  replaceGiven(given: readonly InputRecord[]): void {
    const scripted = this.scenario.script?.length ?? 0;
    let common = scripted;
    while (common < this.scheduled.length && this.scheduled[common] === given[common - scripted]) common++;
    assert(
      this.controls.pendingInputsAfter(common) === this.scheduled.length - common,
      "an input that has taken effect cannot be removed; rewind to before it first",
    );
    this.controls.dropInputsAfter(common);
    this.scheduled.length = common;
    for (const record of given.slice(common - scripted)) this.schedule(record);
  }

  snapshot(): WorldSnapshot {
    return {
      nowUs: this.nowUs,
      events: this.events,
      steps: this.steps,
      applied: this.applied,
      nodes: this.nodes.map(takeSnapshot),
      network: this.network.snapshot(),
      ...(this.distribution && { distribution: this.distribution.snapshot() }),
      controls: this.controls.snapshot(),
      requests: this.requests.snapshot(),
      inputs: this.scheduled.slice(),
      crossSeq: this.transport.crossSeq.slice(),
      measured: this.measured,
      outages: this.outages.capture(),
    };
  }

  /** `knownSeqs`: per node the newest event that lies in the past of both moments; see `restoreSnapshot`. */
  restore(snapshot: WorldSnapshot, knownSeqs?: readonly number[]): void {
    this.nowUs = snapshot.nowUs;
    this.events = snapshot.events;
    this.steps = snapshot.steps;
    this.applied = snapshot.applied;
    for (const [i, node] of this.nodes.entries()) {
      restoreSnapshot(node, snapshot.nodes[i] as NodeSnapshot, knownSeqs?.[i]);
      this.refresh(node);
    }
    // Seeded bug: the links keep their present state, random streams included.
    if (!this.defects.includes("rewind_skips_network")) this.network.restore(snapshot.network);
    this.distribution?.restore(snapshot.distribution);
    this.controls.restore(snapshot.controls);
    this.requests.restore(snapshot.requests);
    this.scheduled = snapshot.inputs.slice();
    this.transport.crossSeq = snapshot.crossSeq.slice();
    this.measured = snapshot.measured;
    this.outages.restore(snapshot.outages);
    this.flights.clear();
  }

  private measure(): void {
    tryReading(this, () => {
      this.measured = this.scenario.measure?.(this);
    });
  }

  private control(): boolean {
    const entry = this.controls.take();
    if (entry === undefined) return false;
    this.nowUs = Math.max(this.nowUs, entry.atUs);
    this.steps++;
    if (!deferUntilStarted(this, entry.control)) applyControl(this, entry.control);
    if (this.scenario.measure !== undefined) this.measure();
    return true;
  }
}

// Carries out one of a world's own events, and shows the nodes that it touched to the observer.

type Touching = Exclude<Control, { kind: "retry" }>;

function applyControl(world: World, control: Control): void {
  if (control.kind === "retry") {
    // At most a message is queued, which observers see when it is handled.
    world.requests.retry(control.inputSeq);
    for (const node of world.nodes) world.refresh(node);
    return;
  }
  const touched = touchedBy(world, control);
  for (const node of touched) {
    node.ran = undefined;
    if (!node.paused) node.idleUntil(world.nowUs);
  }
  carryOut(world, control);
  for (const node of touched) {
    if (node.halting) takeDown(world, node, 0);
    recordDowntime(node, world.nowUs);
    world.refresh(node);
    world.observer?.(node);
  }
}

/** An input may do anything anywhere; a connection concerns its two ends. */
function touchedBy({ nodes }: World, control: Touching): readonly Node[] {
  if (control.kind !== "connect" && control.kind !== "disconnect") return nodes;
  return [nodes[control.a] as Node, nodes[control.b] as Node];
}

function carryOut(world: World, control: Touching): void {
  const { inputSeq } = control;
  if (control.kind === "input") {
    const { record } = control;
    world.onInput?.(control.isDeferred ? { ...record, atUs: world.nowUs } : record, inputSeq);
    world.applied++;
    applyInput(world, control.record.action, inputSeq);
  } else if (control.kind === "effect") applyInput(world, control.action, inputSeq);
  else if (control.kind === "disconnect") noticeDisconnect(world, control.a, control.b, inputSeq);
  else if (control.kind === "connect") noticeConnect(world, control.a, control.b, inputSeq);
  world.distribution?.update(inputSeq);
  if (control.kind === "input" || control.kind === "effect") world.onApplied?.(inputSeq);
}
