// When slow motion begins, follows the incident, and ends.
import { expect, test } from "vitest";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { recordingSession } from "#testing/testkit/session-fixture.ts";
import type { RunAssigns, TimelineAssigns } from "#worker/assigns/views.ts";
import type { Action, InputRecord } from "#worker/protocol.ts";
import { createRunStore } from "../../../../state/run-store.ts";
import { createSlowMotion } from "./use-slow-motion.ts";

const CRASH: Action = { kind: "crash_node", target: "n2" };
const FAULT_US = 1_000_001;

function setUp({ isAutomatic = true, inputs = [] as readonly InputRecord[] } = {}) {
  const [runStore, { subject: session, calls }] = [createRunStore(), recordingSession()];
  let incident = null;
  let timeline = { inputs } as TimelineAssigns;
  const frame = (run: Partial<RunAssigns>, phase?: string | null): void => {
    if (phase !== undefined)
      incident = { atUs: FAULT_US, cause: { kind: "action", role: "fault" }, responses: [], phase };
    runStore.setState({
      assigns: { run: { ...runFixture(), seekPercent: null, speed: 1, incident, ...run }, timeline },
    });
  };
  const controller = createSlowMotion({
    session,
    runStore,
    isAutomatic: () => isAutomatic,
  });
  frame({ nowUs: 1_000_000 });
  const give = (action: Action, phase: string | null = "timeout"): void => {
    timeline = { inputs: [{ atUs: FAULT_US, action }] } as unknown as TimelineAssigns;
    frame({ nowUs: 1_010_000 }, phase);
  };
  return {
    controller,
    frame,
    give,
    commands: () => calls.map(([, command]) => command),
    speeds: () => calls.map(([, command]) => (command as { speed: unknown }).speed),
  };
}

test("a fault slows the run at once, most of all for the votes, and the response's end restores the speed", () => {
  const { frame, give, speeds } = setUp();
  give(CRASH);
  frame({ nowUs: 1_100_000 }, "timeout");
  frame({ nowUs: 1_450_000 }, "voting");
  frame({ nowUs: 1_550_000 }, "detection");
  frame({ nowUs: 4_200_000 }, null);
  expect(speeds()).toEqual([0.15, 0.025, 0.8, null]);
});

test.each<[string, Partial<RunAssigns>]>([
  ["the user chooses a speed", { nowUs: 1_100_000, speed: 2 }],
  ["the run is rewound", { nowUs: 500_000 }],
  ["a seek begins", { nowUs: 1_100_000, seekPercent: 10 }],
  ["the election drags on", { nowUs: 3_000_000 }],
])("it ends for good when %s", (_when, run) => {
  const { frame, give, speeds } = setUp();
  give(CRASH);
  frame(run, "timeout");
  frame({ ...run, nowUs: 1_450_000, seekPercent: null }, "voting");
  expect(speeds()).toEqual([0.15, null]);
});

test("Skip ends it", () => {
  const { controller, frame, give, speeds } = setUp();
  give(CRASH);
  controller.skip();
  frame({ nowUs: 1_450_000 }, "voting");
  expect(speeds()).toEqual([0.15, null]);
});

test("a link's fault, a command, and any fault while it is turned off leave the speed alone", () => {
  const [linked, ordered, off] = [
    setUp({ inputs: [{ atUs: FAULT_US, action: CRASH }] }),
    setUp(),
    setUp({ isAutomatic: false }),
  ];
  linked.frame({ nowUs: 1_010_000 }, "timeout");
  ordered.give({ kind: "freeze", target: "batch_size" }, null);
  off.give(CRASH);
  expect([linked, ordered, off].flatMap(({ speeds }) => speeds())).toEqual([]);
});

const SURGE: Action = { kind: "set_inference_load", target: "network", requests: 1_000 };

test("a surge is slowed while the queues fill, the trials race and the agents vote, and only for the first vote", () => {
  const { frame, give, speeds } = setUp();
  give(SURGE, "searching");
  frame({ nowUs: 1_700_000 }, "racing");
  frame({ nowUs: 2_600_000 }, "deciding");
  frame({ nowUs: 2_800_000 }, "watching");
  frame({ nowUs: 20_000_000 }, "deciding");
  expect(speeds()).toEqual([0.25, 0.2, 0.04, null]);
});

test("an event that decides nothing is awaited again, and a stalled vote ends the slow motion", () => {
  const { frame, give, commands } = setUp();
  give(SURGE, "searching");
  frame({ nowUs: 3_000_000 });
  frame({ nowUs: 4_000_000, slowMotion: 0.04 });
  frame({ nowUs: 9_000_000 }, "deciding");
  frame({ nowUs: 9_300_000 });
  const opened = "variables.proposal_opened";
  expect(commands().map(({ speed, from }) => from?.name ?? speed)).toEqual([
    0.25,
    opened,
    opened,
    0.04,
    null,
  ]);
});
