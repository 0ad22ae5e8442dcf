/** Workers for browsers, each built into one file. */

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildForBrowser } from "./build-for-browser.ts";

const built = new Map<string, Promise<string>>();

/** Builds a worker, given its path in the project. The file is shared by all browsers and deleted on exit. */
export function builtWorker(entry: string): Promise<string> {
  const known = built.get(entry);
  if (known !== undefined) return known;
  const fresh = buildWorker(entry);
  built.set(entry, fresh);
  return fresh;
}

async function buildWorker(entry: string): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), "mabeam-worker-"));
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
  await buildForBrowser({ entry, folder, isWhole: true });
  return join(folder, "page.worker.js");
}
