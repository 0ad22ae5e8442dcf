/** Reads an Elixir project from files and folders that were dropped or chosen. It opens no folder that a project skips. */

import { decodeFile, err, ok, type Result } from "#beam/base/index.ts";
import type { ProjectFile } from "#elixir/project/bundle.ts";
import {
  inPathOrder,
  isErlangFile,
  isProjectFile,
  isSkippedFolder,
  noElixirText,
  PROJECT_LIMITS,
  whyTooLarge,
} from "#elixir/project/files.ts";

export type Item =
  | { readonly name: string; readonly file: () => Promise<File> }
  | { readonly name: string; readonly list: () => Promise<readonly Item[]> };

export interface Project {
  /** That of the only file or folder that was given, or else `project`. */
  readonly name: string;
  /** With their paths in that folder. Erlang files have no text. */
  readonly files: readonly ProjectFile[];
}

/** A home folder that was dropped by mistake is refused before it has been searched. */
const ENTRIES_MAX = 20_000;

export function itemOfEntry(entry: FileSystemEntry | File): Item {
  const { name } = entry;
  if (entry instanceof File) return { name, file: async () => entry };
  if (entry.isFile)
    return { name, file: () => new Promise((done, fail) => (entry as FileSystemFileEntry).file(done, fail)) };
  const list = async (): Promise<readonly Item[]> => {
    const reader = (entry as FileSystemDirectoryEntry).createReader();
    const items: Item[] = [];
    // A reader gives its entries in batches, and then an empty one.
    while (items.length <= ENTRIES_MAX) {
      const batch = await new Promise<FileSystemEntry[]>((done, fail) => reader.readEntries(done, fail));
      if (batch.length === 0) break;
      items.push(...batch.map(itemOfEntry));
    }
    return items;
  };
  return { name, list };
}

/** A file input gives a folder as a flat list of files with paths. */
export function itemsOfFiles(files: readonly File[], depth = 0): Item[] {
  const items: Item[] = [];
  const folders = new Map<string, File[]>();
  for (const file of files) {
    const [name = "", ...below] = (file.webkitRelativePath || file.name).split("/").slice(depth);
    if (below.length === 0) items.push(itemOfEntry(file));
    else if (folders.get(name)?.push(file) === undefined) folders.set(name, [file]);
  }
  for (const [name, inside] of folders)
    items.push({ name, list: async () => itemsOfFiles(inside, depth + 1) });
  return items;
}

/** By path. Throws as soon as a limit is exceeded, before any file is read. */
async function search(top: readonly Item[], bytesMax: number): Promise<Map<string, File | undefined>> {
  const found = new Map<string, File | undefined>();
  let [bytes, entries] = [0, 0];
  const visit = async (items: readonly Item[], folder: string): Promise<void> => {
    const names = items.map(({ name }) => name);
    entries += names.length;
    if (entries > ENTRIES_MAX) throw new Error(`the folder has more than ${ENTRIES_MAX} files`);
    for (const item of items) {
      const path = folder + item.name;
      if ("list" in item) {
        if (!isSkippedFolder(item.name, names)) await visit(await item.list(), `${path}/`);
      } else if (isProjectFile(item.name)) {
        if (found.has(path)) throw new Error(`two files are named ${path}; give the folder that holds both`);
        const file = isErlangFile(path) ? undefined : await item.file();
        bytes += file?.size ?? 0;
        const problem = whyTooLarge(found.set(path, file).size, bytes, {
          ...PROJECT_LIMITS,
          bytes: bytesMax,
        });
        if (problem !== undefined) throw new Error(problem);
      }
    }
  };
  await visit(top, "");
  return found;
}

export async function readProject(
  items: readonly Item[],
  bytesMax = PROJECT_LIMITS.bytes,
  erlangAdvice?: string,
): Promise<Result<Project>> {
  const only = items.length === 1 ? items[0] : undefined;
  try {
    const found = await search(only !== undefined && "list" in only ? await only.list() : items, bytesMax);
    if ([...found.keys()].every(isErlangFile)) return err(noElixirText(found.size > 0, erlangAdvice));
    const files: ProjectFile[] = [];
    for (const [path, file] of found) {
      const text = decodeFile(new Uint8Array((await file?.arrayBuffer()) ?? []));
      if (!text.ok) return err(`${path}: ${text.error}`);
      files.push({ file: path, text: text.value });
    }
    return ok({ name: only?.name ?? "project", files: inPathOrder(files) });
  } catch (error) {
    return err(error instanceof Error ? error.message : String(error));
  }
}
