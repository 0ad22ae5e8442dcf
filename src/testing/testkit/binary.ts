/** Runs `mabeam` as a process, for what `runCli` cannot do: threads, child processes, standard input and a fresh start. */

import { type ChildProcessWithoutNullStreams, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { resolve } from "node:path";
import { text } from "node:stream/consumers";
import { nodeCommand } from "../../../tools/project.mjs";

export interface CliResult {
  /** Null after a signal. */
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

interface Options {
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly input?: string;
}

/** The arguments, or a line of them without quoting. */
type Command = string | readonly string[];

let bundle: string | undefined;

/** Looked up once, because the launcher would hash all sources at every start. */
export function bundleFolder(): string {
  const script = 'console.log(await (await import("./tools/build/node-bundle.mjs")).cachedCliBundle())';
  bundle ??= execFileSync(process.execPath, ["--input-type=module", "-e", script], {
    encoding: "utf8",
  }).trim();
  return bundle;
}

export function spawnBinary(command: Command, { cwd, env }: Options = {}): ChildProcessWithoutNullStreams {
  const args = typeof command === "string" ? command.split(" ") : command;
  return spawn(...nodeCommand([resolve("tools/cli.mjs"), ...args]), {
    cwd,
    // No test needs the machine's extra certificates, which Node would read at every start.
    env: { ...process.env, NODE_EXTRA_CA_CERTS: undefined, MABEAM_BUNDLE: bundleFolder(), ...env },
  });
}

export async function runBinary(command: Command, options: Options = {}): Promise<CliResult> {
  const child = spawnBinary(command, options);
  child.stdin.end(options.input);
  const [stdout, stderr, [exitCode]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, "close"),
  ]);
  return { exitCode, stdout, stderr };
}
