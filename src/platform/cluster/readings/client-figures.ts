/** What clients outside the cluster get, for pages that would otherwise show only what the nodes measure of it. */

import type { Node } from "../../../engine/kernel/index.ts";
import type { Action } from "../../../engine/world/input.ts";
import { defineHook } from "../../foundation/hooks/index.ts";
import type { Goal, LiveStudy } from "../../tuning/model/index.ts";

/** The requests that were sent, and those that ended, in one whole second. */
export interface ClientSecond {
  readonly sent: number;
  readonly succeeded: number;
  /** The successes that missed the latency objective; null where the clients do not count them. */
  readonly late: number | null;
  /** The requests a second that the nodes within the clients' reach could answer at its end; null where nothing measures that. */
  readonly capacity: number | null;
  readonly failed: number;
  /** Of the answers; null without any. */
  readonly p95Ms: number | null;
  readonly meanMs: number | null;
}

/** In requests a second: the rate that the load generator is set to, the run's normal one, and the highest possible. */
export interface ClientLoad {
  readonly perSecond: number;
  readonly normal: number;
  readonly max: number;
}

interface ClientFigures {
  /** The id of the nodes' metric of the same requests' response times. */
  readonly metric: string;
  /** The id of the counter of failures, if each of them also enters `metric` as a fixed penalty. */
  readonly penalised?: string;
  /** Reads the result of `Scenario.sampleTelemetry`. */
  readonly secondIn: (telemetry: unknown) => ClientSecond;
  readonly objectiveMs: number;
  /** Undefined where each node generates its own load. */
  readonly readLoad: (nodes: readonly Node[]) => ClientLoad | undefined;
  /** The action that makes the clients send a steady number of requests a second. */
  readonly setLoad: (perSecond: number) => Action;
  /** The live variable that "Tune it yourself" offers, and what its low and its high values are good for. */
  readonly tradeOff?: { readonly variable: string; readonly ends: readonly [low: string, high: string] };
}

/** The hook through which a feature reports what its clients see. Only observers read it. */
export const CLIENT_FIGURES = defineHook<ClientFigures>("client_figures");

/** Undefined in a run that serves no requests. */
export function readClientFigures([node]: readonly Node[]): ClientFigures | undefined {
  return node && CLIENT_FIGURES.valuesIn(node)[0];
}

/** The clients' figures that belong to a study. Undefined unless the study's objective stands for the latency of clients. */
export function clientFiguresOf(
  [node]: readonly Node[],
  study: LiveStudy | undefined,
): ClientFigures | undefined {
  return node && CLIENT_FIGURES.valuesIn(node).find(({ metric }) => metric === study?.objective.metric.id);
}

/** The share of failures, if the study's objective stops being a measured time once that share is above zero. */
export function penalisedShare(nodes: readonly Node[], study: LiveStudy | undefined): Goal | undefined {
  const id = clientFiguresOf(nodes, study)?.penalised;
  return study?.constraints.find(({ metric }) => metric.id === id);
}
