import { expect, test } from "vitest";
import { featureChoices } from "./feature-choices.ts";

const feature = (id: string, ...exclusive: string[]) => ({ id, title: id, summary: "", exclusive });
const BUILT_IN = [feature("a", "x"), feature("b", "x"), feature("c", "y"), feature("d")];

test("fixed features come first and once, and conflicts follow what is switched on", () => {
  const fixed = [feature("d"), feature("mine", "y")].map((one) => ({ ...one, isFixed: true }));
  const states = (added: string[]) =>
    featureChoices(fixed, added, BUILT_IN).map(({ id, isOn, conflict }) => conflict ?? `${id} ${isOn}`);
  const ofC = "Cannot run with mine: both decide y";
  expect(states([])).toEqual(["d true", "mine true", "a false", "b false", ofC]);
  expect(states(["b"]).slice(2)).toEqual(["Switch b off first: both decide x", "b true", ofC]);
});
