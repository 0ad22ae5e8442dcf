// @module-tag slow

import { expect, test } from "vitest";
import { giveInput } from "#beam/world/give-input.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { openOnTable } from "#testing/testkit/sim/run-on-table.ts";
import { manifest } from "../manifest.ts";
import { readSessions } from "../readings.ts";
import { createSessionsView } from "../view/sessions-view.ts";
import { checkOf, figuresOf, outcomeOf } from "./outcome.ts";

const { preset } = manifest.scenarios[0];

function open(changes = {}) {
  return openRun("ml-sessions", 1, {
    ...optionsFor("ml-sessions", 1, { ...preset, ...changes }),
    checks: false,
  });
}

function at(run, seconds, ...actions) {
  for (const action of actions) expect(giveInput(run.world, { target: "network", ...action }).ok).toBe(true);
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  return createSessionsView().render(run, {}, {}).contest;
}

const COMPARE = ["tournament", "ensemble"].map((session) => ({
  kind: "start_ml_session",
  target: "world",
  session,
}));

test("a request in the first second waits for training, and the ensemble then beats the tournament's winner", () => {
  const run = open();
  at(run, 0.2);
  expect(outcomeOf(at(run, 2, ...COMPARE)).text).toContain("train until 4 s");
  const data = at(run, 6);
  const { matches, winner } = data.tournament;
  expect(matches.map(({ round }) => round)).toEqual([1, 1, 1, 2, 3]);
  expect(matches.at(-1).winner).toBe(winner);
  for (const match of matches)
    expect(match.players.toSorted((a, b) => a.loss - b.loss)[0].name).toBe(match.winner);
  expect(data.scores.ensemble).toBeGreaterThan(figuresOf(data).best);
  expect(data.examples.map(({ guesses }) => new Set(guesses.map(({ text }) => text)).size > 1)).toEqual(
    Array(8).fill(true),
  );
  expect(outcomeOf(data).tone).toBe("good");
  const toneAt = (lead) =>
    outcomeOf({ ...data, scores: { ...data.scores, ensemble: figuresOf(data).winner + lead } }).tone;
  expect([-0.05, 0.004, 0.05].map(toneAt)).toEqual(["warning", "neutral", "good"]);
  expect(figuresOf(data).winner).toBe(data.scores.members.find(({ name }) => name === winner).score);
  for (const { truth, guesses, answer } of data.examples)
    for (const { text, isRight } of [...guesses, answer]) expect(isRight).toBe(text === truth);

  const [session] = readSessions(run.world.nodes);
  const members = [...session.result.members, { name: "agent_07", score: 0.99 }];
  expect(checkOf(session, false)).not.toContain("missed");
  expect(checkOf({ ...session, result: { ...session.result, members } }, false)).toContain(
    "missed agent_07, which scores 99.0%",
  );
});

test("guesses on a regression table are in the target's own unit", () => {
  const run = openOnTable("ml-sessions", { ...preset, target: "body_mass_g" });
  at(run, 1);
  const {
    examples: [{ truth, answer }],
  } = at(run, 6, ...COMPARE);
  expect(Number(truth)).toBeGreaterThan(2_000);
  expect(Math.abs(Number(answer.text) - Number(truth))).toBeLessThan(1_500);
});

test("a single agent gets no result, and the sentence says why", () => {
  const run = open({ nodes: 1, agentsPerNode: 1, warmUpMs: 0 });
  at(run, 1);
  const data = at(run, 2, ...COMPARE);
  expect([data.scores, data.examples]).toEqual([null, []]);
  expect(outcomeOf(data)).toEqual({ tone: "bad", text: expect.stringContaining("fewer than two agents") });
});
