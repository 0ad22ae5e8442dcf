// Writes the manual and the search index into manual/ beside the built page, and serves them under `npm run dev`.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import { INDEX_ADDRESS, writeIndex } from "../../src/dashboard/shell/search/text-index.ts";
import { root, tsconfig } from "../project.mjs";
import { contentTypeOf } from "../static-server.mjs";
import { NOT_FOUND_FILE, notFoundPage } from "./not-found.mjs";
import { buildManual } from "./site.mjs";

const STYLE_SHEETS = [
  "src/dashboard/parts/theme/tokens.css",
  "src/dashboard/parts/theme/brand.css",
  "tools/manual/manual.css",
];

/** @returns {Promise<typeof import("./catalog-documents.ts")>} */
async function loadCatalog() {
  const { runnerImport } = await import("vite");
  const { module } = await runnerImport(join(root, "tools/manual/catalog-documents.ts"), {
    root,
    logLevel: "warn",
  });
  return /** @type {typeof import("./catalog-documents.ts")} */ (module);
}

/** @returns {Promise<string>} */
async function buildSearchScript() {
  const { build } = await import("vite");
  const lib = { entry: join(root, "src/dashboard/shell/search/manual-search.ts"), name: "search" };
  const built = await build({
    root,
    configFile: false,
    tsconfig,
    logLevel: "warn",
    build: {
      write: false,
      reportCompressedSize: false,
      lib: { ...lib, formats: ["iife"] },
      rolldownOptions: { checks: { bundlerTimings: false } },
    },
  });
  const outputs = [built].flat().flatMap((result) => ("output" in result ? result.output : []));
  return outputs.map((output) => (output.type === "chunk" ? output.code : "")).join("");
}

/**
 * The files by their path. Those of the search are made only when they are read.
 *
 * @param {(message: string) => void} warn
 * @param {typeof import("./catalog-documents.ts")} catalog
 * @returns {Map<string, string | Uint8Array | (() => Promise<string>)>}
 */
function manualFiles(warn, { RUN_LINKS, CATALOG_DOCUMENTS }) {
  const { files, documents, brokenLinks } = buildManual(root, RUN_LINKS);
  for (const link of brokenLinks) warn(`Broken link in ${link}`);
  /** @type {ReturnType<typeof manualFiles>} */
  const all = new Map(files);
  return all
    .set("manual.css", STYLE_SHEETS.map((path) => readFileSync(join(root, path), "utf8")).join(""))
    .set("geist.woff2", readFileSync(join(root, "public/fonts/geist.woff2")))
    .set("search.js", buildSearchScript)
    .set(posix.basename(INDEX_ADDRESS), async () => writeIndex([...CATALOG_DOCUMENTS, ...documents]));
}

/** @returns {import("vite").Plugin} */
export function manual() {
  return {
    name: "manual",
    async writeBundle({ dir }, bundle) {
      // The command line is built with the same plugins, and has no index.html.
      if (dir === undefined || !("index.html" in bundle)) return;
      for (const [path, content] of manualFiles((message) => this.warn(message), await loadCatalog())) {
        const file = join(dir, "manual", path);
        mkdirSync(dirname(file), { recursive: true });
        writeFileSync(file, typeof content === "function" ? await content() : content);
      }
      // A teacher may have put a page of this name into public/.
      if (!existsSync(join(dir, NOT_FOUND_FILE))) writeFileSync(join(dir, NOT_FOUND_FILE), notFoundPage());
    },
    configureServer({ middlewares, config }) {
      /** @type {ReturnType<typeof loadCatalog> | undefined} */
      let catalog;
      middlewares.use("/manual", async ({ url = "/" }, response, next) => {
        try {
          const path = url.slice(1).replace(/\?.*/, "") || "index.html";
          catalog ??= loadCatalog();
          const content = manualFiles(config.logger.warnOnce, await catalog).get(path);
          const body = typeof content === "function" ? await content() : content;
          const [status, type] = body === undefined ? [404, NOT_FOUND_FILE] : [200, path];
          response.writeHead(status, { "content-type": contentTypeOf(type) });
          response.end(body ?? notFoundPage());
        } catch (error) {
          catalog = undefined;
          next(error);
        }
      });
    },
  };
}
