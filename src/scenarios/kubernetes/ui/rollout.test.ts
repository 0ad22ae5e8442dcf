// @module-tag slow
// What the Pods page shows of real rollouts.

import { expect, test } from "vitest";
import { describeOutcome } from "#analysis/faults/outcome.ts";
import { readIncidents } from "#analysis/incident/read-incident.ts";
import { playPreset } from "#testing/testkit/sim/play-preset.ts";
import { manifest } from "../manifest.ts";
import { createPodsView } from "../view/pods-view.ts";
import { nextRollout, outcomeOf } from "./rollout.ts";

const QUIET = { taskEveryMs: 5_000, trialEveryTasks: 0 };
const play = (seed) => playPreset(manifest.scenarios[0], createPodsView(), seed, QUIET);
const primary = ({ data }) => ({ kind: "roll_out_pods", target: "network", probe: nextRollout(data).probe });

test("the first rollout loses the quorum, which stays on record; the retry keeps it", () => {
  const { at, act, run } = play(1);
  act(primary(at(0.2)));
  const first = at(10.2);
  expect(first.data.voters).toEqual({ voters: 5, reached: 5, hasQuorum: true });
  expect(outcomeOf(first.data).text).toMatch(
    /port probe lost the quorum for .*, because pods reported Ready before Raft was up/,
  );
  act(primary(first));
  expect(outcomeOf(at(20).data).tone).toBe("pending");
  const { data } = at(33);
  expect(outcomeOf(data)).toMatchObject({ tone: "good", text: expect.stringContaining("Raft probe kept") });
  expect(readIncidents(run).map(({ status }) => status === "damaged")).toEqual([true, false]);
  expect(data.operations[0]).toEqual(first.data.operations[0]);
  const fewest = ({ steps }) =>
    Math.min(...steps.map(({ voters }) => voters.filter((one) => one === "voting").length));
  expect(fewest(data.operations[0])).toBeLessThan(3);
  expect(fewest(data.operations[1])).toBe(4);
});

test("once Kubernetes reports the end of a rollout, the headline does not call it under way", () => {
  const { at, act, run } = play(2);
  act(primary(at(2)));
  let seconds = 2.1;
  while (at(seconds).data.isRollingOut && seconds < 12) seconds += 0.1;
  expect(run.domain.withArchive().some(({ name }) => name === "k8s.rollout_finished")).toBe(true);
  expect(describeOutcome(run, run.notes.at(-1), []).text).toMatch(
    /^Kubernetes has finished the rollout.* not all Raft voters/,
  );
});
