// `npm run bench -- gallery-trial FOLDER [options] [ID …]`: a screenshot of each listed entry before its primary button is
// pressed and one after it. A reader who sees only the two should be able to say what the entry is about and what the
// button did. It prints the size of each entry's text, and answers.json also has the sentences and the smallest texts.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { LISTED } from "#catalog/gallery.ts";
import { SUMMARIES } from "#catalog/summaries.ts";
import { findSpecBrowser, launchArguments, withoutCostlyFeatures } from "../../../tools/browser.mjs";
import { dist, ensureBuilt } from "../../../tools/build/build.mjs";
import { openGallery } from "../../../tools/generate/open-scenario.mjs";
import { ensureInstalled } from "../../../tools/install.mjs";
import { serve } from "../../../tools/static-server.mjs";

const USAGE = `usage: npm run bench -- gallery-trial FOLDER [options] [ID …]

  --size WxH   of the window (default 1366x650); one up to 640 px wide is a touch screen
  --url URL    a page that is already served, such as that of npm run dev, instead of the build
  --dark       the dark theme
`;

const { values, positionals } = parseArgs({
  options: {
    size: { type: "string", default: "1366x650" },
    url: { type: "string" },
    dark: { type: "boolean" },
  },
  allowPositionals: true,
});
const [folder, ...named] = positionals;
const [width = 0, height = 0] = /^\d+x\d+$/.test(values.size) ? values.size.split("x").map(Number) : [];
const unknown = named.find((id) => !SUMMARIES.some((entry) => entry.id === id));
if (folder === undefined || unknown !== undefined || width * height === 0) {
  process.stderr.write(`${unknown === undefined ? "" : `There is no scenario "${unknown}".\n`}${USAGE}`);
  process.exit(2);
}
const ids = named.length > 0 ? named : LISTED.map(({ id }) => id);

await ensureInstalled();
if (values.url === undefined) await ensureBuilt();
mkdirSync(folder, { recursive: true });
const { chromium } = await import("playwright");
const { tryEntry } = await import("../../../e2e/helpers/gallery-trial.ts");
const { holdRuns } = await import("../../../e2e/helpers/virtual-time.ts");
const server = values.url === undefined ? await serve(dist, { port: 0 }) : undefined;
const browser = await chromium.launch({
  executablePath: await findSpecBrowser(),
  args: [...launchArguments(), withoutCostlyFeatures],
});
/** @type {Record<string, import("../../../e2e/helpers/gallery-trial.ts").Trial | { error: string }>} */
const answers = {};
try {
  const page = await browser.newPage({
    viewport: { width, height },
    hasTouch: width <= 640,
    colorScheme: values.dark ? "dark" : "light",
    serviceWorkers: "block",
  });
  page.setDefaultTimeout(120_000);
  await holdRuns(page);
  await openGallery(page, server?.url ?? values.url ?? "");
  for (const id of ids) {
    try {
      const trial = await tryEntry(page, id, (moment) =>
        page.screenshot({ path: join(folder, `${id}-${moment}.png`) }),
      );
      answers[id] = trial;
      const { before, pressed, after } = trial;
      process.stdout.write(
        `${id}: smallest ${before.smallestPx} → ${after.smallestPx} px; under 13 px ${before.percentUnder13Px} → ` +
          `${after.percentUnder13Px}%; picture ${after.pictureHeightPx} px\n` +
          `  ${before.sentence}\n  [${pressed}] ${after.sentence}\n`,
      );
    } catch (error) {
      answers[id] = { error: String(error) };
      process.stdout.write(`${id}: ${error}\n`);
      process.exitCode = 1;
    }
    writeFileSync(join(folder, "answers.json"), `${JSON.stringify(answers, null, 2)}\n`);
  }
} finally {
  await browser.close();
  await server?.close();
}
