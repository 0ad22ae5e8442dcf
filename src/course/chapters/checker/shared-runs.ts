/** Lets the figures that show the same run be checked in one pass through it. */

import { figureSpec } from "#dashboard/parts/figures/spec.ts";
import type { FigureBlock } from "../model/chapter.ts";
import { figureOptions } from "../ui/figure-options.ts";
import type { SharedRun } from "./figure-run.ts";

/** Equal for figures with the same run. Undefined if the figure has a mistake, or a button that may change its run. */
export async function readRunKey(block: FigureBlock, isBuiltIn = false): Promise<string | undefined> {
  const options = await figureOptions(block, isBuiltIn).catch(() => undefined);
  if (!options?.ok || options.value.button === undefined) return undefined;
  const { scenario, seed, parameters, defects, inputs, page } = figureSpec(options.value);
  // A project is diagnosed as its run opens, and only for that page.
  const isDiagnosed = page === "diagnosis";
  return JSON.stringify([scenario, seed, Object.entries(parameters).sort(), defects, inputs, isDiagnosed]);
}

/** Runs one task at a time: always the one that waits for the earliest moment, so that the run need not go back. */
export async function shareRun(tasks: readonly ((shared: SharedRun) => Promise<void>)[]): Promise<void> {
  const waiting: { readonly atUs: number; readonly resume: () => void }[] = [];
  const wait = (atUs: number): Promise<void> => new Promise((resume) => waiting.push({ atUs, resume }));
  const passTurn = (): void =>
    waiting
      .sort((a, b) => a.atUs - b.atUs)
      .shift()
      ?.resume();
  const shared: SharedRun = {
    waitForTurn(atUs) {
      const turn = wait(atUs);
      passTurn();
      return turn;
    },
  };
  const ends = tasks.map((task) =>
    wait(0)
      .then(() => task(shared))
      .finally(passTurn),
  );
  passTurn();
  await Promise.all(ends);
}
