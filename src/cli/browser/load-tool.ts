/** Loads development tools on demand from the project checkout, because the bundled CLI must not contain them. */

import { join } from "node:path";
import { pathToFileURL } from "node:url";

/** A package by its name, or a file of the project by its path from the top folder. */
export async function loadTool<T>(name: string): Promise<T> {
  const address = name.includes("/") ? pathToFileURL(join(process.cwd(), name)).href : name;
  return (await import(/* @vite-ignore */ address)) as T;
}
