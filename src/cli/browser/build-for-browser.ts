/** Builds for browsers as the product is built: minified and for the same target, so that what runs is the code visitors run. */

import { join } from "node:path";
import { requireCheckoutForBrowser } from "../checkout.ts";
import { loadTool } from "./load-tool.ts";

interface Vite {
  build(config: object): Promise<unknown>;
}

interface AssemblyPlugin {
  assembled(): object;
}

/** What to build and where. All other settings are the page's. */
export interface Wanted {
  /** The file that becomes `page.worker.js`, by its path in the project. */
  readonly entry: string;
  readonly folder: string;
  /** Whether to build a single file, rather than emitting nested workers and assets beside it. */
  readonly isWhole: boolean;
}

export async function buildForBrowser({ entry, folder, isWhole }: Wanted): Promise<void> {
  requireCheckoutForBrowser();
  const root = process.cwd();
  const { build } = await loadTool<Vite>("vite");
  const { assembled } = await loadTool<AssemblyPlugin>("tools/build/assembly-plugin.mjs");
  await build({
    root,
    configFile: false,
    tsconfig: "tsconfig.web.json",
    base: "./",
    logLevel: "error",
    plugins: [assembled()],
    worker: { format: "es", plugins: () => [assembled()] },
    build: {
      outDir: folder,
      emptyOutDir: false,
      copyPublicDir: false,
      target: "es2025",
      reportCompressedSize: false,
      rolldownOptions: {
        optimization: { inlineConst: { mode: "all" } },
        input: join(root, entry),
        output: { entryFileNames: "page.worker.js", format: "es", ...(isWhole && { codeSplitting: false }) },
      },
    },
  });
}
