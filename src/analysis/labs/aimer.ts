/**
 * Injects the faults of a lab whose target or time depends on the run, such as a crash of the current leader. It watches
 * the run between events, and schedules each fault as an input once its target is known.
 *
 * Invariant: inputs of the same instant are scheduled in the order that `inputsOf(injected)` gives, so a replay is the same run.
 */

import { nodeName } from "#beam/base/index.ts";
import { SIGNAL, type SignalKind } from "#beam/kernel/index.ts";
import { CORE_ACTIONS } from "#beam/world/faults/core-actions.ts";
import type { FaultPlan, PlannedFault } from "#beam/world/faults/plan.ts";
import type { World } from "#beam/world/world.ts";
import { inputsOf, phasesIn, planOfFault, startUsOf } from "./episodes.ts";
import { type Fault, inUs, type LabEpisode, type LabMessage, type LabPhase, type Stage } from "./lab.ts";
import type { LabLog } from "./lab-log.ts";

/** The signals that count as messages. The others belong to links and monitors. */
export const MESSAGE_KINDS: readonly SignalKind[] = [SIGNAL.message, SIGNAL.cast, SIGNAL.request];

/** The phases of one episode, while they run. */
class Sequence {
  /** The faults so far, in order of their start. One that is still in force has no `forUs`. */
  readonly plan: PlannedFault[] = [];
  /** The current phase. Undefined after the last one. */
  phase: LabPhase | undefined;
  /** The last microsecond of the phase, unless its `until` ends it sooner. */
  endUs = 0;
  /** The messages sent since the phase began. */
  sent: readonly LabMessage[] = [];
  readonly #stage: Stage;
  readonly #world: World;
  readonly #coming: LabPhase[];
  /** By phrase, the place in `plan` of each fault that is in force. */
  readonly #inForce = new Map<string, number>();

  constructor(stage: Stage, world: World, phases: readonly LabPhase[]) {
    this.#stage = stage;
    this.#world = world;
    this.#coming = [...phases];
    this.advance();
  }

  /** Repairs the faults that the next phase does not list, and begins its new ones. */
  advance(): void {
    const atUs = this.#world.nowUs + 1;
    this.phase = this.#coming.shift();
    this.endUs = this.#world.nowUs + inUs(this.phase?.forMs ?? 0);
    this.sent = [];
    const phrases = [this.phase?.fault ?? []].flat();
    for (const [phrase, index] of this.#inForce) {
      if (phrases.includes(phrase)) continue;
      const fault = this.plan[index] as PlannedFault;
      this.plan[index] = { ...fault, forUs: atUs - fault.atUs };
      this.#inForce.delete(phrase);
      const repair = CORE_ACTIONS.endOf(fault.action);
      if (repair !== undefined) this.#world.schedule({ atUs, action: repair });
    }
    for (const phrase of phrases) {
      if (this.#inForce.has(phrase)) continue;
      // Reading it with a duration refuses a fault that cannot be repaired.
      for (const { action } of planOfFault(this.#stage, phrase, atUs, 1)) {
        this.#inForce.set(phrase, this.plan.push({ atUs, action }) - 1);
        this.#world.schedule({ atUs, action });
      }
    }
  }
}

export class Aimer {
  /** The faults injected so far, as one plan for each episode. */
  readonly injected: FaultPlan[] = [];
  readonly #stage: Stage;
  readonly #world: World;
  readonly #log: LabLog;
  readonly #coming: LabEpisode[];
  #waiting: readonly LabEpisode[] = [];
  #sequence: Sequence | undefined;
  #observed = 0;
  /** The messages sent since the last call of `aim`. */
  #sent: readonly LabMessage[] = [];

  constructor(stage: Stage, world: World, log: LabLog, episodes: readonly LabEpisode[]) {
    this.#stage = stage;
    this.#world = world;
    this.#log = log;
    this.#coming = episodes.toSorted((a, b) => a.atMs - b.atMs);
    world.onSend = (from, to, { kind }, arriveUs) => {
      if (!MESSAGE_KINDS.includes(kind) || !this.#wantsMessages()) return;
      const arrivesMs = arriveUs === undefined ? undefined : arriveUs / 1_000;
      this.#sent = [...this.#sent, { from: nodeName(from), to: nodeName(to), arrivesMs }];
    };
  }

  /** Injects the faults that are due. It must be called between any two events. */
  aim(): void {
    const world = this.#world;
    const sent = this.#sent;
    if (sent.length > 0) this.#sent = [];
    const hasObserved = this.#log.length > this.#observed;
    this.#observed = this.#log.length;
    if (hasObserved || sent.length > 0) this.#react(sent, hasObserved);
    for (;;) {
      const next = this.#coming[0];
      const sequence = this.#sequence?.phase && this.#sequence;
      const startUs = next === undefined ? Number.POSITIVE_INFINITY : startUsOf(next);
      const dueUs = Math.min(startUs, (sequence?.endUs ?? startUs) + 1);
      if (dueUs === Number.POSITIVE_INFINITY || dueUs > world.nextTimeUs()) break;
      world.runUntil(dueUs - 1, 0);
      if (next === undefined || dueUs < startUs) sequence?.advance();
      else if (!this.#inject(this.#coming.shift() as LabEpisode, []))
        this.#waiting = [...this.#waiting, next];
    }
  }

  #wantsMessages(): boolean {
    return this.#sequence?.phase?.until !== undefined || this.#waiting.some(({ onMessage }) => onMessage);
  }

  #react(sent: readonly LabMessage[], hasObserved: boolean): void {
    const { nowUs } = this.#world;
    const sequence = this.#sequence;
    if (sequence?.phase === undefined)
      this.#waiting = this.#waiting.filter((one) => {
        if (nowUs >= startUsOf(one) + inUs(one.waitMs ?? 0)) return false;
        return one.onMessage === true ? !this.#inject(one, sent) : !(hasObserved && this.#inject(one, []));
      });
    // What happens in the microsecond before a phase takes effect is no part of it.
    else if (sequence.phase.until !== undefined && nowUs > sequence.endUs - inUs(sequence.phase.forMs)) {
      sequence.sent = [...sequence.sent, ...sent];
      if (sequence.phase.until(this.#log.history(this.#stage.layout), sequence.sent)) sequence.advance();
    }
  }

  /** Schedules an episode's fault. False if it has no target yet, or while another episode's phases run. */
  #inject({ fault: aim, forMs }: LabEpisode, sent: readonly LabMessage[]): boolean {
    if (this.#sequence?.phase !== undefined) return false;
    const fault = typeof aim === "function" ? aim(this.#log.history(this.#stage.layout), sent) : aim;
    if (fault === undefined) return false;
    const phases = phasesIn(this.#stage, fault);
    if (phases !== undefined) {
      this.#sequence = new Sequence(this.#stage, this.#world, phases);
      this.injected.push(this.#sequence.plan);
      return true;
    }
    const plan = planOfFault(this.#stage, fault as Fault, this.#world.nowUs + 1, forMs);
    this.injected.push(plan);
    for (const input of inputsOf([plan])) this.#world.schedule(input);
    return true;
  }
}
