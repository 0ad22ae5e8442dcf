// Incidents are solvable: for any seed an alert fires, exactly one answer is right, and inspections alone lead to it.

import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import type { InputRecord } from "#beam/world/faults/action.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { SERVER_NODES } from "../model/on-call-shop.ts";
import { drawTrouble } from "../model/on-call-trouble.ts";
import { type Call, callOf, causeOf, findingsOf, INCIDENTS, judge, LOOKS_MAX, solve } from "./incident.ts";
import { looksAt, NOTHING, signIf, suspectsAmong } from "./suspects.ts";

const open = (seed: number): Run => new Run({ ...optionsFor(INCIDENTS, seed, {}), checks: false });

/** The run, paused at the moment when the alert fires. */
function atCall(seed: number): { readonly run: Run; readonly call: Call } {
  const run = open(seed);
  for (let second = 20; second <= 60; second++) {
    const before = run.capture();
    run.advance(second * SECOND_US, Number.POSITIVE_INFINITY);
    const call = callOf(run);
    if (call === undefined) continue;
    run.restore(before);
    run.advance(call.atUs, Number.POSITIVE_INFINITY);
    expect(run.world.nowUs).toBe(call.atUs);
    return { run, call };
  }
  throw new Error(`nobody is called within a minute of seed ${seed}`);
}

const SUSPECTS = suspectsAmong(SERVER_NODES);

const CAUSE_BY_SEED = Array.from({ length: 300 }, (_, seed) => causeOf(drawTrouble(seed)));
const SEED_OF_EACH_CAUSE = SUSPECTS.map((suspect) => CAUSE_BY_SEED.indexOf(suspect));

test.each(testSeeds(SEED_OF_EACH_CAUSE))(
  "seed %i: one answer is right, and fewer looks than there are prove it",
  (seed) => {
    const { run, call } = atCall(seed);
    const looks = solve(run).map(({ look }) => look);
    expect(looks.length).toBeLessThan(LOOKS_MAX);
    const verdicts = SUSPECTS.map((suspect) =>
      judge(run, call, findingsOf(run, looks), { suspect, lostS: 0 }),
    );
    const right = verdicts.filter(({ isRight }) => isRight);
    expect(right).toHaveLength(1);
    // These inspections rule out every other answer.
    expect(right[0]?.others).toEqual([]);
  },
);

test("no two causes show the same in every look", () => {
  const shown = SUSPECTS.map((suspect) =>
    looksAt(SERVER_NODES)
      .map((look) => signIf(suspect, look))
      .join(),
  );
  expect(new Set(shown).size).toBe(SUSPECTS.length);
});

test("letting time pass leads to the same answer, and costs points", () => {
  const { run, call } = atCall(1);
  const suspect = causeOf(run.world.inputs);
  run.advance(call.atUs + 10 * SECOND_US, Number.POSITIVE_INFINITY);
  const findings = findingsOf(
    run,
    solve(run).map(({ look }) => look),
  );
  const points = 90 - 10 * findings.length;
  expect(judge(run, call, findings, { suspect, lostS: 10 })).toMatchObject({
    isRight: true,
    others: [],
    points,
  });
  const wrong = { suspect: "n2.loss", lostS: 10 };
  expect(judge(run, call, findings, wrong)).toMatchObject({ isRight: false, truth: suspect, points: 0 });
});

test("each server and each cause has its turn", () => {
  expect([...new Set(CAUSE_BY_SEED)].sort()).toEqual([...SUSPECTS].sort());
});

describe("the cause", () => {
  const at = (...actions: readonly InputRecord["action"][]) =>
    actions.map((action, atUs) => ({ atUs, action }));

  test("is a fault that nothing has ended", () => {
    const cut = { kind: "cut_link", target: "n1-n4" } as const;
    expect(causeOf(at(cut))).toBe("n4.cut_link");
    expect(causeOf(at(cut, { kind: "heal_link", target: "n1-n4" }))).toBe(NOTHING);
    expect(causeOf(at(cut, { kind: "heal_link", target: "n1-n3" }))).toBe("n4.cut_link");
  });
});

test("no more looks are answered than there are, and none that does not exist", () => {
  const { run } = atCall(2);
  expect(findingsOf(run, ["n9.mail", "truth"])).toEqual([]);
  expect(findingsOf(run, looksAt(SERVER_NODES))).toHaveLength(LOOKS_MAX);
});
