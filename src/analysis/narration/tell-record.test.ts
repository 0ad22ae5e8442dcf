// A trace record is shown beside its process, so that process is the subject of the sentence.

import { describe, expect, test } from "vitest";
import { EVENT_KIND, type EventKind, type Term } from "#beam/kernel/index.ts";
import { LEVELS } from "./level.ts";
import { tellRecord } from "./tell-record.ts";

const where = { node: 1, seq: 3, timeUs: 9, actor: 4, peerNode: 4, peer: 5, cause: undefined };

const tell = (kind: EventKind, payload: Term) =>
  Object.fromEntries(LEVELS.map((level) => [level, tellRecord({ ...where, kind, payload }, String, level)]));

test("a spawned process did not spawn itself", () => {
  expect(tell(EVENT_KIND.spawned, "consensus")).toMatchObject({
    novice: "was started as a new process",
    operator: "was spawned as consensus",
  });
});

describe("a message", () => {
  const vote = ["$gen_cast", ["raft", { kind: "vote_reply", granted: true }]];

  test("is told by what it is about", () => {
    expect(tell(EVENT_KIND.net_sent, vote)).toMatchObject({
      novice: "sent a reply to a vote request to n5",
    });
    expect(tell(EVENT_KIND.message, vote)["novice"]).toBe("processed a reply to a vote request");
  });

  test("that nobody has words for is a message", () => {
    expect(tell(EVENT_KIND.message, 7)).toMatchObject({
      novice: "processed a message",
    });
  });
});

test("a node that starts says for which time", () => {
  expect(tell(EVENT_KIND.boot, 2)).toMatchObject({
    operator: "node started for the second time",
  });
});
