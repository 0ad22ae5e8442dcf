// The two versions as users get them: the built page, and the package that `npm pack` makes, installed in an empty project.
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { fingerprint } from "../../../../tools/build/fingerprint.mjs";
import { root } from "../../../../tools/project.mjs";

/** @typedef {{ dist: string, binary: string }} Side `binary` is empty unless the package was asked for */

const NOT_PACKED = ["node_modules", ".git", "lib", "test-results"];
const PACKAGE_SOURCES = ["src", "tools", "package.json", "package-lock.json", "vite.config.ts"];

/**
 * @param {import("./options.mjs").Other} other
 * @param {ReadonlySet<"page" | "package">} needs
 * @returns {{ own: Side, other: Side }}
 */
export function openSides(other, needs) {
  /** @type {(checkout: string, name: string) => Side} */
  const open = (checkout, name) => {
    buildPage(checkout);
    return {
      dist: join(checkout, "dist"),
      binary: needs.has("package") ? installedBinary(checkout, name) : "",
    };
  };
  return {
    own: open(root, "this"),
    other: other.isCheckout ? open(other.folder, "other") : { dist: other.folder, binary: "" },
  };
}

/** Each checkout builds itself, and only if it is stale. @param {string} checkout */
function buildPage(checkout) {
  // Releases up to 0.3.0 have the second path.
  const builder = ["build/build.mjs", "build.mjs"].find((path) => existsSync(join(checkout, "tools", path)));
  const script = `await (await import("./tools/install.mjs")).ensureInstalled();
    await (await import("./tools/${builder}")).ensureBuilt();`;
  execFileSync(process.execPath, ["--input-type=module", "-e", script], {
    cwd: checkout,
    stdio: ["ignore", 2, 2],
  });
}

/**
 * Packing writes lib/, so it is done in a copy. The installation is kept until the sources change.
 *
 * @param {string} checkout
 * @param {string} name
 */
function installedBinary(checkout, name) {
  const cache = join(root, "node_modules/.cache/mabeam-installed", name);
  const project = join(cache, fingerprint(checkout, PACKAGE_SOURCES));
  const binary = join(project, "node_modules/.bin/mabeam");
  if (existsSync(binary)) return binary;
  console.error(`Packing and installing ${checkout}…`);
  rmSync(cache, { recursive: true, force: true });
  const copy = mkdtempSync(join(tmpdir(), "mabeam-pack-"));
  try {
    cpSync(checkout, copy, {
      recursive: true,
      filter: (path) => !NOT_PACKED.includes(relative(checkout, path)),
    });
    symlinkSync(join(checkout, "node_modules"), join(copy, "node_modules"), "junction");
    const tarball = npm(copy, ["pack", "--silent"]).trim();
    mkdirSync(project, { recursive: true });
    writeFileSync(join(project, "package.json"), '{ "private": true }');
    npm(project, ["install", "--prefer-offline", "--no-audit", "--no-fund", join(copy, tarball)]);
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
  return binary;
}

/**
 * Runs npm as from a user's shell, without what `npm run` has set for this checkout.
 *
 * @param {string} cwd
 * @param {readonly string[]} args
 */
function npm(cwd, args) {
  const isOwn = /^(npm_(command|lifecycle_|package_|config_local_prefix)|INIT_CWD)/;
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !isOwn.test(name)));
  return execFileSync("npm", args, { cwd, env, encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] });
}
