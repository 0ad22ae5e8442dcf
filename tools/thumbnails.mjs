// `npm run thumbnails [-- ID …]`: regenerates the gallery's pictures in public/thumbnails/ from real runs of the built page.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findBrowser, launchArguments } from "./browser.mjs";
import { dist, ensureBuilt } from "./build.mjs";
import { ensureInstalled } from "./install.mjs";
import { root } from "./project.mjs";
import { serve } from "./static-server.mjs";
import { choose, openGallery, primaryButton, skipAhead, TOPICS } from "./topics.mjs";

const folder = join(root, "public/thumbnails");
const WIDTH_PX = 440;
const ASPECT = 2.2;

await ensureInstalled();
await ensureBuilt();
mkdirSync(folder, { recursive: true });
const { chromium } = await import("playwright");
const server = await serve(dist, { port: 0 });
const browser = await chromium.launch({ executablePath: await findBrowser(), args: launchArguments() });
try {
  const page = await browser.newPage({ viewport: { width: 1200, height: 720 }, serviceWorkers: "block" });
  const known = await openGallery(page, server.url);
  const wanted = process.argv.length > 2 ? process.argv.slice(2) : known;
  for (const id of wanted) {
    if (!known.includes(id)) throw new Error(`There is no scenario "${id}".`);
    await choose(page, id);
    await skipAhead(page, TOPICS.includes(id) ? 4 : 6);
    if (TOPICS.includes(id)) {
      await primaryButton(page).click();
      await page.waitForTimeout(1_000);
      await skipAhead(page, 9);
    }
    writeFileSync(join(folder, `${id}.webp`), await thumbnailOf(page));
    process.stdout.write(`${id}\n`);
  }
} finally {
  await browser.close();
  await server.close();
}

/**
 * The page's picture, or else the top of the page.
 *
 * @param {import("playwright").Page} page
 */
async function thumbnailOf(page) {
  const picture = page.locator(".topic .picture-container");
  const box = await ((await picture.count()) > 0
    ? picture.first()
    : page.locator(".page-container")
  ).boundingBox();
  if (box === null) throw new Error("The page is not drawn.");
  const clip = { ...box, height: Math.min(box.height, box.width / ASPECT), scale: WIDTH_PX / box.width };
  const devTools = await page.context().newCDPSession(page);
  const { data } = await devTools.send("Page.captureScreenshot", { format: "webp", quality: 70, clip });
  await devTools.detach();
  return Buffer.from(data, "base64");
}
