// The pictures of the guides on watching, tuning and breaking a cluster.
import { choose, primaryButton, skipAhead } from "../../topics.mjs";

const SMALL_RUN = "#/run/supervision-basics?t=0.1";

/** @type {import("../pictures.mjs").Recipes} */
export const RECIPES = {
  "overview.png": {
    link: SMALL_RUN,
    width: 1440,
    show: "body",
    async act(page) {
      await choose(page, "platform");
      await skipAhead(page, 1);
      await page.getByRole("button", { name: "Sample", exact: true }).click();
      await skipAhead(page, 9);
      await primaryButton(page).click();
      await skipAhead(page, 6);
    },
  },
  "plans.svg": {
    command: "mabeam run platform --preset --faults plan.txt --until 5s",
    files: { "plan.txt": "at 1 s: crash n2 for 500 ms\n" },
  },
  "tuning.png": {
    link: SMALL_RUN,
    width: 1440,
    show: 'role=region[name="The search"s]',
    async act(page) {
      await choose(page, "platform");
      await skipAhead(page, 10);
      await primaryButton(page).click();
      await skipAhead(page, 6);
    },
  },
  "objectives.png": { link: "#/run/platform?with=serving&set=edition:2&t=15&lens=services" },
  "features.svg": { command: "mabeam list --features" },
  "topics.png": { scenario: "federated" },
  "topics-coordination.png": { scenario: "weighted-voting" },
  "topics-ml.png": { scenario: "serving" },
  "topics-operations.png": { scenario: "kubernetes" },
  "roadmap.png": {
    link: "#/run/platform?set=edition:2&t=1&lens=roadmap",
    width: 1280,
    async act(page) {
      await page.getByRole("button", { name: "Replay the crash" }).click({ timeout: 120_000 });
      // The replay plays in real time, and the stages differ only after the crash.
      await page.waitForTimeout(15_000);
    },
  },
  "editions.svg": { command: "mabeam run serving --until 2s" },
  "campaign.svg": { command: "mabeam campaign --plant raft_small_quorum" },
  "distributed.svg": { command: "mabeam worker --help" },
  "alert-rules.svg": {
    command: "mabeam alerts platform --set edition=2 --faults plan.txt --until 15s",
    files: { "plan.txt": "at 5 s: suspend n2:config_server for 5 s\n" },
  },
};
