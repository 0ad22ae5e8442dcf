// `npm run generate -- pictures [NAME …]`: regenerates the guides' pictures in docs/images/, from real commands and the built page.
// NAME is a guide, such as `train`, or `svg` or `png` for all of one kind.
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { findBrowser, launchArguments } from "../browser.mjs";
import { dist, ensureBuilt } from "../build/build.mjs";
import { openGallery, pressPrimary } from "../generate/open-scenario.mjs";
import { ensureInstalled } from "../install.mjs";
import { root } from "../project.mjs";
import { serve } from "../static-server.mjs";

/**
 * @typedef {object} CommandRecipe runs in a shell, in a scratch folder with a copy of examples/
 * @property {string} command
 * @property {number} [exitCode] 0 if absent
 * @property {RegExp} [from] matches the first line of the output that is shown
 * @property {number} [lines] how much of the output is shown
 * @property {readonly string[]} [before] commands that prepare it, and may exit with 0 or 1
 * @property {Readonly<Record<string, string>>} [files] texts by their paths
 * @property {string} [input] standard input
 * @property {boolean} [needsBuild] whether the folder also gets the built page, as dist/
 *
 * @typedef {object} PageRecipe
 * @property {string} link an address of the dashboard, from `#/` on
 * @property {(page: import("playwright").Page) => Promise<unknown>} [act]
 * @property {string} [show] a selector; the picture is the box around all that it matches. `main` if absent
 * @property {number} [width] of the window
 * @property {number} [height] of the window
 * @property {number} [heightMax] of the picture, whose lower part is cut off
 *
 * @typedef {{ scenario: string, width?: number }} ScenarioRecipe the scenario's outcome and picture, after its primary button
 * @typedef {CommandRecipe | PageRecipe | ScenarioRecipe} Recipe
 * @typedef {Readonly<Record<string, Recipe>>} Recipes by the name of the file
 */

/** The page has its phone layout at this width, so a phone need not shrink the picture much. */
const WINDOW = { width: 520, height: 1_000 };
const OUTPUT_LINES = 24;
const TIMEOUT_MS = 180_000;

await ensureInstalled();
const { loadRecipes } = await import("./recipes.mjs");
const { terminalPicture } = await import("./terminal-picture.mjs");
const recipes = [...(await loadRecipes())];
const words = process.argv.slice(2);
const isNamed = (/** @type {string} */ name, /** @type {string} */ word) =>
  [name, ...name.split(".")].includes(word);
const unknown = words.find((word) => !recipes.some(([name]) => isNamed(name, word)));
if (unknown !== undefined) throw new Error(`No picture is named "${unknown}".`);
const wanted = recipes.filter(([name]) => words.length === 0 || words.some((word) => isNamed(name, word)));

/**
 * The finished pictures. They are sources of the build, so writing one early would make a recipe's `mabeam serve` build again.
 *
 * @type {Map<string, string | Buffer>}
 */
const pictures = new Map();
if (wanted.some(([, recipe]) => !("command" in recipe) || recipe.needsBuild)) await ensureBuilt();
for (const [name, recipe] of wanted)
  if ("command" in recipe) await collect(name, async () => drawCommand(recipe));
if (wanted.some(([, recipe]) => !("command" in recipe))) await drawPages();
for (const [name, picture] of pictures) writeFileSync(join(root, "docs/images", name), picture);

/**
 * A failure leaves the old picture, and the other pictures are still made.
 *
 * @param {string} name
 * @param {() => Promise<string | Buffer>} draw
 */
async function collect(name, draw) {
  try {
    const picture = await draw();
    pictures.set(name, picture);
    process.stdout.write(`${name}: ${Math.ceil(picture.length / 1_000)} kB\n`);
  } catch (error) {
    process.stderr.write(`${name} failed: ${error instanceof Error ? error.message : error}\n`);
    process.exitCode = 1;
  }
}

/** @param {CommandRecipe} recipe */
function drawCommand(recipe) {
  const { command, exitCode = 0, from, lines = OUTPUT_LINES, before = [], files = {}, input = "" } = recipe;
  const folder = realpathSync(mkdtempSync(join(tmpdir(), "mabeam-picture-")));
  const run = (/** @type {string} */ line, /** @type {readonly number[]} */ codes) => {
    const script = `node=$1 cli=$2; mabeam() { "$node" "$cli" "$@"; }; exec 2>&1; ${line}`;
    const args = ["-c", script, "sh", process.execPath, join(root, "tools/cli.mjs")];
    const { status, stdout } = spawnSync("sh", args, {
      cwd: folder,
      input,
      encoding: "utf8",
      timeout: TIMEOUT_MS,
    });
    if (status === null || !codes.includes(status))
      throw new Error(`"${line}" exited with ${status}:\n${stdout}`);
    return stdout.replaceAll(`${folder}/`, "").replaceAll(root, "");
  };
  try {
    cpSync(join(root, "examples"), join(folder, "examples"), { recursive: true });
    if (recipe.needsBuild) cpSync(dist, join(folder, "dist"), { recursive: true });
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
    // The first command in a checkout may bundle the sources, and say so.
    for (const line of ["mabeam --version", ...before]) run(line, [0, 1]);
    return terminalPicture(command, run(command, [exitCode]), lines, from);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

async function drawPages() {
  const { chromium } = await import("playwright");
  const server = await serve(dist, { port: 0 });
  const browser = await chromium.launch({ executablePath: await findBrowser(), args: launchArguments() });
  try {
    for (const [name, recipe] of wanted) {
      if ("command" in recipe) continue;
      const { width, height } = { ...WINDOW, ...recipe };
      const viewport = { width, height };
      // Each page has a context of its own, so that no picture shows the saved work of another.
      const page = await browser.newPage({ viewport, serviceWorkers: "block", colorScheme: "light" });
      page.setDefaultTimeout(TIMEOUT_MS);
      await collect(name, () => drawPage(page, server.url, recipe));
      await page.close();
    }
  } finally {
    await browser.close();
    await server.close();
  }
}

/**
 * @param {import("playwright").Page} page
 * @param {string} url
 * @param {PageRecipe | ScenarioRecipe} recipe
 */
async function drawPage(page, url, recipe) {
  if ("scenario" in recipe) {
    await openGallery(page, url);
    await pressPrimary(page, recipe.scenario);
  } else {
    await page.goto(url + recipe.link);
    await page.waitForFunction(isLoaded);
    await recipe.act?.(page);
    await page.mouse.move(0, 0);
    // Charts and cards follow the run with a short delay.
    await page.waitForTimeout(1_500);
  }
  const { show = "main", heightMax = Infinity } = "scenario" in recipe ? { show: "main .topic" } : recipe;
  const parts = page.locator(show);
  await parts.first().scrollIntoViewIfNeeded();
  const box = await parts.evaluateAll(boxAround);
  // The clip is also cut to the window, so a long page gives its first screen.
  return page.screenshot({
    clip: { ...box, height: Math.min(box.height, heightMax) },
    animations: "disabled",
  });
}

/**
 * Runs in the page.
 *
 * @param {Element[]} elements
 */
function boxAround(elements) {
  const boxes = elements.map((element) => element.getBoundingClientRect()).filter(({ width }) => width > 0);
  const x = Math.min(...boxes.map(({ left }) => left));
  const y = Math.min(...boxes.map(({ top }) => top));
  const width = Math.max(...boxes.map(({ right }) => right)) - x;
  return { x, y, width, height: Math.max(...boxes.map(({ bottom }) => bottom)) - y };
}

/** Runs in the page: the live page has taken over, and a run, if there is one, is at the link's time. */
function isLoaded() {
  const { mabeam } = /** @type {import("../generate/open-scenario.mjs").Handle} */ (window);
  const run = mabeam?.runStore.getState().assigns.run;
  const isThere = run === undefined ? !location.hash.startsWith("#/run/") : run.seekPercent === null;
  return mabeam !== undefined && isThere && document.querySelector("#still, .page-waiting") === null;
}
