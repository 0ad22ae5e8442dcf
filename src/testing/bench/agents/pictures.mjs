// `npm run bench -- pictures [PASSES]`: what each picture of 200 agents costs the page's main thread while it plays, as a ratio to
// the Overview of the landing page. The exit code is 1 when a ratio is above 1. Linux only.

import { dist, ensureBuilt } from "../../../../tools/build/build.mjs";
import { medianOf } from "../../commands/measuring/statistics.ts";
import { printTable } from "../../commands/measuring/table.ts";
import { openMeter } from "../compare/processor.mjs";
import { send, timeToArrive, withTab } from "../compare/tab.mjs";

/** @typedef {import("playwright").Page} Page */

const PASSES = Number(process.argv[2] ?? 3);
/** Each pass plays this span again, after the cluster has started. */
const [FROM_US, UNTIL_US] = [3_000_000, 7_000_000];
const PICTURES = ["rows", "messages", "map"];

/** Every agent sends a message twice a second, and takes the opinion in each one that it gets. */
const TEAM = `defmodule Voter do
  use MABEAM.Agent, count: 200, network: {:random, 3}
  def init(_agent), do: %{opinion: Enum.random([:yes, :no])}
  def step(state, agent), do: tap(state, &send_to(Enum.random(agent.neighbours), &1.opinion))
  def handle_message(opinion, _state, _agent), do: %{opinion: opinion}
end`;

/**
 * The median processor time of the main thread for each second of playing. The time is wall time, so that a run which cannot keep
 * its speed is not charged for more frames. The first pass warms the code up.
 *
 * @param {Page} page
 */
async function measure(page) {
  const meter = await openMeter(page);
  const passes = [];
  for (let pass = 0; pass <= PASSES; pass++) {
    await timeToArrive(page, { kind: "seek", us: FROM_US });
    await send(page, { kind: "speed", speed: 1 });
    let wallMs = 0;
    const { mainMs } = await meter.cost(async () => {
      wallMs = await timeToArrive(page, { kind: "run_until", us: UNTIL_US });
    });
    if (pass > 0)
      passes.push({ ms: (1_000 * mainMs) / wallMs, speed: (UNTIL_US - FROM_US) / 1_000 / wallMs });
  }
  return { ms: medianOf(passes.map(({ ms }) => ms)), speed: medianOf(passes.map(({ speed }) => speed)) };
}

/** Drops the team's file on the page, and runs it. @param {Page} page */
async function openTeam(page) {
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], "voters.ex"));
    return transfer;
  }, TEAM);
  await page.locator("body").dispatchEvent("drop", { dataTransfer });
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await page.getByRole("combobox", { name: "Picture" }).waitFor({ timeout: 120_000 });
  await send(page, { kind: "pause" });
}

await ensureBuilt();
const costs = await withTab(dist, "", async (page) => {
  await page.waitForTimeout(2_000);
  await send(page, { kind: "pause" });
  const all = [{ name: "Overview", ...(await measure(page)) }];
  await openTeam(page);
  for (const name of PICTURES) {
    await page.getByRole("combobox", { name: "Picture" }).selectOption(name);
    all.push({ name: `${name}, 200 agents`, ...(await measure(page)) });
  }
  return all;
});
const rows = costs.map(({ name, ms, speed }) => ({
  name,
  "main thread, ms a second": Math.round(ms),
  ratio: Number((ms / (costs[0]?.ms ?? 1)).toFixed(2)),
  "at most": 1,
  speed: Number(speed.toFixed(2)),
}));
printTable(rows);
if (rows.some(({ ratio }) => ratio > 1)) process.exitCode = 1;
