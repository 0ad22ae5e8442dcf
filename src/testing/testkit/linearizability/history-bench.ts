/** A benchmark for the linearizability checker, on a register history that is generated once. The caller does the timing. */

import { decide } from "#analysis/linearizability/decide.ts";
import { createRegisterModel } from "#analysis/linearizability/models/register.ts";
import type { Operation } from "#analysis/linearizability/operation.ts";
import { assert, createPrng, type Prng } from "#beam/base/index.ts";
import type { Json } from "#beam/world/client-events.ts";
import { applyToRegisters, type Registers } from "#scenarios/raft/model/register-machine.ts";

export interface HistoryBench {
  readonly history: readonly Operation[];
  /** Checks the history and returns the number of steps taken. */
  run(): number;
}

export interface HistoryBenchPlan {
  readonly operations: number;
  readonly clients: number;
  /** 1: all clients on one hot register. */
  readonly keys: number;
}

/** Answers that are lost in the measured history, per thousand. */
const LOST_PER_MILLE = 1;

/** Half reads, a third writes of values that are written once, the rest compare-and-set. */
export function prepareHistoryBench({ operations, clients, keys }: HistoryBenchPlan): HistoryBench {
  const prng = createPrng("history bench", operations, clients, keys);
  let registers: Registers = {};
  const service: Service = {
    ask(_client, number) {
      const key = `r${1 + prng.nextBelow(keys)}`;
      const kind = prng.nextBelow(6);
      if (kind < 3) return { op: "read", key, value: null };
      if (kind < 5) return { op: "write", key, value: number };
      return { op: "cas", key, value: [1 + prng.nextBelow(number), -number] };
    },
    answer(_client, { op, key, value }) {
      const given = op === "cas" ? (value as readonly Json[]) : [value];
      const { state, answer } = applyToRegisters(registers, [op, key, ...given]);
      registers = state;
      return answer as Json;
    },
  };
  const history = generateHistory(service, { prng, clients, operations, lostPerMille: LOST_PER_MILLE });
  const model = createRegisterModel();
  return {
    history,
    run() {
      const verdict = decide(history, model);
      assert(verdict.kind === "linearizable", `a history drawn from a linearization is ${verdict.kind}`);
      return verdict.steps;
    },
  };
}

// Histories that are linearizable by construction: clients that ask one atomic service, with the instants at which
// calls, effects and answers happen drawn at random. For tests of the deciders and for measuring them.

/** A client's request. */
export type Asked = Pick<Operation, "op" | "key" | "value">;

export interface Service {
  /** What a client asks next; `number` is unique in the history. */
  readonly ask: (client: string, number: number) => Asked;
  /** Executes the request atomically and returns the result. */
  readonly answer: (client: string, asked: Asked) => Json;
}

export interface GenerationPlan {
  readonly prng: Prng;
  readonly clients: number;
  readonly operations: number;
  /** Answers that get lost, per thousand: the outcome is unknown, whether there was an effect or not. */
  readonly lostPerMille: number;
}

interface Pending {
  readonly asked: Asked;
  readonly call: number;
  /** The answer, once it has taken effect. */
  readonly result: Json | undefined;
}

/** Draws a history, in the order of calls. */
export function generateHistory(service: Service, plan: GenerationPlan): readonly Operation[] {
  const { prng, clients, operations, lostPerMille } = plan;
  const pending: (Pending | undefined)[] = Array.from({ length: clients }, () => undefined);
  const lives: number[] = pending.map(() => 1);
  const history: Operation[] = [];
  let asked = 0;
  for (let now = 1; asked < operations || pending.some((other) => other !== undefined); now++) {
    const i = prng.nextBelow(clients);
    const client = `c${i + 1}${lives[i] === 1 ? "" : `.${lives[i]}`}`;
    const mine = pending[i];
    if (mine === undefined) {
      if (asked < operations)
        pending[i] = { asked: service.ask(client, ++asked), call: now, result: undefined };
    } else if (prng.nextBelow(1_000) < lostPerMille) {
      // A client whose response was lost continues as a new session.
      history.push({ client, ...mine.asked, result: null, call: mine.call });
      lives[i] = (lives[i] as number) + 1;
      pending[i] = undefined;
    } else if (mine.result === undefined) {
      pending[i] = { ...mine, result: service.answer(client, mine.asked) };
    } else {
      history.push({ client, ...mine.asked, result: mine.result, call: mine.call, return: now });
      pending[i] = undefined;
    }
  }
  return history.sort((a, b) => a.call - b.call);
}
