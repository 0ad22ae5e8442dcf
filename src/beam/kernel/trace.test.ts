// @module-tag slow

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { EVENT_KIND, type EventKind, INPUT_NODE, Trace } from "./trace.ts";

const CAPACITY = 128;
const WORD_MAX = 2 ** 31 - 1;

/** Time, kind, actor, the peer's node, peer, the cause's node, its sequence. */
type Words = readonly [number, number, number, number, number, number, number];

function traceOf(events: readonly Words[]): Trace {
  const home = { index: 3, nowUs: 0 };
  const trace = new Trace(home, CAPACITY);
  for (const [timeUs, kind, ...others] of events) {
    home.nowUs = timeUs;
    trace.record(kind as EventKind, ...others, ["payload", timeUs]);
  }
  return trace;
}

describe("a trace", () => {
  test("gives a record back as it was, up to the largest numbers", async () => {
    const [node, serial] = [fc.nat(8190), fc.nat(WORD_MAX)];
    const kinds = fc.constantFrom(...Object.values(EVENT_KIND));
    const words = fc.tuple(
      fc.maxSafeNat(),
      kinds,
      serial,
      node,
      serial,
      fc.oneof(node, fc.constant(INPUT_NODE)),
      serial,
    );
    await fc.assert(
      fc.property(words, (event) => {
        const [timeUs, kind, actor, peerNode, peer, causeNode, causeSeq] = event;
        const cause = causeSeq === 0 ? undefined : { node: causeNode, seq: causeSeq };
        const record = { node: 3, seq: 1, timeUs, kind, actor, peerNode, peer, cause };
        expect(traceOf([event]).read(1)).toEqual({ ...record, payload: ["payload", timeUs] });
      }),
    );
  });

  test("refuses a node whose number has no room in a record", () => {
    expect(() => new Trace({ index: 8191, nowUs: 0 })).toThrow("at most 8,191 nodes");
  });

  test("holds, after any travels, the newest records of its present history and no others", async () => {
    const travels = fc.array(fc.record({ events: fc.nat(200), to: fc.nat(400), unknown: fc.nat(20) }));
    await fc.assert(
      fc.property(travels, (script) => {
        const trace = traceOf([]);
        const held = new Map<number, number>();
        let actor = 0;
        for (const { events, to, unknown } of script) {
          for (let i = 0; i < events; i++) {
            held.set(trace.record(EVENT_KIND.message, ++actor, 0, 0, 0, 0, null), actor);
            held.delete(trace.seq - CAPACITY);
          }
          trace.resume(to, [0, 0], to - unknown);
          for (const seq of held.keys()) if (seq > to - unknown || seq <= to - CAPACITY) held.delete(seq);
          const all = Array.from({ length: 601 }, (_, seq) => seq);
          expect(all.map((seq) => trace.read(seq)?.actor)).toEqual(all.map((seq) => held.get(seq)));
        }
      }),
    );
  });

  test("has another hash for every small change in one or two words of three events", () => {
    const words = [100, 3, 5, 1, 6, 1, 40, 100, 3, 6, 1, 5, 1, 41, 120, 3, 5, 1, 6, 1, 42];
    const changes = words.flatMap((word, at) =>
      Array.from({ length: 16 }, (_, by) => [at, word + by + 1] as const),
    );
    const variants = changes.flatMap((one) => {
      const changed = words.with(...one);
      return [changed, ...changes.filter(([at]) => at > one[0]).map((other) => changed.with(...other))];
    });
    const hashes = [words, ...variants].map((all) =>
      traceOf([0, 7, 14].map((at) => all.slice(at, at + 7) as unknown as Words))
        .hash()
        .join(),
    );
    expect(new Set(hashes).size).toBe(hashes.length);
  });
});
