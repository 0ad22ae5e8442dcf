/** Fetches Pyodide from this app's own folder, for the sandboxes that run a Python file. */

import { folder, names } from "virtual:python-files";
import type { Resources } from "../../engine/world/scenario.ts";
import { keepParts } from "../keep-offline.ts";
import { loadBytes } from "../load-code.ts";

let loading: Promise<Resources> | undefined;

/** By file name. After a failure, the next call tries again. */
export function loadPythonFiles(): Promise<Resources> {
  loading ??= Promise.all(names.map(fetchFile)).then(
    (entries) => {
      keepParts("python");
      return Object.fromEntries(entries);
    },
    (error: unknown) => {
      loading = undefined;
      throw error;
    },
  );
  return loading;
}

async function fetchFile(name: string): Promise<readonly [string, Uint8Array]> {
  return [name, await loadBytes(folder + name)];
}
