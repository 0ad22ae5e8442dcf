// Fetches programs for the tests from conda-forge into node_modules/.cache.
import { spawnSync } from "node:child_process";
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { root } from "../project.mjs";

const FETCH_MS_MAX = 900_000;

/**
 * The folder of a package's programs. Throws when it cannot be fetched.
 *
 * @param {string} name of the package
 * @param {string} version
 * @param {string} [program] its main program, if that has another name
 * @returns {string}
 */
export function condaFolder(name, version, program = name) {
  const prefix = join(root, "node_modules", ".cache", `${name}-${version}`);
  const create = ["create", "-y", "-q", "-p", prefix, "-c", "conda-forge", `${name}=${version}`];
  const folder = join(prefix, "bin");
  if (existsSync(join(folder, program))) return folder;
  // micromamba refuses a folder that an interrupted fetch has left.
  rmSync(prefix, { recursive: true, force: true });
  if (spawnSync("micromamba", create, { stdio: "ignore", timeout: FETCH_MS_MAX }).status === 0) return folder;
  throw new Error(
    `${name} ${version} was not found and could not be fetched. Put it, or micromamba, on PATH.`,
  );
}
