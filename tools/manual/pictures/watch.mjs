// The pictures of the guides on watching, tuning and breaking a cluster.
import { choose, pressPrimary, primaryButton, skipAhead } from "../../generate/open-scenario.mjs";

const SMALL_RUN = "#/run/supervision-basics?t=0.1";

/**
 * Opens the first screen's run, and pauses six seconds into ten times the traffic.
 *
 * @param {import("playwright").Page} page
 */
async function surgeTraffic(page) {
  await choose(page, "platform");
  await skipAhead(page, 10);
  await primaryButton(page).click();
  await skipAhead(page, 6);
}

/** @type {import("../pictures.mjs").Recipes} */
export const RECIPES = {
  "overview.png": {
    link: SMALL_RUN,
    act: surgeTraffic,
    width: 1_366,
    height: 700,
  },
  "agents.png": {
    link: SMALL_RUN,
    async act(page) {
      await choose(page, "platform");
      await page.getByRole("navigation").getByRole("button", { name: "Agents", exact: true }).click();
      await skipAhead(page, 10);
      await page.getByRole("button", { name: "Change the handwriting" }).click();
      await skipAhead(page, 3);
    },
    width: 1_366,
    height: 700,
  },
  "sweep.png": {
    link: "#/run/platform?seed=1&t=1&lens=sweep&set=with:serving;maxBatchSize:2;taskEveryMs:500;warmUpTasks:2;trafficPattern:steady;requestsPerSecond:100&do=5:do:set_inference_load:network=requests~1000&show=values:2%2C8%2C12%2C16%2C32;until:12",
    async act(page) {
      await page.getByRole("button", { name: "Run", exact: true }).click();
      await page.locator(".sweep-answer[data-tone]").waitFor();
    },
    width: 1_366,
    height: 650,
  },
  "find-good-values.png": {
    link: SMALL_RUN,
    async act(page) {
      await page
        .getByRole("banner")
        .getByRole("button", { name: /Supervis/ })
        .click();
      await page.getByRole("searchbox", { name: "Filter scenarios" }).fill("my own service");
      await page.getByRole("button", { name: /^Your service in TypeScript/ }).click();
      await page.getByRole("button", { name: "5× traffic" }).waitFor();
      await page.getByRole("button", { name: /^Pause/ }).click();
      await page
        .getByRole("button", { name: /^Close/ })
        .first()
        .click();
      await page.getByRole("button", { name: "Tools" }).click();
      await page.getByRole("menuitem", { name: /Measure/ }).click();
      await page.getByRole("button", { name: "Find good values" }).click();
      await page.getByRole("button", { name: "Start the search" }).click();
      await page.locator(".advice-answer[data-tone]").waitFor();
    },
    width: 1_280,
    height: 760,
  },
  "deploy.svg": { command: "ls -Cp dist | expand", needsBuild: true },
  "plans.svg": {
    command: "mabeam run platform --preset --faults plan.txt --until 5s",
    files: { "plan.txt": "at 1 s: crash n2 for 500 ms\n" },
  },
  "tuning.png": { link: "#/run/tuning-day?t=80", width: 1_366, height: 700 },
  "objectives.png": {
    link: SMALL_RUN,
    async act(page) {
      await surgeTraffic(page);
      await page.getByRole("navigation").getByText("Telemetry", { exact: true }).click();
      await page.getByRole("button", { name: "Alerts", exact: true }).click();
    },
    show: 'role=region[name="Service-level objectives"s]',
    width: 478,
  },
  "features.png": { scenario: "federated" },
  "learning-together.png": {
    link: SMALL_RUN,
    act: (page) => pressPrimary(page, "learning-together"),
    width: 1_366,
    height: 700,
  },
  "roadmap.png": {
    link: "#/run/platform?t=1&lens=roadmap&show=step:calls",
    width: 1_160,
    height: 730,
  },
  "campaign.svg": { command: "mabeam campaign --plant raft_small_quorum" },
  "measure.svg": {
    command:
      "mabeam measure examples/request-service.ts --faults examples/surge.txt --until 25s --vary workers=3,8,16,64 --seeds 2",
  },
  "distributed.svg": { command: "mabeam worker --help", lines: 12 },
  "alert-rules.svg": {
    command: "mabeam alerts platform --faults plan.txt --until 15s",
    files: { "plan.txt": "at 5 s: suspend n2:config_server for 5 s\n" },
  },
};
