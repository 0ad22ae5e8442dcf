import fc from "fast-check";
import { expect, test } from "vitest";
import { SIGNAL, type SignalKind } from "./signal.ts";
import { SignalQueue } from "./signal-queue.ts";
import { Pid } from "./term.ts";

const [to, from] = [new Pid(0, 1, 0), new Pid(0, 2, 1)];

/** One signal, a few, just a block, or several blocks. */
const count = fc.oneof(fc.nat(2), fc.integer({ min: 127, max: 130 }), fc.nat(400));
const steps = fc.array(fc.tuple(fc.constantFrom("push", "shift", "shift ahead", "load"), count), {
  minLength: 12,
});

test("the queue of arrivals is a list, however its signals lie in front and in blocks", () => {
  fc.assert(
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
        for (const signal of model.splice(0, step.startsWith("shift") ? times : 0)) {
          if (step === "shift ahead" && queue.isBeforeBlock) queue.blockAhead();
          expect(Object.values(queue.shift())).toEqual(signal);
        }
        const exits = model.filter(([kind]) => kind === SIGNAL.exit);
        expect([queue.length, queue.exits, queue.find(SIGNAL.exit, to, from)]).toEqual([
          model.length,
          exits.length,
          exits[0]?.[3],
        ]);
        expect(queue.toArray()).toEqual(model.flat());
      }
    }),
  );
});
