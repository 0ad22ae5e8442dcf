// The sentences for actions, for a killed leader and for a refused proposal.

import { describe, expect, test } from "vitest";
import { giveInput } from "#beam/world/give-input.ts";
import type { Action } from "#beam/world/input.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { readLeader } from "#foundation/consensus/readings/cluster.ts";
import { en } from "#scenarios/parallel-search/text/en.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { describeOutcome } from "../faults/outcome.ts";
import { describeInput } from "./action-descriptions.ts";
import { tellEvent } from "./narrate.ts";

const ALL = Number.POSITIVE_INFINITY;

describe("deeds", () => {
  const processName = (pid: string) => `worker ${pid}`;
  const tell = (action: Action, who: "you" | "script" = "you") =>
    describeInput(action, ALL_ACTIONS, { who, processName });

  test("are told of whoever did them", () => {
    expect(tell({ kind: "kill_process", target: "<n1.7>", reason: "kill" })).toEqual(
      "You killed worker <n1.7>",
    );
    expect(tell({ kind: "partition", target: "network", group: ["n1", "n2"] }, "script")).toEqual(
      "The script cut n1, n2 off from the rest",
    );
    expect(tell({ kind: "propose", target: "learning_rate", value: 0.1 })).toEqual(
      "You proposed learning_rate = 0.1",
    );
  });

  test("without words of their own are told in those of a plan", () => {
    expect(tell({ kind: "clog_link", target: "n1-n2" })).toEqual(
      expect.stringMatching(/^You did this: clog n1/),
    );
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
    return describeOutcome(run, note, run.domain.since(note.domainFrom)).text;
  });

  test("gives one duration", () => {
    for (const text of outcomes) expect(text.match(/[\d.]+ m?s\b/g), text).toHaveLength(1);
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
    return describeOutcome(run, note).text;
  };

  test("says why, to the end of the reason", () => {
    expect(refusal(0.01, true)).toEqual(
      "Refused “propose learning_rate = 0.01”: learning_rate is frozen: an operator allows no new proposals on it.",
    );
    expect(refusal(7)).toMatch(/: learning_rate must be between \S+ and \S+; 7 is above\.$/);
  });
});

test("one is not many", () => {
  const tell = (trials: number) => {
    const data = { team: "alone", trials, lossPercent: 90 };
    return tellEvent({ atUs: 0, node: 0, seq: 1, name: "search.improved", data }, String, "operator", { en });
  };
  expect(tell(1)).toBe("Team alone is within 90% of the optimum after 1 trial.");
  expect(tell(2)).toBe("Team alone is within 90% of the optimum after 2 trials.");
});
