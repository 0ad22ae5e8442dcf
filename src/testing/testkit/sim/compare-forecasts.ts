/** Compares the forecast of each process's kill with the kill itself, judged only by which processes are alive afterwards. */

import { expect } from "vitest";
import { type Exit, exitsOf, liveProcess } from "#analysis/crash/crash.ts";
import { forecastExit } from "#analysis/crash/forecast.ts";
import type { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { processFacts } from "#worker/views/process-facts.ts";

/** Tries every process of the first node, and returns the forecast exits by the name of the killed process. */
export function compareForecasts(run: Run): ReadonlyMap<string, readonly Exit[]> {
  const { world } = run;
  const [start, hash, untilUs] = [run.capture(), world.hash(), world.nowUs + SECOND_US];
  const everyone = (): ReturnType<typeof processFacts> => world.nodes.flatMap((node) => processFacts(node));
  const before = everyone().map(({ process: { pid }, label }) => ({ pid, label }));
  run.goOn();
  run.advance(untilUs, Number.POSITIVE_INFINITY);
  const lasting = before.filter(({ pid }) => liveProcess(world, pid));
  const isLasting = ({ pid }: Exit): boolean => lasting.some((one) => one.pid === pid);
  const sorted = (some: readonly { pid: unknown; label: string }[]): string[] =>
    some.map(({ pid, label }) => `${label} ${pid}`).sort();
  const named = (exits: readonly Exit[]): string[] =>
    sorted(exits.filter(isLasting).map(({ pid, name }) => ({ pid, label: name })));
  const forecasts = new Map<string, readonly Exit[]>();
  for (const { pid, label } of before.filter((one) => one.pid.node === 0)) {
    run.restore(start);
    const trial = forecastExit({ world, snapshot: world.snapshot() }, pid);
    let step = trial.next();
    while (step.done !== true) step = trial.next();
    const { exits } = step.value;
    forecasts.set(label, exits);
    expect.soft(world.hash(), `the run after the forecast for ${label}`).toBe(hash);
    expect
      .soft(
        exits.filter((exit) => !liveProcess(world, exit.pid)),
        `processes that ${label} cannot stop`,
      )
      .toEqual([]);
    world.take({ kind: "kill_process", target: pid.toString(), reason: "kill" });
    run.advance(untilUs, Number.POSITIVE_INFINITY);
    const dead = sorted(lasting.filter((one) => !liveProcess(world, one.pid)));
    expect.soft(named(exits), `the forecast for ${label}`).toEqual(dead);
    expect
      .soft(named(run.crashes.shown ? exitsOf(world, run.crashes.shown) : []), `the story of ${label}`)
      .toEqual(dead);
    const fresh = everyone().filter(({ process }) => process.spawnedAtUs > start.world.nowUs);
    for (const { name, successor, pid: old } of exits.filter(isLasting))
      expect
        .soft(successor !== undefined, `whether ${name} is back after the kill of ${label}`)
        .toBe(
          fresh.some((one) => one.label === name && one.process.pid.node === (successor?.pid ?? old).node),
        );
  }
  run.restore(start);
  return forecasts;
}
