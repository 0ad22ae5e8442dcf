/** What clients outside the cluster get, for pages that would otherwise show only what the nodes measure of it. */

import type { Node } from "#beam/kernel/index.ts";
import type { Period } from "#beam/world/downtime.ts";
import type { Action } from "#beam/world/input.ts";
import type { World } from "#beam/world/world.ts";
import type { Reach } from "#foundation/consensus/index.ts";
import { defineHook } from "#foundation/hooks/index.ts";
import type { LiveStudy } from "../../tuning/model/index.ts";
import { hasOwnOutsideClients } from "../features/deployment.ts";

/** Why requests have failed, with the commonest reason first. */
export type FailureReasons = readonly (readonly [reason: string, requests: number])[];

const REASONS_MAX = 20;

export function addReasons(a: FailureReasons, b: FailureReasons): FailureReasons {
  if (b.length === 0) return a;
  const counts = new Map(a);
  for (const [reason, requests] of b) counts.set(reason, (counts.get(reason) ?? 0) + requests);
  // Of equally common reasons the newer one stays, so that a full list does not keep a new one out.
  return [...counts]
    .reverse()
    .sort(([, one], [, other]) => other - one)
    .slice(0, REASONS_MAX);
}

/** The requests that were sent, and those that ended, in one whole second. */
export interface ClientSecond {
  readonly sent: number;
  readonly succeeded: number;
  /** The successes that missed the latency objective. */
  readonly late: number;
  /** The requests a second that the nodes within the clients' reach could answer at its end; null where nothing measures that. */
  readonly capacity: number | null;
  /** The capacity if every node ran the agreed values, from the nodes that do. It is null while all nodes are on trial. */
  readonly agreedCapacity: number | null;
  readonly failed: number;
  /** Present if the clients know why requests have failed. */
  readonly reasons?: FailureReasons | undefined;
  /** Of the answers; null without any. */
  readonly p95Ms: number | null;
  /** The share of answers that may be late, and whether more were. Where they are absent, the p95 tells. */
  readonly lateBudget?: number | undefined;
  readonly isSlow?: boolean | undefined;
  readonly meanMs: number | null;
}

export interface NodeQueue {
  readonly waiting: number;
  /** The requests that the node holds at once, with those that it is working on. */
  readonly capacity: number;
  /** How many it can work on at once, and how many it is working on. */
  readonly concurrency: number;
  readonly computing: number;
  /** Of the newest requests, as the node measured them: without the network. */
  readonly p95Ms: number | null;
  /** As in `ClientSecond`. */
  readonly isSlow?: boolean | undefined;
  readonly failedShare: number;
}

interface NodeFigures extends NodeQueue {
  /** The failed share of the node's requests in the clients' last whole second. */
  readonly refusedShare: number;
  /** In that second. Only a user's service counts them here. */
  readonly answered?: number;
}

/** The clients' last whole second, in which latency is that of the answers, and the queues as they are now. */
export interface RequestFigures extends ClientSecond {
  readonly queues: readonly (NodeFigures | null)[];
  readonly medianMs: number | null;
}

/** What pages need to know of a user's feature that has named the roles of its metrics. */
export interface OwnService {
  /** The ids of the metrics that have a role. */
  readonly metrics: readonly string[];
  readonly hasQueue: boolean;
  readonly hasCapacity: boolean;
  /** The setting that the traffic is proportional to. */
  readonly traffic:
    | { readonly path: string; readonly initial: number; readonly min: number; readonly max: number }
    | undefined;
}

/**
 * The rate that the load generator is set to, the run's normal one, and the highest possible. They are requests a second,
 * except that a user's service has the unit of its traffic setting.
 */
export interface ClientLoad {
  readonly perSecond: number;
  readonly normal: number;
  readonly max: number;
}

export interface ClientFigures {
  /** Absent for a built-in feature. */
  readonly service?: OwnService;
  /** The id of the nodes' metric of the same requests' response times. */
  readonly metric: string;
  /** Of a built-in service: the id of the nodes' counter of the same requests' failures. */
  readonly failures?: string;
  /** Reads the result of `Scenario.sampleTelemetry`. */
  readonly secondIn: (telemetry: unknown) => RequestFigures;
  readonly readNow: (world: Reach & Pick<World, "nowUs">) => RequestFigures;
  /** Since the start of the run; undefined where the clients do not count. */
  readonly readLateOrFailed: (nodes: readonly Node[]) => number | undefined;
  /** Of a user's service: the last whole second, which counts towards the cluster's health. */
  readonly readSecond?: (world: Pick<World, "nodes" | "nowUs">) => ClientSecond;
  /** Of a user's service: the periods that reach into `span` in which it was asked, but answered no request successfully. */
  readonly readOutages?: (nodes: readonly Node[], span: Period) => readonly Period[];
  /** The share of requests that may fail without counting as harm; none by default. */
  readonly errorBudget?: number;
  readonly objectiveMs: number;
  /** Undefined where nothing sets the load of the whole cluster. */
  readonly readLoad?: (nodes: readonly Node[]) => ClientLoad | undefined;
  /** The action that makes the clients send a steady number of requests a second. */
  readonly setLoad?: (perSecond: number) => Action;
  /** For traffic that varies by itself: the action that brings its pattern back after `setLoad`. */
  readonly restorePattern?: Action;
  /** The requests a second that this pattern has at a time. They change only at whole seconds. */
  readonly patternRate?: (nowUs: number) => number;
  /** The live variable that "Tune it yourself" offers unless the user chooses another, and what its low and its high values are good for. */
  readonly tradeOff?: { readonly variable: string; readonly ends: readonly [low: string, high: string] };
  /** A baseline for the agents, which runs outside the cluster. `start` returns the function that applies it once. */
  readonly handWrittenRule?: {
    readonly variable: string;
    readonly everyUs: number;
    readonly start: (world: World) => () => void;
  };
}

/** The hook through which a feature reports what its clients see. Only observers read it. */
export const CLIENT_FIGURES = defineHook<ClientFigures>("client_figures");

/** Undefined in a run that serves no requests. A user's service comes before a built-in one. */
export function readClientFigures([node]: readonly Node[]): ClientFigures | undefined {
  const all = node ? CLIENT_FIGURES.valuesIn(node) : [];
  return all.find(({ service }) => service) ?? all[0];
}

/** The pages of a run that has one are about that service, and leave out the agents' training. */
export function readOwnService(nodes: readonly Node[]): OwnService | undefined {
  return readClientFigures(nodes)?.service;
}

/** Whether the clients of a user's service run on its nodes, and so stop with them. */
export function hasClientsOnNodes(nodes: readonly Node[]): boolean {
  return nodes[0] !== undefined && readOwnService(nodes) !== undefined && !hasOwnOutsideClients(nodes[0]);
}

/** The clients' figures that belong to a study. Undefined unless the study's objective stands for the latency of clients. */
export function clientFiguresOf(
  [node]: readonly Node[],
  study: LiveStudy | undefined,
): ClientFigures | undefined {
  return node && CLIENT_FIGURES.valuesIn(node).find(({ metric }) => metric === study?.objective.metric.id);
}
