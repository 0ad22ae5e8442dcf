/** Projects that came in a link or journal without their git-ignored files, and the ways to complete them. */

import { decodeBytes } from "#beam/base/index.ts";
import { fileNameOf } from "#beam/world/attachments.ts";
import { filesOfBundle, type ProjectFile } from "#elixir/project/bundle.ts";
import { attach } from "#worker/attachments/attach.ts";
import {
  completeProject,
  describeLeftOutFiles,
  matchesReference,
} from "#worker/attachments/left-out-files.ts";
import { loadCode } from "#worker/load-code.ts";
import { type Item, readProject } from "./project-files.ts";

/** By the reference of the complete project. */
const partial = new Map<string, string>();

/** Does nothing for a text from which no file was left out. */
export function keepPartialProject(reference: string, text: string): void {
  if (describeLeftOutFiles(text) !== undefined) partial.set(reference, text);
}

/** In words. Undefined unless the tab has the rest of that project. */
export const describeLackingFiles = (reference: string): string | undefined =>
  describeLeftOutFiles(partial.get(reference) ?? "");

/** False unless `files` have the very contents that the run was made with. */
function completeFrom(reference: string, files: readonly ProjectFile[]): boolean {
  const text = completeProject(partial.get(reference) ?? "", files);
  const isSame = matchesReference(text, reference);
  if (isSame) attach(fileNameOf(reference), text);
  return isSame;
}

/** Tries the projects that this browser has run. */
export async function completeFromSavedWork(
  reference: string,
  { listWork, findFile }: typeof import("./saved/saved-work.ts"),
): Promise<void> {
  if (!partial.has(reference)) return;
  const { entries } = await listWork();
  for (const saved of new Set(entries.flatMap(({ item }) => (item.ok ? item.value.files : [])))) {
    const file = /\.exs?$/.test(fileNameOf(saved)) ? await findFile(saved) : undefined;
    if (file !== undefined && completeFrom(reference, filesOfBundle("", decodeBytes(file.bytes)))) return;
  }
}

export async function completeFromFolder(reference: string, items: readonly Item[]): Promise<boolean> {
  const project = await readProject(items);
  if (!project.ok) return false;
  const { withCheckout } = await loadCode(() => import("./dropped-checkout.ts"));
  const files = await withCheckout(items, project.value.files);
  return files.ok && completeFrom(reference, files.value);
}
