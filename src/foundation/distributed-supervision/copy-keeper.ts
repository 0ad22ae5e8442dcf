/**
 * The keeper starts and stops a node's copies under the local dynamic supervisor, one at a time, and waits for each. The
 * distributed supervisor therefore never blocks, and its lease does not depend on how long a start takes.
 */

import {
  type Blocking,
  type Context,
  isTagged,
  type Module,
  type Pid,
  type Term,
} from "#beam/kernel/index.ts";
import {
  cast,
  defineServer,
  dynamicSupervisor,
  type NoreplyResult,
  noreply,
  started,
} from "#beam/otp/index.ts";
import { type ClusterChild, startOf } from "./cluster-child.ts";
import { DISTRIBUTED_SUPERVISOR } from "./supervision-state.ts";

export const COPY_KEEPER = "copy_keeper";
/** The dynamic supervisor that copies run under. */
export const PLACED_CHILDREN = "placed_children";

type Start = readonly ["start", ClusterChild, epoch: number];

export const copyKeeperModule: Module = defineServer<null>(COPY_KEEPER, {
  init: () => started(null),
  *handleCast(ctx: Context, request: Term): Blocking<NoreplyResult<null>> {
    if (isTagged(request, "stop"))
      yield* dynamicSupervisor.terminateChild(ctx, PLACED_CHILDREN, request[1] as Pid);
    else if (isTagged(request, "start")) yield* startCopy(ctx, request as unknown as Start);
    return noreply(null);
  },
});

/** The local supervisor never restarts the copy; the distributed supervisor applies the child's restart type. */
function* startCopy(ctx: Context, [, spec, epoch]: Start): Blocking<void> {
  const { id, shutdown, type } = spec;
  const result = yield* dynamicSupervisor.startChild(ctx, PLACED_CHILDREN, {
    id,
    start: startOf(spec, epoch),
    restart: "temporary",
    ...(shutdown === undefined ? {} : { shutdown }),
    ...(type === undefined ? {} : { type }),
  });
  cast(ctx, DISTRIBUTED_SUPERVISOR, ["copy", id, epoch, result]);
}
