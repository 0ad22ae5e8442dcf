// `node prerender.mjs ENTRY`: starts the built page from its entry script, without a link, and prints what it shows at the
// first event of its run, as JSON. It needs a process of its own, because it replaces the globals.
import { pathToFileURL } from "node:url";
import { fittedPart, HEIGHTS, WIDTHS } from "./fitted-part.mjs";
import { idle, openFrozenBrowser } from "./frozen-browser.mjs";

/** @typedef {import("happy-dom").Element} Element */
/** @typedef {{ screen: import("./show.js").Screen, styleSheets: string[] }} Prerendered */

/** A phone, a tablet and a desktop. Style sheets adapt by themselves; these cover what components decide in code. */
const VIEWPORTS = [
  { width: 390, height: 844 },
  { width: 820, height: 1180 },
  { width: 1440, height: 900 },
];
/** The first event comes within two or three display frames. */
const FRAMES_MAX = 20;
const USUAL_SIZE = { width: 640, height: 400 };

const entry = pathToFileURL(process.argv[2] ?? "");
const dist = new URL("..", entry).href;
const browser = openFrozenBrowser(USUAL_SIZE);
const { document } = browser.window;
document.body.innerHTML = '<div id="root"></div><div id="still"></div>';
const root = /** @type {Element} */ (document.getElementById("root"));

await import(entry.href);
await idle();
const { runStore } = Reflect.get(browser.window, "mabeam");
for (let frame = 0; frame < FRAMES_MAX && !runStore.getState().assigns.run?.events; frame++)
  await browser.passFrame();
const { connection, assigns } = runStore.getState();
const isTroubled = root.querySelector('[role="alert"], .notice-problem, .load-failure') !== null;
if (
  document.getElementById("still") !== null ||
  connection.kind !== "live" ||
  !assigns.run?.events ||
  isTroubled
)
  throw new Error(`The landing page did not reach its first event. It shows: ${root.textContent}`);

/** @type {import("./show.js").Screen} */
const screen = {
  nowUs: assigns.run.nowUs,
  widths: WIDTHS,
  heights: HEIGHTS,
  parts: [],
  layouts: [],
};
for (const viewport of VIEWPORTS) {
  await browser.setDevice(viewport, "light");
  const light = root.innerHTML;
  screen.layouts.push(await takeLayout());
  await browser.setDevice(viewport, "dark");
  // A theme usually changes only the style sheets' colours.
  if (root.innerHTML !== light) screen.layouts.push(await takeLayout());
}
const styleSheets = [...browser.styleSheets].map((address) => address.replace(dist, ""));
process.stdout.write(JSON.stringify(/** @type {Prerendered} */ ({ screen, styleSheets })));

/** The page as it is, with each part that depends on its measured size left empty and added to `screen.parts`. */
async function takeLayout() {
  const measured = [...root.querySelectorAll("*")].filter((element) => browser.measured.has(element));
  const outermost = measured.filter((one) => !measured.some((other) => other !== one && other.contains(one)));
  const samples = outermost.map(() => /** @type {string[]} */ ([]));
  for (const height of HEIGHTS)
    for (const width of WIDTHS) {
      await browser.resize({ width, height });
      for (const [index, element] of outermost.entries()) samples[index]?.push(element.innerHTML);
    }
  await browser.resize(USUAL_SIZE);
  const all = [...root.querySelectorAll("*")];
  const copy = /** @type {Element} */ (root.cloneNode(true));
  const copies = [...copy.querySelectorAll("*")];
  const ids = all.flatMap(({ id }) => id || []);
  for (const [index, element] of all.entries()) {
    const twin = /** @type {Element} */ (copies[index]);
    // These are properties, which markup does not hold.
    if (Reflect.get(element, "selected") === true) twin.setAttribute("selected", "");
    const own = samples[outermost.indexOf(element)] ?? [];
    if (new Set(own).size <= 1) continue;
    twin.replaceChildren();
    twin.setAttribute(
      "data-part",
      String(
        addPart(
          fittedPart(
            own.map((html) => portable(html, ids)),
            WIDTHS.length,
          ),
        ),
      ),
    );
  }
  return { media: browser.media(), html: portable(copy.innerHTML, ids) };
}

/** @param {import("./show.js").Part} part */
function addPart(part) {
  const known = screen.parts.findIndex((one) => JSON.stringify(one) === JSON.stringify(part));
  return known >= 0 ? known : screen.parts.push(part) - 1;
}

/**
 * Makes addresses relative, and numbers the ids, which must differ from those of the live page beside it.
 *
 * @param {string} html
 * @param {readonly string[]} ids
 */
function portable(html, ids) {
  const renamed = (/** @type {string} */ id) => (ids.includes(id) ? `first-${ids.indexOf(id)}` : id);
  const reference = /(?<= (?:id|for|aria-(?:labelledby|describedby|controls))="| href="#|url\(#)[^")]+/g;
  return html.replaceAll(dist, "./").replace(reference, (list) => list.split(" ").map(renamed).join(" "));
}
