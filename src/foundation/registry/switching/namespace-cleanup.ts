/** Stopping every process of a namespace, as a test does when it ends. A helper does the work, because a process may take its time. */

import { type Blocking, type Context, type Module, type Pid, receiveWithin } from "#beam/kernel/index.ts";
import { defineHelper, isUnsupervised, RUN, startHelper } from "../../spawn-sites/index.ts";
import { listEntries } from "../index.ts";

/** The kind of helper, and its registered name. */
const NAMESPACE_CLEANUP = "namespace_cleanup";

const GRACE_US = 200_000;
const WAITS_MAX = 4;

/** Keys, by whether their process was stopped. */
export type CleanupResult = { readonly stopped: readonly string[]; readonly left: readonly string[] };

export const namespaceCleanupModule: Module = defineHelper<readonly Pid[]>(
  NAMESPACE_CLEANUP,
  (ctx, message, pids) => {
    if (message === RUN) {
      if (ctx.whereis(NAMESPACE_CLEANUP) === undefined) ctx.register(NAMESPACE_CLEANUP, ctx.self);
      for (const pid of pids) ctx.exit(pid, "shutdown");
      ctx.sendAfter(GRACE_US, ctx.self, "kill");
    }
    if (message !== "kill") return pids;
    for (const pid of pids) ctx.exit(pid, "kill");
    return undefined;
  },
);

/**
 * Asks each local holder to shut down, and kills it after a grace period. A supervised helper that dies starts again, and
 * the result is checked. With an unsupervised one, success is assumed.
 */
export function* cleanUpNamespace(ctx: Context, namespace: string): Blocking<CleanupResult> {
  const listed = yield* listEntries(ctx, namespace);
  const entries = listed.ok
    ? listed.value.filter(({ pid }) => pid.node === ctx.node && pid !== ctx.self)
    : [];
  const keysOf = (isAlive: boolean) =>
    entries.filter(({ pid }) => ctx.isAlive(pid) === isAlive).map(({ key }) => key);
  const isChecked = !isUnsupervised(ctx, NAMESPACE_CLEANUP);
  startHelper(
    ctx,
    NAMESPACE_CLEANUP,
    entries.map(({ pid }) => pid),
  );
  for (let waits = 0; waits < WAITS_MAX && keysOf(true).length > 0; waits++) {
    yield* receiveWithin(1.25 * GRACE_US, () => false);
    if (!isChecked) return { stopped: entries.map(({ key }) => key), left: [] };
  }
  return { stopped: keysOf(false), left: keysOf(true) };
}
