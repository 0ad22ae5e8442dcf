// When slow motion begins, follows the story, and ends.
import { expect, test } from "vitest";
import type { Story } from "../../analysis/cluster/story.ts";
import { runFixture } from "../../dev/testkit/assigns/run.ts";
import { recordingSession } from "../../dev/testkit/session-fixture.ts";
import type { RunAssigns, TimelineAssigns } from "../../host/assigns/views.ts";
import type { Action, InputRecord } from "../../host/protocol.ts";
import { createRunStore } from "./run-store.ts";
import { createSlowMotion } from "./slow-motion.ts";

const CRASH: Action = { kind: "crash_node", target: "n2" };
const FAULT_US = 1_000_001;

function setUp({ isAutomatic = true, inputs = [] as readonly InputRecord[] } = {}) {
  const [runStore, { subject: session, calls }] = [createRunStore(), recordingSession()];
  let story: Story | null = null;
  let timeline = { inputs } as TimelineAssigns;
  const frame = (run: Partial<RunAssigns>, phase?: Story["phase"]): void => {
    if (phase !== undefined)
      story = { id: "input 1", atUs: FAULT_US, steps: [], text: "", tone: "bad", phase };
    runStore.setState({
      assigns: { run: { ...runFixture(), seekPercent: null, speed: 1, ...run }, timeline },
    });
  };
  const controller = createSlowMotion({
    session,
    runStore,
    storyIn: () => story,
    isAutomatic: () => isAutomatic,
  });
  frame({ nowUs: 1_000_000 });
  const give = (action: Action): void => {
    timeline = { inputs: [{ atUs: FAULT_US, action }] } as unknown as TimelineAssigns;
    frame({ nowUs: 1_010_000 });
  };
  return {
    controller,
    frame,
    give,
    speeds: () => calls.map(([, command]) => (command as { speed: unknown }).speed),
  };
}

test("a fault slows the run at once, most of all for the votes, and the story's end restores the speed", () => {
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
  ordered.give({ kind: "propose", target: "batch_size", value: 64 });
  off.give(CRASH);
  expect([linked, ordered, off].flatMap(({ speeds }) => speeds())).toEqual([]);
});
