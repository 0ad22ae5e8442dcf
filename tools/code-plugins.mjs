// The generated modules that users' code needs in the page: the sandbox's program, and the type service's declarations.
import { readFileSync } from "node:fs";
import { createRequire, isBuiltin } from "node:module";
import { dirname, join } from "node:path";
import { assembled } from "./assembly-plugin.mjs";
import { apiDeclarations } from "./declarations.mjs";
import { root } from "./project.mjs";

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
const builtInLoaders = new Map([
  ["scenario-loaders.ts", "SCENARIO_LOADERS"],
  ["lesson-measures.ts", "MEASURE_LOADERS"],
]);

/** Features whose views show only their own scenarios, on which no user's file can build. */
const viewsOfBuiltInScenarios = [
  "agreement",
  "alerts",
  "load",
  "market",
  "own-tree",
  "pbft",
  "rate-limiting",
];

/**
 * A sandbox runs only the scenario of the user's file, so the built-in scenarios and lessons stay out of its script.
 *
 * @type {import("vite").Plugin}
 */
const withoutBuiltInScenarios = {
  name: "without-built-in-scenarios",
  load(id) {
    if (viewsOfBuiltInScenarios.some((feature) => id.endsWith(`/src/features/${feature}/view/index.ts`)))
      return "export const VIEWS = {};";
    // The roadmap's jobs always run the built-in platform, and so in ordinary workers.
    if (id.endsWith("/src/features/roadmap/jobs.ts")) return "export const JOB_RUNNER = undefined;";
    const name = builtInLoaders.get(id.split("/src/catalog/generated/")[1] ?? "");
    return name && `export const ${name} = {};`;
  },
};

/**
 * Two parts of sucrase that the loader does not need: source maps, and the schema that validates options. The loader's
 * options are constants, which the command line's tests put through that validation.
 *
 * @type {import("vite").Plugin}
 */
const withoutUnusedSucrase = {
  name: "without-unused-sucrase",
  load(id) {
    if (id.endsWith("/sucrase/dist/esm/Options.js")) return "export function validateOptions() {}";
    if (!id.endsWith("/sucrase/dist/esm/computeSourceMap.js")) return undefined;
    return 'export default function () { throw new Error("The sandbox makes no source maps."); }';
  },
};

/**
 * In a single script a dynamic import saves no download, but makes the bundler wrap every module behind it in a lazy
 * initialiser. Static imports are 3% smaller.
 *
 * @type {import("vite").Plugin}
 */
const staticImports = {
  name: "static-imports",
  enforce: "post",
  transform: {
    filter: { id: /\/src\/.*\.ts$/, code: "import(" },
    handler(source) {
      /** @type {string[]} */
      const imports = [];
      const code = source.replace(/\bimport\(("\.[^"]+")\)/g, (_call, path) => {
        const name = `__imported${imports.length}`;
        imports.push(`import * as ${name} from ${path};`);
        return `Promise.resolve(${name})`;
      });
      return [code, ...imports].join("\n");
    },
  },
};

/**
 * The engine and the loader as one string: a sandbox can fetch nothing, so the page posts it its program.
 *
 * @param {import("vite").Rolldown.InputOptions} rolldownOptions those of the page
 */
export function sandboxScript(rolldownOptions) {
  return virtualModule("virtual:sandbox-script", async (watch) => {
    const { build } = await import("vite");
    const entry = join(root, "src/code/sandbox.worker.ts");
    const built = await build({
      root,
      configFile: false,
      logLevel: "warn",
      plugins: [assembled(), withoutBuiltInScenarios, withoutUnusedSucrase, staticImports],
      build: {
        write: false,
        target: "es2022",
        lib: { entry, formats: ["iife"], name: "sandbox" },
        rolldownOptions,
      },
    });
    const [chunk] = [built].flat().flatMap((result) => ("output" in result ? result.output : []));
    if (chunk?.type !== "chunk") throw new Error("the sandbox's build has no script");
    for (const id of chunk.moduleIds) if (/\.ts$|\.py\?raw$/.test(id)) watch(id.replace("?raw", ""));
    return `export const script = ${JSON.stringify(chunk.code)};`;
  });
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
      this.emitFile({ type: "asset", fileName: ".vite/license-typescript.txt", source });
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
  const needed = new Set(["es2023"]);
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
          importer?.includes("@typescript/old") && (isBuiltin(id) || id.includes("-")) ? `\0${empty}` : null,
      },
    },
  ];
}
