import { expect, test } from "vitest";
import { NO_TUNING, TUNING } from "../model/index.ts";
import { ANSWERED, STUDY, windowsOf } from "../testkit/index.ts";
import { applyLaunch, applyRound } from "./trial-rounds.ts";

const NODES = [0, 1, 2, 3, 4].map((node) => ({ node, lastUs: 0 }));
const SIZE = { spec: { name: "size", initial: 4 }, value: 4 };

/** The replicated state of five nodes, in which these trials wait for their launch. */
function draftWith(...wanted) {
  const trials = wanted.map((fields, at) => ({
    ...{ number: at + 1, source: "live", proposal: null, startedUs: null, verdict: null },
    ...{ leased: [], nodes: [] },
    changes: [{ variable: "size", baseValue: 4, value: 8 + at }],
    ...fields,
  }));
  return {
    state: { variables: { size: SIZE }, [TUNING]: { ...NO_TUNING, trials } },
    loop: { nodes: 5, studies: [{ ...STUDY, variables: [SIZE] }], guardrails: [], slos: [ANSWERED] },
    hasDefect: () => false,
  };
}

test.each([
  ["all start while an SLO is missed", { ms: 500, bad: 30 }, [[0], [1], [2]]],
  ["only the first starts once the miss is over", 100, [[0], [], []]],
])("of several candidates, %s", (_what, level, expected) => {
  const wide = { purpose: "search", isWide: true };
  const draft = draftWith(wide, wide, wide);
  const trials = [0, 1, 2].map((node) => ({ trial: node + 1, leased: [node] }));
  applyLaunch(draft, { trials, before: windowsOf(1, level), nodes: NODES });
  expect(draft.state[TUNING].trials.map(({ leased }) => leased)).toEqual(expected);
});

test.each([
  ["a probation stays open", "probation", [], { verdict: null, isIdle: true }],
  ["a holdback stays open", "holdback", [0, 1], { verdict: null, isIdle: true }],
  ["a search is given up", "search", [0, 1], { verdict: "no_data" }],
])("without requests, %s", (_what, purpose, leased, expected) => {
  const draft = draftWith({ purpose });
  const silence = windowsOf(1, { offered: 0, ended: 0 });
  applyLaunch(draft, { trials: [{ trial: 1, leased }], before: silence, nodes: NODES });
  draft.state = { ...draft.state, [TUNING]: { ...draft.state[TUNING], nowUs: 60_000_000 } };
  applyRound(draft, { readings: silence });
  expect(draft.state[TUNING].trials).toMatchObject([expected]);
});
