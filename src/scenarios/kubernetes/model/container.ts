/** The first process of a pod's node. The node stops when it returns, as a container does with its main process. */

import {
  type Context,
  isTagged,
  type Module,
  type Pid,
  receive,
  receiveWithin,
  type Term,
  TIMEOUT,
} from "#beam/kernel/index.ts";
import { defineSupervisor, namedServer, supervisor } from "#beam/otp/index.ts";
import { outsideClientsOn, PRE_STOP } from "#mabeam/platform/index.ts";
import { type KubeletArgs, SIGTERM } from "./kubelet.ts";
import { KUBELET } from "./names.ts";
import { type Settings, scaledUs, TERMINATION_GRACE_SECONDS } from "./settings.ts";

/** Supervises one named server: the kubelet, or the control plane together with any outside clients. */
export const serverSupervisor: Module = defineSupervisor(
  "kubernetes_sup",
  (ctx, [name, args]: readonly [string, Term]) => [
    "ok",
    [{ intensity: 10, period: 5 }, [namedServer(name, args), ...outsideClientsOn(ctx)]],
  ],
);

/** Leaves the rest of the grace period to the shutdown. */
const PRE_STOP_SECONDS = 25;

function endsContainer(message: Term): boolean {
  return message === SIGTERM || isTagged(message, "EXIT");
}

export const containerModule: Module = {
  name: "container",
  functions: {
    *start(ctx: Context, settings: Settings, [module, args]: readonly [string, Term]) {
      ctx.trapExit(true);
      ctx.setLabel("init");
      const kubelet: KubeletArgs = { settings, container: ctx.self, startedUs: ctx.now() };
      yield* supervisor.startLink(ctx, serverSupervisor.name, [KUBELET, kubelet]);
      // Stands for loading the snapshot and the log. The port is open, but there is no Raft member yet.
      const isFirst = ctx.nodeIncarnation === 1;
      if (!isFirst && (yield* receiveWithin(scaledUs(settings.startupSeconds), endsContainer)) !== TIMEOUT)
        return undefined;
      const result = yield* supervisor.startLink(ctx, module, args, { name: "root" });
      if (!isTagged(result, "ok") || (yield* receive(endsContainer)) !== SIGTERM) return undefined;
      for (const preStop of PRE_STOP.valuesIn(ctx)) yield* preStop(ctx, scaledUs(PRE_STOP_SECONDS));
      // An orderly shutdown lets the agents save and replicate their checkpoints.
      ctx.exit(result[1] as Pid, "shutdown");
      yield* receiveWithin(scaledUs(TERMINATION_GRACE_SECONDS), (message) => isTagged(message, "EXIT"));
      return undefined;
    },
  },
};
