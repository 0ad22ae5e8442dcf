import { expect, test } from "vitest";
import { newMemory } from "../memory/index.ts";
import { NO_TUNING, studyOf, TUNING } from "../model/index.ts";
import { LATENCY, STUDY } from "../testkit/index.ts";
import { applyAssessment, openSearch } from "./study-memory.ts";

const SIZE = { spec: { name: "size", type: "integer", initial: 2, min: 1, max: 32 }, value: 8, version: 2 };
const MISSED = { slos: ["answered"], isSevere: false };
const SMALLER = [{ variable: "size", baseValue: 8, baseVersion: 2, value: 2 }];
const TRIAL = {
  number: 1,
  study: "size",
  source: "live",
  purpose: "search",
  epoch: 0,
  changes: SMALLER,
  basis: {},
};

/** The team has gone from 2 to 8, and its one interest has a limit of 100. */
function draftOf(remembered, trials = []) {
  const memory = { ...newMemory({ size: 2 }), values: { size: 8 }, load: 80, ...remembered };
  const studies = { size: { ...studyOf(NO_TUNING, "size"), load: 80, memory } };
  return {
    state: {
      variables: { size: SIZE },
      proposals: [],
      agents: {},
      [TUNING]: { ...NO_TUNING, trials, studies },
    },
    loop: {
      ...{
        nodes: 5,
        slos: [],
        guardrails: [LATENCY],
        variables: [],
        settings: [],
        studies: [{ ...STUDY, constraints: [], variables: [{ ...SIZE, definition: {} }] }],
      },
      interests: [{ id: "cost", goal: LATENCY, limit: 100 }],
    },
    notices: [],
    hasDefect: () => false,
  };
}

function assessed(draft, development, misses) {
  const assessment = { loss: null, excess: 0, load: 800, loadSeconds: 2, misses };
  applyAssessment(draft, { study: "size", epoch: 0, values: { size: 8 }, development, assessment });
  return draft.state[TUNING];
}

test("a repair is not tried once the miss is over, whether it was asked for before or after that", () => {
  const draft = draftOf({ misses: MISSED });
  const ask = () => {
    openSearch(draft, { by: "agent_01", changes: SMALLER, epoch: 0 });
    return draft.state[TUNING].trials;
  };
  expect(ask()).toHaveLength(1);
  expect(assessed(draft, "baseline", { ...MISSED, slos: [] }).trials).toEqual([]);
  expect(ask()).toEqual([]);
  // A constraint may need a repair without any miss.
  draft.loop.studies[0].constraints = STUDY.constraints;
  expect(ask()).toHaveLength(1);
});

test.each([
  [600, null],
  [80, "conditions_changed"],
])("when the load rises from %i to 800, a holdback gets the verdict %s", (load, verdict) => {
  const won = { ...TRIAL, proposal: "p", verdict: "better" };
  const draft = draftOf({ load }, [
    won,
    { ...won, number: 2, purpose: "holdback", verdict: null, nodes: [] },
  ]);
  assessed(draft, "load", { slos: [], isSevere: false });
  expect(draft.state[TUNING].trials.at(-1).verdict).toBe(verdict);
});

test.each([
  ["a mild miss tries only the first", false, [[2, undefined]]],
  [
    "a severe miss tries all at once",
    true,
    [
      [2, true],
      [16, true],
    ],
  ],
])("of several candidates, %s", (_what, isSevere, expected) => {
  const draft = draftOf({ misses: { ...MISSED, isSevere } });
  openSearch(draft, {
    by: "agent_01",
    changes: SMALLER,
    further: [[{ ...SMALLER[0], value: 16 }]],
    epoch: 0,
  });
  expect(draft.state[TUNING].trials.map(({ changes, isWide }) => [changes[0].value, isWide])).toEqual(
    expected,
  );
});

const [COUNTED, INFERRED] = [STUDY.load, null];

test.each([
  ["ends a tested change's probation if a counter shows it", COUNTED, "probation", ["conditions_changed"]],
  ["leads to a holdback if it is inferred from the completions", INFERRED, "probation", ["suspect", null]],
  ["does not end a holdback if it is inferred from the completions", INFERRED, "holdback", [null]],
])("a surge %s", (_what, load, purpose, verdicts) => {
  const own = { ...TRIAL, proposal: "p", nodes: [] };
  const draft = draftOf({}, [
    { ...own, verdict: "better" },
    { ...own, number: 2, purpose, verdict: null, startedUs: 0 },
  ]);
  draft.loop = { ...draft.loop, studies: [{ ...draft.loop.studies[0], load }] };
  const { trials } = assessed(draft, "load", { ...MISSED, slos: [] });
  expect(trials.filter((one) => one.purpose !== "search").map(({ verdict }) => verdict)).toEqual(verdicts);
});

test.each([
  ["while the controller holds a value", { control: { variable: "size", value: 16 } }, {}],
  ["while an outage is given time to pass", {}, { waitUntilUs: 12_000_000 }],
])("no trial is opened %s", (_what, fields, remembered) => {
  const draft = draftOf({ misses: MISSED, ...remembered });
  Object.assign(draft.state[TUNING].studies.size, fields);
  openSearch(draft, { by: "agent_01", changes: SMALLER, epoch: 0 });
  expect(draft.state[TUNING].trials).toEqual([]);
});
