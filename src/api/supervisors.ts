/** Public API: supervisors and their child specifications. */

import * as otp from "#beam/otp/index.ts";
import { refuseUnknown } from "./arguments.ts";
import type { Module, Term } from "./processes.ts";

/**
 * How a supervisor starts and restarts one child. `serverChild` and `supervisorChild` make the usual ones.
 *
 * @example
 * const spare: ChildSpec = { id: "spare", start: ["gen_server", "start_link", ["counter", 7, { name: "spare" }]] };
 * const children = [spare];
 * // In a process:
 * yield* call(ctx, "spare", "get"); // => 7
 */
export type ChildSpec = otp.ChildSpec;

export interface ChildOptions extends Pick<ChildSpec, "restart" | "shutdown"> {
  /** The child's id, and the name it registers on its node. Default: the module's name. Null registers no name. */
  readonly name?: string | null;
}

/**
 * Defines a supervisor. As in OTP, `init` returns its flags and children. The strategy is "one_for_one", "one_for_all" or
 * "rest_for_one". After more than `intensity` restarts (default 1) in `period` seconds (default 5) it gives up and exits.
 *
 * @example
 * const pair = defineSupervisor("pair", () => [
 *   "ok",
 *   [
 *     { strategy: "one_for_all", intensity: 3 },
 *     [serverChild(counter, 1, { name: "left" }), serverChild(counter, 2, { name: "right" })],
 *   ],
 * ]);
 * const scenario = defineScenario({ id: "demo", modules: [counter, pair], children: [supervisorChild(pair)] });
 * const { metrics } = await measureScenario(scenario, { seeds: 1, faults: "at 1 s: kill n1:left" });
 * metrics["restarts"]?.median; // => 2
 */
export const defineSupervisor: typeof otp.defineSupervisor = otp.defineSupervisor;

/**
 * The child specification of a server. `args` goes to its `init`. By default it is registered under its module's name and
 * always restarted.
 *
 * @example
 * const children = [serverChild(counter, 10, { name: "visits", restart: "transient" })];
 * // In a process:
 * yield* call(ctx, "visits", "get"); // => 10
 */
export function serverChild(module: Module, args: Term = null, options: ChildOptions = {}): ChildSpec {
  return childOf("gen_server", module, args, options);
}

/**
 * The child specification of a supervisor, with the same arguments as `serverChild`.
 *
 * @example
 * const branch = defineSupervisor("branch", (_ctx, start: number) => [
 *   "ok",
 *   [{}, [serverChild(counter, start, { name: "leaf" })]],
 * ]);
 * const children = [supervisorChild(branch, 3)];
 * // In a process:
 * yield* call(ctx, "leaf", "get"); // => 3
 */
export function supervisorChild(module: Module, args: Term = null, options: ChildOptions = {}): ChildSpec {
  return { ...childOf("supervisor", module, args, options), type: "supervisor" };
}

export function childOf(behaviour: string, module: Module, args: Term, options: ChildOptions): ChildSpec {
  if (module?.callbacks === undefined)
    throw new Error(
      `a ${behaviour} child needs a module with callbacks; got ${module?.name ?? String(module)}`,
    );
  refuseUnknown("a child", options, ["name", "restart", "shutdown"]);
  const { name = module.name, ...policy } = options;
  return {
    id: name ?? module.name,
    start: [behaviour, "start_link", [module.name, args, name === null ? {} : { name }]],
    ...policy,
  };
}
