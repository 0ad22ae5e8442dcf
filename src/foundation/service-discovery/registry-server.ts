/**
 * The gen_server "service_registry": enters a node's services in the process registry, and tells dependents and waiters
 * when one becomes available or is lost.
 *
 * Messages only say that something has changed. The server then compares what it announced with what is true, so a
 * duplicate or late message does no harm and a restart needs no recovery.
 */

import { type Context, isTagged, type Pid, type Ref, type Term } from "#beam/kernel/index.ts";
import { checkResponse, defineServer, noreply, serverStateOf, started } from "#beam/otp/index.ts";
import { serviceChanges, serviceChecker } from "../checkers/index.ts";
import { lookupNow, PROCESS_REGISTRY, registerAsync } from "../registry/index.ts";
import { asService, SERVICE_REGISTRY, type ServiceSpec, tellService } from "../service/index.ts";
import { lookupService, SERVICE_NAMES } from "./discovery.ts";

/** Seeded bug: a service that was announced as ready stays so for ever. */
const KEEPS_DEAD_SERVICE = "service_registry_keeps_dead";

const RETRY_US = 500_000;

type Entry = ServiceSpec & {
  /** The process that was announced as ready, and the monitor on it. */
  readonly ready: { readonly pid: Pid; readonly monitor: Ref } | null;
  /** The registration that the process registry has not answered yet. */
  readonly request: Ref | null;
};

type State = {
  readonly entries: readonly Entry[];
  readonly waiters: readonly (readonly [service: string, waiter: Pid])[];
};

const server = defineServer<State>(SERVICE_REGISTRY, {
  init: (_ctx, services: readonly ServiceSpec[]) =>
    started({ entries: services.map((spec) => ({ ...spec, ready: null, request: null })), waiters: [] }),

  handleCast(ctx, request: Term, state) {
    if (request === "changed") return noreply(announce(ctx, registerMissing(ctx, state)));
    if (!isTagged(request, "await")) return noreply(state);
    const [, service, pid] = request as readonly [string, string, Pid];
    const others = state.waiters.filter(
      ([name, waiter]) => ctx.isAlive(waiter) && (name !== service || waiter !== pid),
    );
    return noreply(announce(ctx, { ...state, waiters: [...others, [service, pid]] }));
  },

  handleInfo(ctx, message, state) {
    if (isTagged(message, "kill")) ctx.exit(message[1] as Pid, "kill");
    if (message === "retry") return noreply(announce(ctx, registerMissing(ctx, state)));
    const entries = state.entries.map((entry) => {
      const response = entry.request === null ? "no_reply" : checkResponse(ctx, message, entry.request);
      if (response === "no_reply") return entry;
      if (isBackendError(response[1])) ctx.sendAfter(RETRY_US, ctx.self, "retry");
      return { ...entry, request: null };
    });
    return noreply(announce(ctx, { ...state, entries }));
  },
});

/** Start argument: the `ServiceSpec`s of the node. */
export const serviceRegistryModule = asService(server);

/** Nothing announces the end of this error, unlike that of a registry that is down. */
function isBackendError(reply: Term): boolean {
  return isTagged((reply as { readonly error?: Term }).error, "unavailable");
}

function registerMissing(ctx: Context, state: State): State {
  if (ctx.whereis(PROCESS_REGISTRY) === undefined) return state;
  const entries = state.entries.map((entry) => {
    const { name: key, dependsOn } = entry;
    const pid = ctx.whereis(key);
    if (pid === undefined || entry.request !== null || lookupNow(ctx, SERVICE_NAMES, key)?.pid === pid)
      return entry;
    const request = registerAsync(ctx, { namespace: SERVICE_NAMES, key, pid, metadata: { dependsOn } });
    return { ...entry, request };
  });
  return { ...state, entries };
}

function announce(ctx: Context, state: State): State {
  const entries = state.entries.map((entry) => refreshed(ctx, entry, state.entries));
  const waiters = state.waiters.filter(([service, waiter]) => {
    const isReady = entries.some(({ name, ready }) => name === service && ready !== null);
    if (isReady) ctx.send(waiter, ["service_up", service]);
    return !isReady;
  });
  return { entries, waiters };
}

/** `all`: the entries as they were before this turn. */
function refreshed(ctx: Context, entry: Entry, all: readonly Entry[]): Entry {
  const { name, ready } = entry;
  const found = lookupService(ctx, name);
  const pid = found.ok ? found.value : undefined;
  if (pid === ready?.pid || (ready !== null && ctx.hasDefect(KEEPS_DEAD_SERVICE))) return entry;
  // Dependents that are not ready themselves hear of their dependencies when they are.
  const dependents = all.filter((other) => other.ready !== null && other.dependsOn.includes(name));
  if (ready !== null) {
    ctx.demonitor(ready.monitor, { flush: true });
    for (const dependent of dependents) tellService(ctx, dependent.name, ["dependency_lost", name]);
  }
  if (pid === undefined) return { ...entry, ready: null };
  for (const dependent of dependents) tellService(ctx, dependent.name, ["dependency_ready", name]);
  for (const dependency of entry.dependsOn) {
    if (lookupService(ctx, dependency).ok) tellService(ctx, name, ["dependency_ready", dependency]);
  }
  return { ...entry, ready: { pid, monitor: ctx.monitor(pid) } };
}

export const readyServicesAreAlive = serviceChecker<State>(
  {
    id: "services_ready_are_alive",
    title:
      "Service registry accuracy: after each message it handles, only live processes are listed as ready.",
    source: "Service discovery",
  },
  serviceChanges(SERVICE_REGISTRY, (process) => serverStateOf(process)?.state as State | undefined),
  () => ({
    memory: [],
    inspect({ node, after, isSameServer }) {
      if (!isSameServer) return undefined;
      const dead = after?.entries.find(({ ready }) => ready !== null && node.find(ready.pid) === undefined);
      return dead && `${dead.name} on ${node.name} has exited and is still listed as ready`;
    },
  }),
);
