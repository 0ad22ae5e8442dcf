/** The part of a library module that is written in TypeScript. Functions are keyed by `name/arity`. */

import type { Term } from "#beam/kernel/index.ts";
import type { Code } from "../runtime/machine.ts";
import { linkTo, raiseUndefined } from "../runtime/modules.ts";

export type Functions = Readonly<Record<string, Code>>;

export interface NativeModule {
  readonly name: string;
  /** Allowed in guards. */
  readonly guards?: Functions;
  /** They return a value or raise. To call an Elixir function they use `callNow`. */
  readonly functions?: Functions;
  /** They may also return `waitFor(…)`, or the result of `callFun` or `callRemote`. */
  readonly blocking?: Functions;
}

/** A `blocking` function that is written in Elixir, in another module. */
export function delegateTo(module: string, name: string): Code {
  return (...args) => linkTo(module, name, args.length).run(...args);
}

/** The public module `name`, whose functions the library's module `helper` has under the names in `targets`. */
export function delegateModule(
  name: string,
  helper: string,
  targets: Readonly<Record<string, string>>,
): NativeModule {
  const entries = Object.entries(targets).map(([key, target]) => [key, delegateTo(helper, target)]);
  return { name, blocking: Object.fromEntries(entries) };
}

/** Functions of `module` that `helper` has under the given names. A call that `isAvailable` refuses finds them undefined. */
export function delegatesIf(
  isAvailable: (...args: Term[]) => boolean,
  [module, helper]: readonly [string, string],
  targets: Readonly<Record<string, string>>,
): Functions {
  return Object.fromEntries(
    Object.entries(targets).map(([key, target]) => [
      key,
      (...args: Term[]) =>
        isAvailable(...args)
          ? delegateTo(helper, target)(...args)
          : raiseUndefined(module, key.replace(/\/.*/, ""), args),
    ]),
  );
}
