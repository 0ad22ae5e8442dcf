// `npm run gallery-trial -- FOLDER [--variants] [ID …]`: one screenshot of each gallery entry after its primary button,
// with every sentence about the outcome covered. A reader who sees only these should be able to say what happened and
// why; answers.json holds the covered sentences to compare with.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { GALLERY, scenariosOf } from "../../src/catalog/gallery.ts";
import { findBrowser, launchArguments } from "../browser.mjs";
import { dist, ensureBuilt } from "../build/build.mjs";
import { ensureInstalled } from "../install.mjs";
import { serve } from "../static-server.mjs";
import { openGallery, outcomeText, pressPrimary } from "./topics.mjs";

const COVER = `.topic-text, .topic-bar > svg, .headline > *, .story-cards, .narration > *, .topology-lead { visibility: hidden }
.topic-bar { background: var(--surface-raised) !important }`;

const { values, positionals } = parseArgs({
  options: { variants: { type: "boolean" } },
  allowPositionals: true,
});
const [folder, ...named] = positionals;
const entries = GALLERY.flatMap((section) => section.entries);
const known = entries.flatMap(scenariosOf).map(({ id }) => id);
const unknown = named.find((id) => !known.includes(id));
if (folder === undefined || unknown !== undefined) {
  const problem = unknown === undefined ? "" : `There is no scenario "${unknown}".\n`;
  process.stderr.write(`${problem}usage: npm run gallery-trial -- FOLDER [--variants] [ID …]\n`);
  process.exit(2);
}
const ids = named.length > 0 ? named : values.variants ? known : entries.map(({ scenario }) => scenario.id);

await ensureInstalled();
await ensureBuilt();
mkdirSync(folder, { recursive: true });
const { chromium } = await import("playwright");
const server = await serve(dist, { port: 0 });
const browser = await chromium.launch({ executablePath: await findBrowser(), args: launchArguments() });
/** @type {Record<string, { pressed: string, outcome: string } | { error: string }>} */
const answers = {};
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: "block" });
  await openGallery(page, server.url);
  for (const id of ids) {
    try {
      const pressed = await pressPrimary(page, id);
      answers[id] = { pressed, outcome: await outcomeText(page) };
    } catch (error) {
      answers[id] = { error: String(error) };
      process.exitCode = 1;
    }
    await page.screenshot({ path: join(folder, `${id}.png`), style: COVER });
    writeFileSync(join(folder, "answers.json"), `${JSON.stringify(answers, null, 2)}\n`);
    process.stdout.write(`${id}: ${Object.values(answers[id]).join(" → ")}\n`);
  }
} finally {
  await browser.close();
  await server.close();
}
