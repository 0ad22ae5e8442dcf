// @module-tag slow

import { deepStrictEqual } from "node:assert";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { SIGNAL, type SignalKind } from "./signal.ts";
import { SIGNAL_STRIDE, SignalQueue } from "./signal-queue.ts";
import { Pid } from "./term.ts";

const [to, from] = [new Pid(0, 1, 0), new Pid(0, 2, 1)];

/** One signal, a few, just a block, or several blocks. */
const count = fc.oneof(fc.nat(2), fc.integer({ min: 127, max: 130 }), fc.nat(400));
const steps = fc.array(fc.tuple(fc.constantFrom("push", "shift", "load"), count), {
  minLength: 12,
});

test("the queue of arrivals is a list, however its signals lie in front and in blocks", async () => {
  await fc.assert(
    fc.property(steps, (script) => {
      const queue = new SignalQueue();
      const model: [SignalKind, Pid, Pid, readonly number[], number][] = [];
      let seq = 0;
      for (const [step, times] of script) {
        if (step === "load") queue.load(queue.toArray());
        for (let i = 0; step === "push" && i < times; i++, seq++) {
          const signal: (typeof model)[number] = [
            seq % 50 === 0 ? SIGNAL.exit : SIGNAL.message,
            to,
            from,
            [seq],
            seq,
          ];
          model.push(signal);
          queue.push(...signal);
        }
        for (const signal of model.splice(0, step === "shift" ? times : 0)) {
          const at = queue.shift();
          // Called for every signal, where `expect` takes seconds.
          deepStrictEqual(
            at < 0 ? Object.values(queue.front) : queue.head.slice(at, at + SIGNAL_STRIDE),
            signal,
          );
        }
        const exits = model.filter(([kind]) => kind === SIGNAL.exit);
        if (exits.length > 0) expect(queue.mayHoldExit).toBe(true);
        expect([queue.length, queue.exitsBetween(to, from), queue.mayHoldExit]).toEqual([
          model.length,
          exits.map((signal) => signal[3]),
          exits.length > 0,
        ]);
        expect(queue.exitsBetween(from, to)).toEqual([]);
        deepStrictEqual(queue.toArray(), model.flat());
      }
    }),
  );
});
