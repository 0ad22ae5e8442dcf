/**
 * Where the data files of scenarios are. The bundler turns each address into that of a built asset next to the worker,
 * so the page works from any folder of a static host.
 */

import { isReference, referencesIn } from "#beam/world/attachments.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { requestAttachment } from "./attachments/request.ts";
import { storedBytes } from "./attachments/store.ts";
import { loadBytes } from "./load-code.ts";

const ADDRESSES: Readonly<Record<string, URL>> = {
  digits: new URL("../ml/learning/data/digits.bin", import.meta.url),
  "penguins.csv": new URL("../ml/learning/data/penguins.csv", import.meta.url),
};

const loaded = new Map<string, Promise<Uint8Array>>();

/**
 * Loads a data file. It always returns the same array, so that parsing can be cached. Rejects with a reason when the file is
 * unknown or cannot be fetched.
 */
export function loadResource(name: string): Promise<Uint8Array> {
  const known = loaded.get(name);
  if (known !== undefined) return known;
  const loading = fetchResource(name);
  loaded.set(name, loading);
  loading.catch(() => loaded.delete(name));
  return loading;
}

async function fetchResource(name: string): Promise<Uint8Array> {
  if (isReference(name)) return storedBytes(name) ?? requestAttachment(name);
  const address = Object.hasOwn(ADDRESSES, name) ? ADDRESSES[name] : undefined;
  if (address === undefined) throw new Error(`there is no data file "${name}"`);
  return loadBytes(address);
}

/** For callers that do not know which data files a scenario needs. */
export async function loadEveryResource(
  parameters: Parameters,
): Promise<Readonly<Record<string, Uint8Array>>> {
  const names = [...Object.keys(ADDRESSES), ...referencesIn(parameters)];
  return Object.fromEntries(
    await Promise.all(names.map(async (name) => [name, await loadResource(name)] as const)),
  );
}
