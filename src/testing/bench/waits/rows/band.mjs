// The Tuning page's repeats of a paused landing run, until it names the best fixed value and until its band is whole.
import { openMeter } from "../../compare/processor.mjs";
import { LANDING_LINK, runTo, withTab } from "../../compare/tab.mjs";

/** @typedef {import("#worker/protocol.ts").Action} Action */
/** @typedef {{ id: string, seed: number, inputs: readonly (readonly [atS: number, action: Action])[] }} Plan */

const AFTER_SURGE_S = 20;
const WAIT = { timeout: 1_800_000 };

/** @type {(requests: number) => Action} */
const generate = (requests) => ({ kind: "set_inference_load", target: "network", requests });

/** Each begins with its surge. @type {readonly Plan[]} */
const PLANS = [
  { id: "early", seed: 9101, inputs: [[7.6, generate(850)]] },
  { id: "late", seed: 9102, inputs: [[12.2, generate(1150)]] },
  {
    id: "crash",
    seed: 9103,
    inputs: [
      [10.4, generate(950)],
      [19.7, { kind: "crash_node", target: "n3" }],
    ],
  },
];

/** @type {import("../../compare/report.mjs").Benchmark} */
export const BENCHMARK = {
  id: "band",
  title: `the Tuning page, ${AFTER_SURGE_S} s after a surge`,
  needs: "page",
  figures: [
    { key: "bestMs", title: "until the best fixed value, processor time of all plans, ms", ratioMax: 0.35 },
    { key: "bandMs", title: "until the whole band, the same", ratioMax: 0.65 },
    ...PLANS.map(({ id }) => ({ key: `${id}Lost`, title: `${id}: losses of the best value`, moreMax: 50 })),
  ],
  async measure({ dist }, { length }) {
    /** @type {import("../../compare/report.mjs").Sample & Record<"bestMs" | "bandMs", number>} */
    const sample = { bestMs: 0, bandMs: 0 };
    for (const plan of PLANS) {
      const link = LANDING_LINK.replace("seed=42", `seed=${plan.seed}`);
      const { bestMs, bandMs, lost } = await withTab(dist, link, (page) => measurePlan(page, plan, length));
      console.error(`${plan.id}: ${Math.round(bestMs)} and ${Math.round(bandMs)} ms`);
      sample.bestMs += bestMs;
      sample.bandMs += bandMs;
      sample[`${plan.id}Lost`] = lost;
    }
    return sample;
  },
};

/**
 * The time of the workers and the page together.
 *
 * @param {import("playwright").Page} page
 * @param {Plan} plan
 * @param {number} length
 */
async function measurePlan(page, { inputs }, length) {
  const toUs = (/** @type {number} */ atS) => Math.round(atS * length * 1e6);
  for (const [atS, action] of inputs) {
    await runTo(page, toUs(atS));
    const reply = await page.evaluate((one) => window.mabeam?.client.act(one), action);
    if (!reply?.ok) throw new Error(`${action.kind} was refused: ${reply?.error}`);
  }
  await runTo(page, toUs((inputs[0]?.[0] ?? 0) + AFTER_SURGE_S));
  const before = (await openMeter(page)).threads();
  await page.evaluate(() => window.mabeam?.uiStore.setState({ lens: "tuning" }));
  const totals = page.locator(".tuning-totals");
  const findTotal = (/** @type {string} */ run) => totals.locator(`[data-run=${run}] dd`, { hasText: /\d/ });
  // A meter counts the workers that exist when it opens.
  await findTotal("untuned").waitFor(WAIT);
  const meter = await openMeter(page);
  const readMs = () => {
    const { mainMs, workerMs } = meter.threads();
    return mainMs + workerMs - before.mainMs - before.workerMs;
  };
  const lost = Number((await findTotal("best").innerText(WAIT)).replace(/\D/g, ""));
  const bestMs = readMs();
  await totals.and(page.locator("[aria-busy=false]")).waitFor(WAIT);
  return { bestMs, bandMs: readMs(), lost };
}
