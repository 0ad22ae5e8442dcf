/**
 * The language of labs and their solutions, which is the same on every host: ES2023 and one list of globals.
 * `built-ins.ts` removes the newer methods; this file hides the host's other globals, and explains the errors.
 */

/**
 * Labs and their TypeScript solutions are written in ES2023.
 *
 * - Newer methods are removed, such as iterator helpers, `Set.prototype.union` and `Object.groupBy`. A file with `using`,
 *   a decorator, or a modifier or repeated group name in a regular expression does not load.
 * - The globals are those of ES2023, with [the replacements for determinism](docs/code.md#determinism), and `console`,
 *   `structuredClone`, `TextEncoder` and `TextDecoder`. Any other name, such as `URL` or `Buffer`, is an error at its
 *   line. So are `eval` and `Function`.
 * - Built-in objects are frozen, and the default locale is en-US.
 *
 * @format Lab language
 */

import { Pid, Ref } from "#beam/kernel/index.ts";
import { STANDARD_GLOBALS } from "./built-ins.ts";
import { unavailable } from "./globals.ts";

const TOO_NEW = "newer than ES2023, the language level of labs";

/** Globals of some hosts. Any other unknown name is most likely misspelt, and needs no explanation. */
const OF_SOME_HOSTS =
  `Iterator Float16Array DisposableStack SuppressedError WebAssembly Atomics SharedArrayBuffer Buffer
  URL URLSearchParams atob btoa AbortController Event EventTarget Blob MessageChannel clearTimeout clearInterval
  location document module`.split(/\s+/);

/** Methods that `restrictBuiltIns` removes, each with a sentence that follows the engine's own error. */
const NEWER_METHODS: readonly (readonly [names: string, advice: string])[] = [
  [
    "map filter reduce forEach some every find flatMap take drop toArray",
    `On an iterator, such as the result of keys() or values(), it is ${TOO_NEW}: write [...iterator] first`,
  ],
  [
    "union intersection difference symmetricDifference isSubsetOf isSupersetOf isDisjointFrom",
    `On a Set it is ${TOO_NEW}: use [...set] with filter or every`,
  ],
  [
    `groupBy getOrInsert getOrInsertComputed fromAsync escape isError sumPrecise f16round rawJSON isRawJSON fromBase64
    toBase64 fromHex toHex transfer getFloat16 setFloat16`,
    `The built-in method of this name is ${TOO_NEW}`,
  ],
];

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
      ? ": labs have the globals of ES2023, and not those of the host"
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
export function newerSyntax(node: string, text: () => string): string | undefined {
  const what = nameOfNewerSyntax(node, text);
  return what && `${what} is ${TOO_NEW}`;
}

function nameOfNewerSyntax(node: string, text: () => string): string | undefined {
  if (node === "using") return "a declaration with using";
  if (node === "Decorator") return "a decorator";
  const isPattern =
    node === "RegExp" || (/^(New|Call)Expression$/.test(node) && /^(new )?RegExp\(/.test(text()));
  if (!isPattern) return undefined;
  const pattern = text().replace(/\\./g, "");
  if (/\(\?(?!:)[ims]*-?[ims]*:/.test(pattern)) return "a modifier in a regular expression";
  const groups = pattern.match(/\(\?<[\w$]+>/g) ?? [];
  return new Set(groups).size < groups.length ? "a repeated group name in a regular expression" : undefined;
}

/** A better message for an error that the language level has caused. `line` is the text of the line that threw. */
export function explainLanguageError(message: string, line: string): string | undefined {
  const [, method = ""] = /^TypeError: .*\.(\w+) is not a function/.exec(message) ?? [];
  const advice = NEWER_METHODS.find(([names]) => names.split(/\s+/).includes(method))?.[1];
  if (advice !== undefined) return `TypeError: ${method} is not a function. ${advice}`;
  const changesBuiltIn =
    /\b(Object|Array|String|Number|Map|Set|JSON)\b(\.prototype\b|(\.\w+| as \w+\)\.\w+) *\?{0,2}=[^=])/;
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
