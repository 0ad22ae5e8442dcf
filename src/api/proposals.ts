/** Public API: changing a variable by the agents' vote. */

import { err, ok, type Result } from "#beam/base/index.ts";
import { receiveWithin } from "#beam/kernel/index.ts";
import {
  DECISION_TIMEOUT_MAX_US,
  DECISION_TIMEOUT_US,
  endingOf,
  localView,
  proposeAndAwait,
} from "#mabeam/coordination/index.ts";
import { decodedValue, TEAM_TUNES } from "#mabeam/platform/index.ts";
import { FEATURE_VARIABLES, isInRange, isSearchOn } from "#mabeam/tuning/model/index.ts";
import { changeOf, type VariableValue } from "#mabeam/variables/index.ts";
import { refuseUnknown, wholeNumber } from "./arguments.ts";
import { requireName, requirePlatform } from "./features/on-platform.ts";
import { SERVICE_NAMES } from "./features/services.ts";
import type { Blocking, Context, Term } from "./processes.ts";
import type { PlatformResult } from "./services.ts";

type Consensus<Value> = {
  /** The proposal's id, which is also the correlation id of its events. */
  readonly proposal: string;
  /** The value that took effect. A protocol that negotiates may have amended it. */
  readonly value: Value;
  readonly version: number;
};

/** A refusal takes as long as a vote, so that a team which proposes again at once cannot stop the clock. */
const REFUSAL_US = 50_000;

/** An amended value is not the literal that was proposed. */
type Decided<Value> = Value extends number ? number : Value;

/**
 * Proposes a value, and waits until the agents have decided by the run's protocol and the value is active. It fails with
 * "rejected", "expired", "withdrawn" or "stale" after a vote, and without one with a refusal such as "not_permitted",
 * "invalid_value" or "proposal_open". After "timeout" (default 30 virtual seconds) the change may still happen.
 *
 * An agent, or a process that it has spawned, proposes as that agent. Any other process proposes as a user, under a name
 * such as `cache@n2`. With the `security` feature it is signed as the principal `cluster`.
 *
 * @example
 * // In a process on the platform:
 * const outcome = yield* proposeVariableChange(ctx, "learning_rate", 0.03);
 * outcome.ok && outcome.value.version; // => 2
 */
export function* proposeVariableChange<Value extends Term>(
  ctx: Context,
  variable: string,
  value: Value,
  options: { readonly timeoutUs?: number } = {},
): Blocking<PlatformResult<Consensus<Decided<Value>>>> {
  requirePlatform(ctx, "proposeVariableChange");
  requireName("proposeVariableChange", "the variable's name", variable);
  refuseUnknown("proposeVariableChange", options, ["timeoutUs"]);
  const timeoutUs = wholeNumber(
    "timeoutUs",
    options.timeoutUs ?? DECISION_TIMEOUT_US,
    1,
    DECISION_TIMEOUT_MAX_US,
  );
  const allowed =
    TEAM_TUNES.valuesIn(ctx).length > 0 && !isSearchOn(ctx)
      ? err("tuning is off in this run")
      : limitToRange(ctx, variable, value);
  if (!allowed.ok) {
    yield* receiveWithin(REFUSAL_US, () => false);
    return err({ type: "not_permitted", message: allowed.error });
  }
  const ended = yield* proposeAndAwait(ctx, { variable, value: allowed.value }, proposerOf, timeoutUs);
  if (!ended.ok) return ended;
  const proposal = ended.value;
  const { value: decided, version = 0 } = changeOf(proposal, variable) ?? {};
  if (version === 0) return err({ type: proposal.state, message: endingOf(proposal, variable) });
  return ok({
    proposal: proposal.id,
    value: decodedValue(ctx, variable, decided) as Decided<Value>,
    version,
  });
}

/** An agent's number outside the variable's range in the parameter `ranges` becomes the nearer end. Another such value is refused. */
function limitToRange(ctx: Context, variable: string, proposed: Term): Result<Term> {
  const range = FEATURE_VARIABLES.valuesIn(ctx).find(({ spec }) => spec.name === variable)?.range;
  if (range === undefined || findCallingAgent(ctx) === undefined) return ok(proposed);
  const { start, min = start, max = start, choices } = range;
  const isNumber = typeof proposed === "number" && typeof start === "number" && choices === undefined;
  const value = isNumber ? Math.max(Number(min), Math.min(Number(max), proposed)) : proposed;
  return isInRange(range, value as VariableValue)
    ? ok(value)
    : err(`the parameter ranges does not allow this value of ${variable}`);
}

/** The caller cannot choose its name, because permissions depend on it. */
function proposerOf(ctx: Context): string {
  return (
    findCallingAgent(ctx) ?? `${findCaller(ctx, SERVICE_NAMES.valuesIn(ctx)) ?? "process"}@${ctx.nodeName}`
  );
}

function findCallingAgent(ctx: Context): string | undefined {
  const agents = Object.values(localView(ctx).agents).map(({ agent }) => agent);
  return findCaller(ctx, agents);
}

/** A task proposes for the process that started it. */
function findCaller(ctx: Context, names: readonly string[]): string | undefined {
  const own = [ctx.self, ctx.parent()];
  return names.find((name) => {
    const pid = ctx.whereis(name);
    return pid !== undefined && own.includes(pid);
  });
}
