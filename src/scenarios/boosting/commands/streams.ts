/** The files of `train` and `predict` as streams: input that may be compressed, and output that appears only when it is whole. */

import {
  createReadStream,
  createWriteStream,
  existsSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import { claimInput } from "#api/node/file-claims.ts";
import { userPath } from "#api/node/files.ts";
import { hasResource, readResource } from "#api/node/resources.ts";
import { messageOf } from "#api/node/subcommand.ts";
import { reportNotes } from "#api/node/table-text.ts";
import { ATTACHMENT_BYTES_MAX, err, ok, type Result } from "#beam/base/index.ts";
import {
  fileTextOf,
  isWorkbook,
  type SheetRequest,
  SIGNATURE_BYTES,
} from "#worker/attachments/table-file.ts";

const STANDARD_INPUT = "-";
const STOP_SIGNALS = ["SIGINT", "SIGTERM"] as const;

/** What is wrong with an input file, as opposed to a failure to write. */
export class InputError extends Error {}

export function inputName(file: string): string {
  return file === STANDARD_INPUT ? "standard input" : file;
}

/** The content of a file, a shipped sample or standard input, decompressed if it is gzip. Throws `InputError`. */
async function* readChunks(file: string): AsyncGenerator<Uint8Array> {
  try {
    yield* decompressed(sourceOf(file));
  } catch (error) {
    const isGzip = String((error as NodeJS.ErrnoException).code).startsWith("Z_");
    throw new InputError(
      `${isGzip ? "the gzip data is damaged" : "cannot read the file"}: ${messageOf(error)}`,
    );
  }
}

function sourceOf(file: string): AsyncIterable<Uint8Array> {
  if (file === STANDARD_INPUT) return process.stdin;
  const path = userPath(file);
  return !existsSync(path) && hasResource(file)
    ? Readable.from([readResource(file)])
    : createReadStream(path);
}

/** The first `count` bytes or more, and all the content, those included. */
async function peek(
  source: AsyncIterable<Uint8Array>,
  count: number,
): Promise<{ readonly head: Uint8Array; readonly all: () => AsyncGenerator<Uint8Array> }> {
  const chunks = source[Symbol.asyncIterator]();
  let head = Buffer.alloc(0);
  while (head.length < count) {
    const next = await chunks.next();
    if (next.done) break;
    head = Buffer.concat([head, next.value]);
  }
  async function* all(): AsyncGenerator<Uint8Array> {
    try {
      yield head;
      yield* { [Symbol.asyncIterator]: () => chunks };
    } finally {
      await chunks.return?.();
    }
  }
  return { head, all };
}

async function* decompressed(source: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const { head, all } = await peek(source, 2);
  if (head[0] !== 0x1f || head[1] !== 0x8b) return yield* all();
  const gunzip = createGunzip({ chunkSize: 65_536 });
  // A failure on either side destroys `gunzip`, and so reaches its reader.
  pipeline(all(), gunzip).catch(() => undefined);
  yield* gunzip;
}

/** Stops reading as soon as the content passes the limit. */
async function gathered(source: AsyncIterable<Uint8Array>, bytesMax: number): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let total = 0;
  for await (const chunk of source) {
    total += chunk.length;
    if (total > bytesMax) throw new InputError(`the file is larger than the limit of ${bytesMax / 1e6} MB`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

export async function readWhole(file: string, bytesMax: number): Promise<Result<Uint8Array>> {
  try {
    return ok(await gathered(readChunks(file), bytesMax));
  } catch (error) {
    return err(`${inputName(file)}: ${messageOf(error)}`);
  }
}

/** A table as CSV. Text is streamed, and a workbook is read whole. Throws `InputError`. */
export async function openTable(
  file: string,
  request: SheetRequest,
): Promise<{
  readonly chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
  readonly isWorkbook: boolean;
  /** Those on the workbook, which have been written to standard error. */
  readonly notes: readonly string[];
}> {
  const { head, all } = await peek(readChunks(file), SIGNATURE_BYTES);
  if (!isWorkbook(head) && request.sheet === undefined)
    return { chunks: all(), isWorkbook: false, notes: [] };
  const text = await fileTextOf(await gathered(all(), ATTACHMENT_BYTES_MAX), request);
  if (!text.ok) throw new InputError(text.error);
  return {
    chunks: [Buffer.from(text.value.text)],
    isWorkbook: true,
    notes: reportNotes(text.value, request.sheet),
  };
}

/** Claims the inputs at once, because they are opened only when their first chunk is needed. */
export function claimFiles(files: readonly string[]): void {
  for (const file of files) if (file !== STANDARD_INPUT) claimInput(userPath(file), file);
}

/** Writes beside the file and renames, so that a failure leaves an earlier file as it was. Devices and pipes are written directly. */
export async function writeAtomically(
  path: string,
  chunks: Iterable<string | Uint8Array> | AsyncIterable<string>,
): Promise<void> {
  const earlier = statSync(path, { throwIfNoEntry: false });
  if (earlier?.isFile() === false) return pipeline(Readable.from(chunks), createWriteStream(path));
  const target = earlier === undefined ? path : realpathSync(path);
  const draft = join(dirname(target), `.mabeam-${process.pid}.tmp`);
  // A signal skips `finally`. Sent again without the listener, it ends the process as usual.
  const interrupt = (signal: NodeJS.Signals): void => {
    rmSync(draft, { force: true });
    process.kill(process.pid, signal);
  };
  for (const signal of STOP_SIGNALS) process.once(signal, interrupt);
  try {
    await pipeline(Readable.from(chunks), createWriteStream(draft, { mode: earlier?.mode ?? 0o666 }));
    renameSync(draft, target);
  } finally {
    for (const signal of STOP_SIGNALS) process.off(signal, interrupt);
    rmSync(draft, { force: true });
  }
}

/** Takes the next chunk only when the reader has taken this one. A closed pipe throws EPIPE, on which `main` ends quietly. */
export async function writeToStandardOutput(chunks: AsyncIterable<string>): Promise<void> {
  for await (const text of chunks)
    await new Promise<void>((resolve, reject) =>
      process.stdout.write(text, (error) => (error ? reject(error) : resolve())),
    );
}
