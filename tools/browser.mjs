// Finds the installed browsers, and downloads Chromium for the browser tests if there is none.
//
// The order is CHROMIUM_PATH, then an installed browser, then a download, because downloads are slow and are blocked
// on many build machines. A failed lookup or download falls through to the next option. All access to the machine
// is injected, so that the order can be tested.
import { existsSync, readdirSync } from "node:fs";
import { join, posix, win32 } from "node:path";
import { installCommand, installPackages } from "./programs/system-packages.mjs";
import { installed, run } from "./project.mjs";

/** Options for every start: no graphics card needed, and nothing fetched in the background. */
const quietArguments = [
  "--disable-gpu",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  "--disable-quic",
  "--no-first-run",
];

const costlyFeatures = [
  // Chromium renders its address bar's popups for every new window, even headless: over a second of CPU per test.
  ...["WebUIOmniboxPopup", "WebUIOmniboxAimPopup", "WebUIOmniboxFullPopup", "PreloadTopChromeWebUI"],
  ...["InitialWebUI", "WebUIReloadButton"],
  // Only the last --disable-features counts, so Playwright's own list is repeated.
  ...["AimEnabled", "AvoidCorsURLLoaderRestartOnRedirect", "AvoidUnnecessaryBeforeUnloadCheckSync"],
  ...["DestroyProfileOnBrowserClose", "HttpsFirstBalancedModeAutoEnable", "HttpsUpgrades", "LensOverlay"],
  ...["MediaRouter", "NetworkTimeServiceQuerying", "OptimizationHints", "PaintHolding", "PreconnectToSearch"],
  ...["TcpPortRandomizationWin", "ThirdPartyStoragePartitioning"],
  ...["msEdgeUpdateLaunchServicesPreferredVersion", "msForceBrowserSignIn"],
];

/** An option for tests and measurements, which open many windows. */
export const withoutCostlyFeatures = `--disable-features=${costlyFeatures.join(",")}`;

/** Time limit of Playwright's own download; without a network it would retry for many minutes. */
const downloadTimeoutMs = 240_000;

const headlessShell = "chromium-headless-shell";

/** Without a font, the page is laid out around empty boxes. */
const debianPackages = ["chromium", headlessShell, "fonts-liberation"];

/** Time limit of `chromium --version`. */
const versionTimeoutMs = 30_000;

const commandNames = [
  "chromium",
  "chromium-browser",
  "google-chrome",
  "google-chrome-stable",
  "microsoft-edge",
  "microsoft-edge-stable",
];

const macPrograms = [
  "Google Chrome.app/Contents/MacOS/Google Chrome",
  "Chromium.app/Contents/MacOS/Chromium",
  "Microsoft Edge.app/Contents/MacOS/Microsoft Edge",
];

const windowsPrograms = [
  "Google\\Chrome\\Application\\chrome.exe",
  "Microsoft\\Edge\\Application\\msedge.exe",
];

const firefoxFiles = [
  "/Applications/Firefox.app/Contents/MacOS/firefox",
  "C:\\Program Files\\Mozilla Firefox\\firefox.exe",
];

const installAdvice = [
  "No Chromium was found and none could be installed. Any one of these helps:",
  `  - install Chromium, Google Chrome or Microsoft Edge; on Debian: ${installCommand(debianPackages)}`,
  "  - run `npx playwright install --with-deps chromium`;",
  "  - set CHROMIUM_PATH to the program file of a browser you have.",
].join("\n");

/**
 * Command-line options to start the browser with. Root may not use Chromium's sandbox.
 *
 * @param {number | undefined} [userId] undefined where the system has no such thing
 * @returns {string[]}
 */
export function launchArguments(userId = process.getuid?.()) {
  return userId === 0 ? ["--no-sandbox", ...quietArguments] : [...quietArguments];
}

/**
 * Where an installed browser may be, best first. Paths only; nothing is looked at.
 *
 * @typedef {{ platform: string, env: Record<string, string | undefined> }} Surroundings
 * @param {Surroundings} [surroundings]
 * @returns {string[]}
 */
export function installedBrowserPaths({ platform, env } = { platform: process.platform, env: process.env }) {
  if (platform === "win32") {
    const folders = [env["PROGRAMFILES"], env["PROGRAMFILES(X86)"], env["LOCALAPPDATA"]];
    return windowsPrograms.flatMap((program) =>
      folders.flatMap((folder) => (folder ? [`${folder}\\${program}`] : [])),
    );
  }
  const onPath = commandNames.flatMap((name) => pathsOf(name, { platform, env }));
  if (platform !== "darwin") return onPath;
  const folders = ["/Applications", ...(env["HOME"] ? [`${env["HOME"]}/Applications`] : [])];
  return [...folders.flatMap((folder) => macPrograms.map((program) => `${folder}/${program}`)), ...onPath];
}

/**
 * Where the PATH would look for a program.
 *
 * @param {string} name
 * @param {Surroundings} [surroundings]
 * @returns {string[]}
 */
function pathsOf(name, { platform, env } = realMachine.surroundings) {
  const paths = platform === "win32" ? win32 : posix;
  const folders = (env["PATH"] ?? "").split(paths.delimiter);
  return folders.flatMap((folder) =>
    folder ? [paths.join(folder, platform === "win32" ? `${name}.exe` : name)] : [],
  );
}

/**
 * The program file of another browser, or of Xvfb, if it is installed. FIREFOX_PATH and WEBKIT_PATH name another file.
 * WebKit is the MiniBrowser of WebKitGTK (Debian: libwebkit2gtk-4.1-0).
 *
 * @param {"firefox" | "webkit" | "Xvfb"} name
 * @returns {string | undefined}
 */
export function findProgram(name) {
  if (name === "Xvfb") return pathsOf(name).find(existsSync);
  if (name === "firefox")
    return (
      process.env["FIREFOX_PATH"] ??
      [...pathsOf(name), ...pathsOf("firefox-esr"), ...firefoxFiles].find(existsSync)
    );
  /** @type {(folder: string, pattern: RegExp) => string[]} */
  const below = (folder, pattern) =>
    (existsSync(folder) ? readdirSync(folder) : [])
      .filter((one) => pattern.test(one))
      .map((one) => join(folder, one));
  const miniBrowsers = ["/usr/lib", "/usr/libexec", "/usr/lib64"]
    .flatMap((folder) => [folder, ...below(folder, /linux-gnu/)])
    .flatMap((folder) => below(folder, /webkit2?gtk/))
    .map((folder) => join(folder, "MiniBrowser"));
  return process.env["WEBKIT_PATH"] ?? miniBrowsers.sort().findLast(existsSync);
}

/**
 * What the search needs of the machine; the default is the real one.
 *
 * @typedef {{
 *   surroundings: Surroundings,
 *   exists: (path: string) => boolean,
 *   works: (path: string) => Promise<boolean>,
 *   downloadedPath: () => Promise<string | undefined>,
 *   download: () => Promise<boolean>,
 *   installPackage: () => Promise<boolean>,
 *   say: (line: string) => void,
 * }} Machine
 */

/**
 * The program file of a working browser.
 *
 * @param {Partial<Machine>} [overrides]
 * @returns {Promise<string>} rejects with advice when there is none and none can be had
 */
export async function findBrowser(overrides = {}) {
  const machine = { ...realMachine, ...overrides };
  const chosen = machine.surroundings.env["CHROMIUM_PATH"];
  if (chosen) {
    if (await usable(machine, chosen)) return chosen;
    // The user chose this browser, so falling back to another would hide the mistake.
    throw new Error(`CHROMIUM_PATH is ${chosen}, and that is not a browser that starts.`);
  }
  const present = await firstInstalled(machine);
  if (present !== undefined) return present;
  const earlier = await machine.downloadedPath();
  if (earlier !== undefined && (await usable(machine, earlier))) return earlier;

  machine.say("No browser is installed; asking Playwright to download one (some 200 MB).");
  if (await machine.download()) {
    const fresh = await machine.downloadedPath();
    if (fresh !== undefined && (await usable(machine, fresh))) return fresh;
  }
  machine.say("The download did not give a working browser. As root or in CI, apt-get is tried next.");
  if (await machine.installPackage()) {
    const packaged = await firstInstalled(machine);
    if (packaged !== undefined) return packaged;
  }
  throw new Error(installAdvice);
}

/**
 * The browser for Playwright's specs: Chromium's headless shell if it is installed and the user has chosen no other. It has
 * no window to build for each test, which saves about a fifth of the processor time.
 *
 * @param {Partial<Machine>} [overrides]
 * @returns {Promise<string>}
 */
export async function findSpecBrowser(overrides = {}) {
  const machine = { ...realMachine, ...overrides };
  // This comes first, because it may install the shell.
  const browser = await findBrowser(machine);
  if (machine.surroundings.env["CHROMIUM_PATH"]) return browser;
  for (const path of pathsOf(headlessShell, machine.surroundings)) {
    if (await usable(machine, path)) return path;
  }
  return browser;
}

/**
 * @param {Machine} machine
 * @returns {Promise<string | undefined>}
 */
async function firstInstalled(machine) {
  for (const path of installedBrowserPaths(machine.surroundings)) {
    if (await usable(machine, path)) return path;
  }
  return undefined;
}

/**
 * A file can be there and still not start: a stub that points to another store, a library that is missing.
 *
 * @param {Machine} machine
 * @param {string} path
 */
async function usable(machine, path) {
  return machine.exists(path) && (await machine.works(path));
}

/** @type {Machine} */
const realMachine = {
  surroundings: { platform: process.platform, env: process.env },
  exists: existsSync,
  // On Windows `--version` opens a window instead of printing.
  works: async (path) =>
    process.platform === "win32" ||
    (await run([path, ["--version"]], { output: "ignore", timeoutMs: versionTimeoutMs })) === 0,
  downloadedPath: async () => {
    const { chromium } = await import("playwright");
    return chromium.executablePath() || undefined;
  },
  // Silent: without a network it fills the log with one stack trace for each try.
  download: async () =>
    (await run(installed("playwright", ["install", "chromium"]), {
      output: "ignore",
      timeoutMs: downloadTimeoutMs,
      env: { PLAYWRIGHT_DOWNLOAD_CONNECTION_TIMEOUT: "15000" },
    })) === 0,
  installPackage: () => installPackages(debianPackages),
  // Standard output may be redirected to a file, or hold JSON.
  say: (line) => process.stderr.write(`${line}\n`),
};
