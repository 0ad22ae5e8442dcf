// `npm run generate -- thumbnails [[--url URL] ID …]`: regenerates the gallery's pictures in public/thumbnails/ from real runs of
// the built page, or of one that is served at URL. The id `roadmap` is the card of the Roadmap page,
// and a template's id is its file's name.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { DAY } from "../../src/analysis/variants/day.ts";
import { findBrowser, launchArguments } from "../browser.mjs";
import { dist, ensureBuilt } from "../build/build.mjs";
import { ensureInstalled } from "../install.mjs";
import { root } from "../project.mjs";
import { serve } from "../static-server.mjs";
import { choose, openGallery, pressPrimary, skipAhead } from "./open-scenario.mjs";

const folder = join(root, "public/thumbnails");
const WIDTH_PX = 440;
const PICTURE = "main .picture-container";

const { values, positionals } = parseArgs({ options: { url: { type: "string" } }, allowPositionals: true });
await ensureInstalled();
if (values.url === undefined) await ensureBuilt();
mkdirSync(folder, { recursive: true });
const { chromium } = await import("playwright");
const server = values.url === undefined ? await serve(dist, { port: 0 }) : undefined;
const browser = await chromium.launch({ executablePath: await findBrowser(), args: launchArguments() });
try {
  const page = await browser.newPage({ viewport: { width: 1200, height: 720 }, serviceWorkers: "block" });
  const known = [...(await openGallery(page, server?.url ?? values.url ?? "")), "roadmap"];
  const examples = await listExamples(page, known);
  const wanted = positionals.length > 0 ? positionals : [...known, ...examples.keys()];
  for (const id of wanted) {
    const example = examples.get(id);
    if (!known.includes(id) && example === undefined) throw new Error(`There is no scenario "${id}".`);
    if (example !== undefined) await openExample(page, example);
    else if (id === DAY.scenario) await choose(page, id).then(() => skipAhead(page, DAY.seconds));
    else await (id === "roadmap" ? openRoadmap(page) : pressPrimary(page, id));
    await closeEditor(page);
    writeFileSync(
      join(folder, `${id}.webp`),
      await thumbnailOf(page, id.startsWith("example-") ? "main" : PICTURE),
    );
    process.stdout.write(`${id}\n`);
  }
} finally {
  await browser.close();
  await server?.close();
}

/**
 * Opens the gallery, and returns the cards that match the filter.
 *
 * @param {import("playwright").Page} page
 * @param {string} filter
 */
async function filterGallery(page, filter) {
  await page.locator(".scenario-button").click();
  await page.getByRole("searchbox", { name: "Filter scenarios" }).fill(filter);
  return page.locator(".scenario-choice");
}

/**
 * @param {import("playwright").Page} page
 * @param {readonly string[]} scenarios
 * @returns {Promise<ReadonlyMap<string, string>>} the titles of the cards that are no scenarios, by id
 */
async function listExamples(page, scenarios) {
  const examples = new Map();
  for (const filter of ["template", "example"]) {
    for (const card of await (await filterGallery(page, filter)).all()) {
      const id = /([^/]+)\.webp$/.exec((await card.locator("img").getAttribute("src")) ?? "")?.[1] ?? "";
      if (!scenarios.includes(id)) examples.set(id, await card.locator(".scenario-name").innerText());
    }
    await page.reload();
    await page.locator(PICTURE).first().waitFor({ timeout: 120_000 });
  }
  return examples;
}

/**
 * @param {import("playwright").Page} page
 * @param {string} title
 */
async function openExample(page, title) {
  await choose(page, "supervision-basics");
  const cards = await filterGallery(page, title);
  await cards.filter({ has: page.getByText(title, { exact: true }) }).click();
  await page.waitForURL((url) => !url.hash.includes("supervision-basics"), { timeout: 120_000 });
  await page.locator(PICTURE).first().waitFor({ timeout: 120_000 });
  await closeEditor(page);
  await skipAhead(page, 6);
  await page.getByText("Diagnosing the project").first().waitFor({ state: "detached", timeout: 120_000 });
  await page.mouse.move(0, 0);
}

/** @param {import("playwright").Page} page */
async function openRoadmap(page) {
  await choose(page, "platform");
  await skipAhead(page, 1);
  await page.getByRole("navigation").getByRole("button", { name: "Roadmap", exact: true }).click();
  await page.getByRole("button", { name: /^Blocking calls/ }).click({ timeout: 120_000 });
  await page.getByText("call, and wait").waitFor();
  await page.mouse.move(0, 0);
}

/**
 * The page's picture, whole.
 *
 * @param {import("playwright").Page} page
 * @param {string} part its selector; an example project's diagnosis is the whole page
 */
async function thumbnailOf(page, part) {
  const box = await page.locator(part).first().boundingBox();
  if (box === null) throw new Error("The picture is not drawn.");
  const clip = { ...box, scale: WIDTH_PX / box.width };
  const devTools = await page.context().newCDPSession(page);
  const { data } = await devTools.send("Page.captureScreenshot", { format: "webp", quality: 70, clip });
  await devTools.detach();
  return Buffer.from(data, "base64");
}

/**
 * A scenario with code opens the editor, which would narrow its picture and all later ones.
 *
 * @param {import("playwright").Page} page
 */
async function closeEditor(page) {
  const close = page.getByRole("button", { name: "Close the editor" });
  if (!(await close.isVisible())) return;
  await close.click();
  await page.mouse.move(0, 0);
  await page.waitForTimeout(1_000);
}
