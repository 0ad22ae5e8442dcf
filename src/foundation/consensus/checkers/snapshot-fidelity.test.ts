import * as fc from "fast-check";
import { expect, it } from "vitest";
import type { Term } from "#beam/kernel/index.ts";
import { sameTerm } from "#beam/otp/index.ts";
import { isUnchanged } from "./snapshot-fidelity.ts";

/** Few values, so that two changes are often the same one. */
const part = fc.oneof(fc.constant(undefined), fc.nat(1), fc.array(fc.nat(1), { maxLength: 1 }));
const change = fc.record({ at: fc.nat(2), to: part, isKept: fc.boolean() });

it("says what sameTerm says, whatever each side has replaced since they were equal", async () => {
  await fc.assert(
    fc.property(fc.tuple(part, part, part), fc.tuple(change, change), (parts, changes) => {
      const [a, b] = changes.map(({ at, to, isKept }) => {
        const list: Term[] = parts.map((one) => (Array.isArray(one) ? [...one] : one));
        return { was: { list }, is: { list: isKept ? list : list.with(at, to) } };
      });
      expect(isUnchanged(a?.is, b?.is, a?.was, b?.was)).toBe(sameTerm(a?.is, b?.is));
      expect(isUnchanged(a?.is, b?.is, a?.was, undefined)).toBe(sameTerm(a?.is, b?.is));
    }),
    { numRuns: 2_000 },
  );
});
