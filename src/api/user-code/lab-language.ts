/**
 * The language of labs and their solutions, which is the same on every host: ES2025 and one list of globals.
 * `built-ins.ts` removes the newer methods; this file hides the host's other globals, and explains the errors.
 */

/**
 * Labs and their TypeScript solutions are written in ES2025.
 *
 * - Newer methods are removed, such as `Map.prototype.getOrInsert` and `Math.sumPrecise`. A file with `using` or a
 *   decorator does not load.
 * - The globals are those of ES2025, with [the replacements for determinism](docs/code.md#determinism), and `console`,
 *   `structuredClone`, `TextEncoder` and `TextDecoder`. Any other name, such as `URL` or `Buffer`, is an error at its
 *   line. So are `eval` and `Function`.
 * - Built-in objects are frozen, and the default locale is en-US.
 *
 * @format Lab language
 */

import { Pid, Ref } from "#beam/kernel/index.ts";
import { STANDARD_GLOBALS } from "./built-ins.ts";
import { unavailable } from "./globals.ts";

const TOO_NEW = "newer than ES2025, the language level of labs";

/** Globals of some hosts. Any other unknown name is most likely misspelt, and needs no explanation. */
const OF_SOME_HOSTS = `DisposableStack SuppressedError WebAssembly Atomics SharedArrayBuffer Buffer
  URL URLSearchParams atob btoa AbortController Event EventTarget Blob MessageChannel clearTimeout clearInterval
  location document module`.split(/\s+/);

/** Methods that `restrictBuiltIns` removes. */
const NEWER_METHODS =
  `getOrInsert getOrInsertComputed fromAsync isError sumPrecise rawJSON isRawJSON fromBase64 toBase64
  fromHex toHex`.split(/\s+/);

/** The globals that a lab's files have besides those of `globalsFor`. */
export function labGlobals(): Readonly<Record<string, unknown>> {
  const noCode = "write the code out";
  return {
    ...Object.fromEntries(STANDARD_GLOBALS.map((name) => [name, Reflect.get(globalThis, name)])),
    structuredClone: (value: unknown) => deepCopy(value, new Map()),
    // Code from a string would see the host's globals.
    eval: unavailable("eval", noCode),
    Function: unavailable("Function", noCode, {
      [Symbol.hasInstance]: (value: unknown) => typeof value === "function",
    }),
  };
}

/** The object of a `with` statement around a script. It receives every name that is neither declared nor listed. */
export function undefinedNames(script: string): object {
  // `typeof name` must not throw, and a trap cannot tell it from another use.
  const tested = Array.from(script.matchAll(/\btypeof[\s(]+([\w$]+)(?![\w$.[(])/g), ([, name]) => name);
  const refuse = (name: string): never => {
    const why = OF_SOME_HOSTS.includes(name)
      ? ": labs have the globals of ES2025, and not those of the host"
      : "";
    throw new ReferenceError(`${name} is not defined${why}`);
  };
  return new Proxy(
    {},
    {
      has: () => true,
      get: (_target, name) => (typeof name === "symbol" || tested.includes(name) ? undefined : refuse(name)),
      set: (_target, name) => refuse(String(name)),
    },
  );
}

/** Why a node of the syntax tree is refused, if only some hosts can run it. */
export function newerSyntax(node: string): string | undefined {
  if (node === "using") return `a declaration with using is ${TOO_NEW}`;
  return node === "Decorator" ? `a decorator is ${TOO_NEW}` : undefined;
}

/** A better message for an error that the language level has caused. `line` is the text of the line that threw. */
export function explainLanguageError(message: string, line: string): string | undefined {
  const [, method = ""] = /^TypeError: .*\.(\w+) is not a function/.exec(message) ?? [];
  if (NEWER_METHODS.includes(method))
    return `TypeError: ${method} is not a function. The built-in method of this name is ${TOO_NEW}`;
  const changesBuiltIn =
    /\b(Object|Array|String|Number|Map|Set|Iterator|JSON)\b(\.prototype\b|(\.\w+| as \w+\)\.\w+) *\?{0,2}=[^=])/;
  const isRefusedWrite = /^TypeError: .*(read.?only|not extensible|Cannot (re)?define)/i.test(message);
  if (isRefusedWrite && changesBuiltIn.test(line))
    return "the built-in objects cannot be changed in a lab: write a function of your own";
  return undefined;
}

/** Unlike the host's `structuredClone`, it keeps pids and references usable. */
function deepCopy(value: unknown, copies: Map<unknown, unknown>): unknown {
  if (typeof value === "function" || typeof value === "symbol")
    throw new TypeError(`structuredClone cannot copy a ${typeof value}`);
  if (typeof value !== "object" || value === null || value instanceof Pid || value instanceof Ref)
    return value;
  if (copies.has(value)) return copies.get(value);
  const inner = (part: unknown): unknown => deepCopy(part, copies);
  const remember = <T>(copy: T): T => copies.set(value, copy).get(value) as T;
  if (value instanceof RegExp) return remember(new RegExp(value));
  if (value instanceof DataView)
    return remember(new DataView(value.buffer.slice(0), value.byteOffset, value.byteLength));
  if (value instanceof ArrayBuffer || ArrayBuffer.isView(value))
    return remember((value as Uint8Array).slice(0));
  if (value instanceof Map) {
    const copy = remember(new Map());
    for (const [key, part] of value) copy.set(inner(key), inner(part));
    return copy;
  }
  if (value instanceof Set) {
    const copy = remember(new Set());
    for (const part of value) copy.add(inner(part));
    return copy;
  }
  const copy = remember(Array.isArray(value) ? [] : {}) as Record<string, unknown>;
  for (const [key, part] of Object.entries(value)) {
    // An assignment to this key would set the prototype.
    if (key === "__proto__")
      Object.defineProperty(copy, key, {
        value: inner(part),
        writable: true,
        enumerable: true,
        configurable: true,
      });
    else copy[key] = inner(part);
  }
  return copy;
}
