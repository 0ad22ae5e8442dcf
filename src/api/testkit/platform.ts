/** Runs users' features on a small platform, and collects what their processes report. */

import { Run } from "#analysis/run/run.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import {
  type Blocking,
  type Context,
  defineServer,
  type Module,
  noreply,
  type RunOptions,
  started,
  type Term,
} from "../../index.ts";
import { openScenario, settingsOf } from "../options.ts";
import { receiveWithin } from "../otp.ts";

interface Report {
  readonly node: number;
  readonly atMs: number;
  readonly data: unknown;
}

const SMALL = { nodes: 3, agentsPerNode: 1, trialEveryTasks: 0, taskEveryMs: 1_000 };

export function report(ctx: Context, data: unknown): void {
  ctx.emit("test.reported", data as Term);
}

export function* sleepUntil(ctx: Context, atMs: number): Blocking<void> {
  yield* receiveWithin(Math.max(0, atMs * 1_000 - ctx.now()), () => false);
}

/** A server that runs `steps` once, in the first life of its node. */
export function scripted(steps: (ctx: Context) => Blocking<void>, name = "script"): Module {
  return defineServer<null>(name, {
    init: () => started(null, { continue: null }),
    *handleContinue(ctx) {
      if (ctx.nodeIncarnation === 1) yield* steps(ctx);
      return noreply(null);
    },
  });
}

/** Throws if an invariant is violated. */
export async function runPlatform(
  scenario: Scenario,
  options: RunOptions,
): Promise<{ readonly run: Run; readonly reports: readonly Report[] }> {
  const parameters = { ...SMALL, ...options.parameters };
  const settings = settingsOf(await openScenario(scenario, parameters), { ...options, parameters });
  const run = new Run({ ...settings, isLean: false });
  const reports: Report[] = [];
  run.onDomainEvent = ({ name, node, atUs, data }) => {
    if (name === "test.reported") reports.push({ node, atMs: atUs / 1_000, data });
  };
  run.advance(settings.untilUs, Number.POSITIVE_INFINITY);
  const violation = run.checks.firstViolation;
  if (violation !== undefined) throw new Error(`${violation.checker}: ${violation.text}`);
  return { run, reports };
}
