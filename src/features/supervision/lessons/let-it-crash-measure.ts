/** What L6 measures: who is started anew under each strategy, and when the supervisor of a faulty worker gives up. */

import type { Measured, OpenRun } from "../../../analysis/lessons/lesson.ts";
import { textOf } from "../../../analysis/narration/facts.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { assert } from "../../../engine/base/index.ts";
import { serverStateOf } from "../../../engine/otp/index.ts";
import { findProcess } from "../../../engine/world/find-process.ts";
import type { InputRecord } from "../../../engine/world/input.ts";

export const scenario = "let-it-crash";
export const END_US = 4_600_000;
const US_PER_S = 1_000_000;

const crash = (strategy: string, atUs: number): InputRecord => ({
  atUs,
  action: { kind: "kill_process", target: `n1:${strategy}_b`, reason: "crash" },
});
export const inputs = [
  crash("one_for_one", 1_400_000),
  crash("rest_for_one", 1_800_000),
  crash("one_for_all", 2_300_000),
];

export function measureLetItCrash(open: OpenRun): Measured {
  const run = open({ scenario, inputs });
  run.advance(END_US, Number.POSITIVE_INFINITY);
  const reached = run.domain.since(0).find(({ name }) => name === "otp.restart_intensity_reached");
  assert(reached !== undefined, "the supervisor of the faulty worker gives up");
  return {
    one_for_one: startedAnew(run, "one_for_one"),
    rest_for_one: startedAnew(run, "rest_for_one"),
    one_for_all: startedAnew(run, "one_for_all"),
    gaveUp: reached.atUs / US_PER_S,
    inVain: askedInVain(run, "one_for_one"),
    afresh: askedInVain(run, "rest_for_one"),
  };
}

/** The children of this team that its supervisor has restarted. */
export function startedAnew({ domain, world }: Run, strategy: string): readonly string[] {
  const supervisor = findProcess(world, `n1:${strategy}_a`)?.parent?.toString();
  const restarted = domain
    .since(0)
    .filter((event) => event.name === "otp.child_restarted" && textOf(event, "supervisor") === supervisor);
  return restarted.map((event) => textOf(event, "id")).sort();
}

/** How often c has asked a b that was no longer there. */
function askedInVain({ world }: Run, strategy: string): number {
  const process = findProcess(world, `n1:${strategy}_c`);
  const server = process === undefined ? undefined : serverStateOf(process);
  assert(server !== undefined, "c is alive when the run ends");
  return (server.state as { readonly inVain: number }).inVain;
}
