import { expect, it } from "vitest";
import { cleanNickname } from "./presenter.ts";
import { readCode } from "./protocol.ts";

it.each([
  ["  Ana \n\t María ", "Ana María"],
  ["<b>=1+1</b>", "<b>=1+1</b>"],
  ["a\u202Eb\u2066c\u0000d\u001B\u200B", "abcd"],
  ["می\u200Cخواهم", "می\u200Cخواهم"],
  ["👩\u200D💻", "👩\u200D💻"],
  [`x${"\u0316".repeat(20)}`, `x${"\u0316".repeat(3)}`],
  ["😀".repeat(30), "😀".repeat(24)],
  ["a\uD83D", "a"],
  ["\u3164\u200D", ""],
  [{ toString: 1 }, ""],
])("cleans the nickname %j", (raw, nickname) => {
  expect(cleanNickname(raw)).toBe(nickname);
});

it.each([
  [" k7q-3d0 ", "K7Q3D0"],
  ["oil 123", "011123"],
  ["K7Q3D", undefined],
  ["K7Q3DU", undefined],
])("reads the class code %j", (typed, code) => {
  expect(readCode(typed)).toBe(code);
});
