// Loading a progress file loses nothing that this browser or the file has.
import { expect, test } from "vitest";
import { mergeLessons, salvageLessons } from "../../migrations/ui/lesson-record.ts";

const score = (right: number) => ({ right, of: 3 });
const loaded = {
  guesses: { letters: { concurrent: "n3#22", misordered: "4" } },
  taken: { both: score(1), improved: score(3), theirs: score(0) },
};

test("lessons of both are kept, each with its better score", () => {
  const own = { guesses: {}, taken: { mine: score(1), both: score(2), improved: score(1) } };
  expect(mergeLessons(own, loaded)).toEqual({
    guesses: loaded.guesses,
    taken: { mine: score(1), both: score(2), improved: score(3), theirs: score(0) },
  });
});

test.each([
  ["the list of lessons", { id: null, guesses: {} }, loaded.guesses],
  ["a lesson without a guess", { id: "overload", guesses: {} }, { ...loaded.guesses, overload: {} }],
  [
    "another lesson",
    { id: "overload", guesses: { loss: "5" } },
    { ...loaded.guesses, overload: { loss: "5" } },
  ],
  [
    "the same lesson",
    { id: "letters", guesses: { misordered: "9" } },
    { letters: { concurrent: "n3#22", misordered: "9" } },
  ],
])("a file's guesses join those of a browser in which 0.7.0 had %s open", (_what, open, guesses) => {
  const own = salvageLessons({ language: "de", open: { ...open, step: "predict" }, taken: {} });
  expect(mergeLessons(own, loaded).guesses).toEqual(guesses);
});

test("a browser without progress takes the file as it is", () => {
  expect(mergeLessons({ guesses: {}, taken: {} }, loaded)).toEqual(loaded);
});
