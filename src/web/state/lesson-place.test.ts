// Tests that a lesson position round-trips through a link.
import fc from "fast-check";
import { expect, test } from "vitest";
import { LESSON_STEPS, type LessonPlace } from "./lesson-place.ts";
import { type Address, parseAddress, writeAddress } from "./url-state.ts";

const run: Address = {
  ...{ scenario: "two-halves", seed: 1, lens: "stage", selection: null, atUs: 2_600_000, untilUs: null },
  ...{ speed: 0.1, inputs: [] },
};
const name = fc.stringMatching(/^[\w#<>.:,=&-]{1,12}$/);
const place: fc.Arbitrary<LessonPlace> = fc.record({
  id: fc.option(name.filter((id) => id !== "all")),
  step: fc.constantFrom(null, ...LESSON_STEPS),
  guesses: fc.dictionary(
    name.filter((figure) => figure !== "__proto__"),
    fc.array(name, { maxLength: 5 }).map((parts) => parts.join("!")),
    { noNullPrototype: true },
  ),
});

test("a link keeps lesson, step and every prediction", () => {
  fc.assert(
    fc.property(place, (lesson) => {
      const hash = writeAddress({ ...run, lesson });
      expect(parseAddress(hash, [run.scenario], run)).toEqual({ address: { ...run, lesson }, problems: [] });
    }),
  );
});

test("a link that only names a lesson lets it begin", () => {
  const { address, problems } = parseAddress("#/?lesson=two-halves", [run.scenario], run);
  expect(address.lesson).toEqual({ id: "two-halves", step: null, guesses: {} });
  expect(problems).toEqual([]);
});
