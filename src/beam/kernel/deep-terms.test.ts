// @module-tag slow
/** Terms that are nested too deeply for the call stack. */

import { expect, it } from "vitest";
import { createLanes } from "../base/index.ts";
import { mixTerm } from "./digest.ts";
import type { Term } from "./term.ts";
import { stateBytes } from "./term-size.ts";

function digestOf(term: Term): readonly number[] {
  const lanes = createLanes();
  mixTerm(lanes, "before");
  mixTerm(lanes, term);
  return [...lanes];
}

function nested(onLayer?: (term: Term) => unknown): Term {
  let term: Term = null;
  for (let n = 0; n < 30_000; n++) {
    term = n % 2 === 0 ? [n, term] : { next: term };
    if (n % 100 === 0) onLayer?.(term);
  }
  return term;
}

it("gives a deep term the digest that it has when it is digested as it grows", () => {
  expect(digestOf(nested())).toEqual(digestOf(nested(digestOf)));
});

it("counts the bytes of a deep term as those of a shallow one", () => {
  expect(stateBytes(nested())).toBe(15_000 * stateBytes({ next: [0, null] }));
});

it("refuses a term that contains itself", () => {
  const ring: Term[] = [];
  ring.push([ring]);
  expect(() => digestOf(ring)).toThrow("cannot contain itself");
});
