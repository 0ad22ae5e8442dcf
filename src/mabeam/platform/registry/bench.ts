/** The gen_server "registry_bench": runs drills, lookup storms and clean-ups on request, and keeps their latest results. */

import { type Blocking, type Context, isTagged, type Module, type Term } from "#beam/kernel/index.ts";
import { defineServer, type NoreplyResult, noreply, started, startLink, taskStart } from "#beam/otp/index.ts";
import { reportRefused } from "#beam/world/outcomes.ts";
import { startLinkVia } from "#foundation/registry/index.ts";
import { cleanUpNamespace } from "#foundation/registry/switching/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { DRILL } from "./drills.ts";
import type { LegacyFault } from "./faults.ts";
import { FIXTURE, REGISTRY_BENCH, report } from "./fixture.ts";
import { LOOKUP_STORM } from "./lookup-storm.ts";

export type Job = readonly ["drill", LegacyFault] | readonly ["storm" | "cleanup"];

export type BenchState = { readonly reports: readonly { readonly atUs: number; readonly summary: string }[] };

const REPORTS_KEPT = 8;

/** A test's life: it starts processes in a namespace of its own, and has them cleaned up. */
function* runCleanup(ctx: Context): Blocking<void> {
  const namespace = `test_${ctx.now()}`;
  for (const key of ["server", "client", "probe"])
    yield* startLinkVia(ctx, [FIXTURE, null], { namespace, key });
  const { stopped, left } = yield* cleanUpNamespace(ctx, namespace);
  const summary = `clean-up of ${namespace} reports ${stopped.length} processes stopped, ${left.length} left`;
  record(ctx, "registry.cleanup_finished", {
    namespace,
    stopped: stopped.length,
    left: left.length,
    summary,
  });
  report(ctx, summary);
}

function* runJob(
  ctx: Context,
  job: Job,
  inputSeq: number,
  state: BenchState,
): Blocking<NoreplyResult<BenchState>> {
  if (job[0] === "drill") taskStart(ctx, [DRILL, "run", [job[1]]], { link: true, label: DRILL });
  if (job[0] === "storm") {
    const [result] = yield* startLink(ctx, LOOKUP_STORM, null, { name: LOOKUP_STORM });
    if (result !== "ok") reportRefused(ctx, inputSeq, `a lookup storm is running on ${ctx.nodeName} already`);
  }
  if (job[0] === "cleanup") yield* runCleanup(ctx);
  return noreply(state);
}

export const benchModule: Module = defineServer<BenchState>(REGISTRY_BENCH, {
  init(ctx) {
    ctx.trapExit(true);
    return started({ reports: [] });
  },
  handleCast(ctx, request: Term, state) {
    if (!isTagged(request, "report")) return noreply(state);
    const reports = [...state.reports, { atUs: ctx.now(), summary: String(request[1]) }];
    return noreply({ reports: reports.slice(-REPORTS_KEPT) });
  },
  handleInfo: (ctx, message, state) =>
    isTagged(message, "job") ? runJob(ctx, message[1] as Job, Number(message[2]), state) : noreply(state),
});
