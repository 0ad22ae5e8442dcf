/**
 * The data files of runs in Node: shipped ones, whatever the working directory, and users' files. Those are kept as
 * environment data, which every thread that starts later inherits.
 */

import { readFileSync } from "node:fs";
import { getEnvironmentData, setEnvironmentData } from "node:worker_threads";
import { contentHashOf, isReference, resourceNamesOf } from "#beam/world/attachments.ts";
import { privateMarkOf } from "#beam/world/private-files.ts";
import type { Parameters, Resources, Scenario } from "#beam/world/scenario.ts";
import { attachmentOf } from "#worker/attachments/reference.ts";
import { installTableReader } from "#worker/table-reader.ts";

/** Paths below src/. */
const FILES: Readonly<Record<string, string>> = {
  digits: "ml/learning/data/digits.bin",
  "penguins.csv": "ml/learning/data/penguins.csv",
};

/** A bundle has copies of the files beside it (tools/build/node-bundle.mjs). */
const FOLDER = import.meta.url.endsWith(".ts") ? "../../" : "./files/";

export function readResources(scenario: Scenario, parameters: Parameters = {}): Resources {
  installTableReader();
  const marks = Object.entries(parameters)
    .filter(([, value]) => isReference(value) && getEnvironmentData(`mabeam:private:${contentHashOf(value)}`))
    .map(([name]) => [privateMarkOf(name), new Uint8Array()]);
  const files = resourceNamesOf(scenario, parameters).map((name) => [name, readResource(name)]);
  return Object.fromEntries([...files, ...marks]);
}

/** Journals leave out an attached file with a private text. */
export function markPrivateText(text: string, isPrivate: boolean): void {
  setEnvironmentData(`mabeam:private:${contentHashOf(attachmentOf("", text).reference)}`, isPrivate);
}

/** Returns the value for the file parameter. */
export function attachText(fileName: string, text: string): string {
  const { reference, bytes } = attachmentOf(fileName, text);
  setEnvironmentData(`mabeam:${contentHashOf(reference)}`, bytes);
  return reference;
}

export function hasResource(name: string): boolean {
  return Object.hasOwn(FILES, name) || attachedBytes(name) !== undefined;
}

function attachedBytes(name: string): Uint8Array | undefined {
  const bytes = isReference(name) ? getEnvironmentData(`mabeam:${contentHashOf(name)}`) : undefined;
  return bytes as Uint8Array | undefined;
}

export function readResource(name: string): Uint8Array {
  const attached = attachedBytes(name);
  if (attached !== undefined) return attached;
  const file = FILES[name];
  if (file === undefined) throw new Error(`no file is known for the data "${name}"`);
  return new Uint8Array(readFileSync(new URL(FOLDER + file, import.meta.url)));
}
