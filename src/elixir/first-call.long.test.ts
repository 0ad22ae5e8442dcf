/** Each function of the library and of the platform's API compiles when it is the first of its module to be called. */

import { readdirSync, readFileSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { createLibrary } from "./compiler/library.ts";
import { consoleNatives } from "./console/natives.ts";
import { loadElixir } from "./index.ts";
import { NATIVE_MODULES } from "./natives/all.ts";
import { AGENT_MODULE } from "./platform/agent-calls.ts";
import { activate, EMPTY_PROGRAM, installLibrary } from "./runtime/modules.ts";

const FILES = ["library", "platform"].flatMap((folder) =>
  readdirSync(`src/elixir/${folder}`, { recursive: true })
    .filter((name) => name.endsWith(".ex"))
    .map((name) => `${folder}/${name.replaceAll("\\", "/")}`),
);

// A first call finds the module's other functions unread, and reads those that it needs while it is being compiled.
it.each(FILES)("compiles each function of %s as the first of its module", async (file) => {
  const { parse, library } = await loadElixir();
  // Another test's program may have a module of the same name.
  activate(EMPTY_PROGRAM);
  onTestFinished(() => installLibrary(library));
  const sources = [{ file, text: readFileSync(`src/elixir/${file}`, "utf8") }];
  const natives = [...NATIVE_MODULES, consoleNatives(parse), AGENT_MODULE];
  const readAgain = (name) => {
    const { find, units } = createLibrary(sources, natives, parse);
    installLibrary({ ...library, find: (one) => (one === name ? find(one) : library.find(one)) });
    return { functions: find(name).functions, units };
  };
  const failuresOf = (name, key) => {
    const { functions, units } = readAgain(name);
    try {
      functions.get(key).compiled();
      return units.flatMap((unit) => unit.unsupported).map(({ message }) => `${name} ${key}: ${message}`);
    } catch (thrown) {
      return [`${name} ${key}: ${thrown}`];
    }
  };
  const written = [...createLibrary(sources, [], parse).names].flatMap((name) =>
    [...readAgain(name).functions.values()].flatMap((one) =>
      one.clauses ? [[name, `${one.name}/${one.arity}`]] : [],
    ),
  );
  expect(written.length).toBeGreaterThan(0);
  expect(written.flatMap(([name, key]) => failuresOf(name, key))).toEqual([]);
});
