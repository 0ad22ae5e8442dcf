// The script of a static page of the course. It starts the app behind the page, which then takes over
// (src/course/chapters/ui/static-page.ts). The build replaces the constant `page` (plugin.mjs).
//
// Invariants
// - The text stays if the app does not start.
// - The app starts here only if no cached version and no teacher's list could disagree with the page.

/** `route` is the page's address in the app, and `entry` the app's script. */
const page = /** @type {{ route: string, entry: string }} */ (JSON.parse("{}"));

const isShown = () => document.getElementById("static-page") !== null;
/** A plain fragment names a section. */
const route = () =>
  location.hash.startsWith("#/") ? location.hash : page.route + location.hash.replace("#", "/");
const isAboutPage = () => `${route()}/`.startsWith(`${page.route}/`);
const openApp = () => location.replace(`./${location.search}${route()}`);

if (navigator.serviceWorker?.controller || !isAboutPage()) openApp();
else start().catch(() => {});

async function start() {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (
    performance.getEntriesByType("navigation")
  );
  if (navigation?.type === "navigate") document.getElementById(route().split("/")[3] ?? "")?.scrollIntoView();
  if (await hasList().catch(() => false)) return openApp();
  const followAddress = () => {
    if (isShown() && !isAboutPage()) openApp();
    else if (isShown()) history.replaceState(history.state, "", route());
  };
  followAddress();
  addEventListener("hashchange", followAddress);
  // The app's shortcuts would act on a screen that nobody sees yet.
  addEventListener("keydown", (event) => isShown() && event.stopImmediatePropagation(), true);
  await import(page.entry);
}

/** Some hosts answer with a page for a file that they lack. */
async function hasList() {
  const response = await fetch("./course.txt", { cache: "no-cache" });
  return response.ok && /^[^<]/.test((await response.text()).replace(/#.*/g, "").trim());
}
