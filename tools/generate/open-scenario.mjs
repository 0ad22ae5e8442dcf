// Opens a scenario as a visitor does, from the gallery, for the tools that look at its picture.

/**
 * @typedef {{ scenario: string, nowUs: number, speed: number, playing: boolean, seekPercent: number | null }} Run
 * @typedef {{ assigns: { run?: Run }, scenarios: readonly { id: string }[] }} RunState
 * @typedef {{ openRun(run: { scenario: string }): Promise<void>, transport(command: object): Promise<void> }} Session
 * @typedef {{ mabeam?: { runStore: { getState(): RunState }, session: Session } }} Handle
 */

const WAIT = { timeout: 120_000, polling: 100 };

/**
 * Opens the page on a small scenario.
 *
 * @param {import("playwright").Page} page
 * @param {string} url
 * @returns {Promise<readonly string[]>} the ids of the gallery's scenarios
 */
export async function openGallery(page, url) {
  await page.goto(`${url}#/run/supervision-basics?t=0.1`);
  const ids = await page.waitForFunction(
    () => {
      const state = /** @type {Handle} */ (window).mabeam?.runStore.getState();
      return (
        state?.assigns.run !== undefined && state.scenarios.length > 0 && state.scenarios.map(({ id }) => id)
      );
    },
    undefined,
    WAIT,
  );
  return (await ids.jsonValue()) || [];
}

/**
 * Opens a scenario with its preset, and waits for its page.
 *
 * @param {import("playwright").Page} page
 * @param {string} scenario
 */
export async function choose(page, scenario) {
  await page.evaluate(
    (id) => /** @type {Handle} */ (window).mabeam?.session.openRun({ scenario: id }),
    scenario,
  );
  await page.waitForFunction(
    (id) =>
      /** @type {Handle} */ (window).mabeam?.runStore.getState().assigns.run?.scenario === id &&
      document.querySelector(".page-waiting") === null,
    scenario,
    WAIT,
  );
}

/**
 * The page's primary button, once it can be pressed.
 *
 * @param {import("playwright").Page} page
 */
export function primaryButton(page) {
  return page.locator("main .button-primary:not([aria-disabled=true])").first();
}

/**
 * The sentence at the top of the page. A page with an introduction has three cards instead.
 *
 * @param {import("playwright").Page} page
 */
async function outcomeText(page) {
  return (
    (await page.locator(".topic-outcome, .story-cards, .headline:visible p").first().textContent()) ?? ""
  );
}

/**
 * Opens a scenario, presses its primary button after a few seconds, and pauses when the effect has played out.
 *
 * @param {import("playwright").Page} page
 * @param {string} scenario
 * @returns {Promise<string>} the label of the button
 */
export async function pressPrimary(page, scenario) {
  await choose(page, scenario);
  const button = primaryButton(page);
  await skipAhead(page, 4);
  for (let more = 0; more < 5 && (await button.count()) === 0; more++) await skipAhead(page, 2);
  if ((await button.count()) === 0) throw new Error(`${scenario} has no primary button that can be pressed.`);
  const [label, before] = [(await button.textContent()) ?? "", await outcomeText(page)];
  await button.click();
  await page.waitForTimeout(1_000);
  // A button may first start Python or further workers.
  for (let waited = 0; waited < 20 && (await outcomeText(page)) === before; waited++)
    await page.waitForTimeout(1_000);
  await skipAhead(page, 9);
  await page.mouse.move(0, 0);
  return label;
}

/**
 * Goes to the moment that a visitor would see after waiting this long, and pauses there.
 *
 * @param {import("playwright").Page} page
 * @param {number} seconds
 */
export async function skipAhead(page, seconds) {
  const targetUs = await page.evaluate(async (waitedUs) => {
    const { runStore, session } = /** @type {Required<Handle>} */ (/** @type {Handle} */ (window)).mabeam;
    const { nowUs = 0, speed = 1 } = runStore.getState().assigns.run ?? {};
    const us = Math.round(nowUs + waitedUs * Math.min(speed, 5));
    await session.transport({ kind: "seek", us });
    return us;
  }, 1_000_000 * seconds);
  // Frames come later than the reply. A run that a violation stops never arrives, hence the limit.
  await page
    .waitForFunction(
      (us) => {
        const run = /** @type {Handle} */ (window).mabeam?.runStore.getState().assigns.run;
        return run !== undefined && run.nowUs >= us;
      },
      targetUs,
      { timeout: 15_000, polling: 100 },
    )
    .catch(() => undefined);
  await page.waitForFunction(
    () => {
      const run = /** @type {Handle} */ (window).mabeam?.runStore.getState().assigns.run;
      return run?.seekPercent === null && !run.playing;
    },
    undefined,
    WAIT,
  );
  // Pages follow the run with a short delay.
  await page.waitForTimeout(600);
}
