// Writes the manual into manual/ beside the built page, and serves it under `npm run dev`.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { root } from "../project.mjs";
import { contentTypeOf } from "../static-server.mjs";
import { buildManual } from "./site.mjs";

const STYLE_SHEETS = ["src/web/theme/tokens.css", "tools/manual/manual.css"];

/** @param {(message: string) => void} warn */
function manualFiles(warn) {
  const { files, brokenLinks } = buildManual(root);
  for (const link of brokenLinks) warn(`Broken link in ${link}`);
  return files.set("manual.css", STYLE_SHEETS.map((path) => readFileSync(join(root, path), "utf8")).join(""));
}

/** @returns {import("vite").Plugin} */
export function manual() {
  return {
    name: "manual",
    writeBundle({ dir }, bundle) {
      // The command line is built with the same plugins, and has no index.html.
      if (dir === undefined || !("index.html" in bundle)) return;
      for (const [path, content] of manualFiles((message) => this.warn(message))) {
        const file = join(dir, "manual", path);
        mkdirSync(dirname(file), { recursive: true });
        writeFileSync(file, content);
      }
    },
    configureServer({ middlewares, config }) {
      middlewares.use("/manual", ({ url = "/" }, response) => {
        const path = url.slice(1).replace(/\?.*/, "") || "index.html";
        const content = manualFiles(config.logger.warnOnce).get(path);
        response.writeHead(content === undefined ? 404 : 200, { "content-type": contentTypeOf(path) });
        response.end(content);
      });
    },
  };
}
