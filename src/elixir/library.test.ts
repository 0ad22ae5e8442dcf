/** The library compiles its functions on first use, so a mistake in one would otherwise wait for a user to find it. */

import { expect, it } from "vitest";
import { loadElixir } from "./index.ts";
import { findExported } from "./runtime/modules.ts";
import { moduleText } from "./terms/kinds.ts";

/** Helper modules that Elixir does not have. */
const INTERNAL = [
  "Access.Path",
  "Application.Master",
  "Application.Root",
  "Registry.Locks",
  "Task.Stream",
].map((name) => `Elixir.${name}`);

it("compiles every function of the library, and has every function that one of them calls", async () => {
  const { library } = await loadElixir();
  for (const name of library.names)
    for (const definition of library.find(name).functions.values()) definition.compiled();
  const references = library.units.flatMap((unit) => unit.references);
  const unsupported = library.units.flatMap((unit) => unit.unsupported);
  const isMissing = ({ module, key }) =>
    !findExported(module, key.replace(/\/\d+$/, ""), Number(key.split("/").at(-1)));
  expect(references.length).toBeGreaterThan(0);
  expect(
    [...unsupported, ...references.filter(isMissing)].map(
      ({ file, line, message }) => `${file}:${line}: ${message}`,
    ),
  ).toEqual([]);
});

it("lists what it has in the manual", async () => {
  const { library } = await loadElixir();
  const isProtocol = (name) => library.find(name)?.functions.has("__protocol__/1");
  const isListed = (name) =>
    !/^elixir(_|$)/.test(name) && !library.find(name).functions.has("__impl__/1") && !INTERNAL.includes(name);
  const rows = [...library.names]
    .filter(isListed)
    .sort()
    .flatMap((name) => {
      const arities = new Map();
      for (const { name: one, arity, kind } of library.find(name).functions.values())
        if (!kind.endsWith("p") && !one.startsWith("__") && !(isProtocol(name) && one.startsWith("impl_for")))
          arities.set(one, [...(arities.get(one) ?? []), arity].sort());
      const functions = [...arities.keys()]
        .sort()
        .map((one) => `\`${one.replaceAll("|", "\\|")}/${arities.get(one).join(",")}\``);
      return functions.length === 0 ? [] : `| \`${moduleText(name)}\` | ${functions.join(" ")} |`;
    });
  const page = [
    "# Elixir: supported functions\n",
    "The functions and macros of [the simulator's Elixir](elixir.md), with their arities. `npx vitest run elixir/library --update` generates this page.\n",
    "| module | functions |\n|---|---|",
    ...rows,
  ];
  await expect(`${page.join("\n")}\n`).toMatchFileSnapshot("../../docs/elixir-functions.md");
});
