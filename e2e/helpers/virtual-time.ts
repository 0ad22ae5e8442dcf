/**
 * Gives a test control of virtual time: the run moves only when the test moves it. Each action then happens at the same
 * virtual time on every machine, and nothing is repainted while the test reads the page.
 */

import { expect, type Locator, type Page } from "playwright/test";
import { CHART_INTERVAL_MS } from "../../src/dashboard/parts/charts/use-throttled.ts";
import { openPage, type RunFacts, waitForRun } from "./page.ts";

declare global {
  interface Window {
    /** Counts what the page has asked of the worker. */
    heldRun: { plays: number; requests: number; answers: number };
  }
}

const STEPS_MAX = 30;

const held = new WeakSet<Page>();

/** From the next load on, the page's requests to play are counted instead of carried out, also after a restart of the run. */
export async function holdRuns(page: Page): Promise<void> {
  if (!held.has(page)) await page.addInitScript(interceptPlay);
  held.add(page);
}

/** Opens a run that stays paused: at the address's `t`, or else just after its start. */
export async function openPaused(page: Page, address: string): Promise<void> {
  await holdRuns(page);
  await openPage(page, address);
}

/** Runs in the page, before the app. */
function interceptPlay(): void {
  const startUs = 10_000;
  const counts = { plays: 0, requests: 0, answers: 0 };
  window.heldRun = counts;
  const counted = <T>(reply: Promise<T>): Promise<T> => {
    counts.requests++;
    return reply.finally(() => counts.answers++);
  };
  Object.defineProperty(window, "mabeam", {
    configurable: true,
    set(value: NonNullable<Window["mabeam"]>) {
      const { client } = value;
      const { open, transport, act, plan, mount } = client;
      client.open = (request, views) => {
        if (!request.playing) return counted(open(request, views));
        counts.plays++;
        return counted(open({ ...request, playing: false, seekUs: request.seekUs || startUs }, views));
      };
      client.transport = async (command) => {
        if (command.kind !== "play") return counted(transport(command));
        counts.plays++;
        return { ok: true, value: null };
      };
      client.act = (action, forUs) => counted(act(action, forUs));
      client.plan = (coming) => counted(plan(coming));
      client.mount = (request) => counted(mount(request));
      Object.defineProperty(window, "mabeam", { value });
    },
  });
}

/** Waits until the worker has answered every request and the page shows the worker's moment. Resolves to its time in µs. */
function settle(page: Page): Promise<number> {
  return page.evaluate(async () => {
    const { heldRun, mabeam } = window;
    for (;;) {
      const { answers } = heldRun;
      await new Promise((resolve) => setTimeout(resolve, 40));
      const run = mabeam?.runStore.getState().assigns.run;
      if (run?.seekPercent !== null || heldRun.requests !== answers) continue;
      const journal = await mabeam?.client.journal();
      if (journal?.ok && journal.value.untilUs === run.nowUs && heldRun.requests === answers)
        return run.nowUs;
    }
  });
}

/** Charts and pictures follow the run on timers, and this one fires after those that are pending. */
function afterThrottles(page: Page): Promise<void> {
  return page.evaluate(async (intervalMs) => {
    await new Promise((resolve) => setTimeout(resolve, intervalMs));
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  }, CHART_INTERVAL_MS);
}

function requestSeek(page: Page, us: number): Promise<void> {
  return page.evaluate((at) => window.mabeam?.session.transport({ kind: "seek", us: at }), us);
}

/** Goes to a virtual second, which the run must reach. */
export async function seek(page: Page, seconds: number): Promise<RunFacts> {
  const us = Math.round(1_000_000 * seconds);
  if (held.has(page)) await settle(page);
  await requestSeek(page, us);
  return waitForRun(page, (run) => run.hashAtUs === us && !run.playing);
}

/** Lets virtual seconds pass in a held run, or fewer if a violation stops it, and waits until the page has drawn them. */
export async function advance(page: Page, seconds: number): Promise<void> {
  await requestSeek(page, (await settle(page)) + 1_000_000 * seconds);
  await settle(page);
  await afterThrottles(page);
}

/** Advances a held run in steps until an element is visible, with `text` if that is given. The limit is in virtual time. */
export async function advanceUntil(
  element: Locator,
  { text = "", stepSeconds = 1 }: { readonly text?: string | RegExp; readonly stepSeconds?: number } = {},
): Promise<void> {
  const wanted = element.filter({ hasText: text });
  for (let step = 0; step < STEPS_MAX; step++) {
    await advance(element.page(), stepSeconds);
    if (await wanted.isVisible()) return;
  }
  const shown = JSON.stringify(await element.allTextContents());
  throw new Error(`${wanted} did not appear in ${STEPS_MAX * stepSeconds} virtual seconds. Found: ${shown}`);
}

/** Presses Enter on a control that must end by playing the run, as after a plan or a restart, and waits for that. */
export async function pressToPlay(control: Locator): Promise<void> {
  const page = control.page();
  await expect(control).toBeEnabled();
  await settle(page);
  const plays = await page.evaluate(() => window.heldRun.plays);
  await control.press("Enter");
  await page.waitForFunction((before) => window.heldRun.plays > before, plays, { polling: 50 });
  await settle(page);
}
