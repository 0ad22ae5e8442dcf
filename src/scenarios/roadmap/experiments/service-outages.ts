/**
 * Takes every server down on all nodes for 20 s while the agents search, and compares with the undisturbed run.
 *
 * All runs are forks of one checkpoint. The servers go down in three groups, because a fork for each would take seven
 * times as long, and an outage of many is harder than that of one.
 */

import type { EventName } from "#beam/kernel/index.ts";
import { CONSENSUS } from "#foundation/consensus/index.ts";
import { HEALTH_MONITOR } from "#foundation/health/index.ts";
import { VARIABLES } from "#mabeam/coordination/index.ts";
import { readAccuracy, SEARCH_STALLED } from "#mabeam/platform/index.ts";
import { TUNER } from "#mabeam/tuning/model/index.ts";
import type { Experiment, ObservedRun, RunSetup } from "../criteria/criterion.ts";
import { named, schedule, serversOn } from "./observe.ts";
import { ratio } from "./test-results.ts";

const FORK_S = 1.5;
const OUTAGE_S = 20;
/** Without these on any node nothing may be decided, so the search can only catch up afterwards. */
const DECIDERS = [CONSENSUS, VARIABLES, TUNER];
const CATCH_UP = { share: 0.9, withinS: 40 };

const parameters = { nodes: 3, agentsPerNode: 1, trialEveryTasks: 3, taskEveryMs: 1_000 };

function outageOf(servers: readonly string[]): string {
  const targets = servers.flatMap((name) => ["n1", "n2", "n3"].map((node) => `${node}:${name}`));
  return targets
    .map((target) => `at ${FORK_S * 1_000 + 1} ms: suspend ${target} for ${OUTAGE_S} s`)
    .join("\n");
}

export const REGISTRY_OUTAGE: RunSetup = { parameters, plan: outageOf(["process_registry"]) };

type Progress = Readonly<Record<"tasks" | "decisions" | "accuracy", number>>;

/** Advances to so many seconds after the fork. Counts the events from index `since`. */
function progressAt({ run, events, runTo }: ObservedRun, since: number, seconds: number): Progress {
  runTo(FORK_S + seconds);
  const count = (name: EventName): number =>
    events.slice(since).filter((event) => event.name === name).length;
  return {
    tasks: count("agent.task_finished"),
    decisions: count("variables.proposal_decided"),
    accuracy: 100 * (readAccuracy(run.world.nodes).accuracy?.mean ?? 0),
  };
}

/** From the end of the outage. Null if the accuracy is not reached in time. */
function secondsUntil(observed: ObservedRun, accuracy: number): number | null {
  for (let seconds = 0; seconds <= CATCH_UP.withinS; seconds++)
    if (progressAt(observed, observed.events.length, OUTAGE_S + seconds).accuracy >= accuracy) return seconds;
  return null;
}

type Name =
  | "servers"
  | "taskPercent"
  | "undecidedTaskPercent"
  | "accuracy"
  | "decisions"
  | `${"undisturbed" | "undecided"}${"Accuracy" | "Decisions"}`
  | "catchUpS"
  | "stallAlertMs";

export const serviceOutages: Experiment<Name> = {
  id: "service_outages",
  setup: { parameters, plan: "" },
  measure(context) {
    const observed = context.open();
    const { run, events } = observed;
    observed.runTo(FORK_S);
    const servers = [...new Set(run.world.nodes.flatMap(serversOn))];
    const checkpoint = run.capture();
    const fork = (down: readonly string[]): Progress => {
      run.restore(checkpoint);
      if (down.length > 0) schedule(observed, outageOf(down));
      return progressAt(observed, events.length, OUTAGE_S);
    };
    const undisturbed = fork([]);
    // The health monitor has a turn of its own, so that it reacts to the outage of the others.
    const others = servers.filter((name) => name !== HEALTH_MONITOR && !DECIDERS.includes(name));
    const outages = [fork(others), fork([HEALTH_MONITOR])];
    const since = events.length;
    const undecided = fork(DECIDERS);
    const [alert] = named({ ...observed, events: events.slice(since) }, "alerts.raised", {
      rule: SEARCH_STALLED,
    });
    const rateOf = (tasks: number): number | null => ratio(tasks, undisturbed.tasks, 100);
    return {
      servers: servers.length,
      taskPercent: rateOf(Math.min(...outages.map((one) => one.tasks))),
      undecidedTaskPercent: rateOf(undecided.tasks),
      accuracy: Math.min(...outages.map((one) => one.accuracy)),
      decisions: Math.min(...outages.map((one) => one.decisions)),
      undisturbedAccuracy: undisturbed.accuracy,
      undisturbedDecisions: undisturbed.decisions,
      undecidedAccuracy: undecided.accuracy,
      undecidedDecisions: undecided.decisions,
      catchUpS: secondsUntil(observed, CATCH_UP.share * undisturbed.accuracy),
      stallAlertMs: alert === undefined ? null : alert.atUs / 1_000 - FORK_S * 1_000,
    };
  },
};
