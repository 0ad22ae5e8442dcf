// This folder tests the rules of the OTP 25 manual, in our own words: chapter 14 of the reference manual (Processes), chapters 2
// and 5 of the design principles, and the pages supervisor(3) and gen_server(3) with a part of sys(3). A title begins with the
// section, function or callback. "Observed on OTP 25" marks what the text leaves open or states otherwise.
//
// Rules about what the simulator lacks have no test: ports, group leaders, the process dictionary, garbage collection, code
// upgrades, `global` names, `spawn_opt`, `debug`, the logger, and a sender that blocks on a full distribution buffer.

import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";

const FOLDER = "src/beam/otp/manual";
/** `P14.3-1`, `S5.4-2`, `SUP.start_child-3`, `G2.4-1`, `GEN.call-2`. */
const RULE = /[A-Z]+[\w.]*-\d+/.source;

/** Every rule that a test is named after, as rows of the table: id, rule, file. */
function rulesOfTheTests(): string[] {
  const files = readdirSync(FOLDER).filter((name) => /-.*\.test\.ts$/.test(name));
  return files.flatMap((file) => {
    const text = readFileSync(`${FOLDER}/${file}`, "utf8");
    const titles = text.matchAll(new RegExp(`\\btest\\(\\s*"(${RULE}): ([^"]+)"`, "g"));
    return Array.from(titles, ([, id, rule]) => `| ${id} | ${rule} | ${file.replace(".test.ts", "")} |`);
  });
}

const idOf = (row: string) => row.split(" ")[1];

test("every rule has one id, and one test", () => {
  const ids = rulesOfTheTests().map(idOf);
  expect(ids.length).toBeGreaterThan(250);
  expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
});

test("within a section rules are numbered from 1 without gaps", () => {
  const numbers = new Map<string, number[]>();
  for (const row of rulesOfTheTests()) {
    const [section = "", number = ""] = (idOf(row) ?? "").split(/-(?=\d+$)/);
    numbers.set(section, [...(numbers.get(section) ?? []), Number(number)]);
  }
  for (const [section, list] of numbers) {
    const expected = list.map((_, index) => index + 1);
    expect(
      list.toSorted((a, b) => a - b),
      section,
    ).toEqual(expected);
  }
});
