// Makes sure that the full suite has Elixir, which it compares the simulated supervisors and the compiler with.
import { spawnSync } from "node:child_process";
import { dirname } from "node:path";
import { condaFolder } from "./conda-forge.mjs";
import { installCommand, installPackages } from "./system-packages.mjs";

/** @type {(command: string, ...args: string[]) => boolean} */
const succeeds = (command, ...args) => spawnSync(command, args, { stdio: "ignore" }).status === 0;

/** Installs Debian's package when `elixir` is not on PATH. Rejects with the command to run when that is not possible. */
export async function ensureElixir() {
  if (succeeds("elixir", "--version") || (await installPackages(["elixir"]))) return;
  throw new Error(`Elixir is not on PATH. On Debian: ${installCommand(["elixir"])}`);
}

/** The version that the simulator's Elixir follows. */
const referenceVersion = "1.19";

/**
 * The folder of the reference version's programs. Unless that is the one on PATH, it is fetched from conda-forge into
 * node_modules/.cache. Throws when that fails.
 *
 * @returns {string}
 */
export function referenceElixirFolder() {
  const version = spawnSync("elixir", ["--short-version"], { encoding: "utf8" }).stdout ?? "";
  if (version.startsWith(`${referenceVersion}.`))
    return dirname(spawnSync("which", ["elixir"], { encoding: "utf8" }).stdout.trim());
  return condaFolder("elixir", referenceVersion);
}
