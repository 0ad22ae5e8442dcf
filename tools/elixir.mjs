// Makes sure that the long suite has Elixir, which it compares the simulated supervisors with.
import { spawnSync } from "node:child_process";

/** @type {(command: string, ...args: string[]) => boolean} */
const succeeds = (command, ...args) => spawnSync(command, args, { stdio: "ignore" }).status === 0;

/** @type {(...args: string[]) => boolean} */
const aptGet = (...args) => succeeds("apt-get", ...args) || succeeds("sudo", "-n", "apt-get", ...args);

/** Installs Debian's package when `elixir` is not on PATH. Throws when that fails. */
export function ensureElixir() {
  if (succeeds("elixir", "--version")) return;
  aptGet("update");
  if (aptGet("install", "-y", "--no-install-recommends", "elixir")) return;
  throw new Error(
    "Elixir was not found and could not be installed with apt-get. Install it and put elixir on PATH.",
  );
}
