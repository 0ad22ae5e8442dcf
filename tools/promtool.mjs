// Finds promtool for the long suite, or unpacks Debian's into node_modules/.cache.
//
// Unpacked, not installed: the Debian package would also start a Prometheus server.
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync } from "node:fs";
import { delimiter, join } from "node:path";
import { root } from "./project.mjs";

const folder = join(root, "node_modules", ".cache", "promtool");
const programs = join(folder, "usr", "bin");

/** @type {(command: string, ...args: string[]) => boolean} */
const succeeds = (command, ...args) =>
  spawnSync(command, args, { cwd: folder, stdio: "ignore" }).status === 0;

/**
 * A value for PATH on which promtool is found. Throws when there is none to be had.
 *
 * @returns {string}
 */
export function pathWithPromtool() {
  const path = process.env["PATH"] ?? "";
  mkdirSync(folder, { recursive: true });
  if (succeeds("promtool", "--version")) return path;
  if (!existsSync(join(programs, "promtool"))) unpack();
  if (existsSync(join(programs, "promtool"))) return `${programs}${delimiter}${path}`;
  throw new Error(
    "promtool was not found and could not be fetched with apt-get. Install Prometheus and put promtool on PATH.",
  );
}

function unpack() {
  if (!succeeds("apt-get", "update")) succeeds("sudo", "-n", "apt-get", "update");
  // A package of its own in newer releases.
  if (!succeeds("apt-get", "download", "promtool")) succeeds("apt-get", "download", "prometheus");
  for (const file of readdirSync(folder).filter((name) => name.endsWith(".deb")))
    succeeds("dpkg-deb", "--extract", file, ".");
}
