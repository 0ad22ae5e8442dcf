// `npm run screenshots`: regenerates the pictures in docs/images/ from the built page.
import { join } from "node:path";
import { findBrowser, launchArguments } from "./browser.mjs";
import { build, dist, isBuilt } from "./build.mjs";
import { ensureInstalled } from "./install.mjs";
import { root } from "./project.mjs";
import { serve } from "./static-server.mjs";
import { choose, openGallery, primaryButton, skipAhead } from "./topics.mjs";

await ensureInstalled();
if (!isBuilt() && (await build()) !== 0) process.exit(1);
const { chromium } = await import("playwright");
const server = await serve(dist, { port: 0 });
const browser = await chromium.launch({ executablePath: await findBrowser(), args: launchArguments() });
try {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: "block" });
  await openGallery(page, server.url);
  await choose(page, "platform");
  await skipAhead(page, 1);
  await page.getByRole("button", { name: "Sample", exact: true }).click();
  await skipAhead(page, 9);
  await primaryButton(page).click();
  await skipAhead(page, 6);
  // Charts and cards follow the run with a short delay.
  await page.waitForTimeout(1_000);
  await page.screenshot({ path: join(root, "docs/images/overview.png") });
} finally {
  await browser.close();
  await server.close();
}
