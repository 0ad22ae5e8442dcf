import { expect, test } from "vitest";
import { andThen } from "./and-then.ts";
import { type Blocking, isBlocking, work } from "./code.ts";
import { exit, Raise } from "./raise.ts";

type Part = (given?: unknown) => unknown;

/** The generator that `andThen` is equivalent to. */
function* reference(first: Part, follow: Part, rescue?: Part): Blocking<unknown> {
  let [next, given]: [Part, unknown] = [follow, undefined];
  try {
    const result = first();
    given = isBlocking(result) ? yield* result : result;
  } catch (raised) {
    if (rescue === undefined || !(raised instanceof Raise)) throw raised;
    [next, given] = [rescue, raised];
  }
  const result = next(given);
  return isBlocking(result) ? yield* result : result;
}

const ENDS: readonly Part[] = [
  (given) => ["after", given],
  () => exit("raised"),
  () => {
    throw new Error("a mistake");
  },
];

/** Each way of ending, both immediately and after two waits. */
const PARTS = ENDS.flatMap((end): Part[] => [
  end,
  function* (given) {
    return end([given, yield* work(1), yield* work(2)]);
  },
]);

/** Runs the code and returns its requests and how it ended. */
function conversation(code: Blocking<unknown>): readonly unknown[] {
  const said: unknown[] = [];
  try {
    let step = code.next();
    while (step.done !== true) step = code.next(said.push(step.value));
    return [said, "returns", step.value];
  } catch (raised) {
    return [said, "throws", raised];
  }
}

test("andThen matches the equivalent generator, whichever part blocks, raises or has a bug", () => {
  for (const first of PARTS)
    for (const follow of PARTS)
      for (const rescue of [undefined, ...PARTS])
        expect(conversation(andThen(first, follow, rescue))).toEqual(
          conversation(reference(first, follow, rescue)),
        );
});

test("nothing of an andThen runs before its first step, so that a frame records all of it", () => {
  const code = andThen(
    () => exit("ran"),
    () => undefined,
  );
  expect(() => code.next()).toThrow(Raise);
});
