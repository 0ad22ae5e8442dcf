/** Finds a browser, builds the page if it is stale, and serves it on a free port. The workers read both from the environment. */

import { findSpecBrowser } from "../../tools/browser.mjs";
import { dist, ensureBuilt } from "../../tools/build/build.mjs";
import { serve } from "../../tools/static-server.mjs";

// biome-ignore lint/style/noDefaultExport: Playwright loads the default export.
export default async function servePage(): Promise<() => Promise<void>> {
  process.env["CHROMIUM_PATH"] = await findSpecBrowser();
  await ensureBuilt();
  const server = await serve(dist, { port: 0 });
  process.env["E2E_BASE_URL"] = server.url;
  return server.close;
}
