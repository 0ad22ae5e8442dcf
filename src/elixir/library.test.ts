// @module-tag slow
/** The library compiles its functions on first use, so a mistake in one would otherwise wait for a user to find it. */

import { expect, it } from "vitest";
import { loadElixir } from "./index.ts";
import { findExported } from "./runtime/modules.ts";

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
