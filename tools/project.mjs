// Where things are, and how another program is run from the launchers.
//
// Why: the launchers must work on a machine that has Node and nothing else, so this folder imports only `node:`
// modules; whatever lives in node_modules is reached by path, after install.mjs has seen to it.
import { spawn } from "node:child_process";
import { existsSync, realpathSync } from "node:fs";
import { isAbsolute, join, posix, relative } from "node:path";
import { fileURLToPath } from "node:url";

/** Absolute path of the repository's top folder. */
export const root = fileURLToPath(new URL("..", import.meta.url));

/** Builds name their TypeScript settings. Vite would search them with a glob, which misses below a folder such as `[old]`. */
export const tsconfig = join(root, "tsconfig.web.json");

/**
 * The path of a file or module from the top folder, with forward slashes. Match patterns against this and never against an
 * absolute path, because the folders above a checkout can have any name.
 *
 * A package's file is `node_modules/NAME/…`, also where node_modules is a link to elsewhere. A virtual module keeps its id.
 *
 * @param {string} id
 * @param {string} [top]
 * @returns {string}
 */
export function projectPath(id, top = root) {
  if (!isAbsolute(id)) return id;
  // Builds ask this for every module and pattern, and `relative` is slow.
  const path = id.startsWith(top) ? id.slice(top.length) : relative(top, id);
  return path.replaceAll("\\", "/").replace(/^.*\/(?=node_modules\/)/, "");
}

/**
 * The file that an import names, as a path from the top folder; undefined for a package. `#beam/x.ts` is `src/beam/x.ts`, by
 * `imports` in package.json.
 *
 * @param {string} importer path from the top folder, with forward slashes
 * @param {string} specifier
 * @returns {string | undefined}
 */
export function resolveImport(importer, specifier) {
  if (specifier.startsWith("#")) return `src/${specifier.slice(1)}`;
  return specifier.startsWith(".") ? posix.join(posix.dirname(importer), specifier) : undefined;
}

/**
 * A pattern for tools that can only match absolute paths: the top folder, taken literally, and then `pattern`.
 *
 * @param {RegExp} pattern matches from the start of a path in the project
 * @param {string} [top]
 * @returns {RegExp}
 */
export function belowRoot(pattern, top = root) {
  const literal = top.replaceAll("\\", "/").replace(/[$()*+.?[\]^{|}]/g, "\\$&");
  return new RegExp(`^${literal}(?:${pattern.source})`, pattern.flags);
}

/**
 * Whether Node was started with this module. Node resolves symbolic links in a module's URL, but not in its arguments.
 *
 * @param {string} moduleUrl
 */
export function isMain(moduleUrl) {
  const script = process.argv[1] ?? "";
  return existsSync(script) && realpathSync(script) === fileURLToPath(moduleUrl);
}

/** Programs of node_modules that the launchers use, by the file that starts them. */
const entryFiles = {
  biome: "@biomejs/biome/bin/biome",
  playwright: "playwright/cli.js",
  tsc: "typescript/bin/tsc",
  vite: "vite/bin/vite.js",
  vitest: "vitest/vitest.mjs",
};

/**
 * The command line of an installed program. It is started with this very Node, not through node_modules/.bin: no
 * shell is needed on Windows, and a signal reaches the program itself.
 *
 * @param {keyof typeof entryFiles} name
 * @param {readonly string[]} args
 * @returns {[command: string, args: string[]]}
 */
export function installed(name, args) {
  return [process.execPath, [join(root, "node_modules", entryFiles[name]), ...args]];
}

/**
 * How tests start Node. They keep every core busy and run a lot of code for a short time each, so the optimising compiler's
 * threads take a quarter of the processor time. The option makes it start later. Benchmarks and the product do not use it.
 *
 * @type {(args: readonly string[]) => [command: string, args: string[]]}
 */
export function nodeCommand(args) {
  return [process.execPath, ["--invocation-count-for-turbofan=30000", ...args]];
}

/**
 * Options for running a command. `output` goes to this terminal (inherit), to standard error, nowhere, or to a file descriptor.
 *
 * @typedef {{ env?: Record<string, string>, timeoutMs?: number, output?: "inherit" | "stderr" | "ignore" | number, shell?:
 * boolean }} RunOptions
 */

/**
 * Runs a command in the top folder. The answer is its exit code: 124 when the time limit ended it, 127 when it
 * could not be started, 128 when a signal did.
 *
 * @param {readonly [command: string, args: readonly string[]]} command
 * @param {RunOptions} [options]
 * @returns {Promise<number>}
 */
export function run([command, args], { env = {}, timeoutMs, output = "inherit", shell = false } = {}) {
  return new Promise((resolve) => {
    const child = spawn(command, args, {
      cwd: root,
      env: { ...process.env, ...colourEnvironment(), ...env },
      stdio: output === "stderr" ? ["ignore", 2, "inherit"] : ["ignore", output, output],
      shell,
      windowsHide: true,
    });
    let timedOut = false;
    const timer =
      timeoutMs === undefined
        ? undefined
        : setTimeout(() => {
            timedOut = true;
            child.kill("SIGKILL");
          }, timeoutMs);
    child.once("error", () => {
      clearTimeout(timer);
      resolve(127);
    });
    child.once("exit", (code) => {
      clearTimeout(timer);
      resolve(timedOut ? 124 : (code ?? 128));
    });
  });
}

/**
 * Disables colours unless the output is a terminal. Several programs enable them whenever CI is set, which fills a log
 * with escape codes.
 *
 * @returns {Record<string, string | undefined>}
 */
function colourEnvironment() {
  return process.stdout.isTTY ? {} : { NO_COLOR: "1", FORCE_COLOR: undefined };
}
