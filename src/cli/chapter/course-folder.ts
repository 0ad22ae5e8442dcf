/** The files of an author's folder, as `mabeam chapter` reads them. */

import { existsSync, realpathSync } from "node:fs";
import { join } from "node:path";
import { isFolder, readBytes, userPath } from "#api/node/files.ts";
import { err, type Result } from "#beam/base/index.ts";
import { isWithin } from "../private-paths.ts";

/** A chapter may be someone else's, and control characters would act on the terminal. */
export function print(text: string): void {
  process.stdout.write(`${text.replace(/(?![\n\t])\p{Cc}/gu, "\uFFFD")}\n`);
}

/** `readBytes` without its advice on an option that this command lacks. */
export function readLimited(file: string, bytesMax: number): Result<Uint8Array> {
  const bytes = readBytes(file, bytesMax);
  return bytes.ok ? bytes : err(bytes.error.replace(/ \(--no-limits.*/, ""));
}

/** Undefined if there is no such file. A chapter must not reach its user's other files, even through a symbolic link. */
export function readInFolder(folder: string, path: string, bytesMax: number): Result<Uint8Array> | undefined {
  const file = userPath(join(folder, path));
  if (!existsSync(file) || isFolder(file)) return undefined;
  if (!isWithin(realpathSync(file), realpathSync(userPath(folder))))
    return err("it is a symbolic link that leads out of the course's folder; copy the file instead");
  return readLimited(join(folder, path), bytesMax);
}
