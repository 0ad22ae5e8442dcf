/** Adds to the Agents view what each agent trains on, the baseline of learning alone, and the answers to a drawing. */

import type { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { featureSample, readAgentSteps, readAgents, readMetric } from "#mabeam/platform/index.ts";
import type { AgentsAdditions } from "#worker/assigns/agents.ts";
import type { ViewExtension } from "#worker/live-view.ts";
import { manifest } from "../manifest.ts";
import { readAnswers, readTrainedClasses, type TogetherSample, takeTogetherSample } from "../readings.ts";

export interface TogetherData extends TogetherSample {
  /** The mean score at the last whole second before sharing stopped; null unless it has stopped. */
  readonly accuracyAtStop: number | null;
  /** Whether the handwriting has changed since that score was measured, which lowers the accuracy too. */
  readonly hasHandwritingChanged: boolean;
  /** The agent that has just started again from a checkpoint, and the tasks that were in it. */
  readonly resumed: { readonly agent: string; readonly tasks: number } | null;
  /** The digit that each agent reads in the pixels of the view parameter `drawing`; null without a drawing. */
  readonly answers: Readonly<Record<string, number>> | null;
}

declare module "#worker/assigns/agents.ts" {
  interface AgentsAdditions {
    readonly together?: TogetherData;
  }
}

const RESUMED_SHOWN_US = 6_000_000;
/** The maximum age of the score at a stop: it is sampled at the last whole second, from validations that are up to a second older. */
const SCORE_AGE_MAX_S = 2;

type Point = TogetherSample & { readonly atS: number };

export function createAgentsExtension(): ViewExtension<"agents"> {
  return (run, { drawing }) => {
    const { nodes, nowUs } = run.world;
    const now = takeTogetherSample(nodes);
    const points = run.samples.map(({ custom, atUs }): Point => {
      return { ...featureSample<TogetherSample>(custom, manifest.id), atS: atUs / SECOND_US };
    });
    const switches = readSwitches(run);
    const stopS = now.sharing === "stopped" ? switches.at(-1)?.atS : undefined;
    const isDrawing = Array.isArray(drawing) && drawing.every(Number.isFinite);
    return {
      // A regression has one bar for each agent, and no classes to tell apart.
      ...(readMetric(nodes) !== "r2" && { trainsOn: readTrainedClasses(nodes) }),
      hasNeverShared: now.sharing === "not_started",
      curve: curveOf([...points, { ...now, atS: nowUs / SECOND_US }], switches),
      together: {
        ...now,
        accuracyAtStop: points.findLast(({ atS }) => stopS !== undefined && atS <= stopS)?.accuracy ?? null,
        hasHandwritingChanged: stopS !== undefined && handwritingChangedAfter(run, stopS - SCORE_AGE_MAX_S),
        resumed: readResumed(nodes, nowUs),
        answers: isDrawing ? readAnswers(nodes, drawing) : null,
      },
    };
  };
}

interface Switch {
  readonly atS: number;
  readonly isOn: boolean;
}

function readSwitches({ notes }: Run): readonly Switch[] {
  return notes
    .filter(({ record: { action } }) => action.kind === "start_sharing" || action.kind === "stop_sharing")
    .map(({ record }) => ({ atS: record.atUs / SECOND_US, isOn: record.action.kind === "start_sharing" }));
}

function handwritingChangedAfter({ notes, world }: Run, atS: number): boolean {
  return notes.some(
    ({ record }) =>
      record.atUs > atS * SECOND_US && world.actions.find(record.action.kind)?.retunes === "training",
  );
}

function curveOf(
  points: readonly Point[],
  switches: readonly Switch[],
): NonNullable<AgentsAdditions["curve"]> {
  const [first, last] = [switches[0], switches.at(-1)];
  if (first === undefined || last === undefined) return { label: "alone" };
  const baseline = points
    .filter(({ atS }, at) => atS >= Math.floor(first.atS) && atS !== points[at + 1]?.atS)
    .flatMap(({ atS, aloneAccuracy }) => (aloneAccuracy === null ? [] : [[atS, aloneAccuracy] as const]));
  return {
    // After a stop the agents are alone too, so the baseline needs another name.
    label: last.isOn ? "together" : "stopped",
    references: { [last.isOn ? "alone" : "never shared"]: baseline },
    marks: switches.map(({ atS, isOn }) => ({ atS, label: isOn ? "sharing starts" : "sharing stops" })),
  };
}

function readResumed(nodes: readonly Node[], nowUs: number): TogetherData["resumed"] {
  const running = readAgents(nodes).filter(({ status, restarts }) => status === "running" && restarts > 0);
  const starts = [...readAgentSteps(nodes, running)].flatMap(([agent, steps]) => {
    const start = steps.findLast((step) => step.kind === "started");
    return start?.tasks && nowUs - start.atUs < RESUMED_SHOWN_US
      ? { ...start, agent, tasks: start.tasks }
      : [];
  });
  const [newest] = starts.sort((a, b) => b.atUs - a.atUs);
  return newest === undefined ? null : { agent: newest.agent, tasks: newest.tasks };
}
