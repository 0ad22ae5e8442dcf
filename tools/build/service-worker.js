// The service worker of the built page. It precaches the build, so a second visit needs no network.
//
// Invariants
// - A version is cached whole or not at all, in a cache of its own; a page is never a mixture of two versions.
// - A new version waits for the message "activate", or until no tab of the old one is open. The exception is an old
//   version whose cache is broken: its page or its sandbox cannot start.
// - Only the page and the files of a build are answered from the cache first. The manual comes from the network, and the
//   pages that were read are kept for when that fails or is slow. Everything else in the folder is left alone.
// - A static page of the course is never cached. Its address leads to the cached app, with or without ".html".
// - A page of the manual registers this script for the manual's folder alone, where it caches nothing of the app.
// - No cached page is marked as redirected, because a browser refuses such an answer to a navigation.
//
// The build replaces the four constants (tools/build/page-plugins.mjs), and so does `mabeam chapter publish`.
const version = "development";
/** Paths relative to this file. */
const files = ["./"];
/** Not precached: a part is added when the page says that it has used it. */
const optionalFiles = [""];
const staticPages = [""];

/**
 * The parts of a service worker's global scope that are used here.
 *
 * @typedef {{ request: Request, data: unknown, waitUntil(work: Promise<unknown>): void, respondWith(answer: Promise<Response>): void }} WorkerEvent
 * @typedef {{ url: string, navigate(url: string): Promise<unknown> }} Tab
 * @typedef {{ claim(): Promise<void>, matchAll(options: { type: "window" }): Promise<Tab[]> }} Clients
 * @typedef {{ registration: { scope: string }, clients: Clients, skipWaiting(): Promise<void>, addEventListener(type: string, listener: (event: WorkerEvent) => void): void }} Scope
 */
const scope = /** @type {Scope} */ (/** @type {unknown} */ (self));

const folder = new URL(".", location.href).href;
const isForManual = scope.registration.scope !== folder;
const prefix = "mabeam-live ";
// Caches belong to the origin, which may host several copies of the app.
const name = `${prefix}${version} ${folder}`;
/** Files here have a content hash in their name, so any cached copy is the right one. */
const hashedFolder = "assets/";
const manualFolder = `${folder}manual/`;
/** It outlasts the versions of the app. */
const manualCache = `mabeam-manual ${folder}`;
/** How long a cached file of the manual waits for a newer one from the network. */
const MANUAL_WAIT_MS = 1_000;

scope.addEventListener("install", (event) => event.waitUntil(isForManual ? scope.skipWaiting() : install()));

scope.addEventListener("activate", (event) =>
  event.waitUntil(isForManual ? scope.clients.claim() : activate()),
);

scope.addEventListener("message", (event) => {
  if (event.data === "activate") void scope.skipWaiting();
  if (event.data === "closed") event.waitUntil(removeCheckpoints().catch(() => undefined));
  const { keep: parts, read } = /** @type {{ keep?: unknown, read?: unknown } | null} */ (event.data) ?? {};
  if (Array.isArray(read)) event.waitUntil(keepManual(read));
  if (Array.isArray(parts)) event.waitUntil(keep(parts));
});

scope.addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method !== "GET" || !request.url.startsWith(folder)) return;
  const path = request.url.slice(folder.length).replace(/[?#].*/, "");
  const file = path === "" || path === "index.html" ? "./" : path;
  if (files.includes(file) || file.startsWith(hashedFolder)) event.respondWith(answer(file, request));
  else if (`${folder}${path}/`.startsWith(manualFolder)) event.respondWith(answerManual(request));
  else if (request.mode === "navigate" && [path, `${path}.html`].some((page) => staticPages.includes(page)))
    event.respondWith(Promise.resolve(Response.redirect(addressInApp(path, new URL(request.url)))));
});

/**
 * @param {string} page such as `course-raft.html`, whose plain fragment names a section
 * @param {URL} url
 */
function addressInApp(page, { search, hash }) {
  const route = `#/${page.replace(/(-index)?(\.html)?$/, "").replace("-", "/")}`;
  return folder + search + (hash.startsWith("#/") ? hash : route + hash.replace("#", "/"));
}

async function install() {
  // The HTTP cache may still hold the previous page, and so may a CDN. After a failed install the browser tries again
  // at the next visit.
  const page = await fetch("./", { cache: "reload" });
  // Two versions of a published site can have the same assets, so its page names its version.
  const pageVersion = /data-published="(\w+)"/.exec(await page.clone().text())?.[1] ?? version;
  if (
    !page.ok ||
    pageVersion !== version ||
    !(await assetsOf(page.clone())).every((asset) => files.includes(asset))
  )
    throw new Error("The host's index.html does not belong to this version yet.");
  const requests = files
    .filter((file) => file !== "./")
    .map((file) => new Request(file, { cache: file.startsWith(hashedFolder) ? "default" : "reload" }));
  const cache = await caches.open(name);
  await cache.addAll(requests);
  // Many hosts redirect x.html to x.
  for (const file of files.filter((path) => path.endsWith(".html"))) {
    const response = await cache.match(file, { ignoreVary: true });
    if (response?.redirected) await cache.put(file, withoutRedirect(response));
  }
  await cache.put("./", withoutRedirect(page));
  const others = await otherVersions();
  // What worked offline before an update still does after it.
  await keep((await Promise.all(others.map(({ cacheName }) => partsIn(cacheName)))).flat());
  if (others[0]?.isBroken) await scope.skipWaiting();
}

/** @param {Response} response */
function withoutRedirect(response) {
  return response.redirected ? new Response(response.body, response) : response;
}

/**
 * @param {string} cacheName
 * @returns {Promise<string[]>} the optional parts that it holds
 */
async function partsIn(cacheName) {
  const requests = await (await caches.open(cacheName)).keys();
  return requests.flatMap(({ url }) => /\/assets\/optional\.(\w+)\./.exec(url)?.[1] ?? []);
}

/** @param {readonly string[]} parts */
async function keep(parts) {
  const cache = await caches.open(name);
  const wanted = optionalFiles.filter((file) =>
    parts.some((part) => file.startsWith(`${hashedFolder}optional.${part}.`)),
  );
  // A file that fails is asked for again at the next use.
  await Promise.allSettled(
    wanted.map(async (file) => {
      if (await cache.match(file, { ignoreVary: true })) return;
      const ofOtherVersion = await caches.match(file, { ignoreVary: true });
      await (ofOtherVersion ? cache.put(file, ofOtherVersion) : cache.add(file));
    }),
  );
}

/** @param {readonly string[]} addresses */
async function keepManual(addresses) {
  const cache = await caches.open(manualCache);
  await Promise.allSettled(
    addresses
      .filter((url) => url.startsWith(manualFolder))
      .map(async (url) => {
        const response = await fetch(url);
        if (response.ok) await cache.put(url, withoutRedirect(response));
      }),
  );
}

/** @param {Request} request */
async function answerManual(request) {
  const options = { cacheName: manualCache, ignoreSearch: true, ignoreVary: true };
  // A page is cached under the address to which the host has redirected its link.
  const url = request.url.replace(/[?#].*/, "");
  const addresses = [url, url.replace(/(\/)index(\.html)?$|\.html$/, "$1"), `${url}/`];
  const cached = (await Promise.all(addresses.map((one) => caches.match(one, options)))).find(Boolean);
  if (cached === undefined) return fetch(request);
  /** @type {Promise<Response>} */
  const fallback = new Promise((resolve) => setTimeout(resolve, MANUAL_WAIT_MS, cached));
  return Promise.race([fetch(request).catch(() => cached), fallback]);
}

async function activate() {
  const others = await otherVersions();
  await scope.clients.claim();
  const tabs = await scope.clients.matchAll({ type: "window" });
  // Other tabs still run an old version and may load its lazy chunks, which the host no longer has.
  const unused = others.filter(({ isBroken }) => isBroken || tabs.length <= 1);
  await Promise.all(unused.map(({ cacheName }) => caches.delete(cacheName)));
  // Not awaited: a navigation waits for this activation to end.
  if (others[0]?.isBroken) for (const tab of tabs) tab.navigate(reloadUrl(tab.url)).catch(() => {});
}

/**
 * Navigating to the same address would only scroll to its fragment, so the query is changed.
 *
 * @param {string} address
 * @returns {string}
 */
function reloadUrl(address) {
  const url = new URL(address);
  url.searchParams.set("updated", version);
  return url.href;
}

/**
 * @param {string} file
 * @param {Request} request
 * @returns {Promise<Response>}
 */
async function answer(file, request) {
  const where = file.startsWith(hashedFolder) ? {} : { cacheName: name };
  return (await caches.match(file, { ...where, ignoreVary: true })) ?? fetch(request);
}

/**
 * The other cached versions of this folder, oldest first. A cache is broken when its page needs a file that it lacks,
 * or when its sandbox is marked as redirected.
 * Activation deletes all broken caches, so the oldest one can be broken only if it is that of the active worker.
 *
 * @returns {Promise<{ cacheName: string, isBroken: boolean }[]>}
 */
async function otherVersions() {
  const versions = [];
  for (const cacheName of await caches.keys()) {
    if (!cacheName.startsWith(prefix) || cacheName === name) continue;
    const match = (/** @type {string} */ file) => caches.match(file, { cacheName, ignoreVary: true });
    const page = await match("./");
    if (page === undefined) continue;
    const assets = await Promise.all((await assetsOf(page)).map(match));
    const sandbox = await match("sandbox.html");
    versions.push({ cacheName, isBroken: assets.includes(undefined) || sandbox?.redirected === true });
  }
  return versions;
}

/**
 * @param {Response} page
 * @returns {Promise<string[]>} the hashed files that the page refers to
 */
async function assetsOf(page) {
  return (await page.text()).match(/(?<="\.\/)assets\/[^"]+/g) ?? [];
}

/** Removes the checkpoint files that no tab holds, once the closing tab's worker has ended (src/worker/checkpoint-cache/slots.ts). */
async function removeCheckpoints() {
  await new Promise((resolve) => setTimeout(resolve, 3_000));
  const slots = await (await navigator.storage.getDirectory()).getDirectoryHandle("checkpoints");
  const names = [];
  for await (const slot of slots.keys()) names.push(slot);
  /** @param {string} slot */
  const remove = (slot) =>
    navigator.locks.request(
      `mabeam.checkpoints.${slot}`,
      { ifAvailable: true },
      (lock) => lock && slots.removeEntry(slot),
    );
  await Promise.allSettled(names.map(remove));
}
