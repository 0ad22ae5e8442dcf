// What a signature covers: one that is valid for one question must be of no use for another.

import { expect, test } from "vitest";
import { decide } from "./access.ts";
import { initialPolicy } from "./policy.ts";
import { ballotRequest, updateRequest, withSignature } from "./statements.ts";

const AUTHORITY = { security: initialPolicy(true), roster: [{ agent: "agent_01" }], audit: [] };
const reasonFor = (request) => decide(AUTHORITY, request, undefined).reason;

test("a ballot's signature holds only for its proposal and values", () => {
  const proposal = { id: "first", number: 1, changes: [{ variable: "momentum" }] };
  const subject = { proposal, agent: "agent_01", values: [0.5] };
  const ballot = { agent: "agent_01", decision: "accept" };
  const sent = withSignature(ballot, ballotRequest(ballot, subject));
  const subjects = [
    subject,
    { ...subject, values: [0] },
    { ...subject, proposal: { ...proposal, id: "second" } },
  ];
  expect(subjects.map((one) => reasonFor(ballotRequest(sent, one)))).toEqual([
    "valid signature",
    "invalid signature",
    "invalid signature",
  ]);
});

test("an update's signature holds only for its protocol and step", () => {
  const answer = { agent: "agent_01", step: 3, payload: { weights: Float32Array.of(1, 2) } };
  const sent = withSignature(answer, updateRequest(answer, "federation"));
  expect(reasonFor(updateRequest(sent, "federation"))).toBe("valid signature");
  expect(reasonFor(updateRequest(sent, "automl"))).toBe("invalid signature");
  expect(reasonFor(updateRequest({ ...sent, step: 4 }, "federation"))).toBe("invalid signature");
});
