/** Reads a zip archive as if its folder had been dropped. A file is unpacked only when the project needs it. */

import { err, ok, type Result } from "#beam/base/index.ts";
import { type ZipEntry, zipEntriesOf } from "#worker/attachments/read-zip.ts";
import type { Item } from "../../state/project-files.ts";

/**
 * Bytes of a project's zip archive on the page, and of the files that are unpacked from it.
 *
 * @limit Elixir
 */
const ARCHIVE_BYTES_MAX = 50_000_000;
const TOO_LARGE = `it holds more than ${ARCHIVE_BYTES_MAX / 1e6} MB`;

function itemsAt(
  depth: number,
  entries: readonly ZipEntry[],
  unpack: (entry: ZipEntry) => Promise<File>,
): readonly Item[] {
  return [...Map.groupBy(entries, ({ path }) => path.split("/")[depth] ?? "")].map(([name, inside]): Item => {
    const file = inside.find(({ path }) => path.split("/").length === depth + 1);
    return file
      ? { name, file: () => unpack(file) }
      : { name, list: async () => itemsAt(depth + 1, inside, unpack) };
  });
}

export async function folderOfZip(archive: File): Promise<Result<Item>> {
  if (archive.size > ARCHIVE_BYTES_MAX) return err(TOO_LARGE);
  let unpackedBytes = 0;
  const unpack = async ({ path, size, isEncrypted, isSupported, read }: ZipEntry): Promise<File> => {
    unpackedBytes += size;
    if (unpackedBytes > ARCHIVE_BYTES_MAX) throw new Error(TOO_LARGE);
    if (isEncrypted || !isSupported)
      throw new Error(`${path} cannot be unpacked here; drop the folder instead`);
    return new File([(await read()).slice()], path);
  };
  try {
    const entries: ZipEntry[] = [];
    for await (const entry of zipEntriesOf(new Uint8Array(await archive.arrayBuffer())))
      if (!entry.isLink && !/\/$|^__MACOSX\//.test(entry.path)) entries.push(entry);
    const top = itemsAt(0, entries, unpack);
    const [only] = top;
    const isOneFolder = top.length === 1 && only !== undefined && "list" in only;
    return ok(isOneFolder ? only : { name: archive.name.replace(/\.zip$/i, ""), list: async () => top });
  } catch (error) {
    return err(error instanceof Error ? error.message : String(error));
  }
}
