/** Data files of scenarios, read from the project folder. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Resources, Scenario } from "../engine/world/scenario.ts";

const FILES: Readonly<Record<string, string>> = { digits: "src/platform/mabeam/learning/data/digits.bin" };

export function readResources(scenario: Scenario): Resources {
  return Object.fromEntries(scenario.resources.map((name) => [name, readResource(name)]));
}

export function readResource(name: string): Uint8Array {
  const file = FILES[name];
  if (file === undefined) throw new Error(`no file is known for the data "${name}"`);
  return new Uint8Array(readFileSync(join(process.cwd(), file)));
}
