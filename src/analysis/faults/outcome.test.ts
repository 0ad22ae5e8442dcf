// @module-tag slow
// The outcome of each action, as the page shows it when the next one begins.

import { describe, expect, test } from "vitest";
import { giveInput } from "#beam/world/give-input.ts";
import { type Action, describeAction } from "#beam/world/input.ts";
import { readTree } from "#beam/world/read-tree.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { readLeader } from "#foundation/consensus/readings/cluster.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { Run } from "../run/run.ts";
import { describeOutcome } from "./outcome.ts";

const ALL = Number.POSITIVE_INFINITY;

function told(run: Run): string {
  const note = run.notes.at(-1);
  return note === undefined ? "" : describeOutcome(run, note).text;
}

/** The final outcome text of each scripted input before `untilUs`. */
function lastWords(run: Run, untilUs: number): Readonly<Record<string, string>> {
  const inputs = (run.world.scenario.script ?? []).filter(({ atUs }) => atUs < untilUs);
  const words = inputs.map(({ atUs, action }, i) => {
    run.advance((inputs[i + 1]?.atUs ?? untilUs) - 1, ALL);
    return [`${atUs / 1_000_000} s: ${describeAction(action, ALL_ACTIONS)}`, told(run)];
  });
  return Object.fromEntries(words);
}

function having(id: string, atUs: number, choose: (run: Run) => Action, laterUs: number): Run {
  const run = openRun(id, 1);
  run.advance(atUs, ALL);
  giveInput(run.world, choose(run));
  run.advance(atUs + laterUs, ALL);
  return run;
}

test("figure 8 is told as what it shows: an entry on a majority that nobody was promised is replaced", () => {
  expect(lastWords(openRun("figure-8", 1), 7_000_000)).toMatchObject({
    "0.2 s: let n1 stand for election": "n1 was elected and leads in term 1, 40 ms later.",
    "1 s: cut the links n1 > n3, n1 > n4, n1 > n5":
      "The links n1-n3, n1-n4 and n1-n5 were cut. No leader reaches a majority, and the nodes wait for their election timeouts…",
    "1.1 s: propose colour = blue":
      "The write of blue is entry 2 on n1 and n2 (2 of 5), and not committed yet…",
    "2.6 s: heal every link":
      "The script healed every link. A quorum is available, but no leader has been elected yet…",
    "4 s: let n5 stand for election":
      "n5 was elected and leads in term 4, 40 ms later. n5 has overwritten entry 2 of term 1: it had reached 3 of 5 servers but was never committed or acknowledged.",
    "6 s: restart node n1":
      "The script restarted n1. All 5 nodes agree again 140 ms later: every log holds entry 3. n5 has overwritten 2 entries that were never committed or acknowledged.",
  });
});

test("where a service elects a leader, that one is meant", () => {
  const run = new Run(optionsFor("cluster-services", 42, {}));
  run.advance(2_000_000, ALL);
  expect(told(run)).toMatch(/\. n2 is still the leader\.$/);
  run.advance(9_000_000, ALL);
  expect(told(run)).toMatch(/n1, n2 and n3 .* can commit\.$/);
});

test("an outcome is still the same when the log of events has long forgotten its beginning", () => {
  const run = having("consensus-five", 2_000_000, () => ({ kind: "crash_node", target: "n3" }), 500_000);
  giveInput(run.world, { kind: "restart_node", target: "n3" });
  run.advance(4_000_000, ALL);
  const text = told(run);
  expect(text).toMatch(/^You restarted n3\. All 5 nodes agree again/);
  const chatter = { atUs: 4_000_000, node: 0, seq: 1, name: "raft.committed", data: { index: 9_999 } };
  for (let i = 0; i < 10_000; i++) run.domain.add({ ...chatter, seq: i });
  expect(told(run)).toBe(text);
});

describe("a process that is killed", () => {
  const kill = (name: string) => (run: Run) => {
    const [node] = run.world.nodes;
    const row = node === undefined ? undefined : readTree(node).rows.find(({ label }) => label === name);
    const bare = node?.processes().find(({ label }) => label === name);
    return { kind: "kill_process", target: String((row?.process ?? bare)?.pid), reason: "kill" } as const;
  };

  test("where no supervisor looks after it stays dead", () => {
    expect(told(having("who-noticed", 500_000, kill("test_cleaner"), 500_000))).toBe(
      "test_cleaner has exited, and no supervisor has restarted it.",
    );
  });

  test("that is an agent is started again by the cluster, although its supervisor leaves it", () => {
    const run = having("platform", 2_000_000, kill("agent_01"), 800_000);
    expect(told(run)).toMatch(/^agent_01 exited, and the cluster started a new copy on n1 .+ms later\.$/);
  });

  test("is not credited with the new copy of another agent", () => {
    const run = having("platform", 2_000_000, kill("agent_01"), 800_000);
    const events = run.inputEffects.map((event) =>
      event.name === "placement.copy_started" ? { ...event, data: { ...event.data, id: "agent_02" } } : event,
    );
    expect(describeOutcome(run, run.notes.at(-1), events).text).not.toContain("new copy");
  });

  test("is not blamed for a supervisor elsewhere that gives up", () => {
    const run = having("supervision-strategies", 5_300_000, kill("temporary"), 500_000);
    expect(run.inputEffects.some(({ name }) => name === "otp.restart_intensity_reached")).toBe(true);
    expect(told(run)).toBe("temporary exited with reason killed, and its supervisor has not restarted it.");
  });
});

describe("a cut", () => {
  test("that leaves the leader a majority in reach names it; one that does not, the new leader", () => {
    const cutOff = (count: number): Run =>
      having(
        "consensus-five",
        2_000_000,
        ({ world }) => {
          const leader = readLeader(world.nodes)?.node ?? 0;
          const others = [1, 2, 3, 4].map((step) => (leader + step) % 5).slice(0, count);
          return {
            kind: "cut_links",
            target: "network",
            links: others.map((to) => `n${to + 1}>n${leader + 1}`),
          };
        },
        900_000,
      );
    expect(told(cutOff(2))).toMatch(
      /^The links n\d-n\d and n\d-n\d were cut\. .* are still a majority \(3 of 5\) and can commit\.$/,
    );
    expect(told(cutOff(4))).toMatch(/\. n\d became the leader of term 2 after [\d.]+ ms\.$/);
  });

  test("where nothing is decided together only parts the sides, and names taken twice are told when it heals", () => {
    const run = openRun("split-heal-registry", 42);
    run.advance(5_000_000, ALL);
    expect(told(run)).toBe(
      "The script cut n4, n5 off from the rest. The partitions run independently: n1, n2 and n3 | n4 and n5.",
    );
    run.advance(11_000_000, ALL);
    expect(told(run)).toBe(
      "The script reconnected n4, n5. 3 names were registered twice: each newer registration was dropped.",
    );
  });

  test("that makes two leaders of a bully election says that there are two", () => {
    const run = openRun("bully-election", 42);
    run.advance(14_000_000, ALL);
    expect(told(run)).toBe(
      "The script cut n4, n5 off from the rest. n3 and n5 each consider themselves the leader.",
    );
  });
});

test("a leader that is suspended is replaced; a server that stands against one that works is not elected", () => {
  const suspend = ({ world }: Run): Action => ({
    kind: "suspend_process",
    target: String(readLeader(world.nodes)?.process.pid),
  });
  expect(told(having("consensus-five", 2_000_000, suspend, 20_000))).toMatch(
    /wait for their election timeouts…$/,
  );
  expect(told(having("consensus-five", 2_000_000, suspend, 1_500_000))).toMatch(
    /^You suspended consensus\. n\d became the leader of term 2 after/,
  );
  const stand = ({ world }: Run): Action => {
    const other = ((readLeader(world.nodes)?.node ?? 0) + 1) % 5;
    return { kind: "campaign", target: `n${other + 1}` };
  };
  expect(told(having("consensus-five", 2_000_000, stand, 1_000_000))).toMatch(
    /^n\d was not elected: the others still follow n\d\.$/,
  );
});

test("a link that comes and goes: whether the leader has stayed", () => {
  const run = openRun("flapping-link", 1);
  run.advance(6_000_000, ALL);
  expect(told(run)).toMatch(/^The link n1-n2 began to go down and up\. n1 is still the leader\.$/);
});
