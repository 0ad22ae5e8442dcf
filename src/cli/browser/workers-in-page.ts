/**
 * Runs a worker that starts its own workers in headless Chromium, on a page without cross-origin isolation headers.
 *
 * The bundler and the browser search are development tools, and are loaded on demand.
 */

import { type ChildProcess, spawn } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { basename, extname, join } from "node:path";
import { buildForBrowser } from "./build-for-browser.ts";
import { loadTool } from "./load-tool.ts";

interface BrowserSearch {
  findBrowser(): Promise<string>;
  launchArguments(): string[];
}

/** What the page posts. */
interface Answered<Answer> {
  readonly answers?: readonly Answer[];
  readonly error?: string;
}

const TIMEOUT_MS = 180_000;

const PAGE = `<!doctype html>
<meta charset="utf-8">
<title>workers</title>
<script type="module">
const worker = new Worker("./page.worker.js", { type: "module" });
const post = (answer) => fetch("/answer", { method: "POST", body: JSON.stringify(answer) });
worker.onerror = (event) => post({ error: event.message || "the worker failed" });
worker.onmessage = ({ data }) => post(data);
worker.postMessage(await (await fetch("/orders")).json());
</script>
`;

/**
 * The answers to these orders, in their order. The worker, named by its path in the project, is given all of them in one
 * message and answers with `{answers}` or `{error}`.
 */
export async function askInPage<Order, Answer>(
  worker: string,
  orders: readonly Order[],
): Promise<readonly Answer[]> {
  const folder = mkdtempSync(join(tmpdir(), "mabeam-page-"));
  let browser: ChildProcess | undefined;
  let settle = (_text: string): void => undefined;
  const answered = new Promise<string>((resolve) => {
    settle = resolve;
  });
  const server = serve(folder, orders, (text) => settle(text));
  try {
    await buildForBrowser({ entry: worker, folder: folder, isWhole: false });
    await new Promise<void>((resolve) => void server.listen(0, "127.0.0.1", resolve));
    browser = await startBrowser(folder, `http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    browser.once("error", ({ message }) => settle(JSON.stringify({ error: message })));
    const late = JSON.stringify({ error: "the browser did not answer in time" });
    setTimeout(() => settle(late), TIMEOUT_MS).unref();
    const { answers, error } = JSON.parse(await answered) as Answered<Answer>;
    if (answers === undefined) throw new Error(error ?? "no reason given");
    return answers;
  } finally {
    endGroup(browser);
    server.close();
    server.closeAllConnections();
    rmSync(folder, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
  }
}

function serve(folder: string, orders: readonly unknown[], onAnswer: (text: string) => void): Server {
  return createServer((request, response) => {
    const path = new URL(request.url ?? "/", "http://localhost").pathname;
    if (path === "/answer") {
      const chunks: Buffer[] = [];
      request.on("data", (chunk: Buffer) => chunks.push(chunk));
      request.on("end", () => {
        response.end();
        onAnswer(Buffer.concat(chunks).toString("utf8"));
      });
    } else if (path === "/orders") response.end(JSON.stringify(orders));
    else if (path === "/") response.setHeader("Content-Type", "text/html; charset=utf-8").end(PAGE);
    else {
      const inFolder = path.includes("/assets/") ? join("assets", basename(path)) : basename(path);
      const type = extname(path) === ".js" ? "text/javascript" : "application/octet-stream";
      const file = join(folder, inFolder);
      if (existsSync(file)) response.setHeader("Content-Type", type).end(readFileSync(file));
      else response.writeHead(404).end();
    }
  });
}

async function startBrowser(folder: string, url: string): Promise<ChildProcess> {
  const search = await loadTool<BrowserSearch>("tools/browser.mjs");
  const profile = mkdtempSync(join(folder, "profile-"));
  const flags = ["--headless=new", `--user-data-dir=${profile}`];
  const args = [...search.launchArguments(), ...flags, url];
  return spawn(await search.findBrowser(), args, {
    stdio: "ignore",
    detached: process.platform !== "win32",
  });
}

function endGroup(browser: ChildProcess | undefined): void {
  if (browser?.pid === undefined) return;
  try {
    if (process.platform === "win32") browser.kill();
    else process.kill(-browser.pid, "SIGKILL");
  } catch {
    // The process has already exited.
  }
}
