import { describe, expect, it } from "vitest";
import { packInputs, unpackInputs } from "#dashboard/state/packed-inputs.ts";
import { describeAnswer } from "../../../../questions/model/question.ts";
import { guessText } from "../../../model/activities/prediction.ts";
import type { SheetQuestion } from "../../../results/sheet.ts";
import { joinAddresses } from "../join-dialog.tsx";
import { barsOfTally, type Tally } from "../tally.ts";
import { asked, PREDICTION_RULES, type PredictionState, revealed } from "./prediction-rules.ts";

const { initial, parse, receive, remove, shared, own } = PREDICTION_RULES;
const RUN = "two-halves 1";
const reveal = (state: PredictionState) => revealed(state, RUN);
const head = { atUs: 0, text: "Who leads; and why: 100%?" };
const ONE: SheetQuestion = {
  ...head,
  kind: "one",
  options: ["n1", "*n2", "3* x"],
  right: [1],
  explanation: "Its log.",
};
const SOME: SheetQuestion = { ...ONE, kind: "some", right: [0, 1] };
const NUMBER: SheetQuestion = {
  ...head,
  kind: "number",
  min: 0,
  max: 1,
  step: 0.1,
  unit: "s",
  right: { value: 0.3, tolerance: 0 },
};

function answered(question: SheetQuestion, guesses: readonly unknown[]): PredictionState {
  return guesses.reduce<PredictionState>(
    (state, guess, i) => {
      const message = parse({ round: 1, guess });
      return message === undefined ? state : receive(state, i + 1, message);
    },
    asked(initial, question, [], RUN),
  );
}

describe("a prediction", () => {
  it.each([
    [ONE, { ...ONE, right: [2], explanation: "Other." }, 1],
    [NUMBER, { ...NUMBER, right: null }, 0.3],
  ])("tells phones nothing of the right answer before the reveal", (question, other, guess) => {
    const seen = (state: PredictionState) => [shared(state), own(state, 1)];
    const [one, two] = [answered(question, [guess]), answered(other, [guess])];
    expect(seen(one)).toEqual(seen(two));
    expect(own(reveal(one), 1).isRight).toBe(true);
    expect(own(reveal(two), 1).isRight).not.toBe(true);
  });

  it("counts only guesses that the question allows", () => {
    expect(answered(ONE, [2, 3, -1, 0.5, [0], "0", null]).guesses).toEqual({ 1: 2 });
    expect(answered(SOME, [[1, 0, 1], [], [3], 0]).guesses).toEqual({ 1: [0, 1], 2: [] });
    expect(answered(NUMBER, [0.29, 1.1, -1, [0]]).guesses).toEqual({ 1: 0.3 });
  });

  it("counts and grades the empty choice under the name that the projected question gives it", () => {
    const state = reveal(answered(SOME, [[], [0, 1], []]));
    const label = "none of them";
    expect(barsOfTally(state.unrecorded[0] as Tally).at(-1)).toEqual({ label, count: 2, isRight: false });
    expect(own(state, 1)).toEqual({ guess: [], isRight: false });
    expect([guessText(SOME, []), describeAnswer(SOME, [])]).toEqual([label, label]);
  });

  it("ignores an answer to an earlier or a closed question, and drops that of a removed student", () => {
    const open = answered(ONE, [0, 1]);
    expect(receive(asked(open, ONE, [], RUN), 1, { round: 1, guess: 0 }).guesses).toEqual({});
    expect(receive(reveal(open), 1, { round: 1, guess: 1 }).guesses).toEqual({ 1: 0, 2: 1 });
    expect(remove?.(open, 1).guesses).toEqual({ 2: 1 });
  });

  it("keeps every tally, and gives a run only those of its own questions", () => {
    const runs = [RUN, null, "gossip 1"];
    const state = runs.reduce((before, run) => reveal(asked(before, ONE, [], run)), initial);
    expect(state.tallies?.map(({ round }) => round)).toEqual([1, 2, 3]);
    expect(state.unrecorded.map(({ round }) => round)).toEqual([1]);
  });

  it("records 300 answers as one short input that survives a link", () => {
    const guesses = Array.from({ length: 300 }, (_, i) => i % 3);
    const { unrecorded } = reveal(reveal(answered(ONE, guesses)));
    const inputs = unrecorded.map((action) => ({ atUs: 1, action }));
    const packed = packInputs(inputs);
    expect(packed.length).toBeLessThan(250);
    expect(unpackInputs(packed)).toEqual({ ok: true, value: inputs });
    expect(barsOfTally(unrecorded[0] as Tally)).toEqual(
      ONE.options.map((label, i) => ({ label, count: 100, isRight: i === 1 })),
    );
  });
});

it("gives phones an address that they can reach", () => {
  const lan = "http://192.168.1.20:4173/join/";
  expect(joinAddresses("http://localhost:4173/#/run/x", [lan])).toEqual([lan]);
  expect(joinAddresses("http://[::1]:4173/", [])).toEqual([]);
  expect(joinAddresses("https://school.example/mabeam/?updated=1", [lan])).toEqual([
    "https://school.example/mabeam/join/",
    lan,
  ]);
});
