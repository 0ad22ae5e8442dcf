/** The parts of `Registry` that the engine's registry does as they are. */

import { type Context, isTagged, type Pid, Raise, type Term } from "#beam/kernel/index.ts";
import * as otp from "#beam/otp/index.ts";
import { errorIn, raiseMessage } from "../runtime/errors.ts";
import { inspected } from "../runtime/execution.ts";
import type { Code } from "../runtime/machine.ts";
import { onSharedState } from "../runtime/shared-state.ts";
import { isAtom } from "../terms/kinds.ts";
import { EMPTY, listOf } from "../terms/lists.ts";
import { same } from "../terms/order.ts";
import { atomArgument, listArgument } from "./arguments.ts";
import type { NativeModule } from "./native-module.ts";

type Operation = (ctx: Context, registry: string, first: Term, second: Term) => Term;

/** Elixir gives it only in `meta/2`. */
const META_ADVICE =
  ". Either the registry name is invalid or the registry is not running, possibly because its application isn't started";

/** The first argument of the native function is the registry. `guarded` names a function that takes only an atom there. */
const operation = (run: Operation, guarded?: string): Code =>
  onSharedState((ctx, registry, first, second) => {
    if (guarded !== undefined && !isAtom(registry)) {
      const args = [registry, first, second].filter((one) => one !== undefined);
      errorIn("function_clause", ["Elixir.Registry", guarded, listOf(args), EMPTY]);
    }
    try {
      if (typeof registry === "string") return run(ctx, registry, first, second);
    } catch (thrown) {
      const isUnknown =
        thrown instanceof Raise &&
        isTagged(thrown.reason, "argument_error") &&
        isTagged(thrown.reason[1], "unknown_registry");
      if (!isUnknown) throw thrown;
    }
    const advice = guarded === "meta" ? META_ADVICE : "";
    return raiseMessage("ArgumentError", `unknown registry: ${inspected(registry)}${advice}`);
  });

export const REGISTRY_MODULES: readonly NativeModule[] = [
  {
    name: "Elixir.Registry",
    blocking: {
      "register/3": operation(otp.registerKey, "register"),
      "unregister/2": operation(otp.unregisterKey, "unregister"),
      "lookup/2": operation((ctx, registry, key) => listOf(otp.lookupKey(ctx, registry, key)), "lookup"),
      "keys/2": operation(
        (ctx, registry, pid) => listOf(otp.registeredKeys(ctx, registry, pid as Pid)),
        "keys",
      ),
      "values/3": operation(
        (ctx, registry, key, pid) => listOf(otp.registeredValues(ctx, registry, key, pid as Pid)),
        "values",
      ),
      "count/1": operation(otp.countEntries, "count"),
      "meta/2": operation(otp.readMeta, "meta"),
      "put_meta/3": operation(otp.putMeta, "put_meta"),
      "delete_meta/2": operation(otp.deleteMeta, "delete_meta"),
    },
  },
  {
    name: "elixir_registry",
    blocking: {
      "create_table/1": onSharedState((ctx, name) => ctx.tableNew(atomArgument(name), { access: "public" })),
      "unique?/1": operation(otp.isUnique),
      "entries/1": operation((ctx, registry) => {
        // It raises for an unknown registry.
        otp.isUnique(ctx, registry);
        return listOf(otp.allEntries(ctx, registry).map(([key, pid, value]) => [key, [pid, value]]));
      }),
      "put_value/3": operation((ctx, registry, key, value) =>
        otp.updateValue(ctx, registry, key, () => value),
      ),
      "unregister_values/3": operation((ctx, registry, key, values) =>
        otp.unregisterWhere(ctx, registry, key, (value) =>
          listArgument(values).some((one) => same(one, value)),
        ),
      ),
    },
  },
];
