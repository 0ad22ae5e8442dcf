/** Compares the inbound queue with a reference list that is sorted on every access. */

import * as fc from "fast-check";
import { expect, it } from "vitest";
import { Inbound, type Incoming } from "./inbound.ts";
import { SIGNAL } from "./signal.ts";

const sending = fc.record({ fromNode: fc.nat(3), delayUs: fc.nat(6), count: fc.integer({ min: 1, max: 4 }) });
const moves = fc.array(fc.oneof(sending, fc.constant("take"), fc.constant("take"), fc.constant("reload")), {
  maxLength: 200,
  size: "max",
});

function incoming(timeUs: number, fromNode: number, seq: number): Incoming {
  const signal = { kind: SIGNAL.message, to: "a", from: undefined, body: seq, causeNode: 0, causeSeq: 0 };
  return { timeUs, fromNode, seq, signal };
}

it("hands signals out by time, then by source, then as they were sent, also across a snapshot", async () => {
  await fc.assert(
    fc.property(moves, (script) => {
      const inbound = new Inbound();
      const model: Incoming[] = [];
      let [nowUs, seq] = [0, 0];
      for (const move of script) {
        if (typeof move === "object") {
          for (let i = 0; i < move.count; i++) {
            const one = incoming(nowUs + move.delayUs, move.fromNode, ++seq);
            inbound.add(one.timeUs, one.fromNode, one.seq, one.signal);
            model.push(one);
          }
          model.sort((a, b) => a.timeUs - b.timeUs || a.fromNode - b.fromNode || a.seq - b.seq);
        } else if (move === "reload") inbound.load(inbound.entries());
        else if (model.length > 0) {
          const first = model.shift() as Incoming;
          nowUs = first.timeUs;
          expect(inbound.take()).toBe(first.signal);
        }
        expect(inbound.size).toBe(model.length);
        if (model.length > 0) expect(inbound.nextUs).toBe(model[0]?.timeUs);
      }
      expect(inbound.entries()).toEqual(model);
    }),
  );
});
