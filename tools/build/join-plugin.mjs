// Builds the join page of a live class as one file, join/index.html: a phone needs only that and the typeface, and none of the dashboard.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { projectPath, root, tsconfig } from "../project.mjs";
import { relayOfBuild, withPolicy, withTrailingSlash } from "./page-plugins.mjs";

const joinPageFile = "join/index.html";

/** @returns {Promise<string>} */
async function buildJoinPage() {
  const { build } = await import("vite");
  const built = await build({
    root,
    configFile: false,
    tsconfig,
    logLevel: "warn",
    build: {
      write: false,
      // Students bring older phones than presenters bring laptops.
      target: ["es2020", "safari15"],
      reportCompressedSize: false,
      lib: {
        entry: join(root, "src/course/class/phone/main.ts"),
        formats: ["iife"],
        name: "join",
        cssFileName: "join",
      },
      rolldownOptions: { checks: { bundlerTimings: false } },
    },
  });
  const outputs = [built].flat().flatMap((result) => ("output" in result ? result.output : []));
  const script = outputs.map((output) => (output.type === "chunk" ? output.code : "")).join("");
  const style = outputs.map((output) => (output.type === "asset" ? String(output.source) : "")).join("");
  const html = readFileSync(join(root, "src/course/class/phone/index.html"), "utf8")
    .replace("<!-- style -->", () => `<style>${style.trim()}</style>`)
    .replace("<!-- script -->", () => `<script>${script.trim()}</script>`);
  return withPolicy(withTrailingSlash(html), relayOfBuild());
}

/** @returns {import("vite").Plugin} */
export function joinPage() {
  return {
    name: "join-page",
    apply: (_config, { command, isSsrBuild }) => command === "build" && isSsrBuild !== true,
    async generateBundle(_options, bundle) {
      // The headless runtime is built with the same settings and is no page.
      if (
        !Object.values(bundle).some((output) => "facadeModuleId" in output && isPage(output.facadeModuleId))
      )
        return;
      this.emitFile({ type: "asset", fileName: joinPageFile, source: await buildJoinPage() });
      const source = `${JSON.stringify({ relay: relayOfBuild()?.href ?? null })}\n`;
      this.emitFile({ type: "asset", fileName: "relay.json", source });
    },
  };
}

/** @param {string | null} id of a chunk's entry module */
function isPage(id) {
  return projectPath(id ?? "") === "index.html";
}
