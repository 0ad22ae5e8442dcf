// @module-tag slow

import { describe, expect, test } from "vitest";
import { EVENT_KIND, Pid, type TraceRecord } from "#beam/kernel/index.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { readLeader } from "#foundation/consensus/readings/cluster.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { describeOutcome } from "../faults/outcome.ts";
import { foldChain, foldOf, UNFOLD_STEP } from "./fold-chain.ts";
import { LEVELS } from "./level.ts";
import { narrate, tellEvent } from "./narrate.ts";
import { ProcessNames } from "./process-names.ts";
import { tellRecord } from "./tell-record.ts";
import { whyChain } from "./why.ts";

const ALL = Number.POSITIVE_INFINITY;

const byPid = (pid: Pid): string => pid.toString();

describe("messages", () => {
  const sale = { atUs: 5, node: 2, seq: 9, name: "shop.sold", data: { seats: 2, afterUs: 1_500 } };

  test("one English sentence of a scenario serves every level and is narrated", () => {
    const messages = { en: { "shop.sold": "{node} sold {seats:seat|seats} in {afterUs}." } };
    for (const level of LEVELS.filter((one) => one !== "raw"))
      expect(narrate(sale, byPid, level, messages)).toEqual({
        importance: 2,
        text: "n3 sold 2 seats in 1.5 ms.",
      });
  });

  test("an optional part is left out if its field is empty", () => {
    const messages = { en: { "shop.sold": "Sold[ at {place}]." } };
    expect(tellEvent({ ...sale, data: { place: "" } }, byPid, "operator", messages)).toBe("Sold.");
  });

  test("a message without an importance is told at each level, but not narrated", () => {
    const messages = {
      en: { "shop.sold": { novice: "Sold.", operator: "Sold in {afterUs}." } },
    };
    expect(tellEvent(sale, byPid, "novice", messages)).toBe("Sold.");
    expect(tellEvent(sale, byPid, "operator", messages)).toMatch(/^Sold in 1.5/);
    expect(narrate(sale, byPid, "novice", messages)).toBeUndefined();
  });

  test("an event without a message is shown raw", () => {
    expect(tellEvent({ ...sale, name: "constructor", data: 1 }, byPid, "novice")).toBe("n3#9 constructor 1");
  });

  test("raw is the event itself", () => {
    const event = { atUs: 5, node: 2, seq: 9, name: "raft.election_started", data: { term: 4 } };
    expect(tellEvent(event, byPid, "raw")).toBe("n3#9 raft.election_started %{term: 4}");
  });

  test.each(Object.entries(EVENT_KIND))("a %s record has a sentence at every level", (_, kind) => {
    const payload = kind === EVENT_KIND.emitted ? ["raft.election_started", { term: 4 }] : ["a", "b", "c"];
    const where = { node: 0, seq: 3, timeUs: 9, actor: 4, peerNode: 1, peer: 5, cause: { node: 0, seq: 2 } };
    const texts = LEVELS.map((level) => tellRecord({ ...where, kind, payload }, byPid, level));
    expect(new Set(texts).size).toBe(LEVELS.length);
    for (const text of texts) expect(text).not.toMatch(/undefined|\{\w+\}/);
  });

  test("a novice is told what is in the envelope", () => {
    const where = { node: 3, seq: 3, timeUs: 9, actor: 4, peerNode: 4, peer: 0, cause: undefined };
    const payload = ["$gen_cast", ["raft", { kind: "vote_reply", granted: true }]];
    expect(tellRecord({ ...where, kind: EVENT_KIND.net_sent, payload }, byPid, "novice")).toBe(
      "sent a reply to a vote request to n5",
    );
    const tick = ["timeout", 7, "tick"];
    expect(tellRecord({ ...where, kind: EVENT_KIND.message, payload: tick }, byPid, "novice")).toBe(
      "processed a timer message",
    );
  });

  test("a process that is dead is called what its supervisor called it", () => {
    const run = openRun("supervision-basics", 3);
    run.advance(3_000_000, ALL);
    const names = new ProcessNames();
    names.read(run.domain);
    const restarted = run.domain.since(0).find(({ name }) => name === "otp.child_restarted");
    if (restarted === undefined) throw new Error("nothing was restarted");
    const { previous, id } = restarted.data as unknown as { previous: Pid; id: string };
    expect(names.of(previous.toString())).toBe(id);
  });
});

describe("a folded chain", () => {
  const record = (seq: number, kind: TraceRecord["kind"]): TraceRecord => ({
    node: 0,
    seq,
    timeUs: seq * 10,
    kind,
    actor: 1,
    peerNode: 0,
    peer: 0,
    cause: { node: 0, seq: seq - 1 },
    payload: "tick",
  });
  const long = Array.from({ length: 400 }, (_, i) =>
    record(
      400 - i,
      i === 200 ? EVENT_KIND.exited : i % 2 === 0 ? EVENT_KIND.message : EVENT_KIND.timer_fired,
    ),
  );
  const count = (parts: ReturnType<typeof foldChain>): number =>
    parts.reduce((sum, part) => sum + ("hidden" in part ? part.hidden.length : 1), 0);

  test("loses no step, shows its ends and what is not routine", () => {
    const parts = foldChain(long, []);
    expect(count(parts)).toBe(400);
    expect(parts.map((part) => ("hidden" in part ? part.hidden.length : 1))).toEqual([
      1, 1, 1, 1, 196, 1, 195, 1, 1, 1, 1,
    ]);
  });

  test("unfolds piece by piece", () => {
    const parts = foldChain(long, ["n1#396"]);
    expect(count(parts)).toBe(400);
    expect(parts).toHaveLength(11 + UNFOLD_STEP);
    const rest = parts.flatMap((part) => ("hidden" in part ? [foldOf(part.hidden, "operator")] : []));
    expect(rest[0]).toEqual({
      fold: "n1#296",
      count: 96,
      untilUs: 2_960,
      fromUs: 2_010,
      text: "message × 48, timer × 48",
    });
    expect(count(foldChain(long, ["n1#396", "n1#296"]))).toBe(400);
  });
});

describe("narration", () => {
  test("tells that a supervisor waits before the next attempt", () => {
    const data = { supervisor: new Pid(0, 7, 0), id: "worker", delayUs: 200_000, failures: 3 };
    const event = { atUs: 0, node: 0, seq: 1, name: "otp.restart_delayed", data };
    expect(narrate(event, () => "jobs")?.text).toBe(
      "On n1, supervisor jobs waits 200 ms before it restarts worker after 3 failures in a row.",
    );
    expect(narrate(event, () => "jobs", "novice")?.text).toBe(
      "worker on n1 keeps failing, so jobs waits 200 ms before it tries again.",
    );
  });

  test("tells of a member that comes back, not of the first meeting", () => {
    const joined = (incarnation: number) =>
      narrate(
        { atUs: 0, node: 0, seq: 1, name: "membership.joined", data: { member: 4, incarnation } },
        String,
        "novice",
      );
    expect(joined(1)).toBeUndefined();
    expect(joined(2)).toEqual({ importance: 2, text: "n1 learns that n5 is alive and has rejoined." });
  });

  test("no sentence of a real run has a hole in it", () => {
    const run = openRun("learning-cluster", 2, {});
    run.advance(3_000_000, ALL);
    const leader = readLeader(run.world.nodes);
    giveInput(run.world, { kind: "kill_process", target: String(leader?.process.pid), reason: "kill" });
    run.advance(9_000_000, ALL);
    const texts = run.domain.since(0).flatMap((event) => narrate(event, (pid) => pid.toString())?.text ?? []);
    expect(texts.length).toBeGreaterThan(20);
    for (const text of texts) expect(text).not.toMatch(/\?|undefined|NaN/);
  });

  test("names a supervisor by its name", () => {
    const event = {
      atUs: 0,
      node: 1,
      seq: 1,
      name: "otp.child_restarted",
      data: { supervisor: new Pid(1, 7, 0), id: "agent_03", reason: "killed" },
    };
    expect(narrate(event, () => "agents")?.text).toBe(
      "On n2, supervisor agents restarted agent_03 after it exited with killed.",
    );
  });
});

describe("outcomes", () => {
  test("killing the leader: who leads now, in which term, after how long", () => {
    const run = openRun("learning-cluster", 1);
    run.advance(2_000_000, ALL);
    const leader = readLeader(run.world.nodes);
    giveInput(run.world, { kind: "crash_node", target: `n${(leader?.node ?? 0) + 1}` });
    run.advance(2_050_000, ALL);
    const note = run.notes[0];
    if (note === undefined) throw new Error("the input was not noted");
    expect(describeOutcome(run, note, run.domain.since(note.domainFrom)).pending).toBe(true);
    run.advance(5_000_000, ALL);
    const outcome = describeOutcome(run, note, run.domain.since(note.domainFrom));
    expect(outcome.pending).toBe(false);
    expect(outcome.text).toMatch(/crashed\. n\d became the leader of term \d+ after [\d.]+ (ms|s)\./);
  });

  test("where a service elects the leader, the sentence is about that one", () => {
    const run = openRun("bully-election", 42);
    run.advance(2_500_000, ALL);
    giveInput(run.world, { kind: "crash_node", target: "n1" });
    const textAt = (atUs: number, target: string): string => {
      run.advance(atUs, ALL);
      const note = run.notes.find(({ record }) => record.action.target === target);
      return note === undefined ? "" : describeOutcome(run, note, run.domain.since(note.domainFrom)).text;
    };
    expect(textAt(2_510_000, "n1")).toBe(
      "Machine n1 crashed. n2, n3, n4 and n5 are still a majority (4 of 5) and can commit. mailer stopped running.",
    );
    // The script crashes n5 at 3 s.
    expect(textAt(3_050_000, "n5")).toContain("wait for their election timeouts");
    expect(textAt(5_000_000, "n5")).toMatch(
      /n5,? crashed\. n4 became the leader of term 8 after 401 ms\. .* (restarted|stopped)/,
    );
  });

  test("cutting off a minority without the leader says who can still commit", () => {
    const run = openRun("learning-cluster", 1);
    run.advance(2_000_000, ALL);
    const leader = readLeader(run.world.nodes)?.node ?? 0;
    const other = `n${((leader + 1) % 5) + 1}`;
    giveInput(run.world, { kind: "partition", target: "network", group: [other] });
    run.advance(2_100_000, ALL);
    const note = run.notes[0];
    if (note === undefined) throw new Error("the input was not noted");
    const { text } = describeOutcome(run, note, run.domain.since(note.domainFrom));
    expect(text).toContain("are still a majority (4 of 5)");
  });

  test("a proposal to trainers: agreed by a majority and taken up at once, or refused without one", () => {
    const texts = (dead: number): readonly string[] => {
      const run = openRun("seven-trainers", 1);
      run.advance(1_000_000, ALL);
      for (let i = 0; i < dead; i++) giveInput(run.world, { kind: "crash_node", target: `n${7 - i}` });
      run.advance(1_600_000, ALL);
      giveInput(run.world, { kind: "propose", target: "batch_size", value: 128 });
      return [1_610_000, 1_950_000, 3_200_000].map((atUs) => {
        run.advance(atUs, ALL);
        const note = run.notes.at(-1);
        return note === undefined ? "" : describeOutcome(run, note, run.domain.since(note.domainFrom)).text;
      });
    };
    expect(texts(3)).toEqual([
      expect.stringMatching(/^You proposed/),
      expect.stringMatching(/^A majority agreed after [\d.]+ ms. All trainers switch/),
      expect.stringMatching(/^All 4 trainers changed to batch_size 128 simultaneously, [\d.]+ ms after/),
    ]);
    expect(texts(4)[2]).toMatch(/^The change has been refused \d+ times so far/);
  });

  test("a supervised worker that is killed is restarted, with its place in the budget", () => {
    const run = openRun("supervision-basics", 3, {});
    run.advance(100_000, ALL);
    const worker = run.world.nodes[0]?.processes().find((process) => process.label === "job_worker");
    giveInput(run.world, { kind: "kill_process", target: String(worker?.pid), reason: "crash" });
    run.advance(400_000, ALL);
    const note = run.notes[0];
    if (note === undefined) throw new Error("the input was not noted");
    const { text, pending } = describeOutcome(run, note, run.domain.since(note.domainFrom));
    expect(pending).toBe(false);
    expect(text).toMatch(
      /was restarted by its supervisor .* later as <n1\.\d+> \(restart 1 of 4 allowed in 10 s\)/,
    );
  });
});

describe("why", () => {
  test("every recent event of a run leads back to an input, a start, or the edge of the trace", () => {
    const run = openRun("learning-cluster", 8);
    run.advance(1_500_000, ALL);
    giveInput(run.world, { kind: "crash_node", target: "n1" });
    run.advance(2_500_000, ALL);
    const origins = new Set<string>();
    for (const node of run.world.nodes) {
      for (let seq = Math.max(1, node.trace.seq - 400); seq <= node.trace.seq; seq++) {
        const chain = whyChain(run.world.nodes, { node: node.index, seq });
        expect(chain.records.length).toBeGreaterThan(0);
        origins.add(chain.origin.kind);
        for (let i = 1; i < chain.records.length; i++) {
          expect(chain.records[i]?.timeUs).toBeLessThanOrEqual(chain.records[i - 1]?.timeUs ?? 0);
        }
      }
    }
    expect(origins.has("beyond") || origins.has("start")).toBe(true);
    const down = run.world.nodes[0];
    const last = whyChain(run.world.nodes, { node: 0, seq: down?.trace.seq ?? 0 });
    expect(last.origin).toEqual({ kind: "input", number: 1 });
  });
});
