// Loading a progress file loses nothing that this browser already has.
import { expect, test } from "vitest";
import { mergeProgress, type Progress } from "./progress.ts";

const score = (right: number) => ({ right, of: 3 });
const loaded: Progress = {
  language: "de",
  open: { id: "letters", step: "run", guesses: {} },
  taken: { both: score(1), improved: score(3), theirs: score(0) },
};

test("lessons of both are kept, each with its better score", () => {
  const own: Progress = {
    language: "en",
    open: null,
    taken: { mine: score(1), both: score(2), improved: score(1) },
  };
  expect(mergeProgress(own, loaded)).toEqual({
    language: "en",
    open: loaded.open,
    taken: { mine: score(1), both: score(2), improved: score(3), theirs: score(0) },
  });
});

test("a browser without progress takes the file as it is", () => {
  expect(mergeProgress({ language: "en", open: null, taken: {} }, loaded)).toEqual(loaded);
});
