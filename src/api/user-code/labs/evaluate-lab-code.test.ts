/** The language of labs, which must not depend on the host, and solutions of several files. */

import { readFileSync } from "node:fs";
import { createContext, runInContext } from "node:vm";
import { transform } from "sucrase";
import { describe, expect, it } from "vitest";
import { Pid } from "#beam/kernel/index.ts";
import { joinSourceFiles } from "../source-files.ts";
import { evaluateLabCode } from "./load-lab.ts";

const evaluated = (text: string): unknown => evaluateLabCode({ fileName: "a.ts", text: `\n${text}` });

it.each([
  ['new URL("a:b")', "ReferenceError: URL is not defined: labs have the globals of ES2025"],
  ['btoa("a")', "ReferenceError: btoa is not defined: labs"],
  ["const f = (Buffer) => Buffer; Buffer.from([])", "ReferenceError: Buffer is not defined"],
  ["misspelt = 1", "ReferenceError: misspelt is not defined"],
  ['Function("return URL")()', "Function is not available"],
  ['eval("URL")', "eval is not available"],
  [
    "({}).getOrInsert()",
    "TypeError: getOrInsert is not a function. The built-in method of this name is newer",
  ],
  ["{ using a = null; }", "a declaration with using is newer than ES2025"],
])("refuses %s at its line", (text, message) => {
  expect(() => evaluated(text)).toThrow(`a.ts:2: ${message}`);
});

it("has the listed globals, and no type for others", () => {
  const text = `const state = { list: [1], map: new Map([[1, new Set([2])]]), bytes: new TextEncoder().encode("a") };
    const copy = structuredClone(Object.freeze(state));
    copy.list.push(2);
    copy.map.get(1).add(3);
    const using = /(?:a)\\(?i:/.test("ai:");
    export default [state.list, copy.list, state.map.get(1).size, copy.bytes[0], typeof URL, isNaN instanceof Function, using];`;
  expect(evaluated(text)).toEqual([[1], [1, 2], 1, 97, "undefined", true, true]);
});

it("has the globals and the regular expressions of ES2025", () => {
  const text = `export default [Iterator.from([1]).toArray(), /(?i:a)b/.test("Ab"), /(?<n>x)|(?<n>y)/.exec("y").groups.n];`;
  expect(evaluated(text)).toEqual([[1], true, "y"]);
});

it("structuredClone keeps a pid as it is", () => {
  const copy = evaluated("export default (value) => structuredClone(value);") as (value: Pid[]) => Pid[];
  const pid = new Pid(0, 1, 2);
  expect(copy([pid])[0]).toBe(pid);
});

describe("the built-in objects", () => {
  const source = readFileSync("src/api/user-code/built-ins.ts", "utf8");
  const script = transform(source, { transforms: ["typescript", "imports"] }).code;
  function inNewRealm(before: string, after: string): unknown {
    const realm = createContext();
    runInContext(`${before}; const exports = {}; (() => { ${script} })(); exports.freezeBuiltIns();`, realm);
    return runInContext(`"use strict"; ${after}`, realm);
  }

  it("lose what newer hosts add", () => {
    const added = [
      "Map.prototype.getOrInsert",
      "Iterator.concat",
      "Math.sumPrecise",
      "Iterator.prototype.ofTheFuture",
    ];
    const before = `${added.join(" = ")} = () => 1`;
    const after = `[${added}].every((member) => member === undefined)`;
    expect(inNewRealm(before, after)).toBe(true);
  });

  it.each([
    ["[...Map.groupBy([1, 2, 3], (n) => n % 2).get(1)]", "1,3"],
    ["Object.groupBy([1, 2, 3], (n) => n % 2)[0]", "2"],
    ["[...new Set([1, 2]).union(new Set([3])).difference(new Set([1]))]", "2,3"],
    ["Iterator.from([1, 2, 3]).drop(1).map((n) => 2 * n).toArray()", "4,6"],
    ['RegExp.escape("(")', "\\("],
    ["[Math.f16round(1.0001), Float16Array.of(0.5)[0]]", "1,0.5"],
  ])("keep what ES2025 has: %s", (expression, value) => {
    expect(String(inNewRealm("", expression))).toBe(value);
  });

  it("keep toHex for the libraries of a realm that replays a run, but not in one that checks", () => {
    const before = "Uint8Array.prototype.toHex = () => 1";
    const replaying = `${before}; const exports = {}; ${script}; exports.restrictBuiltIns(); new Uint8Array().toHex()`;
    expect([runInContext(replaying, createContext()), inNewRealm(before, "new Uint8Array().toHex")]).toEqual([
      1,
      undefined,
    ]);
  });

  it("cannot be changed, but their members can be overridden", () => {
    const changes = [
      "Array.prototype.last = 1",
      "Object.prototype.toString = 1",
      "[].values().__proto__.next = 1",
      "Iterator.from = 1",
      "Iterator.prototype.map = 1",
      "[].values().map(String).__proto__.next = 1",
      "Iterator.from({ next() {} }).__proto__.next = 1",
      "Set.prototype.union.shared = 1",
      "Float16Array.prototype.last = 1",
    ];
    for (const change of changes)
      expect(() => inNewRealm("", change)).toThrow(/not extensible|read only|Cannot/);
    const own = `class Stale extends Error { constructor() { super(); this.name = "Stale"; } }
      const counts = {}; counts.constructor = 2; new Stale().name + counts.constructor`;
    expect(inNewRealm("", own)).toBe("Stale2");
  });

  it.each(["() => {}", "function* () {}", "async () => {}", "async function* () {}"])(
    "do not compile code through the constructor of %s",
    (sample) => {
      expect(() => inNewRealm("", `(${sample}).constructor("return globalThis")`)).toThrow("cannot compile");
    },
  );

  it("ignore the host's locale", () => {
    const danish = `const compare = String.prototype.localeCompare;
      String.prototype.localeCompare = function (other, locale = "da") { return compare.call(this, other, locale); }`;
    expect(inNewRealm(danish, '"aa".localeCompare("b")')).toBe(-1);
  });
});

describe("several files", () => {
  const loaded = (files: Record<string, string>): unknown =>
    evaluateLabCode({
      fileName: "main.ts",
      text: joinSourceFiles(Object.entries(files).map(([file, text]) => ({ file, text }))),
    });

  it("import each other, also in a circle", () => {
    const files = {
      "src/main.ts": 'import { sum } from "../lib";\nexport const base = 1;\nexport default sum();',
      "lib/index.ts": 'export * from "./sum.js";\n// ==> not a file <==',
      "lib/sum-1.ts": 'import { base } from "../src/main.ts";\nexport const sum = () => base + 2;',
    };
    expect(loaded(files)).toBe(3);
  });

  it.each([
    ["\nexport const f = () => null.x;", "log.ts:2: TypeError"],
    ["\n\nexport const f = (;", "log.ts:3: syntax error"],
    ["export const f = () => { for (;;); };", "log.ts:1: endless loop"],
    ['import { g } from "./absent"; export const f = g;', 'log.ts:1: cannot import "./absent"'],
  ])("name the file and line of %j", (text, message) => {
    expect(() => loaded({ "main.ts": '\n\nimport { f } from "./log";\nf();', "log.ts": text })).toThrow(
      message,
    );
  });

  it("keep no state in a helper", () => {
    const helper = { "log.ts": "export const seen = [];" };
    const seen = loaded({
      "main.ts": 'import { seen } from "./log";\nexport default () => seen;',
      ...helper,
    });
    expect(Object.isFrozen((seen as () => unknown)())).toBe(true);
  });
});
