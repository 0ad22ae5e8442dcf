/**
 * The service behaviour: a gen_server that announces its start, answers health checks, and hears about its
 * dependencies and the configuration.
 *
 * Invariant: the wrapper adds nothing to the server's state, so whatever reads the plain server reads the service too.
 */

import {
  type Blocking,
  type Context,
  isBlocking,
  isTagged,
  type Module,
  type Pid,
  type Term,
} from "#beam/kernel/index.ts";
import { cast, type InitResult, noreply, type ServerCallbacks } from "#beam/otp/index.ts";
import { reportError } from "../errors/index.ts";
import { record } from "../telemetry/index.ts";
import { noteStart } from "./service-table.ts";

/** Registered names of the two services that every other one talks to when it starts. */
export const SERVICE_REGISTRY = "service_registry";
export const CONFIG_SERVER = "config_server";

export type SettingValue = number | string | boolean;
export type Settings = { readonly [path: string]: SettingValue };

export type HealthStatus = "healthy" | "degraded" | "unhealthy";

/** Something that is true now, and that the alert rule with this id fires on if it lasts. */
export type Condition = { readonly rule: string; readonly subject: string; readonly value: number };

export type HealthCheck = {
  readonly status: HealthStatus;
  /** Why it is not healthy; empty otherwise. */
  readonly reason: string;
  readonly conditions?: readonly Condition[];
};

export const HEALTHY: HealthCheck = { status: "healthy", reason: "" };

/** All hooks are optional, and none may wait. A service without `health` is healthy as long as it answers. */
export interface ServiceHooks<S> {
  health?(ctx: Context, state: S): HealthCheck;
  dependencyReady?(ctx: Context, dependency: string, state: S): S;
  dependencyLost?(ctx: Context, dependency: string, state: S): S;
  /** Called with all settings, soon after the start and after every change. */
  configChanged?(ctx: Context, settings: Settings, state: S): S;
}

type ServiceMessage =
  | readonly ["health", replyTo: Pid]
  | readonly ["dependency_ready" | "dependency_lost", dependency: string]
  | readonly ["config_changed", settings: Settings];

const TAG = "$service";

/** Sends to the service of this name, if it runs and follows the behaviour. A health check is answered with `[pid, check]`. */
export function tellService(ctx: Context, name: string, message: ServiceMessage): void {
  const pid = ctx.whereis(name);
  if (pid !== undefined && isService(ctx, name)) ctx.send(pid, [TAG, message]);
}

export function isService({ code }: Context, name: string): boolean {
  return "serviceHooks" in (code.get(name)?.callbacks ?? {});
}

/** The gen_server module as a service. Its process must be registered under the module's name. */
export function asService<S extends Term>(server: Module, hooks: ServiceHooks<S> = {}): Module {
  const inner = server.callbacks as ServerCallbacks<S>;
  const service = server.name;

  function announce(ctx: Context, result: InitResult<S>): InitResult<S> {
    if (result[0] !== "ok") return result;
    noteStart(ctx, service);
    record(ctx, "service.started", { service });
    cast(ctx, SERVICE_REGISTRY, "changed");
    if (hooks.configChanged !== undefined) cast(ctx, CONFIG_SERVER, ["notify", service]);
    return result;
  }

  function* announceLater(ctx: Context, init: Blocking<InitResult<S>>): Blocking<InitResult<S>> {
    return announce(ctx, yield* init);
  }

  function handle(ctx: Context, message: ServiceMessage, state: S): S {
    switch (message[0]) {
      case "health":
        ctx.send(message[1], [ctx.self, hooks.health?.(ctx, state) ?? HEALTHY]);
        return state;
      case "dependency_ready":
        record(ctx, "service.dependency_ready", { service, dependency: message[1] });
        return hooks.dependencyReady?.(ctx, message[1], state) ?? state;
      case "dependency_lost":
        reportError(ctx, "dependency_failed", `${service} has lost ${message[1]}`, {
          service,
          dependency: message[1],
        });
        record(ctx, "service.dependency_lost", { service, dependency: message[1] });
        return hooks.dependencyLost?.(ctx, message[1], state) ?? state;
      case "config_changed":
        return hooks.configChanged?.(ctx, message[1], state) ?? state;
    }
  }

  const callbacks: ServerCallbacks<S> & { readonly serviceHooks: ServiceHooks<S> } = {
    ...inner,
    serviceHooks: hooks,
    init(ctx, args) {
      const result = inner.init(ctx, args);
      return isBlocking(result)
        ? announceLater(ctx, result as Blocking<InitResult<S>>)
        : announce(ctx, result as InitResult<S>);
    },
    handleInfo(ctx, message, state) {
      if (isTagged(message, TAG)) return noreply(handle(ctx, message[1] as ServiceMessage, state));
      return inner.handleInfo?.(ctx, message, state) ?? noreply(state);
    },
  };
  return { ...server, callbacks };
}
