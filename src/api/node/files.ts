/** The files and the standard input that a user hands to a subcommand. */

import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  fstatSync,
  openSync,
  readSync,
  realpathSync,
  statSync,
  unlinkSync,
} from "node:fs";
import { dirname, join, resolve, sep } from "node:path";
import { decodeFile, err, FileDecoder, ok, type Result, tooManyBytes } from "#beam/base/index.ts";
import { claimInput, claimOutput } from "./file-claims.ts";
import { messageOf } from "./subcommand.ts";

const CHUNK_BYTES = 65_536;

/** The launcher works in the project's folder and records the one that the command was typed in. */
export function userPath(file: string): string {
  return resolve(process.env["MABEAM_CALLER_DIR"] ?? ".", file);
}

/**
 * The paths of `--out`, `--csv`, `--save` and `--page` are checked before the work starts, so that no result is lost to a typing
 * error. One that cannot be written is exit code 2. So is a file that the command reads, under any name or link, and one that
 * another option writes. Of a project's data files, that protects those in `priv/` and those whose name or folder is in a string of
 * the source. Any other existing file is overwritten, except by `lab grade`; `--page` keeps the
 * text above its section. `export --out DIR/` creates the folder and uses the format's default file name, and the other options
 * need a file name.
 *
 * @reference cli Output files
 */
export function outputPath(option: string, file: string | undefined): Result<string | undefined> {
  if (file === undefined) return ok(undefined);
  if (file === "") return err(`--${option} needs a file name`);
  if (namesFolder(file)) return err(`--${option}: ${file} is a folder; name a file`);
  const path = userPath(file);
  if (!isFolder(dirname(path))) return err(`--${option}: there is no folder ${dirname(path)}`);
  const probed = probeFile(path);
  if (!probed.ok) return err(`--${option}: cannot write ${path}: ${probed.error}`);
  claimOutput(probed.value, `--${option} ${file}`);
  return ok(path);
}

/** As `outputPath`, for a folder. It need not exist yet, and the check does not create it. */
export function outputFolder(option: string, folder: string): Result<string> {
  if (folder === "") return err(`--${option} needs a folder name`);
  const path = userPath(folder);
  let [existing, firstNew] = [path, join(path, `.mabeam-${process.pid}`)];
  while (!existsSync(existing) && existing !== firstNew) [existing, firstNew] = [dirname(existing), existing];
  const probed = isFolder(existing) ? probeFile(firstNew) : err(`${existing} is not a folder`);
  return probed.ok ? ok(path) : err(`--${option}: cannot write to ${path}: ${probed.error}`);
}

/** For the files that an option is going to write into its folder. Throws `FileClash` if the command reads one of them. */
export function claimFilesIn(option: string, folder: string, names: readonly string[]): void {
  for (const name of names) claimOutput(join(folder, name), `--${option} ${folder}`);
}

/** Whether the user means a folder: one that exists, or any name with a trailing slash. */
export function namesFolder(file: string): boolean {
  return file.endsWith("/") || file.endsWith(sep) || isFolder(userPath(file));
}

export function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

/**
 * Checks that a file can be written. An existing file is not opened. A new one is created and removed, since permissions are only
 * one of many causes, and its path is returned without symbolic links.
 */
function probeFile(path: string): Result<string> {
  try {
    if (existsSync(path)) {
      accessSync(path, constants.W_OK);
      return ok(path);
    }
    closeSync(openSync(path, "a"));
    const real = realpathSync(path);
    unlinkSync(real);
    return ok(real);
  } catch (error) {
    return err(messageOf(error).replace(/, \w+ '.*$/s, ""));
  }
}

/** The message for a file that cannot be read. The manual names `examples/…`, which an installed project has only inside the package. */
export function whyUnreadable(file: string, error: unknown): string {
  const path = file.replace(/^\.\//, "");
  const packaged = `node_modules/mabeam-live/${path}`;
  const isPackaged =
    path.startsWith("examples/") && !existsSync(userPath(file)) && existsSync(userPath(packaged));
  return `cannot read the file: ${isPackaged ? `it is not in this folder; the package has it as ${packaged}` : messageOf(error)}`;
}

/** The bytes of a file. A pipe has no size in advance, so it is read only until it passes the limit. */
export function readBytes(file: string, bytesMax: number): Result<Uint8Array> {
  claimInput(userPath(file), file);
  let descriptor: number | undefined;
  try {
    descriptor = openSync(userPath(file), "r");
    if (fstatSync(descriptor).size > bytesMax) return err(tooManyBytes(bytesMax));
    const chunks: Uint8Array[] = [];
    const buffer = Buffer.alloc(CHUNK_BYTES);
    for (let total = 0; total <= bytesMax;) {
      const count = readSync(descriptor, buffer);
      if (count === 0) return ok(Buffer.concat(chunks));
      chunks.push(Buffer.from(buffer.subarray(0, count)));
      total += count;
    }
    return err(tooManyBytes(bytesMax));
  } catch (error) {
    return err(whyUnreadable(file, error));
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

/** The text of a UTF-8 file, with its line ends as they are. */
export function readText(file: string, bytesMax: number): Result<string> {
  const bytes = readBytes(file, bytesMax);
  return bytes.ok ? decodeFile(bytes.value) : bytes;
}

/** The lines of a UTF-8 stream, each as soon as it ends: a caller may wait for its answer. An error is the last item. */
export async function* readLines(stream: AsyncIterable<Uint8Array>): AsyncIterable<Result<string>> {
  const decoder = new FileDecoder();
  let pending = "";
  let isAfterCr = false;
  for await (const bytes of stream) {
    const text = decoder.decode(bytes, false);
    if (!text.ok) return yield text;
    if (text.value === "") continue;
    const parts = (isAfterCr ? text.value.replace(/^\n/, "") : text.value).split(/\r\n?|\n/);
    isAfterCr = text.value.endsWith("\r");
    parts[0] = pending + parts[0];
    pending = parts.pop() ?? "";
    yield* parts.map((line) => ok(line));
  }
  const end = decoder.decode(new Uint8Array(), true);
  if (!end.ok) yield end;
  else if (pending !== "") yield ok(pending);
}
