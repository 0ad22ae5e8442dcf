/** The guided tour "From debt to production": for each phase, the same seed and faults before it and after it. */

import { ensure } from "../../engine/base/index.ts";
import { CRITERIA } from "./criteria/all.ts";
import type { Criterion, ShownAt } from "./criteria/criterion.ts";

export interface TourStop extends Required<ShownAt> {
  readonly caption: string;
  readonly stage: number;
}

/** A criterion that the stage meets and the one before misses, with a caption for each. */
interface Contrast {
  readonly criterion: Criterion;
  readonly stage: number;
  readonly captions: readonly [before: string, after: string];
}

function contrast(id: string, stage: number, ...captions: Contrast["captions"]): Contrast {
  const criterion = CRITERIA.find((one) => one.id === id);
  return { criterion: ensure(criterion, `the tour names the unknown criterion ${id}`), stage, captions };
}

export const CONTRASTS: readonly Contrast[] = [
  contrast(
    "switch_under_load",
    1,
    "Debt 1: the registry ignores its backends. An operator asks for another backend under load, and nothing changes.",
    "The registry delegates. It writes to both backends, compares the reads and cuts over, without a failed lookup.",
  ),
  contrast(
    "monitors_restart",
    1,
    "Debt 2: monitors are spawned without a supervisor. Some were killed, and they stay dead.",
    "The same kills, under supervisors: every monitor is running again.",
  ),
  contrast(
    "cqrs_reads",
    2,
    "Debt 3: every read is a blocking call. When a server stalls, all its readers stall with it.",
    "Reads come from tables. The same stall delays no reader, at the price of slightly stale data.",
  ),
  contrast(
    "event_driven_tests",
    2,
    "The integration tests sleep, then look. They fail now and then on a healthy cluster.",
    "The integration tests wait for the answer. They do not flake, and take less time.",
  ),
  contrast(
    "primitives_supervised",
    3,
    "The helper processes of a vote crash once each. Nobody restarts them, and the proposal does not get through.",
    "The helpers are supervised tasks. They restart, and the same proposal is decided.",
  ),
  contrast(
    "test_isolation",
    3,
    "Concurrent tests share a namespace, and find each other's servers.",
    "Each test has a namespace and a supervisor of its own. All pass, and leave nothing behind.",
  ),
  contrast(
    "distributed_supervision",
    4,
    "n3 has crashed. Supervision is local, so its agent is gone until the node returns.",
    "The same crash. A surviving node has restarted the agent from its replicated checkpoint.",
  ),
  contrast(
    "automated_alerts",
    4,
    "A service has hung for seconds, and no alert says so.",
    "The same hang fires one alert. Press Space: it resolves by itself when the service is back.",
  ),
];

function stopsOf({ criterion: { experiment, shownAt }, stage, captions }: Contrast): TourStop[] {
  return captions.map((text, at) => {
    const shown = stage - 1 + at;
    return { setup: experiment.setup, ...shownAt, stage: shown, caption: `Stage ${shown}. ${text}` };
  });
}

const MIGRATION = {
  parameters: {},
  plan: `at 4 s: apply stage 1
at 6 s: apply stage 2
at 8 s: apply stage 3
at 10 s: apply stage 4
at 14 s: apply stage 3`,
};

export const TOUR: readonly TourStop[] = [
  {
    caption:
      "From debt to production. At stage 0 the agents learn and all looks well, until something fails. Press → for the next stop, and Space to play.",
    stage: 0,
    setup: MIGRATION,
    seconds: 3.5,
    page: "overview",
  },
  ...CONTRASTS.flatMap(stopsOf),
  {
    caption:
      "The first run again: stages 1 to 4 were applied one by one, without a restart, while the agents trained.",
    stage: 0,
    setup: MIGRATION,
    seconds: 13,
    page: "overview",
  },
  {
    caption:
      "A stage can be rolled back too: this run is at stage 3 again. Press Measure to check every criterion yourself.",
    stage: 0,
    setup: MIGRATION,
    seconds: 15,
    page: "roadmap",
  },
];
