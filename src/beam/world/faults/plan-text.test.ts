// @module-tag slow
// Plans as people type them, and the limits on their size.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { actionOf } from "#testing/testkit/sim/any-action.ts";
import { NO_LIMITS } from "../../base/index.ts";
import { describeAction } from "./describe-action.ts";
import { readPlan, writePlan } from "./plan-text.ts";
import { parseTime } from "./quantities.ts";
import { readPhrase } from "./read-phrase.ts";

/** The plan in its written form, or the error. */
function canonical(text: string): string {
  const plan = readPlan(text, ALL_ACTIONS);
  return plan.ok ? writePlan(plan.value, ALL_ACTIONS).trimEnd() : plan.error;
}

const TYPED: Readonly<Record<string, readonly string[]>> = {
  "at 1 s: crash n1": [
    "AT 1 S: CRASH N1",
    "at 1 s: crash n1.",
    "at\t1\u00a0s :  crash\u202fn1 ;",
    "- at 1 s: crash n1",
    "•\tat 1 s: crash n1",
    "12. at 1 s: crash n1",
    "(3) 1s: crash n1",
    "> - [ ] at 1 sec. crash n1",
    "at 1 s: crash n1 # the leader's node",
    "at 1 s: crash n1. // gone",
    "\uFEFF# remark\rat 01 s: kill n01\r",
    "t 1.000 s crash node n1",
    "at 1000ms, crash the node n1",
    "1:kill:n1",
  ],
  "at 1.5 s: cut n1 - n2 for 3 s": [
    "At 1,5s: Cut N1 from N2 for 3 sec",
    "at 1.5 seconds: cut link n1–n2 for 3000 ms",
    "at 1.5 s: cut n1 <-> n2, for 3 Seconds.",
  ],
  "at 1 s: n1 > n2 loses 30%": [
    "at 1 s: n1 -> n2 loses 30%",
    "at 1 s: n1 > n2 loses 30 %",
    "at 1 s: lose 30 % on link n1>n2",
    "at 1 s: n1→n2 loses 30 percent",
    "at 1 s: lose 30% on link n1>n2",
    "1:lose:n1>n2=30",
  ],
  "at 1 s: propose learning_rate = 0.05": [
    "at 1 s: propose learning_rate=0.05.",
    "at 1 s: propose Learning_Rate = 0,05",
    "at 1 s: set learning_rate to .05",
    "at 1 s: propose learning_rate = 005E-2",
  ],
  'at 1 s: propose optimizer = "adam"': [
    "at 1 s: propose optimizer = “adam”",
    "at 1 s: propose optimizer=adam",
  ],
  'at 1 s: propose note = "No. #1"': ["at 1 s: propose note = ‘No. #1’ # remark"],
  "at 1 s: propose a = 5 together with b = 0.9 and c = 7": ["at 1 s: propose a=05 together with b=0,9, c=07"],
  "at 1 s: cut off n1, n2": ["at 1 s: cut n1 and n2 off from the rest", "at 1 s: partition n1,n2"],
  "at 1 s: kill <n3.17>": ["at 1 s: kill n3.17.", "at 1 s: Kill process <N3.17>"],
  "at 1 s: flood n1:consensus with 1000 messages": ["at 1 s: flood N1:consensus with 1,000 messages."],
  "at 1 s: kill n1:Blog.Repo": [
    "at 1 s: Kill N01 : Blog.Repo.",
    'at 1 s: kill "n1:Blog.Repo"',
    "at 1 s: kill n1:“Blog.Repo”",
  ],
  "at 1 s: suspend n1:数据库 for 1 s": ["at 1 s: suspend n1：数据库 for 1 s"],
  'at 1 s: kill "n1:etc."': ["at 1 s: kill n1:'etc.'"],
  "at 1 s: fail init of Blog.Größe 3 times": ['at 1 s: fail init of "Blog.Größe" 3 times'],
  "at 1 s: disk of n2 is read only": ["at 1 s: disk of n2 is Read-Only", "at 1 s: disk of n2 is read_only"],
  "at 1 s: disturb n1 - n2, delay 1100 ms, loss 2.5% for 2 s": [
    "at 1 s: disturb n1-n2 for 2s with loss 2,5%,delay 1.1 s",
  ],
  "at 1 s: flood n1:consensus with 1 message": [
    "at 1 s: flood n1:consensus with 1 messages",
    "at 1 s: flood n1:consensus with 1 message",
  ],
  "at 1 s: queue 1 bad job for n1:worker": ["at 1 s: queue 1 bad jobs for n1:worker"],
  "at 1 s: heal every link": ["at 1 s: heal all"],
};

describe("a typed plan", () => {
  it.each(Object.entries(TYPED).flatMap(([written, forms]) => forms.map((typed) => [typed, written])))(
    "%j means %j",
    (typed, written) => expect(canonical(typed)).toBe(written),
  );

  it("may use the description that the page prints of any action, or of its end", async () => {
    const actions = await Promise.all(
      ALL_ACTIONS.specs.map((spec) => fc.sample(actionOf(spec), { numRuns: 12 })),
    );
    const ends = ALL_ACTIONS.specs.flatMap(({ end }, at) => (end === undefined ? [] : actions[at].map(end)));
    for (const one of [...actions.flat(), ...ends])
      expect
        .soft(readPhrase(describeAction(one, ALL_ACTIONS), ALL_ACTIONS))
        .toEqual({ ok: true, value: one });
  });

  it.each([
    ["learning_rate", "}", 'force learning_rate = "}"'],
    ["optimizer", "adam", "force optimizer = adam"],
    ["optimizer", "Adam", 'force optimizer = "Adam"'],
    ["cache.mode", "true", 'force cache.mode = "true"'],
    ["two words", "0.5", 'force "two words" = "0.5"'],
    ["n01", "n1.a", 'force "n01" = "n1.a"'],
    ["limits", '{"a":[1,2]}', 'force limits = {"a":[1,2]}'],
    ["limits", "[1, 2]", 'force limits = "[1, 2]"'],
  ])("reads back the description of forcing %j to %j", (target, value, text) => {
    const action = { kind: "force", target, value } as const;
    expect(describeAction(action, ALL_ACTIONS)).toBe(text);
    expect(readPhrase(text, ALL_ACTIONS)).toEqual({ ok: true, value: action });
  });

  it("gets an example that can itself be read, whichever phrase is mistyped", async () => {
    for (const spec of ALL_ACTIONS.specs) {
      for (const action of await fc.sample(actionOf(spec), { numRuns: 1, seed: 1 })) {
        const [problem, example = ""] = canonical(`at 1 s: ${describeAction(action, ALL_ACTIONS)} ?`).split(
          ". Example: ",
        );
        expect(problem).toContain('found "?"');
        expect(canonical(example)).toBe(example);
      }
    }
  });

  it("is read or refused with its line, whatever is spliced into it", async () => {
    const line = fc.constantFrom(...Object.values(TYPED).flat());
    await fc.assert(
      fc.property(line, fc.nat(50), fc.nat(3), fc.string({ maxLength: 4 }), (text, at, cut, extra) => {
        expect(canonical(text.slice(0, at) + extra + text.slice(at + cut))).toMatch(/^(at |line \d: |$)/);
      }),
      { numRuns: 1_000 },
    );
  });
});

describe("limits", () => {
  const lines = (count: number, action: string): string => `at 1 s: ${action}\n`.repeat(count);

  it("admit exactly 10,000 inputs", () => {
    expect(readPlan(lines(10_000, "crash n1"), ALL_ACTIONS).ok).toBe(true);
    expect(canonical(lines(100_000, "crash n1"))).toMatch(/^line 10001: .*limit of 10,000 inputs/);
    expect(readPlan(lines(10_001, "crash n1"), ALL_ACTIONS, { limits: NO_LIMITS }).ok).toBe(true);
  });

  it.each([
    [5_001, "crash n1 for 1 s"],
    [6, "flap n1-n2 every 1 ms, 1000 times"],
    [2, "propose x = 1, 10000 times within 1 s"],
    [2, "propose x = 1 on every node, 10000 times at once"],
    [11, "flood n1:consensus with 100000 messages"],
  ])("count what %i lines of %j expand into", (count, action) => {
    expect(canonical(lines(count, action))).toMatch(new RegExp(`^line ${count}: .*limit of 10,000 inputs`));
  });

  it("bound the size in bytes and the length of a line", () => {
    expect(canonical(`# ${"ä".repeat(2_500_000)}`)).toBe("the plan is larger than the limit of 5 MB");
    expect(canonical("“".repeat(1_000_000))).toContain("limit of 100000 characters");
  });
});

it.each([
  ["5,5", 5_500_000],
  ["5 s", 5_000_000],
  [".5", 500_000],
  ["1500ms", 1_500_000],
  ["2 Min", 120_000_000],
  ["", undefined],
  ["-1", undefined],
  ["5 s later", undefined],
  ["1,000", undefined],
])("the time %j is %s µs", (text, us) => {
  const time = parseTime(text);
  expect(time.ok ? time.value : undefined).toBe(us);
});
