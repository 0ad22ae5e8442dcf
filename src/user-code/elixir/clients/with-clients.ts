/** Adds the outside clients of `per_second` and `request/0` to the feature of a user's application. */

/**
 * With `per_second`, each request calls `request/0` in a new process on one node, and the clients count it once.
 *
 * | the request | counts as |
 * |---|---|
 * | finds no running node within the clients' reach | failed |
 * | is under way when its node crashes or is cut off from the clients | failed |
 * | raises, exits, or returns `:error` or `{:error, reason}` | failed, also if its span ends with `:stop` |
 * | has not ended after {@value TIMEOUT_MIN_US}, or after ten times `within_ms` if that is longer | failed, and its process is killed |
 * | returns anything else, without a `span` | answered, in the time that the call took |
 * | returns anything else, with a `span` | open until a span ends, in any process and on any node |
 *
 * Each end of the span ends one request, so emit it once for each. The clients are the last node, which a partition cuts off only if it names it.
 * Under `kubernetes` they call only the pods that are ready.
 *
 * @format Elixir simulation module
 */

import { countClientFailures } from "../../../api/features/request-ledger.ts";
import type { ChildSpec } from "../../../engine/otp/index.ts";
import { OUTSIDE_CLIENTS, type PlatformFeature } from "../../../platform/cluster/index.ts";
import { createClients } from "./clients.ts";
import { createGateway, type GatewayOptions } from "./gateway.ts";
import { CLIENTS, GATEWAY } from "./protocol.ts";

const TIMEOUT_MIN_US = 5_000_000;

/** Neither server is part of the user's system, so neither takes any of its time. */
function withoutCost(name: string): ChildSpec {
  return { id: name, start: ["gen_server", "start_link", [name, null, { name, costUs: 0 }]] };
}

export function withClients(
  feature: PlatformFeature,
  given: Omit<GatewayOptions, "timeoutUs">,
): PlatformFeature {
  const options = { ...given, timeoutUs: Math.max(TIMEOUT_MIN_US, Math.round(10_000 * given.withinMs)) };
  const modules = [createClients(options), createGateway(options)];
  const { withBuiltInTuner } = feature;
  return {
    ...feature,
    needsOutsideNode: () => true,
    extraNodeTitle: "clients",
    hooks: (setup) => [
      ...(feature.hooks?.(setup) ?? []),
      OUTSIDE_CLIENTS.add({
        children: [withoutCost(CLIENTS)],
        balancer: CLIENTS,
        readFailed: countClientFailures,
        isOfOwnService: true,
      }),
    ],
    cluster(setup) {
      const own = feature.cluster?.(setup);
      return {
        ...own,
        modules: [...(own?.modules ?? []), ...modules],
        children: (node) => [...(own?.children?.(node) ?? []), withoutCost(GATEWAY)],
      };
    },
    ...(withBuiltInTuner && { withBuiltInTuner: () => withClients(withBuiltInTuner(), given) }),
  };
}
