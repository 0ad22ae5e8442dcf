/** Finding the platform's processes from Elixir. */

import { receiveWithin, type Term } from "#beam/kernel/index.ts";
import { listEntries, lookup } from "#foundation/registry/index.ts";
import { isService } from "#foundation/service/index.ts";
import { lookupService, SERVICE_NAMES } from "#foundation/service-discovery/index.ts";
import { TELEMETRY } from "#foundation/telemetry/index.ts";
import { AGENT_NAMES } from "#mabeam/agents/core/index.ts";
import type { Functions } from "../natives/native-module.ts";
import { listOf } from "../terms/lists.ts";
import { failure, nameOf, onPlatform } from "./native.ts";

/** A service is registered a moment after its start, and a console may be quicker than that. */
const START_WAITS = 20;
const START_WAIT_US = 10_000;

/** The original has one namespace where the registry here has two. */
function namespacesOf(namespace: Term): readonly string[] {
  return namespace === "production" ? [SERVICE_NAMES, AGENT_NAMES] : [nameOf(namespace)];
}

function keyOf(name: Term): string {
  return name === "telemetry_service" ? TELEMETRY : nameOf(name);
}

export const SERVICE_FUNCTIONS: Functions = {
  "lookup/2": onPlatform((namespace, name) => {
    const [namespaces, key] = [namespacesOf(namespace), keyOf(name)];
    return function* (ctx) {
      const waits = isService(ctx, key) && namespaces.includes(SERVICE_NAMES) ? START_WAITS : 0;
      for (let waited = 0; ; waited++) {
        for (const one of namespaces) {
          const found = yield* lookup(ctx, one, key);
          if (found.ok) return ["ok", found.value.pid];
        }
        if (waited === waits) return "error";
        yield* receiveWithin(START_WAIT_US, () => false);
      }
    };
  }),
  /** Unlike `lookup`, it leaves out a service that fails its health checks. */
  "lookup_service/1": onPlatform((name) => {
    const key = keyOf(name);
    return (ctx) => {
      const found = lookupService(ctx, key);
      return found.ok ? ["ok", found.value] : "error";
    };
  }),
  "list_services/1": onPlatform((namespace) => {
    const namespaces = namespacesOf(namespace);
    return function* (ctx) {
      const keys: string[] = [];
      for (const one of namespaces) {
        const entries = yield* listEntries(ctx, one);
        if (!entries.ok) return failure("unavailable", `the registry of ${ctx.nodeName} does not answer`);
        keys.push(...entries.value.map(({ key }) => key).sort());
      }
      return listOf(keys);
    };
  }),
};
