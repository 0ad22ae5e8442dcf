/**
 * Liveness probes: a message that the process itself has to answer, so a suspended or hung one fails it.
 *
 * Invariant: a process has at most one unanswered probe, so probes never fill its mailbox.
 */

import type { Context, Pid } from "#beam/kernel/index.ts";
import { GEN_SERVER, GEN_STATEM, SUPERVISOR_MODULES } from "#beam/otp/index.ts";
import { type HealthCheck, isService, tellService } from "../service/index.ts";

/** Seeded bug: a probe never times out. */
const IGNORES_TIMEOUT = "health_ignores_timeout";

/** `restarts` counts the agent's restarts after a crash. */
export type WatchedAgent = { readonly name: string; readonly pid: Pid | null; readonly restarts: number };

export type Probe = WatchedAgent & {
  /** A `server` or `supervisor` is any other named OTP process of the node. It is reported only while it is silent. */
  readonly kind: "service" | "agent" | "server" | "supervisor";
  /** When the unanswered probe was sent. */
  readonly askedUs: number | null;
  /** The last answer of this process. */
  readonly check: HealthCheck | null;
};

/** Sends a probe unless the same process still owes an answer. The answer is `[pid, anything]`. */
export function probe(
  ctx: Context,
  kind: Probe["kind"],
  target: WatchedAgent,
  last: Probe | undefined,
): Probe {
  const { name, pid, restarts } = target;
  const known = last?.pid === pid ? last : undefined;
  const next = { kind, name, pid, restarts, askedUs: known?.askedUs ?? null, check: known?.check ?? null };
  if (pid === null || next.askedUs !== null) return next;
  if (kind === "service" && isService(ctx, name)) tellService(ctx, name, ["health", ctx.self]);
  // Every OTP behaviour answers a system message, even one that it does not know.
  else ctx.send(pid, ["system", [ctx.self, pid], "ping"]);
  return { ...next, askedUs: ctx.now() };
}

/** Probes the named OTP processes that `probed` leaves out. They are found by name, so no feature has to list its own. */
export function probeOthers(
  ctx: Context,
  probed: readonly Probe[],
  last: ReadonlyMap<string, Probe>,
): readonly Probe[] {
  const known = new Set(probed.map(({ name }) => name));
  return ctx.registered().flatMap(({ name, pid, loop, module }) => {
    if (known.has(name) || (loop !== GEN_SERVER && loop !== GEN_STATEM)) return [];
    const kind = SUPERVISOR_MODULES.includes(module ?? "") ? "supervisor" : "server";
    return probe(ctx, kind, { name, pid, restarts: 0 }, last.get(name));
  });
}

export function isOther({ kind }: Probe): boolean {
  return kind === "server" || kind === "supervisor";
}

export function isOverdue(ctx: Context, { askedUs }: Probe, limitUs: number): boolean {
  return askedUs !== null && ctx.now() - askedUs >= limitUs && !ctx.hasDefect(IGNORES_TIMEOUT);
}
