/** A browser that carries out tasks of one kind: a built worker on a page, opened when it is first asked for. */

import { type ChildProcess, execFile, spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type BrowserName, type FoundBrowser, findBrowser } from "./browser-command.ts";
import { type BrowserServer, OPEN, type Served, serveBrowser } from "./browser-server.ts";
import { builtWorker } from "./build-worker.ts";

export interface SessionOptions {
  readonly name: BrowserName;
  /** The worker's source, by its path in the project. It answers each task with one message. */
  readonly worker: string;
  /** Provides data files and CPU time to the worker, given a getter for the browser's pid. */
  readonly served?: (pid: () => number | undefined) => Omit<Served, "workerFile">;
  /** The browser, when it has been looked for already. */
  readonly found?: FoundBrowser;
}

export interface BrowserSession<Task, Answer> {
  /** The browser's name, with the version once a worker has been opened. */
  title(): string;
  /** Ends the worker in use and begins a new one. */
  openWorker(): Promise<void>;
  /** Rejects when the browser has ended, or when there is no answer after `timeoutMs`. */
  ask(task: Task, timeoutMs?: number): Promise<Answer>;
  close(): Promise<void>;
}

/** How long a browser may take to open the page, on a busy machine and from a cold disk. */
const OPEN_TIMEOUT_MS = 120_000;

export function browserSession<Task, Answer>(options: SessionOptions): BrowserSession<Task, Answer> {
  const { name } = options;
  const folder = mkdtempSync(join(tmpdir(), "mabeam-browser-"));
  let opened: Promise<BrowserServer<Task, Answer>> | undefined;
  let browser: BrowserProcess | undefined;
  let userAgent = "";
  const open = async (): Promise<BrowserServer<Task, Answer>> => {
    const found = options.found ?? (await findBrowser(name, { mayInstall: true }));
    if (found === undefined) throw new Error(`no ${name} was found`);
    const workerFile = await builtWorker(options.worker);
    const server = await serveBrowser<Task, Answer>({ ...options.served?.(() => browser?.pid), workerFile });
    browser = await startBrowser(found, { folder, url: server.url }, server.fail);
    return server;
  };
  const server = (): Promise<BrowserServer<Task, Answer>> => {
    opened ??= open();
    return opened;
  };
  const leave = (): void => {
    browser?.end();
    rmSync(folder, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
  };
  process.once("exit", leave);
  const askWithin = async (
    task: Task | typeof OPEN,
    timeoutMs: number | undefined,
    reason: string,
  ): Promise<Answer> => {
    const current = await server();
    const late = timeoutMs === undefined ? undefined : setTimeout(() => current.fail(reason), timeoutMs);
    try {
      return await current.ask(task);
    } finally {
      clearTimeout(late);
      userAgent = current.userAgent();
    }
  };
  return {
    title: () => browser?.title ?? titleOf(name, userAgent),
    async openWorker() {
      const reason = `${name} did not open the page within ${OPEN_TIMEOUT_MS / 1e3} s`;
      await askWithin(OPEN, OPEN_TIMEOUT_MS, reason);
    },
    ask: (task, timeoutMs) => askWithin(task, timeoutMs, `${name} did not answer in time`),
    async close() {
      process.off("exit", leave);
      leave();
      if (opened !== undefined) (await opened.catch(() => undefined))?.close();
    },
  };
}

const TITLES: Readonly<Record<BrowserName, readonly [title: string, version: RegExp]>> = {
  chromium: ["Chromium", /Chrome\/([\d.]+)/],
  firefox: ["Firefox", /Firefox\/([\d.]+)/],
  webkit: ["WebKit", /AppleWebKit\/[\d.]+.* Version\/([\d.]+)/],
};

/** `Mozilla/5.0 … HeadlessChrome/156.0.0.0 …` becomes `Chromium 156.0.0.0`. */
export function titleOf(name: BrowserName, userAgent: string): string {
  const [title, version] = TITLES[name];
  return `${title} ${version.exec(userAgent)?.[1] ?? ""}`.trim();
}

// A running browser: started on a page, and ended with all the processes it has started.

interface BrowserProcess {
  readonly pid: number | undefined;
  /** The name and version from `--version`; undefined if the user agent provides them. */
  readonly title: string | undefined;
  end(): void;
}

/** How long Xvfb may take to say which screen it serves. */
const SCREEN_TIMEOUT_MS = 20_000;
const VERSION_TIMEOUT_MS = 20_000;

/** `onEnd` receives the reason whenever the browser exits, even after `end()`. */
async function startBrowser(
  browser: FoundBrowser,
  { folder, url }: { readonly folder: string; readonly url: string },
  onEnd: (reason: string) => void,
): Promise<BrowserProcess> {
  const screen = browser.screen === undefined ? undefined : await startScreen(browser.screen);
  const env =
    screen === undefined ? process.env : { ...process.env, DISPLAY: screen.display, GDK_BACKEND: "x11" };
  const { file } = browser;
  const title = browser.hidesVersion === true ? await versionOf(file, env) : undefined;
  // The browser gets its own process group, so that it can be killed with all its children.
  const detached = process.platform !== "win32";
  const child = spawn(file, browser.args(folder, url), { stdio: "ignore", detached, env });
  child.once("error", (error) => onEnd(`${file}: ${error.message}`));
  child.once("exit", (code) => onEnd(`${file} exited with ${code}`));
  return {
    pid: child.pid,
    title,
    end() {
      endGroup(child);
      // SIGTERM lets Xvfb remove its lock file.
      screen?.process.kill("SIGTERM");
    },
  };
}

/** Starts a virtual display on a free display number. */
async function startScreen(
  file: string,
): Promise<{ readonly display: string; readonly process: ChildProcess }> {
  const args = ["-displayfd", "1", "-screen", "0", "800x600x24", "-nolisten", "tcp"];
  const child = spawn(file, args, { stdio: ["ignore", "pipe", "ignore"] });
  const display = await new Promise<string>((resolve, reject) => {
    const late = setTimeout(() => {
      child.kill();
      reject(new Error(`${file} did not start`));
    }, SCREEN_TIMEOUT_MS);
    child.once("error", reject);
    child.once("exit", (code) => reject(new Error(`${file} exited with ${code}`)));
    child.stdout?.once("data", (number: Buffer) => {
      clearTimeout(late);
      resolve(`:${number.toString("utf8").trim()}`);
    });
  });
  return { display, process: child };
}

/** `WebKitGTK 2.50.6`. */
function versionOf(file: string, env: NodeJS.ProcessEnv): Promise<string | undefined> {
  return new Promise((resolve) => {
    execFile(file, ["--version"], { env, timeout: VERSION_TIMEOUT_MS }, (error, text) => {
      resolve(error === null && text.trim() !== "" ? text.trim() : undefined);
    });
  });
}

function endGroup(browser: ChildProcess): void {
  if (browser.pid === undefined) return;
  try {
    if (process.platform === "win32") browser.kill();
    else process.kill(-browser.pid, "SIGKILL");
  } catch {
    // The process has already exited.
  }
}
