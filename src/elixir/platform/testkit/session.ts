/** Types entries at the console of a run. */

import { readTranscript } from "#analysis/console/transcript.ts";
import { Run, type RunOptions } from "#analysis/run/run.ts";
import { installConsole } from "#beam/world/console.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { loadPlatformConsole } from "../index.ts";

installConsole(await loadPlatformConsole());

export const SMALL: Parameters = { nodes: 3, agentsPerNode: 1, taskEveryMs: 2_000, trialEveryTasks: 0 };

export class Session {
  readonly run: Run;

  constructor(scenario: string, parameters?: Parameters, more: Partial<RunOptions> = {}) {
    this.run = new Run({ ...optionsFor(scenario, 1, parameters), ...more });
  }

  wait(ms: number): this {
    this.run.advance(this.run.world.nowUs + 1_000 * ms, Number.POSITIVE_INFINITY);
    return this;
  }

  /** The text of the result or the error, on one line. */
  type(text: string, index = 0): string {
    const { world } = this.run;
    const node = world.nodes[index];
    const untilUs = world.nowUs + 60_000_000;
    world.take({ kind: "console", target: node.name, text });
    for (let ms = 1; world.nowUs < untilUs && !this.run.stopped; ms = Math.min(2 * ms, 100)) {
      const { lines, unfinished } = readTranscript(this.wait(ms).run.world.nodes, node);
      const last = lines.findLast(({ kind }) => kind === "result" || kind === "error");
      if (
        unfinished === 0 &&
        last?.number === lines.findLast(({ kind }) => kind === "entry")?.number &&
        last.atUs > untilUs - 60_000_000
      )
        return last.text.replace(/\s+/g, " ");
    }
    return `no answer; ${this.run.checks.firstViolation?.text}`;
  }
}
