// @module-tag slow
// Why? as pages get it: a few plain steps that lead back to the fault that is to blame, and to no other.
import { describe, expect, test } from "vitest";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import { giveInput } from "#beam/world/give-input.ts";
import type { Action } from "#beam/world/input.ts";
import { readLeader } from "#foundation/consensus/index.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { storyOf } from "#worker/views/why-rows.ts";
import { textOf } from "../narration/facts.ts";
import { isNotable } from "../narration/narrate.ts";
import { Run } from "../run/run.ts";

function play(run: Run, seconds: number, ...actions: readonly Action[]): Run {
  for (const action of actions) expect(giveInput(run.world, action)).toMatchObject({ ok: true });
  run.advance(run.world.nowUs + Math.round(seconds * 1e6), Number.POSITIVE_INFINITY);
  return run;
}

function story(run: Run, event: DomainEvent) {
  return storyOf(run, event, ({ node, seq }) => run.world.nodes[node]?.trace.read(seq));
}

/** Of the newest event with this name and these fields. */
function why(run: Run, name: string, fields: Readonly<Record<string, string>> = {}): readonly string[] {
  const event = run.domain
    .withArchive()
    .findLast(
      (one) =>
        one.name === name && Object.entries(fields).every(([key, value]) => textOf(one, key) === value),
    );
  if (event === undefined) throw new Error(`there is no ${name} event`);
  const { steps, origin } = story(run, event);
  return [...(origin === null ? [] : [origin]), ...steps.map(({ text }) => text)];
}

const like = (...patterns: readonly RegExp[]) => patterns.map((pattern) => expect.stringMatching(pattern));
const started = (id: string): Run => play(openRun(id, 42, { checks: false }), 1.5);
const leaderOf = (run: Run): string => `n${Number(readLeader(run.world.nodes)?.node) + 1}`;

describe("on the platform", () => {
  test("an election and a failover lead back to the crash, past later faults elsewhere", () => {
    const run = started("platform");
    expect(leaderOf(run)).toBe("n2");
    play(run, 0.1, { kind: "crash_node", target: "n2" });
    play(
      run,
      3,
      { kind: "suspend_process", target: "n4:config_server" },
      { kind: "cut_link", target: "n4-n5" },
    );
    expect(why(run, "raft.leader_elected")).toEqual(
      like(/^You crashed n2\.$/, /has not heard from a leader/, /starts an election/, /is now the leader/),
    );
    expect(why(run, "placement.copy_started", { id: "agent_02" })).toEqual(
      like(/^You crashed n2\.$/, /has not heard from n2/, /^agent_02 now runs on n\d/),
    );
    expect(why(run, "alerts.raised", { subject: "n2" })[0]).toBe("You crashed n2.");
    expect(why(run, "health.changed", { service: "config_server" })[0]).toBe(
      "You suspended config_server (n4).",
    );
  });

  test("after a partition, the move leads to the cut and the return to the heal", () => {
    const cuts = ["n1-n3", "n1-n4", "n2-n3", "n2-n4"].map((target): Action => ({ kind: "cut_link", target }));
    const run = play(started("platform"), 4, ...cuts);
    expect(why(run, "agent.restored", { agent: "agent_03" })).toEqual(
      like(
        /^You cut the links n1-n3, n1-n4, n2-n3, n2-n4\.$/,
        /has not heard from n3/,
        /^agent_03 on n\d has restarted/,
      ),
    );
    play(run, 2.5, { kind: "heal_all", target: "network" });
    expect(why(run, "placement.lease_lost")[0]).toMatch(/^You cut the links/);
    expect(why(run, "placement.copy_started", { id: "agent_03" })[0]).toBe("You healed every link.");
    const notable = run.domain.since(0).filter((event) => isNotable(event, run.world.scenario.messages));
    for (const { steps } of notable.map((event) => story(run, event))) {
      expect(steps.length).toBeLessThanOrEqual(5);
      expect(steps.map(({ atUs }) => atUs)).toEqual(steps.map(({ atUs }) => atUs).sort((a, b) => a - b));
      expect(steps.map(({ text }) => text).join()).not.toMatch(/processed|[<{#$]/);
    }
  });

  test("a decision leads to the request, and a restart to the kill", () => {
    const run = play(started("platform"), 2, { kind: "propose", target: "batch_size", value: 128 });
    expect(why(run, "variables.proposal_decided", { value: "128" })).toEqual(
      like(
        /^You proposed .*128/,
        /batch size of 128 is opened/,
        /128 is worse: validation loss/,
        /batch size of 128/,
      ),
    );
    play(run, 0.2, { kind: "kill_process", target: "n1:event_store", reason: "kill" });
    expect(why(run, "otp.child_restarted", { id: "event_store" })).toEqual(
      like(/^You killed event_store \(n1\)\.$/, /event_store has exited/, /has restarted it/),
    );
    play(run, 0.2, { kind: "kill_process", target: "n3:agent_03", reason: "kill" });
    expect(why(run, "agent.restored", { agent: "agent_03" })[0]).toBe("You killed agent_03 (n3).");
  });
});

describe("elsewhere", () => {
  test.each(["pause_node", "crash_node"] as const)("an election leads back to %s", (kind) => {
    const run = started("learning-cluster");
    const target = leaderOf(run);
    expect(why(play(run, 1.5, { kind, target }), "raft.leader_elected")[0]).toMatch(`ed ${target}.`);
  });

  test("an election leads back to the killed leader process", () => {
    const run = started("learning-cluster");
    play(run, 1.5, { kind: "kill_process", target: `${leaderOf(run)}:consensus`, reason: "kill" });
    expect(why(run, "raft.leader_elected")[0]).toMatch(/^You killed consensus/);
  });

  test("the first election blames no fault, although there was one before it", () => {
    const run = play(openRun("learning-cluster", 42, { checks: false }), 0.01);
    play(run, 1, { kind: "suspend_process", target: "n1:variables" });
    expect(why(run, "raft.leader_elected")[0]).toBe("This follows from the start of the run.");
  });

  test("a member that is declared dead leads back to its own crash", () => {
    const run = play(started("cluster-services"), 0.1, { kind: "crash_node", target: "n2" });
    play(run, 5, { kind: "crash_node", target: "n4" });
    expect(why(run, "membership.died", { member: "1" })[0]).toBe("You crashed n2.");
    expect(why(run, "membership.died", { member: "3" })[0]).toBe("You crashed n4.");
  });
});

describe("a feature's own timeouts", () => {
  const light = (id: string): Run =>
    new Run({
      ...optionsFor(id, 7, { agentsPerNode: 1, taskEveryMs: 1_000, trialEveryTasks: 0 }),
      checks: false,
    });

  test("a device's outage leads back to its lost link, and not to another device's crash", () => {
    const run = play(light("edge"), 3);
    play(run, 1.6, { kind: "lose_coverage", target: "n6" }, { kind: "crash_node", target: "n5" });
    expect(why(run, "edge.offline", { agent: "agent_06" })[0]).toBe("You took n6 offline.");
    // The script has taken n4 offline.
    play(run, 1.3, { kind: "regain_coverage", target: "n4" });
    expect(why(run, "edge.caught_up", { agent: "agent_04" })[0]).toBe("You brought n4 online.");
  });

  test("a failed liveness probe leads back to the hung process", () => {
    const run = play(play(light("kubernetes"), 7), 2, { kind: "hang_process", target: "n3:consensus" });
    expect(why(run, "k8s.liveness_failed")).toEqual(like(/^You hung consensus \(n3\)/, /mabeam-2 failed/));
  });
});
