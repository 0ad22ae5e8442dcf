// How the page is built and served. vitest.config.ts extends this.
//
// Invariants: every address in dist/ is relative, so the folder works from any sub-path of any static server;
// dist/.vite/manifest.json exists, because e2e/app/start-up.spec.ts finds the page's chunks in it.
import react from "@vitejs/plugin-react";
import { defineConfig } from "vite";
import manifest from "./package.json" with { type: "json" };
import * as outlines from "./src/catalog/outlines.ts";
import { DEFAULT_SCENARIO } from "./src/catalog/provided.ts";
import { firstPageOf } from "./src/dashboard/state/navigation/index.ts";
import { assembled } from "./tools/build/assembly-plugin.mjs";
import { chunkFileName, chunkGroups, pageChunks, workerChunks } from "./tools/build/chunks.mjs";
import {
  parserWithoutFiles,
  sandboxScripts,
  typeService,
  typescriptLicence,
} from "./tools/build/code-plugins.mjs";
import { joinPage } from "./tools/build/join-plugin.mjs";
import { assetFileName, mathsFonts } from "./tools/build/maths-plugin.mjs";
import { siteMetadata } from "./tools/build/page-metadata.mjs";
import {
  contentSecurityPolicy,
  evaluated,
  offline,
  pageWithoutComments,
  styleInPage,
  trailingSlash,
  workerAtOnce,
} from "./tools/build/page-plugins.mjs";
import { publicFolder, siteTemplate } from "./tools/build/publish-plugins.mjs";
import { pythonFiles } from "./tools/build/python-plugin.mjs";
import { coursePages } from "./tools/course-pages/plugin.mjs";
import { firstScreen } from "./tools/first-screen/plugin.mjs";
import { chapters } from "./tools/generate/chapters.mjs";
import { manual } from "./tools/manual/plugin.mjs";
import { tsconfig } from "./tools/project.mjs";

/** Inlining constants saves about 1 kB and is about 5% faster in Firefox. */
const optimization = { inlineConst: { mode: "all" } } as const;

/** Timing advice depends on how busy the machine is, and counts the builds of workers as time spent in a plugin. */
const checks = { bundlerTimings: false };

export default defineConfig(({ isSsrBuild, mode }) => ({
  base: "./",
  define: { MABEAM_VERSION: JSON.stringify(manifest.version) },
  ...(mode !== "test" && { tsconfig }),
  plugins: [
    react(),
    assembled(),
    evaluated("src/catalog/outlines.ts", outlines),
    chapters(),
    sandboxScripts({ optimization, checks }),
    typeService(),
    typescriptLicence(),
    pythonFiles(),
    mathsFonts(),
    joinPage(),
    manual(),
    pageWithoutComments(),
    styleInPage(),
    workerAtOnce(DEFAULT_SCENARIO.id, firstPageOf(DEFAULT_SCENARIO.id)),
    trailingSlash(),
    contentSecurityPolicy(),
    publicFolder(),
    siteTemplate(),
    firstScreen(),
    coursePages(),
    offline(),
    siteMetadata(),
  ],
  worker: {
    format: "es",
    plugins: () => [assembled(), typeService(), parserWithoutFiles()],
    rolldownOptions: {
      optimization,
      checks,
      output: {
        // Annotations such as @__PURE__ are of use only to a bundler.
        comments: { annotation: false, jsdoc: false },
        entryFileNames: chunkFileName,
        chunkFileNames: chunkFileName,
        codeSplitting: { groups: chunkGroups(workerChunks) },
      },
    },
  },
  build: {
    target: "es2025",
    // Nested rules are flattened, because the static pages take only the rules that their markup uses.
    cssTarget: "es2022",
    manifest: true,
    // Sizes are limited by the budgets instead (tools/build/bundle-budget.mjs).
    chunkSizeWarningLimit: Number.POSITIVE_INFINITY,
    // The package ships the page, so it ships the licences of the libraries in it.
    license: { fileName: "licenses/libraries.txt" },
    modulePreload: {
      // Browsers that know module workers know module preload too.
      polyfill: false,
      // `import()` names the chunk itself. A second list of all those hashes would add to the first load.
      resolveDependencies: (chunk, files) => files.filter((file) => file !== chunk),
    },
    rolldownOptions: {
      optimization,
      checks,
      // Group chunks only in the browser build. Node worker entries must stay separate, or each would run the code of all.
      output:
        isSsrBuild === true
          ? {}
          : {
              assetFileNames: assetFileName,
              chunkFileNames: chunkFileName,
              codeSplitting: { groups: chunkGroups(pageChunks) },
            },
    },
    // Compressing every chunk takes time, and the budgets report the sizes that matter.
    reportCompressedSize: false,
  },
}));
