// The offer to return to the run that the demo replaced.

import { afterEach, beforeEach, expect, test } from "vitest";
import { SUMMARIES } from "#catalog/summaries.ts";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { recordingSession } from "#testing/testkit/session-fixture.ts";
import { runStore, uiStore } from "../../../state/hooks.ts";
import { defaultAddress } from "../../../state/session-address.ts";
import { writeAddress } from "../../../state/url-state.ts";
import { rememberRun } from "./demo.tsx";

const CRASH = { atUs: 1_000_000, action: { kind: "crash_node", target: "n2" } };

function reset(): void {
  runStore.setState(runStore.getInitialState(), true);
  uiStore.setState({ notices: [] });
}
beforeEach(reset);
afterEach(reset);

/** Starts and ends a demo over this run, and returns the calls that the session gets. */
function demoOver(seed: number, inputs, atUs = 2_000_000) {
  const { subject, calls } = recordingSession();
  const show = (run) => {
    runStore.setState({
      scenarios: SUMMARIES,
      assigns: { run: runFixture(), timeline: { inputs: run.inputs } },
    });
    const hash = writeAddress({ ...defaultAddress(["platform"]), atUs, ...run });
    subject.linkHash = () => hash;
  };
  show({ seed, inputs });
  const end = rememberRun(subject);
  show({ seed: 99, inputs: [] });
  end();
  return calls;
}

test("the offer reopens the run as it was before the demo, paused, and then goes away", () => {
  const calls = demoOver(7, [CRASH]);
  uiStore.getState().notices[0].action.press();
  expect(calls).toMatchObject([["openLink", { seed: 7, atUs: 2_000_000, inputs: [CRASH] }, false]]);
  expect(uiStore.getState().notices).toEqual([]);
});

test("a run without interventions is not offered", () => {
  demoOver(7, []);
  expect(uiStore.getState().notices).toEqual([]);
});

test("a second demo offers its own run beside the first one's", () => {
  const calls = [demoOver(7, [CRASH]), demoOver(8, [CRASH], 3_000_000)];
  for (const { action } of uiStore.getState().notices) action.press();
  expect(calls.map(([[, { seed }]]) => seed)).toEqual([7, 8]);
});
