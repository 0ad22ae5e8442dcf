/** The states of supervisors as `:sys` and crash reports show them: the record of OTP 29's supervisor.erl, and `%DynamicSupervisor{}`. */

/**
 * `:sys.replace_state` can change a supervisor's limits, but not its strategy or its children.
 *
 * @difference OTP
 */

import { SECOND_US } from "#beam/base/index.ts";
import type { Context, Term } from "#beam/kernel/index.ts";
import { type Child, type StateView, type SupervisorState, unpackSupervisor } from "#beam/otp/index.ts";
import { monotonicUs } from "../natives/time.ts";
import { enter } from "../runtime/execution.ts";
import { raiseUnsupported } from "../runtime/unsupported.ts";
import { adopted } from "../terms/foreign.ts";
import { isRecord, isSmall, isTuple, type RecordMap } from "../terms/kinds.ts";
import { EMPTY, listOf } from "../terms/lists.ts";
import { mapOf } from "../terms/maps.ts";
import { same } from "../terms/order.ts";
import { readStart, showChild, showModules } from "./child-specs.ts";

/** What the library notes when it starts a supervisor. `tag` is a reference. */
type Origin = { readonly name: Term; readonly args: Term; readonly tag: Term };

/** The places of two fields in the record. */
const [INTENSITY, PERIOD] = [5, 6];
/** OTP's default. Nothing hibernates in the simulator. */
const HIBERNATE_AFTER_MS = 1000;

function originOf(ctx: Context, { origin, module }: SupervisorState): Origin {
  if (origin !== undefined) return origin as Origin;
  const name = ctx.processInfo(ctx.self, "registered_name");
  return { name: name === null ? [ctx.self, module] : ["local", name], args: EMPTY, tag: "undefined" };
}

/** Seconds of the monotonic clock, newest first. */
function showRestarts(ctx: Context, restartsUs: readonly number[]): Term {
  enter(ctx);
  const offsetUs = monotonicUs() - ctx.now();
  return listOf(restartsUs.map((atUs) => Math.floor((atUs + offsetUs) / SECOND_US)).reverse());
}

/** The arguments are kept only for restarts. */
function showDynamics(template: Child, children: readonly Child[]): Term {
  const isTemporary = template.restart === "temporary";
  const entries = children.map((child) => {
    const key = child.restarting ? ["restarting", child.pid] : child.pid;
    return [key, isTemporary ? EMPTY : listOf(readStart(child)[2])] as const;
  });
  return [isTemporary ? "mapsets" : "maps", mapOf(entries)];
}

function showRecord(ctx: Context, state: SupervisorState): Term {
  const { strategy, intensity, period, autoShutdown } = state.flags;
  const { name, args, tag } = originOf(ctx, state);
  const { specs, dynamic, restartsUs } = unpackSupervisor(state);
  const isSimple = strategy === "simple_one_for_one";
  const children = [
    listOf(specs.map(({ id }) => id).reverse()),
    mapOf(specs.map((one) => [one.id, showChild(one)])),
  ];
  const dynamics = isSimple ? showDynamics(specs[0] as Child, dynamic) : "undefined";
  const restarts = [
    showRestarts(ctx, restartsUs),
    restartsUs.length,
    dynamic.filter((one) => one.restarting).length,
  ];
  const hibernation = [isSimple ? "infinity" : HIBERNATE_AFTER_MS, false];
  return [
    "state",
    name,
    strategy,
    children,
    dynamics,
    intensity,
    period,
    ...restarts,
    autoShutdown,
    ...hibernation,
    tag,
    state.module,
    args,
  ];
}

function showStruct(ctx: Context, state: SupervisorState): Term {
  const { flags, childrenMax, extraArguments = [] } = state;
  const { name, args } = originOf(ctx, state);
  const { dynamic, restartsUs } = unpackSupervisor(state);
  const children = dynamic.map((child) => {
    const { restart, shutdown, type } = child;
    const [module, fn, all] = readStart(child);
    const own = restart === "temporary" ? "undefined" : listOf(all.slice(extraArguments.length));
    const spec = [[module, fn, own], restart, shutdown, type, showModules(child)];
    return [child.pid, child.restarting ? ["restarting", spec] : spec] as const;
  });
  return {
    __struct__: "Elixir.DynamicSupervisor",
    args,
    children: mapOf(children),
    extra_arguments: listOf(extraArguments.map(adopted)),
    max_children: childrenMax === Number.POSITIVE_INFINITY ? "infinity" : childrenMax,
    max_restarts: flags.intensity,
    max_seconds: flags.period,
    mod: state.module,
    name,
    restarts: showRestarts(ctx, restartsUs),
    strategy: flags.strategy,
  };
}

export function showState(ctx: Context, state: SupervisorState): Term {
  return state.childrenMax === undefined ? showRecord(ctx, state) : showStruct(ctx, state);
}

/** The state with the limits that `changed` has, where those are numbers. */
function withLimits(state: SupervisorState, changed: Term): SupervisorState {
  const struct = (isRecord(changed) ? changed : {}) as RecordMap;
  const [intensity, period] = isTuple(changed)
    ? [changed[INTENSITY], changed[PERIOD]]
    : [struct["max_restarts"], struct["max_seconds"]];
  if (!isSmall(intensity) || !isSmall(period)) return state;
  const next = { ...state, flags: { ...state.flags, intensity, period } };
  const most = struct["max_children"];
  return state.childrenMax === undefined
    ? next
    : { ...next, childrenMax: isSmall(most) ? most : Number.POSITIVE_INFINITY };
}

export function viewSupervisor(ctx: Context, state: SupervisorState): StateView {
  return {
    shown: showState(ctx, state),
    restore(changed) {
      const next = withLimits(state, changed);
      return same(showState(ctx, next), changed)
        ? next
        : raiseUnsupported("this change of a supervisor's state");
    },
  };
}
