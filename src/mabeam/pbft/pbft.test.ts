// @module-tag slow

import { expect, test } from "vitest";
import { createPrng, SECOND_US } from "#beam/base/index.ts";
import {
  BEHAVIOURS,
  createGroup,
  createReplica,
  createRequest,
  lowWatermark,
  membersOf,
  PBFT_BUGS,
  quorumSize,
  step,
  stepWithFault,
  tallyReply,
  toleratedFaults,
} from "./index.ts";
import { digestOf, sign } from "./messages.ts";

/** One client and a group on a network that loses, repeats and reorders until `stormUs`. */
function simulate({
  size,
  faulty = [],
  behaviour = "silent",
  seed = 1,
  stormUs = 0,
  requests = 10,
  seededBug = "",
  isCut = () => false,
}) {
  const group = createGroup({ id: "test", size, checkpointInterval: 4, hasDefect: (id) => id === seededBug });
  const replicas = membersOf(group).map((self) => createReplica(group, self));
  const prng = createPrng(seed);
  const random = () => prng.nextUint32() / 2 ** 32;
  const seen = { replicas, sent: {}, results: [], conflicts: 0 };
  const decided = new Map();
  const queue = [];
  let [nowUs, request, replies] = [0, createRequest("c", 1, 1), []];
  const at = (afterUs, to, input) => {
    const atUs = nowUs + afterUs;
    queue.splice(queue.findLastIndex((one) => one.atUs <= atUs) + 1, 0, { atUs, to, input });
  };
  const send = (to, input) => {
    if (isCut(to, input, seen)) return;
    if (nowUs >= stormUs) at(1_000 + random() * 1_000, to, input);
    else
      for (let copy = 0; copy < 2; copy++)
        if (random() < 0.6) at(random() * random() * 1.5 * SECOND_US, to, input);
  };
  const ask = () => membersOf(group).map((to) => send(to, { kind: "request", request }));
  at(0, -1, null);
  while (seen.results.length < requests || (stormUs === 0 && queue[0].atUs < nowUs + 5_000)) {
    const { atUs, to, input } = queue.shift();
    nowUs = atUs;
    if (nowUs > stormUs + 60 * SECOND_US) break;
    if (to === -1) {
      ask();
      at(SECOND_US, -1, null);
      continue;
    }
    const next = stepWithFault(
      replicas[to],
      input,
      faulty.includes(to) ? { behaviour, coalition: faulty } : null,
    );
    replicas[to] = next.state;
    for (const { afterUs, timer } of next.timers) at(afterUs, to, { kind: "timer", timer });
    for (const { to: peers, message } of next.messages) {
      seen.sent[message.kind] = (seen.sent[message.kind] ?? 0) + peers.length;
      for (const peer of peers) send(peer, { kind: "message", message });
    }
    for (const { sequence, digest } of faulty.includes(to) ? [] : next.executed) {
      if ((decided.get(sequence) ?? digest) !== digest) seen.conflicts += 1;
      decided.set(sequence, digest);
    }
    for (const reply of next.replies) {
      const tally = tallyReply(group, request, replies, reply);
      replies = tally.replies;
      if (tally.accepted === undefined || seen.results.length === requests) continue;
      if (seen.results.push(tally.accepted.result) === requests) continue;
      [request, replies] = [createRequest("c", request.timestamp + 1, request.timestamp + 1), []];
      ask();
    }
  }
  return seen;
}

const ONE_TO_TEN = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

test("two quorums share a correct replica, and the correct replicas alone are a quorum", () => {
  for (let n = 1; n <= 100; n++) {
    expect(2 * quorumSize(n) - n).toBeGreaterThan(toleratedFaults(n));
    expect(quorumSize(n)).toBeLessThanOrEqual(n - toleratedFaults(n));
  }
  expect([4, 5, 6, 7, 100].map(quorumSize)).toEqual([3, 4, 4, 5, 67]);
});

test.each([1, 2, 3, 4, 6, 13])("a fault-free decision among %i replicas takes 2n(n − 1) messages", (size) => {
  const { sent, results } = simulate({ size, requests: 3 });
  expect(results).toEqual([1, 2, 3]);
  expect(Object.values(sent).reduce((sum, count) => sum + count, 0)).toBe(3 * 2 * size * (size - 1));
});

test.each(BEHAVIOURS)("two %s replicas of seven: safe in a storm, and live after it", (behaviour) => {
  for (let seed = 1; seed <= 6; seed++) {
    const faulty = [0, seed];
    const { conflicts, results } = simulate({ size: 7, faulty, behaviour, seed, stormUs: 12 * SECOND_US });
    expect({ seed, conflicts, results }).toEqual({ seed, conflicts: 0, results: ONE_TO_TEN });
  }
});

test.each([[[0, 1, 2]], [[2, 4, 5]]])("three colluding replicas of seven break agreement: %j", (faulty) => {
  expect(simulate({ size: 7, faulty, behaviour: "colluding", requests: 3 }).conflicts).toBeGreaterThan(0);
});

test("a replica that missed more than the log holds catches up by state transfer", () => {
  const isCut = (to, _input, { results }) => to === 3 && results.length < 9;
  const { replicas } = simulate({ size: 4, faulty: [], requests: 10, isCut });
  const late = replicas[3];
  const [status] = step(late, { kind: "restart" }).messages;
  const [answer] = step(replicas[0], { kind: "message", message: status.message }).messages;
  const { state } = step(late, { kind: "message", message: answer.message });
  expect([late.current.sequence, lowWatermark(state), state.stateTransfers]).toEqual([0, 8, 1]);
  expect(state.current).toEqual(replicas[0].current);
});

test("a view change keeps a request that only one replica has committed", () => {
  const isCut = (to, { message }) =>
    message?.kind === "state-transfer" || (message?.kind === "commit" && message.view === 0 && to !== 3);
  const proposalsOf = (seededBug) =>
    simulate({ size: 4, requests: 1, isCut, seededBug }).replicas[2].newView.proposals;
  expect(proposalsOf("")).toMatchObject([{ view: 1, sequence: 1, request: { operation: 1 } }]);
  expect(proposalsOf(PBFT_BUGS.noCertificates)).toEqual([]);
});

test("forged, misplaced and malformed messages are rejected and change nothing else", () => {
  const group = createGroup({ id: "test", size: 4 });
  const replica = createReplica(group, 1);
  const request = createRequest("c", 1, "x");
  const body = { kind: "pre-prepare", view: 0, sequence: 1, digest: digestOf(request), request };
  const change = sign(group, 2, { kind: "view-change", view: 2, stable: replica.stable, prepared: [] });
  const bad = [
    ...[null, 7, "prepare", [], {}, { tag: "", from: 0, group: "test", kind: "new-view" }],
    sign(group, 2, body),
    { ...sign(group, 2, body), from: 0 },
    sign({ ...group, id: "other" }, 0, body),
    sign(group, 0, { ...body, digest: "0" }),
    sign(group, 4, { kind: "commit", view: 0, sequence: 1, digest: "0" }),
    sign(group, 2, { kind: "new-view", view: 2, viewChanges: [change, change, change], proposals: [] }),
  ];
  for (const message of bad)
    expect(step(replica, { kind: "message", message }).state).toEqual({ ...replica, rejected: 1 });
  const proposing = (sequence) =>
    step(replica, { kind: "message", message: sign(group, 0, { ...body, sequence }) });
  expect([16, 17].map((sequence) => proposing(sequence).messages.length)).toEqual([1, 0]);
});
