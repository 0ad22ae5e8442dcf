/**
 * Playwright's `test` with a warm browser. The tests of a worker share one profile and one renderer, and so find the page's
 * scripts fetched and compiled, which halves the cost of a load. Each test still has a new tab and empty storage.
 */

import { type BrowserContext, test as base, type Frame, type Page } from "playwright/test";

interface Profile {
  readonly context: BrowserContext;
  /** A tab that stays open, because a renderer ends with its last tab. */
  readonly anchor: Page;
}

const BLINK_SETTINGS = [
  // Caches the bytecode of all of a script's functions at its first load (V8CacheOptions::kFullCodeWithoutHeatCheck).
  "v8CacheOptions=4",
  // Only the last --blink-settings counts, so Playwright's own, which give a headless browser a mouse, are repeated.
  "primaryHoverType=2,availableHoverTypes=2,primaryPointerType=4,availablePointerTypes=4",
];

const WARM_ARGUMENTS = ["--process-per-site", `--blink-settings=${BLINK_SETTINGS.join()}`];

export const test = base.extend<{ isFresh: boolean }, { profile: Profile }>({
  // The profile's options are set at its start, so a test that changes one needs a context of its own.
  isFresh: (
    { hasTouch, isMobile, timezoneId, locale, permissions, colorScheme, reducedMotion, serviceWorkers },
    use,
  ) =>
    use(
      Boolean(hasTouch || isMobile || timezoneId || permissions) ||
        [locale, colorScheme, reducedMotion, serviceWorkers].join() !== "en-US,light,reduce,block",
    ),

  profile: [
    async ({ playwright, launchOptions, headless }, use, { project }) => {
      const { baseURL = "", extraHTTPHeaders = {} } = project.use;
      // Only a profile on disk has a code cache. The empty path stands for a temporary folder.
      const context = await playwright.chromium.launchPersistentContext("", {
        ...launchOptions,
        args: [...(launchOptions.args ?? []), ...WARM_ARGUMENTS],
        ...{ headless, baseURL, extraHTTPHeaders, reducedMotion: "reduce", serviceWorkers: "block" },
        // Playwright fills in the options of the worker's first test, which may be a phone's.
        ...{ hasTouch: false, isMobile: false, colorScheme: "light", locale: "en-US" },
        viewport: { width: 1280, height: 720 },
      });
      const anchor = context.pages()[0] ?? (await context.newPage());
      await anchor.goto("./icon.svg");
      context.addInitScript = context.clock.install = () => {
        throw new Error("This would last into later tests. Use `freshTest`.");
      };
      await use({ context, anchor });
      await context.close();
    },
    { scope: "worker" },
  ],

  async context({ context: fresh, profile, isFresh }, use) {
    if (isFresh) return use(fresh);
    const origins = new Set<string>();
    const record = (frame: Frame): void => {
      if (frame.url().startsWith("http")) origins.add(new URL(frame.url()).origin);
    };
    profile.context.on("framenavigated", record);
    await use(profile.context);
    profile.context.off("framenavigated", record);
    await reset(profile, origins);
  },

  async page({ page, viewport }, use) {
    if (viewport !== null) await page.setViewportSize(viewport);
    await use(page);
  },
});

/** A test in a new context with empty caches: for a first visit, or to change the context's clock, scripts or quota. */
export const freshTest = test.extend({ isFresh: true });

async function reset({ context, anchor }: Profile, origins: ReadonlySet<string>): Promise<void> {
  for (const page of context.pages()) if (page !== anchor) await page.close();
  await context.clearPermissions();
  await context.unrouteAll();
  // What a closing tab wrote is ahead of this in the same renderer's queue.
  await anchor.evaluate(() => localStorage.clear());
  const devtools = await context.newCDPSession(anchor);
  for (const origin of origins)
    await devtools.send("Storage.clearDataForOrigin", { origin, storageTypes: "all" });
  await devtools.detach();
}
