/** Handles a mistake: an error in a callback of a user's agent. The agent crashes, and the invariant `agents_run` reports the error. */

import {
  type Context,
  exit,
  isTagged,
  type Node,
  type ObservationLog,
  readObservations,
  type Term,
} from "#beam/kernel/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { watch } from "#beam/world/checkers/watch.ts";

const EXIT_TAG = "callback_failed";

export type Mistake = {
  readonly agent: string;
  /** The kind of a user's own agent, or the feature whose hook ran in a learning agent. */
  readonly kind: string;
  readonly callback: string;
  readonly reason: string;
  /** Where in the user's code it failed; null where that is not known. */
  readonly file: string | null;
  readonly line: number | null;
  readonly atUs: number;
};

/**
 * Each node's first mistake. The error's text is kept here and not in the exit reason, which is hashed, because JavaScript engines
 * word errors differently.
 */
const MISTAKES: ObservationLog = {
  name: "agent_mistakes",
  keysKept: 1,
  reduce: (first, fact) => first ?? fact,
};

export function recordMistake(ctx: Context, mistake: Mistake): void {
  ctx.observe(MISTAKES, 0, mistake);
}

export function crashWith(ctx: Context, mistake: Mistake): never {
  recordMistake(ctx, mistake);
  return exit([EXIT_TAG, mistake.callback]);
}

/** Whether an agent has exited with this reason because of a mistake. */
export function isMistakeExit(reason: Term): boolean {
  return isTagged(reason, EXIT_TAG);
}

/** The run's first mistake, if any. */
export function readMistake(nodes: readonly Node[]): Mistake | undefined {
  return readObservations<Mistake>(nodes, MISTAKES, 0).toSorted((a, b) => a.atUs - b.atUs)[0];
}

export function mistakeText({ agent, kind, callback, reason, file, line }: Mistake): string {
  const place = file === null ? "" : ` at ${file}${line === null ? "" : `:${line}`}`;
  return `${agent} (${kind}) failed in ${callback}${place}: ${reason}`;
}

export const agentsRun: Checker = {
  id: "agents_run",
  title: "No callback of an agent fails.",
  source: "Your own agents",
  isOwn: true,
  create(world) {
    const hasFailed = new Cell(false);
    return watch({
      memory: [hasFailed],
      onExit(_node, _process, reason) {
        if (isMistakeExit(reason)) hasFailed.value = true;
      },
      look(_node, compared) {
        compared();
        const mistake = hasFailed.value ? readMistake(world.nodes) : undefined;
        return mistake && mistakeText(mistake);
      },
    });
  },
};
