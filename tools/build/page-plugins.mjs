// Vite plugins for the page: a content security policy that blocks other origins, inlined CSS, an early start of the
// worker, and the service worker for offline use.
//
// They are written here because the usual packages pull in hundreds of dependencies to write a list of files.
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { fillServiceWorker } from "../../src/course/chapters/model/published-site.ts";
import { projectPath } from "../project.mjs";
import { workerStartFiles } from "./chunks.mjs";

/** @returns {string} */
export function serviceWorkerSource() {
  return readFileSync(new URL("./service-worker.js", import.meta.url), "utf8");
}

/** Nothing from another origin; inline scripts only those that index.html itself holds, by their hash. */
const policy = [
  "default-src 'none'",
  "script-src 'self' SCRIPTS",
  "worker-src 'self'",
  // The sandbox for users' code.
  "frame-src 'self'",
  // The page's style sheet is inline.
  "style-src 'self' 'unsafe-inline'",
  "img-src 'self' data: blob:",
  "font-src 'self'",
  "connect-src 'self' RELAY",
  "manifest-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
].join("; ");

/**
 * The relay that the site's owner names for live classes, as in `MABEAM_RELAY=wss://relay.example.org npm run build`.
 *
 * @param {string} [given]
 * @returns {URL | undefined}
 */
export function relayOfBuild(given = process.env["MABEAM_RELAY"] ?? "") {
  if (given === "") return undefined;
  const url =
    /^wss?:\/\/[\w.:[\]-]+(\/[\w./-]*)?$/.test(given) && URL.canParse(given) ? new URL(given) : undefined;
  if (url === undefined)
    throw new Error(`MABEAM_RELAY must be an address like wss://relay.example.org; got "${given}"`);
  url.pathname = url.pathname.replace(/(\/relay)?\/?$/, "/relay");
  return url;
}

/**
 * The page with its policy in a meta element, so that a host without settings of its own keeps it too. An earlier
 * policy is replaced.
 *
 * @param {string} html
 * @param {URL} [relay] the one other origin that it may connect to
 * @returns {string}
 */
export function withPolicy(html, relay) {
  const inline = [...html.matchAll(/<script>([\s\S]*?)<\/script>/g)].map(([, code]) => code ?? "");
  const hashes = inline.map((code) => `'sha256-${createHash("sha256").update(code).digest("base64")}'`);
  const content = policy
    .replace(" SCRIPTS", hashes.map((hash) => ` ${hash}`).join(""))
    .replace(" RELAY", relay === undefined ? "" : ` ${relay.origin}`);
  const charset = '<meta charset="utf-8" />';
  if (!html.includes(charset)) throw new Error(`index.html must hold ${charset}: the policy follows it`);
  return html
    .replace(/\s*<meta http-equiv="Content-Security-Policy"[^>]*>/, "")
    .replace(charset, `${charset}\n    <meta http-equiv="Content-Security-Policy" content="${content}" />`);
}

/**
 * An index.html that adds the slash to its address if the host serves it as `/folder`. Its relative addresses would
 * otherwise lead to the parent folder. A redirect would loop on a host that removes the slash.
 *
 * @param {string} html
 * @param {string} [afterwards] code to run if the address was changed
 * @returns {string}
 */
export function withTrailingSlash(html, afterwards = "") {
  const add = 'history.replaceState(history.state, "", location.href.replace(/[?#]|$/, "/$&"));';
  const script = `if (!/\\/(index)?$|\\.html?$/.test(location.pathname)) { ${add}${afterwards} }`;
  return html.replace("</title>", () => `</title><script>${script}</script>`);
}

/** @returns {import("vite").Plugin} */
export function trailingSlash() {
  // The address without the slash is outside the service worker's scope.
  const reloadOnce =
    'if (performance.getEntriesByType("navigation")[0]?.type === "navigate") location.reload();';
  return {
    name: "trailing-slash",
    apply: "build",
    transformIndexHtml: { order: "post", handler: (html) => withTrailingSlash(html, reloadOnce) },
  };
}

/**
 * Removes the comments of index.html and of its inline script, which every first visit would download.
 *
 * @returns {import("vite").Plugin}
 */
export function pageWithoutComments() {
  return {
    name: "page-without-comments",
    apply: "build",
    transformIndexHtml: {
      order: "pre",
      handler: (html) => html.replace(/^ *(\/\/ .*|<!--.*-->)\r?\n/gm, ""),
    },
  };
}

/** @returns {import("vite").Plugin} */
export function contentSecurityPolicy() {
  return {
    name: "content-security-policy",
    apply: "build",
    transformIndexHtml: { order: "post", handler: (html) => withPolicy(html, relayOfBuild()) },
  };
}

/**
 * The page with its style sheet inside: the first frame is painted as soon as the page is there, without a second request.
 *
 * @param {string} html
 * @param {(file: string) => string | undefined} styleOf the code of a style sheet, by its path beside the page
 * @returns {string}
 */
export function withStyle(html, styleOf) {
  return html.replace(/<link rel="stylesheet"[^>]*href="\.\/([^"]+)"[^>]*>/g, (link, file) => {
    const style = styleOf(file);
    if (style === undefined) return link;
    // Addresses in it are relative to its own folder.
    if (/url\((?!["']?data:)/.test(style))
      throw new Error(`${file} refers to files and cannot be put into the page`);
    return `<style>${style.trim()}</style>`;
  });
}

/** @returns {import("vite").Plugin} */
export function styleInPage() {
  return {
    name: "style-in-page",
    apply: "build",
    transformIndexHtml: {
      order: "post",
      handler: (html, { bundle, chunk }) =>
        withStyle(html, (file) => {
          // Otherwise the first `import()` would load the sheet again, after the sheets that must win over it.
          chunk?.viteMetadata?.importedCss.delete(file);
          const asset = bundle?.[file];
          return asset?.type === "asset" ? String(asset.source) : undefined;
        }),
    },
  };
}

/**
 * Adds a script that orders the first load for slow connections and machines: first the page's own script, which has the most
 * start-up work, then the worker and the landing page's code. The page's script runs only after the static placeholder is
 * painted, which it would otherwise delay; if it fails to load, the placeholder says so.
 *
 * `src/worker/start-worker.ts` takes the worker over; one that failed before that is started again there, where somebody listens.
 *
 * @param {string} html
 * @param {readonly string[]} files of the build
 * @param {{ scenario: string, pageFiles: readonly string[] }} landing the default scenario, and the files of its first page
 * @returns {string}
 */
export function withWorker(html, files, { scenario, pageFiles }) {
  const file = files.find((name) => /\bsim\.worker-[\w-]+\.js$/.test(name));
  const [script, entry] = /<script type="module"[^>]* src="([^"]+)"[^>]*><\/script>/.exec(html) ?? [];
  if (file === undefined || script === undefined)
    throw new Error("the page has no script, or no worker to start");
  /** @type {(names: readonly string[], others?: readonly string[]) => string} */
  const prefetch = (names, others = []) => {
    const paths = [...names.map((name) => hashedFile(name, files)), ...others];
    return `${JSON.stringify(paths.map((path) => `./${path}`))}.forEach(prefetch);`;
  };
  const { first, everyRun, defaultScenario, landing, data } = workerStartFiles;
  const lines = [
    "var earlyWorker;",
    "const whole = (response) => response.arrayBuffer();",
    "const prefetch = (file) => fetch(file).then(whole).catch(() => {});",
    "const startOthers = () => {",
    `  earlyWorker = new Worker("./${file}", { type: "module", name: "simulation" });`,
    "  earlyWorker.onerror = () => { earlyWorker = undefined; };",
    `  ${prefetch(everyRun)}`,
    '  const isLanding = ["", "#/"].includes(location.hash);',
    `  if (isLanding) ${prefetch([...defaultScenario, ...landing, ...data], pageFiles)}`,
    `  if (location.hash.split("?")[0] === "#/run/${scenario}") ${prefetch([...defaultScenario, ...data])}`,
    "};",
    `const fetched = fetch("${entry}").then((response) => {`,
    // This page is from the HTTP cache and older than the host's files. A reload asks the host, and is not repeated.
    '  const isGone = response.status === 404 || response.headers.get("content-type")?.includes("html");',
    '  if (isGone && performance.getEntriesByType("navigation")[0]?.type === "navigate") location.reload();',
    "  startOthers();",
    "  return whole(response);",
    "}).catch(() => {});",
    // These keep the connection busy while this thread lays out the first screen, and cannot ask for more.
    prefetch(first),
    "const painted = new Promise((resolve) => {",
    // Nothing is painted in a tab that nobody looks at.
    '  if (document.hidden || !PerformanceObserver.supportedEntryTypes.includes("paint")) resolve();',
    '  else new PerformanceObserver(resolve).observe({ type: "paint", buffered: true });',
    "});",
    'const whyFailed = () => location.protocol === "file:"',
    '  ? "This page cannot run from a file. Serve its folder with a web server, for example with “npx serve”."',
    '  : origin === "null" ? "This page cannot run in this frame. Add allow-same-origin to the frame’s sandbox attribute."',
    '  : "The program of this page did not arrive. Reload to try again.";',
    // An opaque origin cannot start the workers, even on a host whose CORS headers let it load the script.
    `Promise.all([fetched, painted]).then(() => (globalThis.origin === "null" ? Promise.reject() : import("${entry}")))`,
    '  .catch(() => { globalThis.firstScreen?.remove(); document.getElementById("still-sentence").textContent = whyFailed(); });',
  ];
  // It comes before the other scripts, which read storage and so wait for the browser.
  const at = html.indexOf("<script");
  return `${html.slice(0, at)}<script>${lines.join("\n")}</script>${html.slice(at).replace(script, "")}`;
}

/**
 * @param {string} name of an asset, without hash and extension
 * @param {readonly string[]} files of the build
 */
function hashedFile(name, files) {
  const [file, ...others] = files.filter((path) => path.replace(/-[\w-]{8}\.\w+$/, "") === `assets/${name}`);
  if (file === undefined || others.length > 0)
    throw new Error(`the build must have exactly one file named ${name} (see tools/build/chunks.mjs)`);
  return file;
}

/**
 * @typedef {{ fileName: string, name?: string | undefined, isEntry?: boolean, imports?: readonly string[], viteMetadata?: { importedCss: Set<string> } }} Output
 */

/**
 * The scripts and style sheets of a page and of its extensions, without those of the first load. Its module is named
 * `<id>-page`, and an extension's `<id>-extension`.
 *
 * @param {string} page its id
 * @param {readonly Output[]} outputs of the build
 * @returns {string[]}
 */
export function filesOfPage(page, outputs) {
  /** @type {(output: Output | undefined, found?: Set<string>) => Set<string>} */
  const withImports = (output, found = new Set()) => {
    if (output === undefined || found.has(output.fileName)) return found;
    for (const file of [output.fileName, ...(output.viteMetadata?.importedCss ?? [])]) found.add(file);
    for (const file of output.imports ?? [])
      withImports(
        outputs.find(({ fileName }) => fileName === file),
        found,
      );
    return found;
  };
  const chunk = outputs.find(({ name }) => name === `${page}-page`);
  if (chunk === undefined) throw new Error(`no chunk is named ${page}-page`);
  const firstLoad = withImports(outputs.find(({ isEntry }) => isEntry === true));
  const extensions = outputs.filter(
    ({ name, imports }) => name === `${page}-extension` && imports !== undefined,
  );
  const files = extensions.reduce((found, extension) => withImports(extension, found), withImports(chunk));
  return [...files].filter((file) => !firstLoad.has(file));
}

/**
 * @param {string} scenario the id of the default scenario
 * @param {string} firstPage the id of the page that it opens on
 * @returns {import("vite").Plugin}
 */
export function workerAtOnce(scenario, firstPage) {
  return {
    name: "worker-at-once",
    apply: "build",
    transformIndexHtml: {
      order: "post",
      handler: (html, { bundle = {} }) =>
        withWorker(html, Object.keys(bundle), {
          scenario,
          pageFiles: filesOfPage(firstPage, Object.values(bundle)),
        }),
    },
  };
}

/**
 * Replaces a module of plain data by its values, so that the page does not load what they were computed from.
 *
 * @param {string} file its path in the repository
 * @param {Readonly<Record<string, unknown>>} exported
 * @returns {import("vite").Plugin}
 */
export function evaluated(file, exported) {
  const lines = Object.entries(exported).map(([name, value]) => {
    const json = JSON.stringify(value);
    if (json === undefined || !isDeepStrictEqual(JSON.parse(json), value))
      throw new Error(`${name} of ${file} must be plain data that JSON can hold`);
    return `export const ${name} = ${json};`;
  });
  return {
    name: "evaluated",
    apply: "build",
    load: (id) => (projectPath(id) === file ? lines.join("\n") : undefined),
  };
}

/**
 * The service worker for a finished folder.
 *
 * @param {string} folder absolute
 * @returns {string} its code
 */
export function serviceWorkerFor(folder) {
  // A live class needs the network anyway, and the same address may have a relay one day and none the next.
  // A teacher edits the course list after the build, and the page keeps its own copy.
  const uncached = ["sw.js", "index.html", "relay.json", "course.txt", "join/index.html", "404.html"];
  // The manual and the licences are not precached, so that a change to them does not ask visitors to update.
  const all = filesOf(folder).filter(
    (file) => !uncached.includes(file) && !/^(manual|licenses)\//.test(file),
  );
  // A teacher's own files may have such names too.
  const staticPages = all.filter(
    (file) => /^course-.*\.html$/.test(file) && readFileSync(join(folder, file)).includes('id="static-page"'),
  );
  const files = all.filter((file) => !staticPages.includes(file));
  const hash = createHash("sha256");
  for (const file of [...files, "index.html"]) hash.update(file).update(readFileSync(join(folder, file)));
  const version = hash.digest("hex").slice(0, 16);
  const optionalFiles = files.filter((file) => file.startsWith("assets/optional."));
  const precached = files.filter((file) => !optionalFiles.includes(file));
  return fillServiceWorker(serviceWorkerSource(), { version, files: precached, optionalFiles, staticPages });
}

/** @returns {import("vite").Plugin} */
export function offline() {
  return {
    name: "offline",
    apply: "build",
    // The headless runtime is built with the same settings and is no page.
    writeBundle({ dir }, bundle) {
      if (dir !== undefined && "index.html" in bundle)
        writeFileSync(join(dir, "sw.js"), serviceWorkerFor(dir));
    },
  };
}

/**
 * Files under the folder, hidden ones left out, as sorted paths with forward slashes.
 *
 * @param {string} folder absolute
 * @returns {string[]}
 */
function filesOf(folder) {
  return readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)).split(sep).join("/"))
    .filter((path) => !path.split("/").some((part) => part.startsWith(".")))
    .sort();
}
