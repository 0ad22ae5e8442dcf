/**
 * Each agent's latest held-out accuracy, the timing of proposals, and the writes of settings. Built from domain events, because the replicated
 * state holds no timestamps.
 *
 * Invariant: what it holds is replaced, never changed, so that a capture is a handful of references.
 */

import { type ConsoleOrigin, findConsoleOrigin, type Pid } from "#beam/kernel/index.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import { numberOf, textOf } from "../narration/facts.ts";

export interface ProposalTimes {
  readonly openedAtUs: number;
  readonly decidedAtUs: number | undefined;
  /** The event that opened it. */
  readonly opened: DomainEvent<"variables.proposal_opened">;
}

export interface Accuracy {
  readonly mean: number;
  readonly low: number;
  readonly high: number;
}

export interface Activation {
  readonly atUs: number;
  readonly variable: string;
  readonly version: number;
  /** Its place among all activations of the run, from 1. */
  readonly number: number;
}

/** `origin` is present if a console's process has asked for it. */
export type Write = DomainEvent<"config.updated" | "config.reset"> & {
  readonly origin: ConsoleOrigin | undefined;
};

export interface ScoreboardCapture {
  readonly accuracy: ReadonlyMap<string, number>;
  readonly proposals: ReadonlyMap<string, ProposalTimes>;
  readonly activations: readonly Activation[];
  readonly writes: readonly Write[];
}

/** Limit for each of proposals, activations and the writes of one setting. It exceeds what the replicated state keeps, so all shown have times. */
const KEPT_MAX = 256;

export class Scoreboard {
  #accuracy: ReadonlyMap<string, number> = new Map();
  #proposals: ReadonlyMap<string, ProposalTimes> = new Map();
  #activations: readonly Activation[] = [];
  #writes: ScoreboardCapture["writes"] = [];

  get proposals(): ReadonlyMap<string, ProposalTimes> {
    return this.#proposals;
  }

  get activations(): readonly Activation[] {
    return this.#activations;
  }

  get writes(): ScoreboardCapture["writes"] {
    return this.#writes;
  }

  capture(): ScoreboardCapture {
    return {
      accuracy: this.#accuracy,
      proposals: this.#proposals,
      activations: this.#activations,
      writes: this.#writes,
    };
  }

  restore({ accuracy, proposals, activations, writes }: ScoreboardCapture): void {
    this.#accuracy = accuracy;
    this.#proposals = proposals;
    this.#activations = activations;
    this.#writes = writes;
  }

  add(event: DomainEvent, consoleActor?: Pid): void {
    switch (event.name) {
      case "agent.evaluated":
        this.#accuracy = new Map(this.#accuracy).set(textOf(event, "agent"), numberOf(event, "accuracy"));
        return;
      case "config.updated":
      case "config.reset": {
        const origin = consoleActor && findConsoleOrigin(consoleActor, event.atUs);
        this.#addWrite({ ...event, origin });
        return;
      }
      case "variables.proposal_opened":
        this.#setProposal(textOf(event, "proposal"), {
          openedAtUs: event.atUs,
          decidedAtUs: undefined,
          opened: event,
        });
        return;
      case "variables.proposal_decided": {
        const id = textOf(event, "proposal");
        const times = this.#proposals.get(id);
        if (times !== undefined && times.decidedAtUs === undefined)
          this.#setProposal(id, { ...times, decidedAtUs: event.atUs });
        return;
      }
      case "variables.activated":
      case "variables.rolled_back": {
        const { atUs } = event;
        const variable = textOf(event, "variable");
        const number = (this.#activations.at(-1)?.number ?? 0) + 1;
        this.#activations = [
          ...this.#activations.slice(1 - KEPT_MAX),
          { atUs, variable, version: numberOf(event, "version"), number },
        ];
      }
    }
  }

  /** Frequent writes of one setting must not evict the only write of another. */
  #addWrite(write: Write): void {
    const pathOf = (one: Write): unknown => one.name === "config.updated" && one.data.path;
    const evicted = this.#writes.filter((one) => pathOf(one) === pathOf(write)).at(-KEPT_MAX);
    this.#writes = [...this.#writes.filter((one) => one !== evicted), write];
  }

  #setProposal(id: string, times: ProposalTimes): void {
    this.#proposals = withEntry(this.#proposals, id, times);
  }

  /** Over all agents that have reported; undefined before the first report. */
  accuracy(): Accuracy | undefined {
    const values = Array.from(this.#accuracy.values());
    if (values.length === 0) return undefined;
    let sum = 0;
    for (const value of values) sum += value;
    return { mean: sum / values.length, low: Math.min(...values), high: Math.max(...values) };
  }
}

/** Returns a copy with one entry set, evicting the oldest if it grows too large. */
function withEntry<V>(map: ReadonlyMap<string, V>, key: string, value: V): ReadonlyMap<string, V> {
  const copy = new Map(map).set(key, value);
  const [oldest] = copy.keys();
  if (copy.size > KEPT_MAX && oldest !== undefined) copy.delete(oldest);
  return copy;
}
