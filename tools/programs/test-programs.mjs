// Finds promtool and nats-server for the full suite, or unpacks Debian's into node_modules/.cache.
//
// Unpacked, not installed: the Debian packages would also start their servers.
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync } from "node:fs";
import { delimiter, join } from "node:path";
import { root } from "../project.mjs";
import { aptGet, installCommand } from "./system-packages.mjs";

/** Each with the Debian packages that may hold it. */
const programs = {
  promtool: ["promtool", "prometheus"],
  "nats-server": ["nats-server"],
};

const folder = join(root, "node_modules", ".cache", "test-programs");
const unpacked = ["bin", "sbin"].map((name) => join(folder, "usr", name));

/** @type {(command: string, ...args: string[]) => boolean} */
const succeeds = (command, ...args) =>
  spawnSync(command, args, { cwd: folder, stdio: "ignore" }).status === 0;

/** @type {(name: string) => boolean} */
const isThere = (name) =>
  unpacked.some((path) => existsSync(join(path, name))) || succeeds(name, "--version");

/**
 * A value for PATH on which the programs are found. Rejects when one cannot be fetched.
 *
 * @returns {Promise<string>}
 */
export async function pathWithTestPrograms() {
  mkdirSync(folder, { recursive: true });
  const missing = Object.entries(programs).filter(([name]) => !isThere(name));
  if (missing.length > 0) await aptGet(["update"]);
  for (const [name, packages] of missing) {
    packages.some((one) => succeeds("apt-get", "download", one));
    for (const file of readdirSync(folder).filter((one) => one.endsWith(".deb")))
      succeeds("dpkg-deb", "--extract", file, ".");
    if (!isThere(name))
      throw new Error(
        `${name} is not on PATH and could not be downloaded. On Debian: ${installCommand(packages.slice(-1))}`,
      );
  }
  return [process.env["PATH"] ?? "", ...unpacked].join(delimiter);
}
