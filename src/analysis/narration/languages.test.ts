// German narration is complete: suggestions, actions, outcomes and causes are all translated.

import { describe, expect, test } from "vitest";
import { ALL_ACTIONS } from "../../catalog/actions.ts";
import { openRun } from "../../dev/testkit/sim/open-run.ts";
import { giveInput } from "../../engine/world/give-input.ts";
import type { Action } from "../../engine/world/input.ts";
import { readLeader } from "../../platform/foundation/consensus/readings/cluster.ts";
import { de } from "../../scenarios/ml/parallel-search/text/de.ts";
import { en } from "../../scenarios/ml/parallel-search/text/en.ts";
import { describeInput } from "./action-descriptions.ts";
import { OUTCOMES, type OutcomeName } from "./english/outcomes.ts";
import { foldOf } from "./fold-chain.ts";
import { GERMAN } from "./german/index.ts";
import { LEVELS, languageOf } from "./language.ts";
import { tellEvent } from "./narrate.ts";
import { outcomeOf } from "./outcome.ts";
import { sayIn } from "./say-outcome.ts";
import { installGerman } from "./translations.ts";

installGerman(GERMAN);

const ALL = Number.POSITIVE_INFINITY;
const ENGLISH = /\b(the|were|is|and|after|leader|every|killed|network)\b/;

const holesOf = (text: string) => new Set(Array.from(text.matchAll(/\{(\w+)\}/g), ([, name]) => name));

test("a choice of words brings its language", () => {
  expect(LEVELS.map((level) => `${level} ${languageOf(level)}`)).toEqual([
    "novice en",
    "operator en",
    "raw en",
    "novice_de de",
    "operator_de de",
  ]);
});

test("a sentence on an outcome speaks of the same values in both languages", () => {
  for (const [name, german] of Object.entries(GERMAN.outcomes)) {
    expect(holesOf(german), name).toEqual(holesOf(OUTCOMES[name as OutcomeName]));
    expect(german.replaceAll(/\{\w+\}/g, ""), name).not.toMatch(ENGLISH);
  }
});

describe("deeds", () => {
  const processName = (pid: string) => `worker ${pid}`;
  const tell = (action: Action, who: "you" | "script" = "you") => [
    describeInput(action, ALL_ACTIONS, { who, processName }),
    describeInput(action, ALL_ACTIONS, { who, processName, language: "de" }),
  ];

  test("are told of whoever did them", () => {
    expect(tell({ kind: "kill_process", target: "<n1.7>", reason: "kill" })).toEqual([
      "You killed worker <n1.7>",
      "Du hast worker <n1.7> getötet",
    ]);
    expect(tell({ kind: "partition", target: "network", group: ["n1", "n2"] }, "script")).toEqual([
      "The script cut n1, n2 off from the rest",
      "Das Skript hat n1, n2 vom Rest abgeschnitten",
    ]);
    expect(tell({ kind: "propose", target: "learning_rate", value: 0.1 })).toEqual([
      "You proposed learning_rate = 0.1",
      "Du hast learning_rate = 0.1 vorgeschlagen",
    ]);
  });

  test("without words of their own are told in those of a plan", () => {
    expect(tell({ kind: "clog_link", target: "n1-n2" })).toEqual([
      expect.stringMatching(/^You did this: clog n1/),
      expect.stringMatching(/^Du hast dies getan: clog n1/),
    ]);
  });
});

describe("killing the leader", () => {
  const outcomes = [1, 2, 3, 4, 5].map((seed) => {
    const run = openRun("learning-cluster", seed);
    run.advance(2_000_000, ALL);
    const pid = String(readLeader(run.world.nodes)?.process.pid);
    giveInput(run.world, { kind: "kill_process", target: pid, reason: "kill" });
    run.advance(5_000_000, ALL);
    const note = run.notes[0];
    if (note === undefined) throw new Error("the input was not noted");
    const tell = (language: "en" | "de") =>
      outcomeOf(run.world, note, run.domain.since(note.domainFrom), { language }).text;
    return { en: tell("en"), de: tell("de") };
  });

  test("gives one duration", () => {
    for (const { en } of outcomes) expect(en.match(/[\d.]+ m?s\b/g), en).toHaveLength(1);
  });

  test("says the same in German", () => {
    const figures = (text: string) => text.replaceAll(",", ".").match(/[\d.]+ m?s/g);
    for (const { en, de } of outcomes) {
      expect(figures(de)).toEqual(figures(en));
      expect(de).toMatch(/^n\d führt in Term \d+, /);
    }
  });
});

describe("a refused proposal", () => {
  const refusal = (value: number | string, isFrozen = false) => {
    const run = openRun("learning-cluster", 1);
    run.advance(1_500_000, ALL);
    if (isFrozen) giveInput(run.world, { kind: "freeze", target: "learning_rate" });
    run.advance(1_700_000, ALL);
    giveInput(run.world, { kind: "propose", target: "learning_rate", value });
    run.advance(2_000_000, ALL);
    const note = run.notes.at(-1);
    if (note === undefined) throw new Error("the input was not noted");
    return (["en", "de"] as const).map(
      (language) => outcomeOf(run.world, note, run.inputEffects, { language }).text,
    );
  };

  test("says why in the language of the sentence, and to its end", () => {
    expect(refusal(0.01, true)).toEqual([
      "The proposal was refused: learning_rate is frozen: an operator allows no new proposals on it.",
      "Der Vorschlag wurde abgewiesen: learning_rate ist eingefroren, neue Vorschläge sind nicht erlaubt.",
    ]);
    const [english, german] = refusal(7);
    expect(english).toMatch(/: learning_rate must be between \S+ and \S+; 7 is above\.$/);
    expect(german).toMatch(/: learning_rate muss zwischen \S+ und \S+ liegen, nicht bei 7\.$/);
  });
});

test("German figures with a unit have a comma, values of variables stay as they are typed", () => {
  const event = (name: string, data: Readonly<Record<string, number | string>>) =>
    tellEvent({ atUs: 0, node: 0, seq: 1, name, data }, String, "operator_de");
  expect(event("agent.evaluated", { agent: "agent_01", accuracy: 0.602 })).toBe(
    "agent_01 erreicht 60,2 % auf den Validierungsdaten.",
  );
  const proposal = {
    number: 2,
    proposer: "person",
    variable: "learning_rate, momentum",
    value: "0.018, 0.95",
  };
  expect(event("variables.proposal_opened", proposal)).toBe(
    "Vorschlag 2, von einem Benutzer: learning_rate = 0.018, momentum = 0.95. Die Agenten evaluieren ihn.",
  );
});

test("one is not many, in both languages", () => {
  const tell = (trials: number, level: "operator" | "operator_de") => {
    const data = { team: "alone", trials, lossPercent: 90 };
    return tellEvent({ atUs: 0, node: 0, seq: 1, name: "search.improved", data }, String, level, { en, de });
  };
  expect(tell(1, "operator")).toBe("Team alone is within 90% of the optimum after 1 trial.");
  expect(tell(2, "operator")).toBe("Team alone is within 90% of the optimum after 2 trials.");
  expect(tell(1, "operator_de")).toBe("Team alone ist nach 1 Trial noch 90 % vom Optimum entfernt.");
  expect(tell(2, "operator_de")).toBe("Team alone ist nach 2 Trials noch 90 % vom Optimum entfernt.");
});

test("routine steps of a chain are folded in German words", () => {
  const record = { node: 0, seq: 3, timeUs: 9, actor: 1, peerNode: 0, peer: 0, cause: undefined, payload: 0 };
  const { text } = foldOf([{ ...record, kind: 3 }], "novice_de");
  expect(text).toMatch(/^Routine: /);
});

test("an invitation is one in both languages", () => {
  expect(sayIn("en")("invite_cut_off", { node: "n1", other: "n2" })).toBe("Cut off n1 and n2");
  expect(sayIn("de")("invite_cut_off", { node: "n1", other: "n2" })).toBe("Trenne n1 und n2 ab");
});
