/** What the browser tests share: opening the page at an address, waiting for states of the run, and reading them. */

import { expect, type Page } from "playwright/test";

export interface RunFacts {
  readonly nowUs: number;
  readonly playing: boolean;
  readonly hash: string;
  readonly hashAtUs: number;
  readonly leader: string | null;
  readonly term: number;
  readonly events: number;
  readonly narration: readonly { readonly text: string }[];
  readonly outcome: { readonly text: string; readonly pending: boolean } | null;
}

/** `E2E_LAG_MS=300 npm run e2e` reproduces the races between user input and the worker that a busy machine shows by chance. */
const LAG_MS = Number(process.env["E2E_LAG_MS"] ?? 0);

/** Opens the page, at its own address or at another host, and fails the test on any error of the console or the page. */
export async function openPage(page: Page, hash: string): Promise<void> {
  page.on("console", (message) => {
    if (message.type() === "error") throw new Error(`console: ${message.text()}`);
  });
  page.on("pageerror", (error) => {
    throw error;
  });
  if (LAG_MS > 0) await page.addInitScript(delayRequests, LAG_MS);
  await page.goto(hash.startsWith("http") ? hash : `./${hash}`);
  await waitForRun(page, (run) => run.events > 0);
  // The run may start before the page has mounted, and until then no key handlers are attached.
  await expect(page.locator("#still")).toHaveCount(0);
}

export async function readRun(page: Page): Promise<RunFacts | undefined> {
  return page.evaluate(() => {
    const handle = (
      window as unknown as { mabeam?: { runStore: { getState(): { assigns: { run?: unknown } } } } }
    ).mabeam;
    return handle?.runStore.getState().assigns.run as never;
  });
}

export async function waitForRun(
  page: Page,
  isReached: (run: RunFacts) => boolean,
  timeoutMs = 120_000,
): Promise<RunFacts> {
  let last: RunFacts | undefined;
  await expect
    .poll(
      async () => {
        last = await readRun(page);
        return last !== undefined && isReached(last);
      },
      { timeout: timeoutMs, intervals: [100] },
    )
    .toBe(true);
  return last as RunFacts;
}

/** Runs in the page and delays its requests to workers, keeping their order. */
function delayRequests(lagMs: number): void {
  const post = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (this: Worker, ...request: unknown[]) {
    setTimeout(() => Reflect.apply(post, this, request), lagMs);
  };
}

/** Opens a page from the navigation, and then one of its tabs. */
export async function goTo(page: Page, title: string, tab?: string): Promise<void> {
  await page.getByRole("navigation").getByRole("button", { name: title, exact: true }).click();
  if (tab === undefined) return;
  const tabs = page.getByRole("list", { name: `Views of ${title}` });
  await tabs.getByRole("button", { name: tab, exact: true }).click();
}

/** Opens a section below a page's picture, unless it is open. */
export async function openDetails(page: Page, title: string | RegExp): Promise<void> {
  const summary = page.locator(".topic-details > summary").filter({ hasText: title });
  if (!(await summary.evaluate((element) => element.closest("details")?.open))) await summary.click();
}
