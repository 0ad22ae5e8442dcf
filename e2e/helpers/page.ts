/** What the browser tests share: opening the page at an address, waiting for states of the run, and reading them. */

import { expect, type Page } from "playwright/test";

export interface RunFacts {
  readonly scenario: string;
  readonly parameters: Readonly<Record<string, unknown>>;
  readonly speed: number;
  readonly seekPercent: number | null;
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

const watched = new WeakSet<Page>();

/**
 * Opens the page, at its own address or at another host, and waits until the run is at the address's time. Any error of the
 * console or the page fails the test. On a page that is open, another fragment opens its run without a reload.
 */
export async function openPage(page: Page, hash: string): Promise<void> {
  const isFirst = !watched.has(page);
  if (isFirst) await watch(page);
  const before = isFirst
    ? undefined
    : await page.evaluateHandle(() => window.mabeam?.runStore.getState().assigns.run);
  const response = await page.goto(hash.startsWith("http") ? hash : `./${hash}`);
  // The first frame of a run replaces all assigns; later frames keep those that are unchanged.
  if (response === null)
    await page.waitForFunction(
      (old) => window.mabeam?.runStore.getState().assigns.run?.parameters !== old?.parameters,
      before,
      { polling: 50 },
    );
  // The run may start before the page has mounted, and until then no key handlers are attached.
  await page.waitForFunction(
    () => {
      const run = window.mabeam?.runStore.getState().assigns.run;
      return run?.seekPercent === null && run.events > 0 && document.getElementById("still") === null;
    },
    undefined,
    { polling: 50 },
  );
}

async function watch(page: Page): Promise<void> {
  watched.add(page);
  page.on("console", (message) => {
    if (message.type() === "error") throw new Error(`console: ${message.text()}`);
  });
  page.on("pageerror", (error) => {
    throw error;
  });
  if (LAG_MS > 0) await page.addInitScript(delayRequests, LAG_MS);
}

/** Evaluates an expression over `window.mabeam`'s members. */
export function inPage<T>(page: Page, expression: string): Promise<T> {
  return page.evaluate(`(({ session, client, uiStore, runStore }) => ${expression})(window.mabeam)`);
}

export async function readRun(page: Page): Promise<RunFacts | undefined> {
  // Playwright copies a string much faster than an object.
  const json = await page.evaluate(() => {
    const run = window.mabeam?.runStore.getState().assigns.run;
    return run && JSON.stringify({ ...run, parameterSpecs: undefined, invariants: undefined });
  });
  return json === undefined ? undefined : JSON.parse(json);
}

/** The moments that a seek passes through do not count. */
export async function waitForRun(page: Page, isReached: (run: RunFacts) => boolean): Promise<RunFacts> {
  let last: RunFacts | undefined;
  await expect
    .poll(
      async () => {
        last = await readRun(page);
        return last?.seekPercent === null && isReached(last);
      },
      { intervals: [50, 100, 100, 100, 200] },
    )
    .toBe(true);
  return last as RunFacts;
}

/** Skips the time that the page waits before it registers its service worker. It needs `page.clock.install()`. */
export async function skipOfflineDelay(page: Page): Promise<void> {
  await expect.poll(() => page.evaluate(() => window.mabeam?.runStore.getState().hasBeenLive)).toBe(true);
  await page.clock.fastForward(10_000);
}

/** Runs in the page and delays its requests to workers, keeping their order. */
function delayRequests(lagMs: number): void {
  const post = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (this: Worker, ...request: unknown[]) {
    setTimeout(() => Reflect.apply(post, this, request), lagMs);
  };
}

/**
 * For a spec that opens the editor only to run code: the type checker, whose start takes seconds of processor time, stays
 * "loading". Call it before the page opens.
 */
export async function withoutTypeChecker(page: Page): Promise<void> {
  await page.addInitScript(() => {
    if (window !== window.top) return;
    window.Worker = new Proxy(Worker, {
      construct: (target, args) =>
        String(args[0]).includes("type-service.worker")
          ? new MessageChannel().port1
          : Reflect.construct(target, args),
    });
  });
}

/** Opens a page from the navigation, and then one of its tabs. */
export async function goTo(page: Page, title: string, tab?: string): Promise<void> {
  const button = page.getByRole("navigation").getByRole("button", { name: title, exact: true });
  const more = page.getByRole("button", { name: "More pages" });
  await button.or(more).first().waitFor();
  if (await button.count()) await button.click();
  else {
    await more.click();
    await page.getByRole("menuitem", { name: new RegExp(`^${title}`) }).click();
  }
  if (tab === undefined) return;
  const tabs = page.getByRole("list", { name: `Views of ${title}` });
  await tabs.getByRole("button", { name: tab, exact: true }).click();
}

/** Opens a section below a page's picture, unless it is open. */
export async function openDetails(page: Page, title: string | RegExp): Promise<void> {
  const summary = page.locator(".topic-details > summary").filter({ hasText: title });
  if (!(await summary.evaluate((element) => element.closest("details")?.open))) await summary.click();
}
