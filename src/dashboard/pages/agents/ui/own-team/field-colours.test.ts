import { expect, test } from "vitest";
import { colourKind, createColourer } from "./field-colours.ts";

test("a kind of message that names a colour has it, and no other kind has", () => {
  const kinds = ["ask", "red", "opinion blue"];
  const [ask, ...named] = kinds.map((kind) => colourKind(kinds, kind));
  expect(named).toEqual([":red", ":blue"].map(createColourer(null)));
  expect(named).not.toContain(ask);
});
