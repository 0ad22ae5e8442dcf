/**
 * The figures that several pages show. Each name has one definition, window, unit and formatter, and no other measure may
 * take it: what nodes measure in a trial is a "response time", and a number of failures is not "Failed requests".
 */

import { percentText } from "#beam/base/index.ts";
import { formatCount, formatLatency, formatNumber } from "./numbers.ts";

interface NamedFigure {
  readonly name: string;
  /** Its definition and window. */
  readonly hint: string;
  readonly format: (value: number | null) => string;
}

export const FIGURES = {
  latency: {
    name: "p95 latency",
    hint: "95% of the answers that the clients got in the last whole second came within this time",
    format: formatLatency,
  },
  failed: {
    name: "Failed requests",
    hint: "The share that failed, of the clients' requests that ended in the last whole second",
    format: percentText,
  },
  requests: {
    name: "Requests",
    hint: "The requests that the clients sent, or that were answered, in the last whole second",
    format: formatCount,
  },
  queue: {
    name: "Queues",
    hint: "The requests that wait on a node at this moment, without those that it is working on",
    format: formatCount,
  },
  headroom: {
    name: "Cluster headroom",
    hint: "The cluster's capacity, divided by the requests of the last whole second",
    format: (factor: number | null): string => formatNumber(factor, "×"),
  },
  accuracy: {
    name: "Validation accuracy",
    hint: "Mean of the running agents' newest validations",
    format: (share: number | null): string => percentText(share, 1),
  },
} as const satisfies Record<string, NamedFigure>;
