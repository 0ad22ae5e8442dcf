/** Starts the comparison worker. In its own file, so that the page loads it only on demand. */

import { type CompareClient, createCompareClient } from "./compare-client.ts";
import type { Parameters } from "./protocol.ts";
import { startRoleWorker } from "./start-role-worker.ts";
import { sandboxKeyOf } from "./user-code.ts";

const OTHER_CODE = "The two runs have different code. Choose again what should differ.";

/** The worker is replaced when the runs have other code. */
export function startComparing(): CompareClient {
  let current: { readonly key: string; readonly client: CompareClient } | undefined;
  const clientFor = (parameters?: Parameters): CompareClient => {
    const key = sandboxKeyOf(parameters);
    if (current?.key !== key) {
      current?.client.end();
      current = { key, client: createCompareClient(() => startRoleWorker("compare", parameters)) };
    }
    return current.client;
  };
  const latest = (): CompareClient => current?.client ?? clientFor();
  return {
    variations: (scenario, parameters) => clientFor(parameters).variations(scenario, parameters),
    changeFeatures: (change) => clientFor(change.parameters).changeFeatures(change),
    open: async (a, b) =>
      sandboxKeyOf(a.parameters) === sandboxKeyOf(b.parameters)
        ? clientFor(a.parameters).open(a, b)
        : { ok: false, error: OTHER_CODE },
    advance: (untilUs) => latest().advance(untilUs),
    facts: () => latest().facts(),
    look: (request) => latest().look(request),
    readBandSubject: (run) => clientFor(run.parameters).readBandSubject(run),
    advanceVariant: (request) => clientFor(request.variant.parameters).advanceVariant(request),
    end: () => current?.client.end(),
  };
}
