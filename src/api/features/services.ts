/** Makes the platform's services of a user's servers. */

import {
  type Blocking,
  type Context,
  exitReasonOf,
  formatTerm,
  isBlocking,
  type Module,
  Raise,
  type Term,
} from "#beam/kernel/index.ts";
import { type ChildSpec, type InitResult, noreply, type ServerCallbacks } from "#beam/otp/index.ts";
import type { ActionSpec } from "#beam/world/faults/action-spec.ts";
import { defineHook } from "#foundation/hooks/index.ts";
import { asService, HEALTHY, type HealthCheck, type ServiceSpec } from "#foundation/service/index.ts";
import { refuseUnknown } from "../arguments.ts";
import type { Service } from "../feature-options.ts";
import { serverChild } from "../supervisors.ts";
import { actionSpecs, requestIn, runAction } from "./actions.ts";
import { listOf, nextState, requireTypes, withoutWaiting } from "./options.ts";

export const SERVICE_NAMES = defineHook<string>("own_services");

/** A later failure to start may be the effect of an injected fault. */
const BOOT_US = 50_000;

interface OwnService {
  readonly module: Module;
  readonly child: ChildSpec;
  readonly spec: ServiceSpec;
  readonly actions: readonly ActionSpec[];
}

export function ownService(where: string, given: Module | Service<Term>): OwnService {
  const service =
    (given as Module)?.callbacks === undefined ? (given as Service<Term>) : { server: given as Module };
  refuseUnknown(`${where}: a service`, service, [
    "server",
    "args",
    "dependsOn",
    "health",
    "onConfig",
    "actions",
  ]);
  const { server, args, onConfig } = service;
  const inner = server?.callbacks as ServerCallbacks<Term> | undefined;
  if (typeof inner?.init !== "function" || "callbackMode" in inner)
    throw new Error(`${where}: a service is a result of defineServer, or an object with one as its server`);
  const { name } = server;
  const here = `${where}: ${name}`;
  requireTypes(here, service, "function", ["health", "onConfig"]);
  const callbacks: ServerCallbacks<Term> = {
    ...inner,
    init: (ctx, first) => startOrThrow(ctx, name, () => inner.init(ctx, first)),
    handleInfo(ctx, message, state) {
      const request = requestIn(message, service.actions);
      if (request !== undefined) return noreply(runAction(ctx, service.actions, request, state));
      return inner.handleInfo?.(ctx, message, state) ?? noreply(state);
    },
  };
  const module = asService<Term>(
    { ...server, callbacks },
    {
      health: (ctx, state) => healthOf(name, service.health?.(ctx, state)),
      ...(onConfig && {
        configChanged: (ctx, settings, state) =>
          nextState(`${name}: onConfig`, onConfig(ctx, settings, state), state),
      }),
    },
  );
  return {
    module,
    child: serverChild(module, args),
    spec: { name, dependsOn: [...listOf(`${here}: dependsOn`, service.dependsOn)] },
    actions: actionSpecs(`${here}: actions`, service.actions, name),
  };
}

function healthOf(name: string, said: HealthCheck | undefined): HealthCheck {
  if (withoutWaiting(`${name}: health`, said) === undefined) return HEALTHY;
  if (said !== undefined && ["healthy", "degraded", "unhealthy"].includes(said?.status))
    return { status: said.status, reason: String(said.reason ?? "") };
  throw new Error(`${name}: health must return undefined, or { status: "degraded" or "unhealthy", reason }`);
}

/** A service that cannot start at all would take every node down with it, which is a mistake in the definition. */
function* startOrThrow(
  ctx: Context,
  name: string,
  init: () => InitResult<Term> | Blocking<InitResult<Term>>,
): Blocking<InitResult<Term>> {
  const isBoot = ctx.nodeIncarnation === 1 && ctx.now() < BOOT_US;
  const failure = (reason: Term): Error =>
    new Error(`the service ${name} could not start on ${ctx.nodeName}: ${formatTerm(reason, 400)}`);
  try {
    const begun = init();
    const result = isBlocking(begun)
      ? yield* begun as Blocking<InitResult<Term>>
      : (begun as InitResult<Term>);
    if (isBoot && result?.[0] !== "ok") throw failure(result as Term);
    return result;
  } catch (raised) {
    throw isBoot && raised instanceof Raise ? failure(exitReasonOf(raised)) : raised;
  }
}
