// A first visit to the page's own address: when the cluster's picture is on the screen, and when the first simulated event is.
import { chromium, devices } from "playwright";
import { findBrowser, launchArguments, withoutCostlyFeatures } from "../../../../tools/browser.mjs";
import { serve } from "../../../../tools/static-server.mjs";
import { slowLine } from "./slow-line.mjs";

/** Lighthouse's phone: a slow 4G connection, and a processor a quarter as fast. */
const PHONE = { roundTripMs: 150, bytesPerSecond: 1_638_400 / 8, slowdown: 4 };
export const PHONE_PICTURE_MAX_MS = 1_200;
export const DESKTOP_LIVE_MAX_MS = 1_500;

/** @typedef {{ pictureMs: number, liveMs: number }} Visit times since the start of the navigation */

/** @type {import("./report.mjs").Benchmark} */
export const START_BENCHMARK = {
  id: "start",
  title: "a first visit without a link",
  needs: "page",
  figures: [
    { key: "pictureMs", title: "slow phone, picture shown, ms", ratioMax: 1.05, max: PHONE_PICTURE_MAX_MS },
    { key: "liveMs", title: "slow phone, first live event, ms", ratioMax: 1.05 },
    { key: "desktopLiveMs", title: "desktop, first live event, ms", max: DESKTOP_LIVE_MAX_MS },
  ],
  async measure({ dist }) {
    const args = [...launchArguments(), withoutCostlyFeatures];
    const browser = await chromium.launch({ executablePath: await findBrowser(), args });
    const server = await serve(dist, { port: 0 });
    try {
      // A visitor's browser is running already, and has started its own services.
      await visit(browser, server.url);
      const desktop = await visit(browser, server.url);
      return { ...(await visitByPhone(browser, server.url)), desktopLiveMs: desktop.liveMs };
    } finally {
      await browser.close();
      await server.close();
    }
  },
};

/**
 * Each visit gets a line of its own, since the bytes that an earlier one left queued would delay it.
 *
 * @param {import("playwright").Browser} browser
 * @param {string} url of a server on this machine
 */
export async function visitByPhone(browser, url) {
  const line = await slowLine({ port: Number(new URL(url).port), ...PHONE });
  try {
    return await visit(browser, `http://localhost:${line.port}/`, true);
  } finally {
    line.close();
  }
}

/**
 * @param {import("playwright").Browser} browser
 * @param {string} url
 * @returns {Promise<Visit>}
 */
export async function visit(browser, url, isPhone = false) {
  // The service worker's precaching would still use bandwidth while the next visit is measured.
  const context = await browser.newContext({ ...(isPhone && devices["Moto G4"]), serviceWorkers: "block" });
  try {
    const page = await context.newPage();
    const session = await context.newCDPSession(page);
    await session.send("Emulation.setCPUThrottlingRate", { rate: isPhone ? PHONE.slowdown : 1 });
    await page.addInitScript(markPicture);
    await page.goto(url, { waitUntil: "commit" });
    const timeOf = async (/** @type {string} */ name) => {
      const mark = await page.waitForFunction(
        (wanted) => performance.getEntriesByName(wanted)[0]?.startTime,
        name,
        {
          // By default it polls in every frame, which takes time from the page.
          polling: 250,
          timeout: 120_000,
        },
      );
      return Number(await mark.jsonValue());
    };
    const liveMs = await timeOf("first-live-event");
    return {
      liveMs,
      pictureMs: Math.max(await timeOf("picture-seen"), await timeOf("first-contentful-paint")),
    };
  } finally {
    await context.close();
  }
}

/** Runs in the page, before its own code. It sets a mark after the first paint with a picture that `#still` does not cover. */
function markPicture() {
  const pictures = () => [...document.querySelectorAll(".picture-container > svg")];
  const look = () => {
    const cover = document.getElementById("still");
    const isSeen = pictures().some(
      (svg) =>
        (cover === null || cover.contains(svg)) &&
        svg.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
        svg.getBoundingClientRect().height > 0,
    );
    if (isSeen && document.readyState !== "loading") setTimeout(() => performance.mark("picture-seen"));
    else requestAnimationFrame(look);
  };
  const observer = new MutationObserver(() => {
    if (pictures().length === 0) return;
    observer.disconnect();
    requestAnimationFrame(look);
  });
  observer.observe(document, { childList: true, subtree: true });
}
