/** A file or folder, on the disk or in a zip archive. Nothing is read before it is asked for. */

import { lstatSync, readdirSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, relative, sep } from "node:path";
import { claimInput } from "#api/node/file-claims.ts";
import { isFolder } from "#api/node/files.ts";
import { decodeFile } from "#beam/base/index.ts";
import { createPrivateFileTest } from "../private-paths.ts";

export interface FileEntry {
  readonly kind: "file";
  readonly name: string;
  readonly size: number;
  read(): Promise<Uint8Array>;
  /** Whether the file, or the archive that holds it, is hidden or git-ignored on this machine. */
  isPrivate(): boolean;
}

export interface FolderEntry {
  readonly kind: "folder";
  readonly name: string;
  list(): readonly Entry[];
}

/** A link is not followed: it could name another student's solution, or a private file that a journal would then hold. */
export type Entry = FileEntry | FolderEntry | { readonly kind: "link" | "special"; readonly name: string };

/** What the user has named, which may be a link. Throws if it does not exist. */
export function entryAt(path: string): Entry {
  const folder = isFolder(path) ? path : dirname(path);
  const isPrivateInFolder = createPrivateFileTest(folder);
  const isPrivate = (file: Buffer): boolean => isPrivateInFolder(relative(folder, file.toString()));
  return onDisk(Buffer.from(path), basename(path).normalize(), statSync, isPrivate);
}

/** `path` is bytes, because names from an unpacked archive are often not UTF-8. */
function onDisk(
  path: Buffer,
  name: string,
  statusOf: typeof lstatSync,
  isPrivate: (path: Buffer) => boolean,
): Entry {
  const status = statusOf(path);
  const read = async (): Promise<Buffer> => {
    claimInput(path);
    return readFileSync(path);
  };
  if (status.isFile())
    return { kind: "file", name, size: status.size, read, isPrivate: () => isPrivate(path) };
  if (!status.isDirectory()) return { kind: status.isSymbolicLink() ? "link" : "special", name };
  const inner = (bytes: Buffer): Entry =>
    onDisk(Buffer.concat([path, Buffer.from(sep), bytes]), decodeName(bytes), lstatSync, isPrivate);
  return { kind: "folder", name, list: () => byName(readdirSync(path, "buffer").map(inner)) };
}

/** A name that is not UTF-8 shows its other bytes as in a URL, so that it stays distinct and nothing is guessed. */
function decodeName(bytes: Buffer): string {
  const name = decodeFile(bytes);
  if (name.ok) return name.value.normalize();
  return Array.from(bytes, (byte) =>
    byte < 0x80 ? String.fromCharCode(byte) : `%${byte.toString(16).toUpperCase()}`,
  ).join("");
}

const ORDER = new Intl.Collator("en", { numeric: true });

export function byName(entries: readonly Entry[]): readonly Entry[] {
  return entries.toSorted((a, b) => ORDER.compare(a.name, b.name));
}

export const isZip = ({ kind, name }: Entry): boolean => kind === "file" && /\.zip$/i.test(name);

/** What operating systems and archivers leave behind. */
export const isSystemFile = ({ name }: Entry): boolean =>
  /^(\._.*|\.DS_Store|\.Trash.*|__MACOSX|Thumbs\.db|desktop\.ini)$/i.test(name);
