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

/** What is to be built, where to, and how Vite is to treat workers; the rest is as for the page. */
export interface Wanted {
  /** The file that becomes `page.worker.js`, by its path in the project. */
  readonly entry: string;
  readonly folder: string;
  /** One file with everything, or with what it starts and fetches beside it. */
  readonly isWhole: boolean;
}

export async function buildForBrowser({ entry, folder, isWhole }: Wanted): Promise<void> {
  requireCheckoutForBrowser();
  const root = process.cwd();
  const { build } = await loadTool<Vite>("vite");
  const { assembled } = await loadTool<AssemblyPlugin>("tools/assembly-plugin.mjs");
  await build({
    root,
    configFile: false,
    base: "./",
    logLevel: "error",
    plugins: [assembled()],
    worker: { format: "es", plugins: () => [assembled()] },
    build: {
      outDir: folder,
      emptyOutDir: false,
      copyPublicDir: false,
      target: "es2022",
      reportCompressedSize: false,
      rolldownOptions: {
        optimization: { inlineConst: { mode: "all" } },
        input: join(root, entry),
        output: { entryFileNames: "page.worker.js", format: "es", ...(isWhole && { codeSplitting: false }) },
      },
    },
  });
}
