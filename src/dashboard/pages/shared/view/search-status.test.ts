// @module-tag slow
// What the search card says of the user's requests, above all of those that cannot be carried out.

import { expect, test } from "vitest";
import { openTuned, workFeature } from "#testing/testkit/sim/tuned-platform.ts";
import { createSearchReading } from "./search-reading.ts";

async function open(...plan: readonly string[]) {
  const tuned = await openTuned([workFeature()], { faults: plan.join("\n"), parameters: { nodes: 3 } });
  const read = (seconds: number, params = {}) => {
    tuned.at(seconds);
    return createSearchReading()(tuned.run, params);
  };
  return { ...tuned, read };
}

test("a frozen variable, an open proposal, a running trial and a lost quorum are said in words", async () => {
  const { read } = await open(
    "at 2 s: freeze size",
    "at 2.5 s: propose size = 10",
    "at 3 s: release size",
    "at 3.2 s: propose size = 10",
    "at 3.6 s: propose size = 12",
    "at 3.8 s: propose work.load = 2",
    "at 4.2 s: crash n2",
    "at 4.2 s: crash n3",
    "at 5 s: force size = 30",
  );
  expect(read(2.4)).toMatchObject({ isFrozen: true, status: { text: expect.stringMatching(/^Frozen/) } });
  expect(read(2.9).status.text).toMatch(/^Refused: the setting “size” is frozen/);
  expect(read(3.5).status.text).toMatch(
    /^You proposed 10\. It is being measured on n\d; then the agents vote/,
  );
  expect(read(3.79).status.text).toMatch(/^Refused: proposal 1 on the setting “size” is still open/);
  expect(read(4.1).status.text).toBe(
    "You proposed 2. Another trial is running, so the trial of this value has to wait.",
  );
  expect(read(5.5).status).toMatchObject({
    isObstacle: true,
    text: expect.stringMatching(/^No quorum: your request waits/),
  });
});

test("a forced value and its rollback are said in words", async () => {
  const { read } = await open("at 3 s: force size = 90");
  expect(read(3.5).status.text).toBe(
    "You set 90 without a vote. The value is on probation, and is rolled back if it does harm.",
  );
  const { status } = read(9);
  expect(status).toEqual({
    text: "You set 90 without a vote. It did harm, and was rolled back to 20.",
    isTrouble: true,
  });
  expect(read(9, { variable: "momentum" })).toMatchObject({
    inPlay: { variable: "size" },
    search: { specs: [{ name: "momentum" }] },
  });
});
