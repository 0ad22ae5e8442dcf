/** What the monitor and callers cast to the server of a managed registry. */

import type { Context, Pid, Term } from "../../../engine/kernel/index.ts";
import {
  addPlace,
  type BackendName,
  backendNamed,
  type Place,
  type RegistryState,
} from "../process-registry/index.ts";
import { checkHealth } from "./health-check.ts";
import { beginMigration, refuse, rollBack, stepMigration } from "./migration.ts";
import { getRoute, putRoute, type Route } from "./route.ts";
import type { RegistryPolicy, States } from "./switchable-backend.ts";

/** What an operator can ask for. `sick` is fault injection: the active backend refuses new entries, or is cured. */
export type Order =
  | readonly ["switch", BackendName, inputSeq?: number]
  | readonly ["rollback", inputSeq?: number]
  | readonly ["sick", boolean];

type Command = Order | readonly ["check" | "configure" | "step"] | readonly ["watch", Place, Pid];

export function handleCommand(
  ctx: Context,
  policy: RegistryPolicy,
  state: RegistryState,
  request: Term,
): RegistryState {
  const route = getRoute(ctx);
  if (route === undefined || !Array.isArray(request)) return state;
  const command = request as unknown as Command;
  const states = state.data as States;
  switch (command[0]) {
    case "watch":
      return watch(ctx, route, state, [command[1], command[2]]);
    case "check":
      if (policy.backend(ctx) !== route.configured)
        return { ...state, data: configure(ctx, policy, route, states) };
      // The legacy registry has no health callback.
      return route.active === "legacy" ? state : checkHealth(ctx, route, state, policy.backends);
    case "configure":
      return { ...state, data: configure(ctx, policy, route, states) };
    case "step":
      return { ...state, data: stepMigration(ctx, route, states) };
    case "switch":
      return { ...state, data: switchTo(ctx, policy, route, [states, command[1], command[2]]) };
    case "rollback":
      return { ...state, data: rollBack(ctx, route, states, command[1]) };
    case "sick":
      putRoute(ctx, { ...route, sick: command[1] ? route.active : null });
      return state;
    default:
      return state;
  }
}

/** Monitors a holder that inserted its own entry, unless the name has been freed since. */
function watch(
  ctx: Context,
  { active }: Route,
  state: RegistryState,
  [place, pid]: readonly [Place, Pid],
): RegistryState {
  // The legacy registry has told this caller that the name is its own, whoever else it told the same.
  const isHolder =
    active === "legacy" ||
    backendNamed(ctx.code, active).find(ctx, (state.data as States)[active], place)?.pid === pid;
  if (isHolder) addPlace(ctx, pid, place);
  return { ...state, registrations: state.registrations + 1 };
}

function configure(ctx: Context, policy: RegistryPolicy, before: Route, states: States): States {
  const configured = policy.backend(ctx);
  if (configured === before.configured) return states;
  const route = { ...before, configured };
  putRoute(ctx, route);
  return beginMigration(ctx, route, states, [configured, "configuration"]);
}

function switchTo(
  ctx: Context,
  policy: RegistryPolicy,
  route: Route,
  [states, to, inputSeq]: readonly [States, BackendName, number | undefined],
): States {
  if (route.configured === "legacy")
    return refuse(ctx, states, "the legacy registry ignores its backend setting", inputSeq);
  if (!policy.backends.includes(to))
    return refuse(ctx, states, `this registry has no ${String(to)} backend`, inputSeq);
  return beginMigration(ctx, route, states, [to, "request", inputSeq]);
}
