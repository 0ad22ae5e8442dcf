/** Reads the data files of scenarios in Node, whatever the working directory. */

import { readFileSync } from "node:fs";
import type { Resources, Scenario } from "../engine/world/scenario.ts";

/** Paths below src/. */
const FILES: Readonly<Record<string, string>> = { digits: "platform/mabeam/learning/data/digits.bin" };

/** A bundle has copies of the files beside it (tools/node-bundle.mjs). */
const FOLDER = import.meta.url.endsWith(".ts") ? "../" : "./files/";

export function readResources(scenario: Scenario): Resources {
  return Object.fromEntries(scenario.resources.map((name) => [name, readResource(name)]));
}

export function readResource(name: string): Uint8Array {
  const file = FILES[name];
  if (file === undefined) throw new Error(`no file is known for the data "${name}"`);
  return new Uint8Array(readFileSync(new URL(FOLDER + file, import.meta.url)));
}
