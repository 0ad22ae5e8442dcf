// Finds the platform modules that a feature's code runs on, by following its imports.

import { readdirSync, readFileSync } from "node:fs";
import { scenarioFolders } from "../generate/scenario-folders.mjs";
import { resolveImport, root } from "../project.mjs";

/** Imports and re-exports, static or dynamic. Those of types alone bring no behaviour. */
const IMPORT = /(?:^(?:import|export) (?!type )[^;]*?from |\bimport\()"([.#][^"]*\.tsx?)"/gm;
const MODULE = /^src\/(foundation\/security\/[^/]+|mabeam\/tuning\/[^/]+|(ml|foundation|mabeam)\/[^/]+)\//;

/**
 * Folders such as `src/mabeam/pbft/`, also those reached through another feature or module. The shell and the catalog
 * know every feature, so imports of them are not followed.
 *
 * @param {string} feature
 * @returns {readonly string[]}
 */
export function platformModulesOf(feature) {
  const folder = `src/${scenarioFolders().get(feature)}`;
  const own = readdirSync(`${root}/${folder}`, { recursive: true, encoding: "utf8" })
    .filter((name) => /(?<!\.test)\.tsx?$/.test(name))
    .map((name) => `${folder}/${name.replaceAll("\\", "/")}`);
  const reached = new Set(own);
  for (const file of reached)
    for (const [, specifier = ""] of readFileSync(`${root}/${file}`, "utf8").matchAll(IMPORT)) {
      const imported = resolveImport(file, specifier) ?? "";
      if (/^src\/(ml|foundation|mabeam|scenarios)\//.test(imported)) reached.add(imported);
    }
  return [...new Set([...reached].flatMap((file) => MODULE.exec(file)?.[0] ?? []))].sort();
}
