/**
 * OTLP ids, in lower-case hexadecimal. A back end joins spans by them.
 *
 * Invariant: an id depends only on what defines the run and on the event's name (node, sequence). So the same run has the
 * same ids wherever and whenever it is exported, and different runs share none.
 */

/**
 * In OTLP, virtual time 0 is 2020-01-01T00:00:00Z. The resource attribute `mabeam.run` is a hash of the engine
 * version, scenario, seed, parameters, seeded bugs and inputs. Trace and span ids derive from it, so two runs can
 * share one back end. Prometheus series have no timestamps.
 *
 * @format Exports
 */

import { createLanes, lanesToHex, mixString } from "#beam/base/index.ts";
import { contentHashOf, isReference } from "#beam/world/attachments.ts";
import { ENGINE_VERSION } from "#beam/world/engine.ts";
import type { World } from "#beam/world/world.ts";

/** The order of an object's keys and the name of a user's file make no other run. */
function canonical(_key: string, value: unknown): unknown {
  if (typeof value === "string") return isReference(value) ? contentHashOf(value) : value;
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** 8 bytes. Inputs that are still to come count too, so that the id does not change as a run goes on. */
export function runIdOf({ scenario, seed, parameters, defects, inputs, nodes }: World): string {
  const definition = [
    ENGINE_VERSION,
    scenario.id,
    nodes.length,
    seed,
    parameters,
    defects.toSorted(),
    inputs,
  ];
  const lanes = createLanes();
  mixString(lanes, JSON.stringify(definition, canonical));
  return lanesToHex(lanes);
}

/** 8 bytes: node and sequence, masked with the run's id. The top bit is set, because OTLP forbids an id of 0. */
export function spanId(runId: string, node: number, seq: number): string {
  const event = (BigInt(node) << 48n) | BigInt(seq);
  return ((BigInt(`0x${runId}`) ^ event) | (1n << 63n)).toString(16);
}

/** 16 bytes: the run, and the span that the trace began with. */
export function traceId(runId: string, rootSpanId: string): string {
  return runId + rootSpanId;
}
