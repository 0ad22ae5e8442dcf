// Fetches programs for the tests from conda-forge into node_modules/.cache.
import { spawnSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { existsSync, lstatSync, renameSync, rmSync, symlinkSync } from "node:fs";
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
  const link = join(root, "node_modules", ".cache", `${name}-${version}`);
  const install = (/** @type {string} */ prefix) => {
    const create = ["create", "-y", "-q", "-p", prefix, "-c", "conda-forge", `${name}=${version}`];
    return spawnSync("micromamba", create, { stdio: "ignore", timeout: FETCH_MS_MAX }).status === 0;
  };
  if (installOnce(link, join("bin", program), install)) return join(link, "bin");
  throw new Error(
    `${name} ${version} was not found and could not be fetched. Put it, or micromamba, on PATH.`,
  );
}

/**
 * Installs a package unless it is there, and returns whether it is there afterwards. Each installation has its own folder,
 * so that neither an interrupted nor a simultaneous one leaves half a package in use. The folder is linked and not renamed,
 * because conda writes its path into the programs.
 *
 * @param {string} link where the package is looked for
 * @param {string} file that the package has, relative to its folder
 * @param {(prefix: string) => boolean} install
 */
export function installOnce(link, file, install) {
  const isThere = () => existsSync(join(link, file));
  if (isThere()) return true;
  const prefix = `${link}-${randomUUID().slice(0, 8)}`;
  if (install(prefix) && !isThere()) {
    symlinkSync(prefix, `${prefix}.link`, "junction");
    // A rename replaces a link in one step, but not a folder.
    if (lstatSync(link, { throwIfNoEntry: false })?.isDirectory())
      rmSync(link, { recursive: true, force: true });
    renameSync(`${prefix}.link`, link);
  } else rmSync(prefix, { recursive: true, force: true });
  return isThere();
}
