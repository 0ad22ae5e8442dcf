// @module-tag slow
// The action registry: what scenarios declare, and an action that no shared file knows.

import { describe, expect, it } from "vitest";
import { Nemesis } from "#analysis/campaign/nemesis.ts";
import { proposalAt } from "#analysis/campaign/proposal.ts";
import { describeInput } from "#analysis/narration/action-descriptions.ts";
import { exitFromOutside } from "#beam/kernel/index.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { Action } from "#beam/world/faults/action.ts";
import { type ActionSpec, numberField } from "#beam/world/faults/action-spec.ts";
import { faultsOf } from "#beam/world/faults/catalogue.ts";
import { actionsOf, CORE_ACTIONS } from "#beam/world/faults/core-actions.ts";
import { onProcess, whyNotAlive } from "#beam/world/faults/process-target.ts";
import { findProcess } from "#beam/world/find-process.ts";
import { describeAction } from "#beam/world/input.ts";
import { whyInvalid } from "#beam/world/invalid-action.ts";
import { journalOf, parseJournal } from "#beam/world/journal.ts";
import { nodeLanes } from "#testing/testkit/node-lanes.ts";
import { openRun, scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { ALL_ACTIONS } from "./actions.ts";
import { ACTION_LISTS } from "./generated/actions.ts";
import { SCENARIOS } from "./scenarios.ts";

const ALL = Number.POSITIVE_INFINITY;

describe("the catalog of actions", () => {
  it("has no kind twice, and every action that a scenario declares", () => {
    const declared = [
      ...CORE_ACTIONS.specs,
      ...ACTION_LISTS.flat(),
      ...SCENARIOS.flatMap(({ actions }) => actions ?? []),
    ];
    expect(declared.filter((spec) => ALL_ACTIONS.find(spec.kind) !== spec).map(({ kind }) => kind)).toEqual(
      [],
    );
  });

  it("keeps the order of the faults that the nemesis draws from", () => {
    const released =
      `kill_process exit_process suspend_process hang_process flood_process limit_process send_message
      double_messages fail_next crash_node pause_node clock slow_node storage cut_link cut_links partition split loss
      link_quality flap_link clog_link propose rollback freeze burst herd`.split(/\s+/);
    expect(
      faultsOf(ALL_ACTIONS)
        .slice(0, released.length)
        .map(({ id }) => id),
    ).toEqual(released);
  });
});

describe("a scenario", () => {
  const RECEIVERS = { variables: "propose", consensus: "campaign", alerts: "silence_alert" };

  it.each(SCENARIOS.filter(({ id }) => id !== "million"))(
    "$id declares the actions that its processes take",
    ({ id }) => {
      const { world } = openRun(id, 1, { checks: false, isLean: true });
      world.runUntil(50_000, 5_000);
      const needed = Object.entries(RECEIVERS).filter(([name]) =>
        world.nodes.some(({ names }) => names.has(name)),
      );
      expect(actionsOf(world.scenario).kinds).toEqual(expect.arrayContaining(needed.map(([, kind]) => kind)));
    },
  );

  it("accepts what a campaign proposes", () => {
    for (const scenario of SCENARIOS.filter(({ variables }) => variables !== undefined))
      expect(
        whyInvalid(scenario, { kind: "propose", ...proposalAt(scenario, 20) }),
        scenario.id,
      ).toBeUndefined();
    expect(proposalAt(scenarioNamed("seven-trainers"), 20)).toEqual({ target: "batch_size", value: 20 });
    expect(proposalAt(scenarioNamed("two-halves"), 20)).toEqual({ target: "learning_rate", value: 0.02 });
  });

  it("lets no process see an unsupported action", () => {
    const plan = `
      at 0.2 s: propose x = 1, 5 times within 300 ms
      at 0.4 s: let n1:root bid 20 % below the truth
      at 0.5 s: align the election timers
      at 0.6 s: let n1:root call slow at 5
      at 0.7 s: let n1:root sell by vcg
      at 0.8 s: let n1:root trade by zip
      at 0.9 s: let n1:root sleep 5 s over slow of n1`;
    const parameters = { poisonPerMille: 4, bareWorkers: 0 };
    const run = openRun("supervision-basics", 42, { parameters, inputs: scriptOf(plan, ALL_ACTIONS.specs) });
    run.advance(1_000_000, ALL);
    expect(run.skipped).toHaveLength(7);
    const untouched = openRun("supervision-basics", 42, { parameters });
    untouched.advance(1_000_000, ALL);
    expect(run.world.nodes.map(nodeLanes)).toEqual(untouched.world.nodes.map(nodeLanes));
  });

  it("skips an action that it does not support, and can describe it", () => {
    const phrase = "let n1:root bid 20% below the truth";
    const inputs = scriptOf(`at 1 s: ${phrase}`, ALL_ACTIONS.specs);
    const run = openRun("supervision-basics", 1, { inputs, knownActions: ALL_ACTIONS });
    run.advance(2_000_000, ALL);
    expect(
      run.skipped.map(({ action, reason }) => [describeAction(action, run.world.actions), reason]),
    ).toEqual([[phrase, 'the scenario supervision-basics does not support the action "shade_bids"']]);
  });
});

describe("an action that only its scenario knows", () => {
  // Cast instead of merged into ActionsByKind, which would add the kind to the whole program's types.
  const evict: ActionSpec = {
    kind: "evict" as Action["kind"],
    family: "process",
    role: "fault",
    title: "Evict",
    what: "The process is evicted.",
    target: "process",
    fields: [numberField("priority", "Priority", [0, 1, 9])],
    phrases: [{ words: "evict {target} at priority {priority}" }],
    whySkipped: whyNotAlive,
    apply: onProcess((node, pid, inputSeq) => exitFromOutside(node, pid, "kill", inputSeq)),
    narration: { en: (_, who, target) => `${who} evicted ${target}` },
  };

  it("works in plans, runs, journals and the narration", () => {
    const scenario = { ...scenarioNamed("two-halves"), script: [], actions: [evict] };
    const inputs = scriptOf("at 1 s: evict n1:consensus at priority 3", [evict]);
    const run = openRun("two-halves", 1, { scenario, inputs });
    const { world } = run;
    run.advance(999_999, ALL);
    const before = findProcess(world, "n1:consensus")?.pid;
    run.advance(1_100_000, ALL);
    expect(findProcess(world, String(before))).toBeUndefined();
    expect(run.notes).toMatchObject([{ pid: String(before) }]);
    expect(parseJournal(JSON.stringify(journalOf(world)), world.actions)).toMatchObject({
      value: { inputs },
    });
    const author = { who: "you", processName: String } as const;
    expect(inputs.map(({ action }) => describeInput(action, world.actions, author))).toEqual([
      "You evicted n1:consensus",
    ]);
  });

  it("is drawn by the nemesis", () => {
    const drawn = Array.from(
      { length: 20 },
      (_, seed) => new Nemesis({ seed, meanGapUs: 1, untilUs: 1, actions: [evict] }, 5).faults,
    );
    expect(drawn.flat().map(({ id }) => id)).toContain("evict");
  });
});
