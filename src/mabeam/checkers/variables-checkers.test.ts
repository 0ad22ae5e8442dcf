// @module-tag slow

import { describe, expect, it } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { DAMAGED } from "#beam/kernel/damaged.ts";
import type { Node, Term } from "#beam/kernel/index.ts";
import { createChecks } from "#beam/world/checks.ts";
import { Team, type TeamOptions } from "#testing/testkit/agents/team.ts";
import { MACHINE_GUARDS } from "../platform/index.ts";
import type { VariablesState } from "../variables/index.ts";
import { VARIABLE_CHECKERS } from "./index.ts";

/** A team under all checkers. */
function watched(options: Partial<TeamOptions> = {}) {
  const team = new Team({ seed: 4, ...options });
  const checks = createChecks(VARIABLE_CHECKERS, { nodes: team.nodes });
  team.world.observer = (node) => checks.afterEvent(node);
  team.run(3 * SECOND_US);
  return {
    team,
    checks,
    violations: () =>
      checks.states().flatMap(({ id, violation }) => (violation === undefined ? [] : [[id, violation.text]])),
  };
}

/** Opens a proposal that is measured to be better, and lets it run. */
function proposeBetter(team: Team, value = 0.01): void {
  team.propose(0, "learning_rate", value);
  team.run(team.nowUs + 3 * SECOND_US);
}

describe("a sound team", () => {
  it("violates nothing through proposals, kills, a lost node and a partition, and everything was looked at", () => {
    const { team, checks, violations } = watched({ parameters: { nodes: 5, trialEveryTasks: 3 } });
    proposeBetter(team);
    team.kill(1, "agent_02");
    team.propose(3, "learning_rate", 0.00001);
    team.run(team.nowUs + 3 * SECOND_US);
    team.crash(2);
    proposeBetter(team, 0.03);
    team.restart(2);
    team.partition([3, 4]);
    proposeBetter(team, 0.05);
    team.heal();
    team.run(team.nowUs + 8 * SECOND_US);
    expect(violations()).toEqual([]);
    expect(team.named("variables.activated").length).toBeGreaterThanOrEqual(2);
    for (const id of [
      "variables_one_proposal",
      "variables_versions_without_gap",
      "variables_tokens_never_go_back",
    ]) {
      expect(checks.states().find((check) => check.id === id)?.checked).toBeGreaterThan(100);
    }
  }, 60_000);
});

describe("a seeded bug", () => {
  it("variable_version_skipped is a gap between versions (V5)", () => {
    const { team, violations } = watched({ defects: ["variable_version_skipped"] });
    proposeBetter(team);
    expect(violations()).toContainEqual([
      "variables_versions_without_gap",
      expect.stringContaining("learning_rate goes from version 1 to 3"),
    ]);
  }, 60_000);

  it("vote_counted_twice counts one agent twice (V2)", () => {
    const { team, violations } = watched({ defects: ["vote_counted_twice"] });
    proposeBetter(team);
    expect(violations()).toContainEqual([
      "variables_votes_count_once",
      expect.stringMatching(/counts two votes of agent_0\d on proposal 1/),
    ]);
  }, 60_000);

  it("electorate_not_frozen lets an agent that comes later into the electorate (V9)", () => {
    const { team, violations } = watched({ defects: ["electorate_not_frozen"] });
    team.propose(0, "learning_rate", 0.01);
    team.runUntil(() => team.view(1)?.proposals.length === 1, team.nowUs + SECOND_US);
    team.kill(1, "agent_02");
    team.run(team.nowUs + 3 * SECOND_US);
    expect(violations().map(([id]) => id)).toContain("variables_electorate_is_frozen");
  }, 60_000);

  it("stale_base_accepted makes a version from a proposal against an older one (V8)", () => {
    const { team, violations } = watched({ defects: ["stale_base_accepted"] });
    // The accepted proposal waits for the forced value's probation, and the rollback supersedes its base version.
    team.give({ kind: "force", target: "learning_rate", value: 0.0001 });
    team.run(team.nowUs + 0.4 * SECOND_US);
    team.propose(0, "learning_rate", 0.01);
    team.run(team.nowUs + 1.6 * SECOND_US);
    team.give({ kind: "rollback", target: "learning_rate" });
    team.run(team.nowUs + 4 * SECOND_US);
    expect(violations()).toContainEqual([
      "variables_compare_and_set",
      expect.stringContaining("after version 3 from a proposal against version 2"),
    ]);
  }, 60_000);

  it("agent_keeps_old_version acknowledges what it does not use (V6)", () => {
    const { team, violations } = watched({ defects: ["agent_keeps_old_version"] });
    proposeBetter(team);
    expect(violations()).toContainEqual([
      "variables_agents_follow",
      expect.stringMatching(/agent_0\d has acknowledged version 2 of learning_rate but uses version 1/),
    ]);
  }, 60_000);

  it("accept_without_majority accepts against the rule (V3)", () => {
    const { team, violations } = watched({ defects: ["accept_without_majority"] });
    proposeBetter(team);
    expect(violations()).toContainEqual([
      "variables_decision_follows_rule",
      expect.stringContaining("1 of 3 in favour: by majority it is undecided"),
    ]);
  }, 60_000);
});

/** Applies `distort` to the machine's state after each entry. */
function distorted(distort: (state: VariablesState) => VariablesState): TeamOptions["own"] {
  const guard = MACHINE_GUARDS.add((sound) => ({
    ...sound,
    apply: (state, entry) => {
      const applied = sound.apply(state, entry);
      return { ...applied, state: distort(applied.state) };
    },
  }));
  return { hooks: () => [guard] };
}

describe("a state that no seeded bug leads to", () => {
  const run = (distort: (state: VariablesState) => VariablesState) => {
    const { team, violations } = watched({ own: distorted(distort) });
    proposeBetter(team);
    team.runUntil(() => team.newest(0)?.state === "settled", team.nowUs + 40 * SECOND_US);
    // More entries: agents that fail and come back.
    team.kill(0, "agent_01");
    team.run(team.nowUs + SECOND_US);
    return violations().map(([id]) => id);
  };

  it("two proposals of one request are found (V1)", () => {
    const twice = run((state) => {
      const [first] = state.proposals;
      return first === undefined ? state : { ...state, proposals: [first, ...state.proposals] };
    });
    expect(twice).toContain("variables_one_proposal");
  }, 60_000);

  it("a change after the end is found (V4)", () => {
    const revived = run((state) => {
      const last = state.proposals.at(-1);
      if (last?.state !== "settled") return state;
      const again = { state: "settled", index: 9_000 + last.transitions.length } as const;
      return { ...state, proposals: [{ ...last, transitions: [...last.transitions, again] }] };
    });
    expect(revived).toContain("variables_terminal_is_final");
  }, 60_000);
});

describe("fencing", () => {
  const damage = ({ disk }) => disk.put("agent_state:agent_01", DAMAGED);
  const restart = ({ table }) => table.delete("agent_01");
  const save =
    (change) =>
    ({ table, saved }) =>
      table.put("agent_01", { ...saved, ...change });
  const saveOld = save({ applied: {} });

  it.each([
    ["a restart", [restart, saveOld], "with token 0"],
    ["a restart with a damaged checkpoint", [damage, restart, saveOld], "with token 0"],
    ["a restart, by an old incarnation", [restart, save({ incarnation: 0 })], "from incarnation 0"],
  ])("an older save is found after %s", (_what, steps, words) => {
    const { team, violations } = watched();
    const [node] = team.nodes;
    const table = node.tables.get("agent_states");
    const saved = table.rows.get("agent_01");
    for (const step of steps) {
      step({ disk: node.disk, table, saved });
      team.tell(0, "agent_states", "something");
      team.run(team.nowUs + 1_000);
    }
    expect(violations()).toEqual([["variables_tokens_never_go_back", expect.stringContaining(words)]]);
  });

  it.each([
    ["the checkpoint", ["agent_state:agent_01"]],
    ["the checkpoint and the tokens", ["agent_state:agent_01", "agent_fence:agent_01"]],
    ["the checkpoint and the tokens' copy", ["agent_state:agent_01", "agent_fence:agent_01/copy"]],
  ])("a store that starts again refuses an older save after damage to %s", (_what, keys) => {
    const { team, violations } = watched();
    const [node] = team.nodes;
    const table = node.tables.get("agent_states");
    const saved = table.rows.get("agent_01");
    for (const key of keys) node.disk.put(key, DAMAGED);
    restart({ table });
    const offer = (state) => {
      team.tell(0, "agent_states", ["$gen_cast", ["save", state, false]]);
      team.run(team.nowUs + 1_000);
      return table.rows.has("agent_01");
    };
    expect([{ ...saved, applied: {} }, saved].map(offer)).toEqual([false, true]);
    expect(violations()).toEqual([]);
  });

  it("a store that takes an old state is found (V7)", () => {
    const { team, violations } = watched();
    const node = team.nodes[0] as Node;
    const old = node.tables.get("agent_states")?.rows.get("agent_01") as { readonly [key: string]: Term };
    proposeBetter(team);
    node.tables.get("agent_states")?.put("agent_01", old);
    team.tell(0, "agent_states", "something");
    team.run(team.nowUs + SECOND_US / 20);
    expect(violations()).toEqual([
      [
        "variables_tokens_never_go_back",
        expect.stringMatching(
          /the store accepted state of agent_01 with token \d+ for learning_rate after one with \d+/,
        ),
      ],
    ]);
  }, 60_000);
});
