// @vitest-environment happy-dom
// @module-tag slow
// "Next message" on real Raft runs: where it stops, and what the picture and the sentence then say.

import { expect, test } from "vitest";
import { EVENT_KIND } from "#beam/kernel/index.ts";
import { openFigure } from "#testing/testkit/figure-run.ts";
import { stepThrough } from "#testing/testkit/message-steps.ts";
import { textsOf } from "#testing/testkit/picture-texts.tsx";
import { raftMessageIn } from "#worker/views/raft-log/reading.ts";

const crash = (atUs: number, target: string) => ({ atUs, action: { kind: "crash_node", target } }) as const;
const ELECTION = { scenario: "raft-basics", seed: 16, startUs: 710_000, endUs: 1_500_000 };

test("an election stops at each request and vote that a server handled, and looks the same after going back", async () => {
  const figure = await openFigure({ ...ELECTION, inputs: [crash(720_000, "n1")] });
  const stops = await stepThrough(figure);
  const handledUs = figure
    .simulation()
    .world.nodes.flatMap(({ trace }) => Array.from({ length: trace.seq }, (_, i) => trace.read(i + 1)))
    .filter((one) => one.kind === EVENT_KIND.message && one.timeUs > ELECTION.startUs)
    .filter((one) => /vote/.test(String(raftMessageIn(one)?.message["kind"])))
    .map(({ timeUs }) => timeUs);
  expect(handledUs).toHaveLength(6);
  const voting = stops.filter(({ outcome }) => /gets (RequestVote|a vote)/.test(outcome.text));
  expect(voting.map(({ run }) => run.nowUs)).toEqual(handledUs.sort((a, b) => a - b));
  // A vote counts when it has arrived, not when it is granted.
  expect(voting.map(({ assigns }) => assigns.data.rows[4].votes)).toEqual([1, 1, 1, 2, null, null]);
  expect(textsOf(voting[3])).toEqual(
    expect.arrayContaining(["RequestVote: term 2", "vote granted: term 2", "2 votes, needs 3"]),
  );
  for (const stop of stops.toReversed()) expect(figure.seek(stop.run.nowUs).assigns).toEqual(stop.assigns);

  const inputs = [crash(720_000, "n1"), crash(voting[0].run.nowUs - 1_000, "n3")];
  const told = await stepThrough(await openFigure({ ...ELECTION, inputs }));
  expect(told.filter(({ outcome }) => /n3 gets|from n3/.test(outcome.text))).toEqual([]);
  expect(
    told.find(({ outcome }) => outcome.text === "Machine n3 crashed.").assigns.data.rows[2].request.fate,
  ).toBe("lost");
});

test("a round of heartbeats that changes nothing is one step", async () => {
  const stops = await stepThrough(await openFigure(ELECTION));
  expect(stops.slice(0, -1).map(({ outcome }) => outcome.text)).toEqual(
    Array(3).fill("n1 sends a heartbeat of term 1 to n2, n3, n4 and n5."),
  );
});

test("each refusal in figure 8 is told with its rule", async () => {
  const figure = await openFigure({
    scenario: "figure-8",
    page: "raft-messages",
    startUs: 1_900_000,
    endUs: 3_230_000,
  });
  const told = (await stepThrough(figure)).map(({ outcome }) => outcome.text).join(" ");
  expect(told.match(/(?<=refuses?, because )[^.]+/g)).toEqual([
    "the log of n5 is behind its own",
    "it has voted for n5 in this term",
    "it has no entry 2 of term 1",
  ]);
});
