/** Runs that are computed only for what their clients get. They advance in step, so that their figures can be compared early. */

import { readNewestSecond, type TrafficSecond } from "../analysis/cluster/traffic.ts";
import type { Run } from "../analysis/run/run.ts";
import { SECOND_US } from "../engine/base/index.ts";
import { type GoalLevel, readGoalsUntil } from "../platform/cluster/index.ts";
import type { MeasuredTraffic, RunSpec } from "./compare-protocol.ts";
import { type LoadResource, openSpec } from "./open-spec.ts";
import type { Reply } from "./protocol.ts";

interface Measured {
  readonly run: Run;
  readonly seconds: TrafficSecond[];
  readonly goals: (readonly GoalLevel[])[];
}

export class TrafficRuns {
  readonly #loadResource: LoadResource;
  #open: { readonly key: string; readonly runs: readonly Measured[]; atUs: number } | undefined;

  constructor(loadResource: LoadResource) {
    this.#loadResource = loadResource;
  }

  /** Advances by whole seconds towards `untilUs` while `hasTime`. */
  async measure(
    specs: readonly RunSpec[],
    untilUs: number,
    hasTime: () => boolean,
  ): Promise<Reply<MeasuredTraffic>> {
    const key = JSON.stringify(specs);
    if (this.#open?.key !== key) {
      const runs: Measured[] = [];
      for (const spec of specs) {
        const run = await openSpec(spec, this.#loadResource, { checks: false, isLean: true });
        if (!run.ok) return run;
        runs.push({ run: run.value, seconds: [], goals: [] });
      }
      this.#open = { key, runs, atUs: 0 };
    }
    const open = this.#open;
    while (open.atUs < untilUs) {
      open.atUs += SECOND_US;
      for (const { run, seconds, goals } of open.runs) {
        run.advance(open.atUs, Number.POSITIVE_INFINITY);
        const second = readNewestSecond(run.world);
        if (second === undefined) continue;
        seconds.push(second);
        goals.push(readGoalsUntil(run.world.nodes, open.atUs));
      }
      if (!hasTime()) break;
    }
    return {
      ok: true,
      value: {
        isThere: open.atUs >= untilUs,
        runs: open.runs.map(({ seconds }) => [...seconds]),
        goals: open.runs.map(({ goals }) => [...goals]),
      },
    };
  }
}
