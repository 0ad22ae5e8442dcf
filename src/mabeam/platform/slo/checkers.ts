/** An outside observer: it reads agents, breakers and disks themselves, and never the monitors' counts. */

import type { Node } from "#beam/kernel/index.ts";
import type { Checker, WorldView } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { serviceChanges, serviceChecker } from "#foundation/checkers/index.ts";
import { breakerOn } from "#foundation/circuit-breaker/index.ts";
import { HEALTH_MONITOR, healthStateOf } from "#foundation/health/index.ts";
import { DATA_SERVICE } from "../calls/names.ts";
import { memberNodes } from "../features/extra-nodes.ts";
import { isTraining } from "../features/training-need.ts";
import { readStatus } from "../readings/status.ts";
import { readAgentStates } from "../readings/team.ts";
import { VALIDATION_SET } from "../setup/cluster.ts";
import { SLO_MONITOR } from "./report.ts";
import { scoreTolerance } from "./training.ts";

const SAMPLE_US = 1_000_000;
const DEFAULT_WINDOW_US = 10_000_000;

interface Observer<R> {
  /** How long health may stay green; 10 s if absent. */
  readonly windowUs?: number;
  /** Plain data, about once a second. `last` is its previous result. */
  read(world: WorldView, last: R | undefined): R;
  /** What is wrong between the first and the last reading of a window, if anything. */
  whyMissed(then: R, now: R, all: readonly R[]): string | undefined;
}

type Taken<R> = { readonly atUs: number; readonly monitors: string; readonly reading: R };

const HEALTH_ROUNDS = serviceChanges(HEALTH_MONITOR, healthStateOf);
/** All these checkers hear of the same round of a health monitor, so the first reads the status for the others. */
const GREEN_AT = new WeakMap<object, boolean>();

/** Fails if the observer finds an objective missed during a window in which the cluster was "Healthy" throughout. */
export function greenWhileMissed<R>(
  description: Parameters<typeof serviceChecker>[0],
  { windowUs = DEFAULT_WINDOW_US, read, whyMissed }: Observer<R>,
): Checker {
  return serviceChecker(description, HEALTH_ROUNDS, (world) => {
    const green = new Cell<readonly Taken<R>[]>([]);
    const inspect = (round: object): string | undefined => {
      const { nodes, network, nowUs: atUs } = world;
      const last = green.value.at(-1);
      if (network === undefined) return undefined;
      if (last !== undefined && atUs - last.atUs < 0.9 * SAMPLE_US) return undefined;
      // A monitor that restarts has lost its windows, so the time starts again.
      const monitors = nodes.map(({ names }) => names.get(SLO_MONITOR)).join();
      const taken = { atUs, monitors, reading: read(world, last?.reading) };
      const all = [...(last?.monitors === monitors ? green.value : []), taken];
      const start = all.findLastIndex((one) => atUs - one.atUs >= windowUs);
      const isGreen = GREEN_AT.get(round) ?? readStatus({ nodes, network, nowUs: atUs }).word === "Healthy";
      GREEN_AT.set(round, isGreen);
      green.value = isGreen ? all.slice(Math.max(0, start)) : [taken];
      if (!isGreen || start < 0) return undefined;
      const readings = green.value.map(({ reading }) => reading);
      const missed = whyMissed(readings[0] as R, taken.reading, readings);
      return missed && `the cluster has been Healthy for ${windowUs / 1_000_000} s, although ${missed}`;
    };
    return { memory: [green], inspect };
  });
}

const SOURCE = "Google SRE Workbook, chapter 5";
/** Tasks that may take longer than this are not judged. */
const SHORT_TASK_US = 1_000_000;

const seesStalledTraining = greenWhileMissed(
  {
    id: "health_sees_stalled_training",
    title: "Health is not green while half of the agents finish no task that they have begun.",
    source: SOURCE,
    appliesTo: (_round, node) => isTraining(node),
  },
  {
    windowUs: 6_000_000,
    read({ nodes }) {
      const agents = [...readAgentStates(nodes).values()];
      const busy = agents.filter(
        ({ training, settings, jobs }) =>
          training !== null &&
          settings.taskEveryMs * 1_000 <= SHORT_TASK_US &&
          jobs.reduce((sum, { leftUs }) => sum + leftUs, 0) <= SHORT_TASK_US,
      );
      const tasks = busy.map(({ spec, incarnation, learnt }) => `${spec.id} ${incarnation} ${learnt.tasks}`);
      // Deadlines run on the nodes' own clocks.
      return { agents: agents.length, tasks: nodes.some(({ clock }) => clock?.driftPpm) ? [] : tasks };
    },
    whyMissed(then, now) {
      const stuck = now.tasks.filter((task) => then.tasks.includes(task)).length;
      const isStalled = stuck > 0 && 2 * stuck >= now.agents;
      return isStalled ? `${stuck} of ${now.agents} agents have not finished a task` : undefined;
    },
  },
);

type Scores = {
  /** By agent and incarnation. */
  readonly best: Readonly<Record<string, number>>;
  readonly dropped: number;
  readonly agents: number;
};

const seesLostAccuracy = greenWhileMissed<Scores>(
  {
    id: "health_sees_lost_accuracy",
    title: "Health is not green while half of the agents score far below their best.",
    source: SOURCE,
    appliesTo: (_round, node) => isTraining(node),
  },
  {
    windowUs: 8_000_000,
    read({ nodes }, last) {
      const tolerance = scoreTolerance(nodes[0] as Node, VALIDATION_SET);
      const scores = Array.from(readAgentStates(nodes).values(), ({ spec, incarnation, learnt }) => {
        const [key, score] = [`${spec.id} ${incarnation}`, Math.max(0, learnt.lastAccuracy ?? 0)];
        return { key, score, best: Math.max(score, last?.best[key] ?? 0) };
      });
      return {
        best: Object.fromEntries(scores.map(({ key, best }) => [key, best])),
        dropped: scores.filter(({ score, best }) => best - score > 1.5 * tolerance).length,
        agents: scores.length,
      };
    },
    whyMissed: (_then, now, all) =>
      all.every(({ dropped, agents }) => dropped > 0 && 2 * dropped >= agents)
        ? `${now.dropped} of ${now.agents} agents score far below their best`
        : undefined,
  },
);

/** The members of which something holds at every reading of a window. */
function throughout(readings: readonly (readonly string[])[]): string | undefined {
  return readings[0]?.find((name) => readings.every((names) => names.includes(name)));
}

const RETRIED_WITHIN_US = 5_000_000;

const seesOpenCircuit = greenWhileMissed(
  {
    id: "health_sees_open_circuit",
    title: "Health is not green while the circuit of the data service is open.",
    source: "Nygard, Release It!",
  },
  {
    windowUs: 3_000_000,
    read: ({ nodes }) =>
      memberNodes(nodes).flatMap((node) => {
        const { phase = "closed", sinceUs = 0 } = breakerOn(node, DATA_SERVICE) ?? {};
        // Without agents nobody calls through it, and it stays as it was.
        return phase !== "closed" && node.localUs(0) - sinceUs < RETRIED_WITHIN_US ? node.name : [];
      }),
    whyMissed(_then, _now, all) {
      const node = throughout(all);
      return node && `the circuit on ${node} is open`;
    },
  },
);

const seesFullDisk = greenWhileMissed(
  {
    id: "health_sees_full_disk",
    title: "Health is not green while a node's disk refuses writes.",
    source: SOURCE,
  },
  {
    windowUs: 5_000_000,
    read: ({ nodes }) =>
      memberNodes(nodes).flatMap(({ disk, name }) => (disk.refusal(false) === undefined ? [] : name)),
    whyMissed(_then, _now, all) {
      const node = throughout(all);
      return node && `the disk of ${node} refuses writes`;
    },
  },
);

export const OUTCOME_CHECKERS: readonly Checker[] = [
  seesStalledTraining,
  seesLostAccuracy,
  seesOpenCircuit,
  seesFullDisk,
];
