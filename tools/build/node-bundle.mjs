// Bundles the sources for Node: the command line for a checkout, and with the public API for the package.
//
// Why a bundle and not Vite's module runner: there every call across modules goes through a getter. A
// loop over one imported function ran 14 times slower that way, so `bench` and `campaign` would measure
// the loader. The bundle also starts in a tenth of a second from its cache, and can hold entries for worker threads.
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { ensureInstalled } from "../install.mjs";
import { root } from "../project.mjs";
import { chunkGroups } from "./chunks.mjs";
import { filesUnder, fingerprint } from "./fingerprint.mjs";

/** Bundles kept; an older one may still be running in another terminal. */
const bundlesKeptMax = 8;

/** The starters and the lab itself, as a model for a teacher's own. The solutions beside them stay out. */
const labFile = /^scenarios[\\/].+[\\/]labs[\\/][^\\/]+[\\/](lab\.ts|starter\.(ts|ex))$/;

/**
 * Node takes about a millisecond for each file, and left alone the bundler splits a run into 400. Each group takes its
 * modules with all their imports that no earlier group has taken.
 */
const groups = [
  { name: "version", test: /^src\/(beam\/world\/engine|cli\/checkout)\.ts/ },
  { name: "engine", test: /^src\/beam\// },
  // What `mabeam elixir` shares with the groups below, which it must not load.
  {
    name: "common",
    test: /^src\/(worker\/load-code|api\/node\/(subcommand|files|file-claims)|elixir\/project\/(files|checkout))\.ts|^node_modules\/@noble\/hashes\//,
  },
  { name: "services", test: /^src\/(ml|foundation|mabeam)\// },
  { name: "scenarios", test: /^src\/catalog\/scenarios\.ts/ },
  { name: "run", test: /^src\/cli\/run\.ts/ },
  { name: "elixir", test: /^src\/elixir\/index\.ts/ },
];

/** The chapter checker imports the pages for their pictures. They load these large parts on demand, and only in a browser. */
const browserOnly = [
  /^virtual:sandbox-/,
  /\/(use-figure-menu\.tsx|aria\/context-menu\.tsx|plots\/index\.ts|editor\/open-files\.ts)$/,
];

const src = join(root, "src");
const cache = join(root, "node_modules", ".cache", "mabeam-cli");
const sources = [
  "src",
  "examples",
  "vite.config.ts",
  "package.json",
  "package-lock.json",
  "tools/build/node-bundle.mjs",
];

/**
 * Writes `main.js`, and for each `x.node-worker.ts` an `x.node-worker.js` beside it, so that
 * `new Worker(new URL("./x.node-worker.js", import.meta.url))` finds it. Data files, their licences and labs go to `files/`.
 *
 * @param {string} folder absolute
 * @param {{ entries?: Record<string, string>, sourcemap: boolean }} options further entries by name, as absolute paths
 */
export async function bundleForNode(folder, { entries = {}, sourcemap }) {
  const { build } = await import("vite");
  const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  const files = filesUnder(src);
  const workers = files.filter((file) => file.endsWith(".node-worker.ts"));
  await build({
    root,
    logLevel: "error",
    // Workers on other machines must have the same.
    define: {
      MABEAM_VERSION: JSON.stringify(`${version}+${fingerprint(root, ["src", "package-lock.json"])}`),
      // Otherwise React is bundled twice.
      "process.env.NODE_ENV": JSON.stringify("production"),
    },
    // Under vitest the default would be React's development runtime.
    oxc: { jsx: { development: false } },
    ssr: { noExternal: true, target: "node" },
    build: {
      ssr: true,
      outDir: folder,
      emptyOutDir: true,
      copyPublicDir: false,
      manifest: false,
      // The bundle holds the libraries that load users' code.
      license: { fileName: "LICENSES.md" },
      minify: false,
      sourcemap,
      target: "node26",
      rolldownOptions: {
        // Timing advice depends on how busy the machine is.
        checks: { bundlerTimings: false },
        external: browserOnly,
        input: {
          main: join(src, "cli/main.ts"),
          ...Object.fromEntries(workers.map((file) => [basename(file, ".ts"), file])),
          ...entries,
        },
        output: {
          entryFileNames: "[name].js",
          chunkFileNames: "[name]-[hash].js",
          comments: { annotation: false, jsdoc: false },
          codeSplitting: { groups: chunkGroups(groups) },
        },
      },
    },
  });
  cpSync(join(src, "elixir/parser/LICENSE.md"), join(folder, "LICENSE-tree-sitter-elixir.md"));
  for (const data of files.filter((file) => /[\\/]data[\\/].*\.csv$|\.bin$/.test(relative(src, file))))
    for (const file of [data, join(dirname(data), "LICENSE.md")].filter(existsSync))
      cpSync(file, join(folder, "files", relative(src, file)));
  for (const file of files.filter((path) => labFile.test(relative(src, path))))
    cpSync(file, join(folder, "files", relative(src, file)));
}

/**
 * The folder of the command line's bundle, built once per state of the sources.
 *
 * @returns {Promise<string>}
 */
export async function cachedCliBundle() {
  await ensureInstalled({ output: "stderr" });
  mkdirSync(cache, { recursive: true });
  const target = join(cache, fingerprint(root, sources));
  if (existsSync(join(target, "main.js"))) return target;
  // Built aside and moved into place, so that two commands at once never see half a bundle.
  const draft = `${target}.${process.pid}`;
  await bundleForNode(draft, { sourcemap: true });
  // Below node_modules the project's package.json does not apply, and Node would parse each file to guess its format.
  writeFileSync(join(draft, "package.json"), '{ "type": "module" }\n');
  try {
    renameSync(draft, target);
  } catch (error) {
    rmSync(draft, { recursive: true, force: true });
    if (!existsSync(target)) throw error;
  }
  dropOldBundles();
  return target;
}

function dropOldBundles() {
  const byAge = readdirSync(cache)
    .map((name) => join(cache, name))
    // Another process may have just moved or deleted its draft.
    .map((path) => ({ path, at: statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0 }))
    .sort((a, b) => b.at - a.at);
  for (const { path } of byAge.slice(bundlesKeptMax)) rmSync(path, { recursive: true, force: true });
}
