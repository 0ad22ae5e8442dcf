import { expect, it } from "vitest";
import { showsNewestEntry } from "./entry-groups.ts";

const entry = (atUs: number, target = "n1") => ({ atUs, action: { kind: "console", target, text: ":a" } });
const kill = (atUs: number) => ({ atUs, action: { kind: "kill_process", target: "<n1.9>" } });

it.each([
  ["no entry", [], [], true],
  [
    "an entry that is listed but has not taken effect",
    [entry(1), kill(5), entry(9)],
    [entry(1), kill(5)],
    false,
  ],
  ["an entry that has taken effect", [entry(1), kill(5), entry(9)], [entry(1), kill(5), entry(9)], true],
  ["only a fault still to come", [entry(1), kill(5)], [entry(1)], true],
  ["an entry of another node", [entry(1, "n2")], [entry(1, "n2")], false],
])("a frame with %s", (_what, given, reachedInputs, isShown) => {
  expect(showsNewestEntry({ node: "n1", reachedInputs }, given)).toBe(isShown);
});
