/**
 * A world: one that runs by itself (`bare-world.ts`), the inputs that reach it, and the way back to a moment.
 *
 * Invariants
 * - The world is a function of (scenario, parameters, seed, inputs).
 * - An input is applied strictly after everything that had happened when it was given.
 */

import { assert } from "../base/index.ts";
import { type Node, type NodeSnapshot, restoreSnapshot, takeSnapshot } from "../kernel/index.ts";
import { applyInput } from "./apply-input.ts";
import { canTake } from "./apply-load.ts";
import { BareWorld, type WorldOptions } from "./bare-world.ts";
import type { Control, ScheduledControl } from "./controls.ts";
import type { Action, InputRecord } from "./input.ts";
import type { NetworkSnapshot } from "./network.ts";

export type { Observer, WorldOptions } from "./bare-world.ts";

export interface WorldSnapshot {
  readonly nowUs: number;
  readonly events: number;
  readonly steps: number;
  readonly applied: number;
  readonly nodes: readonly NodeSnapshot[];
  readonly network: NetworkSnapshot;
  readonly controls: readonly ScheduledControl[];
  readonly inputs: readonly InputRecord[];
  readonly crossSeq: readonly number[];
}

export class World extends BareWorld {
  /** Told just before an input takes effect; `number` is its place in the journal, from 1. */
  onInput: ((record: InputRecord, number: number) => void) | undefined = undefined;
  private scheduled: InputRecord[] = [];

  constructor(options: WorldOptions) {
    super(options);
    for (const record of this.scenario.script ?? []) this.schedule(record);
  }

  /** The first node that can take a proposal. */
  taker(): Node | undefined {
    return this.nodes.find(canTake);
  }

  /** Every input scheduled so far: those of the scenario's script, then those given from outside. */
  get inputs(): readonly InputRecord[] {
    return this.scheduled;
  }

  /** Inputs given from outside, in order of time: what a journal holds. */
  givenInputs(): readonly InputRecord[] {
    return this.scheduled.slice(this.scenario.script?.length ?? 0);
  }

  /** Schedules an action that makes sense here (see `giveInput`) for the next microsecond; its entry in the journal. */
  take(action: Action): InputRecord {
    const record = { atUs: this.nowUs + 1, action };
    const given = this.scheduled.slice(this.scenario.script?.length ?? 0);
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
      "an input that has taken effect cannot be taken back; go back before it first",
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
      controls: this.controls.snapshot(),
      inputs: this.scheduled.slice(),
      crossSeq: this.transport.crossSeq.slice(),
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
    this.network.restore(snapshot.network);
    this.controls.restore(snapshot.controls);
    this.scheduled = snapshot.inputs.slice();
    this.transport.crossSeq = snapshot.crossSeq.slice();
    this.flights.clear();
  }

  /** What a clogged link held goes on. */
  unclog(from: number, to: number): void {
    this.transport.unclog(from, to);
  }

  protected override carryOut(control: Control): void {
    if (control.kind === "input") {
      this.onInput?.(control.record, control.inputSeq);
      this.applied++;
      applyInput(this, control.record.action, control.inputSeq);
    } else if (control.kind === "effect") applyInput(this, control.action, control.inputSeq);
    else super.carryOut(control);
  }
}
