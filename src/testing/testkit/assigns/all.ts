/**
 * Every view at one moment, for component tests and screenshots only; the shipped page never contains it.
 */
import type { AssignsByView } from "#worker/assigns/views.ts";
import { clusterFixture } from "./cluster.ts";
import { eventsFixture } from "./events.ts";
import { FIXTURE_NOW_US } from "./facts.ts";
import { inspectorFixture } from "./inspector.ts";
import { processesFixture } from "./processes.ts";
import { runFixture } from "./run.ts";
import { sequenceFixture } from "./sequence.ts";
import { stageFixture } from "./stage.ts";
import { supervisionFixture } from "./supervision.ts";
import { telemetryFixture } from "./telemetry.ts";
import { timelineFixture } from "./timeline.ts";

/** All views at one moment. */
export function assignsFixture(nowUs: number = FIXTURE_NOW_US): AssignsByView {
  return {
    run: runFixture(nowUs),
    stage: stageFixture(nowUs),
    supervision: supervisionFixture(),
    processes: processesFixture(),
    telemetry: telemetryFixture(nowUs),
    queues: { order: [], lanes: {}, timeS: [], series: {} },
    market: {
      rule: null,
      rules: [],
      target: "",
      order: [],
      agents: {},
      round: null,
      path: { timeS: [], prices: [], wanted: [] },
      timeS: [],
      series: {},
      exchange: null,
    },
    events: eventsFixture(),
    timeline: timelineFixture(nowUs),
    sequence: sequenceFixture(nowUs),
    lab: { nowUs, lanes: [], observations: [], faults: [], violation: null },
    cluster: clusterFixture(),
    inspector: inspectorFixture(),
  };
}
