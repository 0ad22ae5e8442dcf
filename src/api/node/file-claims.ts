/**
 * Keeps a command from overwriting a file that it reads, or from writing two results to one file. Readers call `claimInput`,
 * and `outputPath` calls `claimOutput`. Whichever of the two comes second ends the command, so their order does not matter.
 *
 * Invariant: a command reads its inputs and checks its outputs before it starts the work.
 */

import { type BigIntStats, existsSync, fstatSync, statSync } from "node:fs";

interface Claims {
  /** The name of each input, by its identity. */
  readonly inputs: Map<string, string>;
  /** The option and the value of each output, by its identity. */
  readonly outputs: Map<string, string>;
}

/** `main` prints its message, and exits with 2. */
export class FileClash extends Error {}

let claims: Claims | undefined;

/** Runs one command. Standard input counts as read, because a shell may have opened it on a file. */
export async function withFileClaims<T>(command: () => Promise<T>): Promise<T> {
  const piped = identityOf(() => fstatSync(0, { bigint: true }));
  claims = { inputs: new Map(piped === undefined ? [] : [[piped, "standard input"]]), outputs: new Map() };
  try {
    return await command();
  } finally {
    claims = undefined;
  }
}

/** Throws `FileClash` if an option is going to write this file. */
export function claimInput(path: string | Buffer, name = String(path)): void {
  const identity = claims && identityOf(() => statSync(path, { bigint: true }));
  if (claims === undefined || identity === undefined) return;
  claims.inputs.set(identity, name);
  const output = claims.outputs.get(identity);
  if (output !== undefined) throw overwriting(output, name);
}

/**
 * Throws `FileClash` if the command reads this file, or writes it for another option. A file that does not exist yet is known
 * only by its path, which should then have no symbolic links.
 */
export function claimOutput(path: string, output: string): void {
  const identity = existsSync(path) ? identityOf(() => statSync(path, { bigint: true })) : path;
  if (claims === undefined || identity === undefined) return;
  const [input, other] = [claims.inputs.get(identity), claims.outputs.get(identity)];
  if (input !== undefined) throw overwriting(output, input);
  if (other !== undefined && other !== output)
    throw new FileClash(`${other} and ${output} name the same file`);
  claims.outputs.set(identity, output);
}

function overwriting(output: string, input: string): FileClash {
  return new FileClash(`${output} would overwrite ${input}, which this command reads; choose another name`);
}

/** The same under every spelling, symbolic link and hard link. Undefined for a device or a pipe, which holds nothing to lose. */
function identityOf(readStatus: () => BigIntStats): string | undefined {
  try {
    const status = readStatus();
    return status.isFile() ? `${status.dev}:${status.ino}` : undefined;
  } catch {
    // Whoever reads the file reports why it is missing.
    return undefined;
  }
}
