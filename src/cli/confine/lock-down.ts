/**
 * Removes every way to Node from the JavaScript of this process, apart from what its modules have already imported.
 * Node's permission model does not cover sockets before version 25, so on a system without network namespaces this is
 * what keeps code off the network.
 */

import { compileFunction, runInNewContext, runInThisContext } from "node:vm";
import { freezeBuiltIns, STANDARD_GLOBALS } from "#api/user-code/built-ins.ts";

/** Of the language's globals, those that can block a thread without using processor time. */
const REMOVED: readonly PropertyKey[] = ["Atomics", "SharedArrayBuffer"];

/**
 * Node must run with the flags of `confinedCommand`: they switch off the real `eval` and `Function`, in whose code
 * `import("node:net")` would work. It does not in code from `node:vm`. The built-in objects are frozen as on the page;
 * Node's `--frozen-intrinsics` would do it before the newer methods can be removed.
 */
export function lockDown(): void {
  const language: readonly PropertyKey[] = runInNewContext("Reflect.ownKeys(globalThis)");
  const silent = Object.keys(console).map((name) => [name, () => undefined]);
  const replacements: Record<PropertyKey, unknown> = {
    console: Object.freeze(Object.fromEntries(silent)),
    eval: (script: string): unknown => runInThisContext(String(script), { displayErrors: false }),
    Function: Object.freeze(Object.assign(compile, { prototype: Function.prototype })),
  };
  const kept: unknown[] = [];
  for (const name of Reflect.ownKeys(globalThis)) {
    const isKept =
      STANDARD_GLOBALS.includes(String(name)) || (language.includes(name) && !REMOVED.includes(name));
    if (isKept) {
      const value = Object.hasOwn(replacements, name) ? replacements[name] : Reflect.get(globalThis, name);
      Object.defineProperty(globalThis, name, { value, writable: false, configurable: false });
      if (value !== globalThis) kept.push(value);
    } else if (!Reflect.deleteProperty(globalThis, name))
      throw new Error(`cannot remove the global ${String(name)} from this version of Node`);
  }
  freezeBuiltIns(kept);
}

function compile(...parts: readonly string[]): unknown {
  return compileFunction(String(parts.at(-1) ?? ""), parts.slice(0, -1).map(String));
}
