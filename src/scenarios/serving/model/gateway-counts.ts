/** What a gateway counts and measures. Once a second it reports to the registry what it measured of a canary. */

import type { Context, Ref } from "#beam/kernel/index.ts";
import type { Route } from "./attempts.ts";
import { type Outcome, talliesOf } from "./measurement.ts";
import { localRegistry, submitCommand } from "./registry-server.ts";
import type { Inference, Rows } from "./replica.ts";

export const WINDOW_US = 1_000_000;

export type GatewayCounts = {
  readonly timer: Ref;
  readonly received: number;
  readonly succeeded: number;
  readonly failed: number;
  readonly lastRoute: Route | null;
  readonly lastAnswer: { readonly rows: Rows; readonly inference: Inference } | null;
  readonly windows: number;
  readonly windowStartUs: number;
  readonly window: readonly Outcome[];
  readonly lastWindow: readonly Outcome[];
};

export function closeWindow<S extends GatewayCounts>(ctx: Context, state: S): S {
  const windows = state.windows + 1;
  const version = localRegistry(ctx)?.canary?.version;
  const measured = state.window.filter(({ canary }) => canary === version);
  // A lost report only delays the verdict, so it is not sent again.
  if (version !== undefined && measured.length > 0)
    submitCommand(ctx, windows, ["report", version, talliesOf(measured)]);
  const timer = ctx.startTimer(WINDOW_US, ctx.self, "window");
  return { ...state, timer, windows, windowStartUs: ctx.now(), window: [], lastWindow: state.window };
}
