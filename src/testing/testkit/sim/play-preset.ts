/** A scenario as the gallery opens it, seen through a page's view, with the user's actions given at the present moment. */

import { Run } from "#analysis/run/run.ts";
import type { Action } from "#beam/world/input.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { optionsFor } from "./open-run.ts";

export interface Played<A> {
  readonly run: Run;
  /** Runs on to this virtual second, and renders the view. */
  at(seconds: number): A;
  act(...actions: readonly Action[]): void;
}

export function playPreset<A>(
  { id, preset }: { readonly id: string; readonly preset?: Parameters },
  view: { render(run: Run): A },
  seed: number,
  parameters: Parameters = {},
): Played<A> {
  const run = new Run(optionsFor(id, seed, { ...preset, ...parameters }));
  return {
    run,
    at(seconds) {
      run.advance(Math.round(seconds * 1_000_000), Number.POSITIVE_INFINITY);
      const { firstViolation } = run.checks;
      if (firstViolation !== undefined)
        throw new Error(`the invariant ${firstViolation.checker} is violated`);
      return view.render(run);
    },
    act(...actions) {
      for (const action of actions) run.world.schedule({ atUs: run.world.nowUs + 1, action });
    },
  };
}
