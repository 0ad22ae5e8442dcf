// Choosing which parameters a study tunes.

import { expect, test } from "vitest";
import { spaceOf } from "./digits-space.ts";

test("a study tunes the parameters it names, and a misspelt name is rejected", () => {
  expect(spaceOf(["momentum"]).map(({ name }) => name)).toEqual(["momentum"]);
  expect(() => spaceOf(["momentun"])).toThrow('no parameter "momentun"; known: learning_rate, momentum');
});
