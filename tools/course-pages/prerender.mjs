// `node prerender.mjs ENTRY CHAPTER…`: starts the built app from its entry script in a simulated browser, and prints the HTML of
// the course's first page and of these chapters' printable versions, as JSON. It needs a process of its own, because it replaces
// the globals.
import { pathToFileURL } from "node:url";
import { idle, openFrozenBrowser } from "../first-screen/frozen-browser.mjs";
import { staticMarkup } from "./static-markup.mjs";

/** @typedef {{ markups: string[], styleSheets: string[] }} Prerendered the course's first page comes first */

class SilentWorker extends EventTarget {
  postMessage() {}
}

const [script = "", ...chapters] = process.argv.slice(2);
const entry = pathToFileURL(script);
const dist = new URL("..", entry).href;
const { window, styleSheets } = openFrozenBrowser({ width: 720, height: 400 });
const { document } = window;
document.body.innerHTML = '<div id="root"></div>';
window.location.hash = "#/course";
// The course needs no run behind it, so the worker never starts.
Object.assign(globalThis, { Worker: SilentWorker });

await import(entry.href);
await idle();
const markups = [takeCourse()];
for (const chapter of chapters) {
  Reflect.get(window, "mabeam").uiStore.setState({ course: { chapter } });
  await idle();
  window.dispatchEvent(new window.Event("beforeprint"));
  const withAnswers = document.querySelector(".chapter-header input");
  if (!(withAnswers instanceof window.HTMLInputElement))
    throw new Error(`The chapter ${chapter} did not open. The page shows: ${document.body.textContent}`);
  withAnswers.click();
  await idle();
  markups.push(takeCourse());
}
const sheets = [...styleSheets].map((address) => address.replace(dist, ""));
process.stdout.write(JSON.stringify(/** @type {Prerendered} */ ({ markups, styleSheets: sheets })));

function takeCourse() {
  const course = document.querySelector(".course");
  if (course === null || course.querySelector(".page-waiting, .load-failure, .chapter-card[aria-busy]"))
    throw new Error(`The course did not load. The page shows: ${document.body.textContent}`);
  return staticMarkup(course).replaceAll(dist, "./");
}
