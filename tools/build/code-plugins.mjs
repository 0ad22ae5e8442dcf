// The generated modules that users' code needs in the page: the sandbox's scripts, and the type service's declarations.

import { readFileSync } from "node:fs";
import { createRequire, isBuiltin } from "node:module";
import { dirname, join } from "node:path";
import { scenarioFolderOf } from "../generate/scenario-folders.mjs";
import { belowRoot, projectPath, root, tsconfig } from "../project.mjs";
import { assembled } from "./assembly-plugin.mjs";
import { apiDeclarations } from "./declarations.mjs";

/**
 * @param {string} id
 * @param {(watch: (file: string) => void) => Promise<string>} generate
 * @returns {import("vite").Plugin}
 */
export function virtualModule(id, generate) {
  return {
    name: id,
    resolveId: { filter: { id: new RegExp(`^${id}$`) }, handler: () => `\0${id}` },
    load: {
      filter: { id: new RegExp(`^\0${id}$`) },
      handler() {
        return generate((file) => this.addWatchFile(file));
      },
    },
  };
}

/** By file, the list of loaders that it exports. */
const builtInLoaders = new Map([["src/catalog/generated/scenario-loaders.ts", "SCENARIO_LOADERS"]]);

/** Folders whose views show only their own scenarios, on which no user's file can build. */
const viewsOfBuiltInScenarios = [
  "alerts",
  "auctions",
  "backpressure",
  "circuit-breaker",
  "data-parallel",
  "flaky-tests",
  "logical-clocks",
  "lost-messages",
  "own-tree",
  "parallel-search",
  "pbft",
  "rate-limiting",
  "registry",
  "replication",
  "scale",
  "studies",
  "supervision",
];

/** The loaders of more such views, in folders that also have views for any scenario. */
const loadersOfBuiltInViews =
  /^.*import\("\.\/(fencing|failover|client-history|raft|protocol)-view\.ts"\).*$/gm;

/**
 * A sandbox runs only the scenario of the user's file, so the built-in scenarios stay out of its script.
 *
 * @type {import("vite").Plugin}
 */
const withoutBuiltInScenarios = {
  name: "without-built-in-scenarios",
  load(id) {
    const path = projectPath(id);
    if (path.endsWith("/view/index.ts") && viewsOfBuiltInScenarios.includes(scenarioFolderOf(path) ?? ""))
      return "export const VIEWS = {};";
    if (path.endsWith("/view/index.ts")) return readFileSync(id, "utf8").replace(loadersOfBuiltInViews, "");
    // The roadmap's jobs always run the built-in platform, and so in ordinary workers.
    if (path === "src/scenarios/roadmap/jobs.ts") return "export const JOB_RUNNER = undefined;";
    const name = builtInLoaders.get(path);
    return name && `export const ${name} = {};`;
  },
};

/** The scripts that a sandbox asks for on first use. */
const extraScripts = ["elixir", "alerts"];

/** @param {string} path */
const isAlertsView = (path) => path.endsWith("/alerts-view.ts");

/**
 * In a single script a dynamic import saves no download, but makes the bundler wrap every module behind it in a lazy
 * initialiser. Static imports are 3% smaller. The exception is an import of an extra script's code, which links
 * that script first.
 *
 * @type {import("vite").Plugin}
 */
const staticImports = {
  name: "static-imports",
  enforce: "post",
  transform: {
    filter: { id: belowRoot(/src\/.*\.ts$/), code: "import(" },
    handler(source) {
      /** @type {string[]} */
      const imports = [];
      const code = source.replace(/\bimport\(\s*("[.#][^"]+")\s*\)/g, (call, path) => {
        const extra = path.includes("elixir")
          ? "elixir"
          : isAlertsView(JSON.parse(path))
            ? "alerts"
            : undefined;
        if (extra !== undefined) return `linker.add("${extra}").then(() => ${call})`;
        const name = `__imported${imports.length}`;
        imports.push(`import * as ${name} from ${path};`);
        return `Promise.resolve(${name})`;
      });
      // The bundler would turn the import of a computed address, which starts Python, into a `require`.
      const linked = code.replace(/\bimport\(\s*\/\* @vite-ignore \*\//g, "linker.importUrl(");
      return [linked, ...imports].join("\n");
    },
  },
};

/**
 * Removes the ways in which the parser's runtime finds files: it is given its WebAssembly as bytes. The bundler would
 * add a second copy of that, and warn of Node's modules.
 *
 * @returns {import("vite").Plugin}
 */
export function parserWithoutFiles() {
  return {
    name: "parser-without-files",
    enforce: "pre",
    transform: {
      filter: { id: /\/web-tree-sitter\.js$/ },
      handler: (source) =>
        source
          .replace('new URL("web-tree-sitter.wasm", import.meta.url).href', '""')
          .replaceAll("import.meta.url", '""')
          .replace(/await import\("[\w/]+"\)/g, "{}")
          .replaceAll(" eval(", " (0, eval)("),
    },
  };
}

/** @typedef {import("vite").Rolldown.OutputChunk} Chunk */

/** @param {readonly Chunk[]} chunks in CommonJS */
function factoriesOf(chunks) {
  const entries = chunks.map(({ fileName, code }) => `"./${fileName}"(exports, require) {${code}\n}`);
  return `({${entries.join(",\n")}})`;
}

/**
 * The entries, followed by those of `chunks` that they import, directly or not.
 *
 * @param {readonly Chunk[]} entries
 * @param {readonly Chunk[]} chunks
 */
function withImports(entries, chunks) {
  const found = new Set(entries);
  for (const { imports } of found)
    for (const chunk of chunks) if (imports.includes(chunk.fileName)) found.add(chunk);
  return [...found];
}

/**
 * A script that runs the first of its chunks. Their `linker` is declared in src/api/user-code/sandbox.worker.ts.
 *
 * @param {readonly Chunk[]} chunks
 */
function programOf(chunks) {
  return `(() => {
const modules = {};
const load = (name) => {
  if (modules[name] === undefined) factories[name]((modules[name] = {}), load);
  return modules[name];
};
const adding = {};
const linker = {
  importUrl: (url) => import(url),
  add: (name) => (adding[name] ??= linker.fetch(name).then(
    (script) => Object.assign(factories, (0, eval)(script)(linker)),
    (error) => { delete adding[name]; throw error; },
  )),
};
const factories = ${factoriesOf(chunks)};
load("./${chunks[0]?.fileName}");
})()`;
}

/**
 * One build, so that Elixir uses the very engine that the sandbox runs.
 *
 * @param {import("vite").Rolldown.InputOptions} rolldownOptions
 * @param {boolean} minify
 */
async function buildSandbox(rolldownOptions, minify) {
  const { build } = await import("vite");
  const built = await build({
    root,
    configFile: false,
    tsconfig,
    logLevel: "warn",
    plugins: [assembled(), withoutBuiltInScenarios, parserWithoutFiles(), staticImports],
    build: {
      write: false,
      minify,
      target: "es2025",
      reportCompressedSize: false,
      lib: { entry: join(root, "src/api/user-code/sandbox.worker.ts"), formats: ["cjs"] },
      rolldownOptions: {
        ...rolldownOptions,
        output: {
          strict: true,
          dynamicImportInCjs: false,
          minifyInternalExports: true,
          codeSplitting: { groups: [{ name: "engine", tags: ["$initial"] }] },
        },
      },
    },
  });
  const outputs = [built].flat().flatMap((result) => ("output" in result ? result.output : []));
  const chunks = outputs.filter((output) => output.type === "chunk");
  const first = withImports(
    chunks.filter(({ isEntry }) => isEntry),
    chunks,
  );
  if (first.some(({ moduleIds }) => moduleIds.some((id) => projectPath(id) === "src/elixir/load.ts")))
    throw new Error('The sandbox may reach Elixir only through import() of a path with "elixir" in it.');
  const later = chunks.filter((chunk) => !first.includes(chunk));
  // A chunk that two scripts need is in both, and the linker runs it once.
  const extras = extraScripts.map((name) => {
    const entries = later.filter(
      ({ isDynamicEntry, facadeModuleId }) =>
        isDynamicEntry && (isAlertsView(facadeModuleId ?? "") ? "alerts" : "elixir") === name,
    );
    if (entries.length === 0)
      throw new Error(`The sandbox may reach its ${name} script only through import().`);
    return [name, `(linker) => ${factoriesOf(withImports(entries, later))}`];
  });
  /** @type {Record<string, string>} */
  const scripts = {
    script: programOf(first),
    ...Object.fromEntries(extras),
  };
  return {
    scripts,
    files: chunks.flatMap(({ moduleIds }) => moduleIds.filter((id) => /\.ts$|\?raw$/.test(id))),
  };
}

/**
 * A sandbox can fetch nothing, so the page posts it its program as strings: the engine and the loader, and later the extra
 * scripts that it asks for.
 *
 * @param {import("vite").Rolldown.InputOptions} rolldownOptions those of the page
 * @returns {import("vite").Plugin[]}
 */
export function sandboxScripts(rolldownOptions, minify = true) {
  /** @type {ReturnType<typeof buildSandbox> | undefined} */
  let building;
  /** @param {string} part */
  const moduleOf = (part) =>
    virtualModule(`virtual:sandbox-${part}`, async (watch) => {
      building ??= buildSandbox(rolldownOptions, minify);
      const built = await building;
      for (const id of built.files) watch(id.replace("?raw", ""));
      return `export const script = ${JSON.stringify(built.scripts[part])};`;
    });
  const watchChange = () => {
    building = undefined;
  };
  return [{ ...moduleOf("script"), watchChange }, ...extraScripts.map(moduleOf)];
}

/** The lib/ folder of the TypeScript that the editor uses. */
function compilerFolder() {
  const alias = createRequire(import.meta.url).resolve("@typescript/typescript6");
  return dirname(createRequire(alias).resolve("@typescript/old"));
}

/**
 * Vite's list of licences leaves out what only a worker imports.
 *
 * @returns {import("vite").Plugin}
 */
export function typescriptLicence() {
  return {
    name: "typescript-licence",
    apply: (_config, { command, isSsrBuild }) => command === "build" && isSsrBuild !== true,
    generateBundle() {
      const source = readFileSync(join(compilerFolder(), "../LICENSE.txt"));
      this.emitFile({ type: "asset", fileName: "licenses/typescript.txt", source });
    },
  };
}

/**
 * What the type service reads: the API below /api/ and ECMAScript below /lib/.
 *
 * @returns {Promise<Record<string, string>>}
 */
export async function typeServiceFiles() {
  const libraries = compilerFolder();
  const files = Object.fromEntries(
    [...(await apiDeclarations())].map(([path, text]) => [`/api/${path}`, text]),
  );
  const needed = new Set(["es2025"]);
  for (const name of needed) {
    const text = readFileSync(join(libraries, `lib.${name}.d.ts`), "utf8");
    files[`/lib/lib.${name}.d.ts`] = text;
    for (const [, other = ""] of text.matchAll(/<reference lib="([^"]+)"/g)) needed.add(other);
  }
  return files;
}

/** @returns {import("vite").Plugin[]} */
export function typeService() {
  const empty = "virtual:no-node";
  return [
    virtualModule(
      "virtual:api-types",
      async () => `export const files = ${JSON.stringify(await typeServiceFiles())};`,
    ),
    virtualModule(empty, async () => "export {};"),
    {
      // TypeScript requires Node's modules only when it runs in Node. Left alone, each would cost a warning.
      name: "typescript-without-node",
      enforce: "pre",
      apply: "build",
      resolveId: {
        filter: { id: /^(node:)?[a-z_]+$|^source-map-support$/ },
        handler: (id, importer) =>
          projectPath(importer ?? "").startsWith("node_modules/@typescript/old/") &&
          (isBuiltin(id) || id.includes("-"))
            ? `\0${empty}`
            : null,
      },
    },
  ];
}
