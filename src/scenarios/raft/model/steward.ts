/** The steward: a process that cycles through a list of membership changes. */

import { become, type Context, type Module, receiveWithin } from "#beam/kernel/index.ts";
import type { ChildSpec } from "#beam/otp/index.ts";
import { changeMembership, type MembershipChange } from "#foundation/consensus/index.ts";

const STEWARD = "membership_steward";

/** Each step is one membership change; `everyUs` is the pause between two steps. */
export type Rota = {
  readonly steps: readonly (readonly MembershipChange[])[];
  readonly everyUs: number;
  readonly patienceUs: number;
  /** It does not start over after the last step. */
  readonly isOnce?: boolean;
};

/** The steward as a child of a supervisor. */
export function stewardChild(rota: Rota): ChildSpec {
  return { id: STEWARD, start: [STEWARD, "start_link", [rota]] };
}

/** List it in a scenario's code. */
export const STEWARD_MODULE: Module = {
  name: STEWARD,
  functions: {
    /** A step that is not done in time is asked for again. */
    *turn(ctx: Context, rota: Rota, at: number) {
      const { steps, everyUs, patienceUs } = rota;
      yield* receiveWithin(everyUs, () => false);
      if (rota.isOnce && at === steps.length) return become(STEWARD, "turn", [rota, at]);
      const changes = steps[at % steps.length] as readonly MembershipChange[];
      const [result] = yield* changeMembership(ctx, { changes, timeoutUs: patienceUs });
      return become(STEWARD, "turn", [rota, result === "ok" ? at + 1 : at]);
    },
    start_link: ((ctx: Context, rota: Rota) => [
      "ok",
      ctx.spawn([STEWARD, "turn", [rota, 0]], { link: true, label: "steward" }),
    ]) as never,
  },
};
