// The pictures of the guides on Elixir and on teaching.

/** @typedef {import("playwright").Page} Page */

const SMALL_PLATFORM = "#/run/platform?seed=42&speed=1&set=nodes:3;agentsPerNode:1;trialEveryTasks:0";

const CLASS_PANEL = { show: 'role=complementary[name="Live class"]', width: 1_280, heightMax: 380 };

/** @type {(page: Page, name: string) => Promise<void>} */
const press = (page, name) => page.getByRole("button", { name, exact: true }).click();

/**
 * Opens a run on a relay of its own, which ends with the page, and has three phones join its class.
 *
 * @param {Page} page
 * @param {string} link
 * @returns {Promise<Page[]>} the phones
 */
async function holdClass(page, link) {
  // By URL, because the browser tests' helpers are not type-checked.
  const helpers = new URL("../../../e2e/helpers/live-class.ts", import.meta.url);
  const { joinClass, startClass, startRelay } = await import(helpers.href);
  const browser = page.context().browser();
  if (browser === null) throw new Error("The page has no browser.");
  const relay = await startRelay();
  /** @type {Page[]} */
  const phones = [];
  page.once("close", () => Promise.allSettled([...phones.map((phone) => phone.close()), relay.stop()]));
  const code = await startClass(page, relay.url, link);
  for (const name of ["Ada", "Ben", "Chen"]) phones.push(await joinClass(browser, relay.url, code, name));
  return phones;
}

/** @param {Page} page */
async function askClass(page) {
  const phones = await holdClass(page, "#/run/two-halves?seed=42&t=2");
  const panel = page.getByRole("complementary", { name: "Live class" });
  await panel.getByLabel("Question", { exact: true }).fill("If the leader crashes, who takes over?");
  await panel.getByLabel("Answers, one per line").fill("A follower\nNobody");
  await press(page, "Pause and ask");
  for (const [index, phone] of phones.entries()) await press(phone, index < 2 ? "A follower" : "Nobody");
}

/** @param {Page} page */
async function letClassVote(page) {
  const phones = await holdClass(page, SMALL_PLATFORM);
  const panel = page.getByRole("complementary", { name: "Live class" });
  await panel.getByRole("tab", { name: "Vote" }).click();
  await panel.getByLabel("Time to vote").selectOption("90");
  await press(page, "Let students vote");
  await press(page, "Propose another learning rate");
  // The ballot stays open, because one student has not voted.
  for (const phone of phones.slice(1)) await press(phone, "Vote against");
}

/** @param {Page} page */
async function checkStarter(page) {
  await press(page, "Check");
  await page
    .locator(".lab-footer")
    .getByRole("status")
    .filter({ hasText: /^Score/ })
    .waitFor();
}

/** @param {Page} page */
async function waitForFigureEnd(page) {
  const pause = page.getByRole("main").getByRole("button", { name: "Pause" });
  await pause.waitFor();
  await pause.waitFor({ state: "detached" });
}

/** @param {Page} page */
async function crashCounters(page) {
  await press(page, "Crash both");
  await waitForFigureEnd(page);
}

/** @param {Page} page */
async function playSlide(page) {
  await page.locator(".slide:not([inert]) .picture").waitFor();
  await page.keyboard.press("PageDown");
  await waitForFigureEnd(page);
}

/** @type {import("../pictures.mjs").Recipes} */
export const RECIPES = {
  "playground.png": {
    link: "#/playground",
    act: (page) => page.getByText("3 messages").waitFor(),
    show: ".playground",
    width: 1_366,
    height: 700,
  },
  "own-agents.png": {
    link: "#/run/supervision-basics?t=0.1",
    async act(page) {
      const seek = (/** @type {number} */ us) =>
        page
          .evaluate(
            `mabeam.session.transport({ kind: "pause" }).then(() => mabeam.session.transport({ kind: "seek", us: ${us} }))`,
          )
          .then(() =>
            page.waitForFunction(
              (goal) => window.mabeam?.runStore.getState().assigns.run?.nowUs === goal,
              us,
            ),
          );
      await page.getByRole("button", { name: /^Scenario:/ }).click();
      await page.getByRole("searchbox").fill("own agent");
      await page.getByRole("button", { name: /^Traders Your/ }).click();
      await page.getByRole("listbox", { name: "Team" }).waitFor({ state: "attached" });
      await seek(9_000_000);
      await page.getByRole("button", { name: "Crash a node" }).click();
      await seek(18_400_000);
    },
    width: 1_366,
    height: 700,
  },
  "elixir.svg": { command: "mabeam elixir examples/counter.exs" },
  "elixir-applications.svg": {
    command: "mabeam run examples/supervised-app.ex --until 5s",
  },
  "elixir-tests.svg": {
    command: "mabeam test examples/race_test.exs --save race.json",
    exitCode: 1,
    from: /^ +1\)/,
    lines: 18,
  },
  "elixir-diagnosis.svg": {
    command: "mabeam diagnose examples/shop --journals findings",
    exitCode: 1,
    lines: 18,
  },
  "teaching.png": { link: "#/course", width: 1_000, heightMax: 520 },
  "live-class.png": { link: "#/course", act: askClass, ...CLASS_PANEL },
  "class-activities.png": { link: "#/course", act: letClassVote, ...CLASS_PANEL },
  "labs.png": {
    link: "#/labs/supervised-counter",
    act: checkStarter,
    show: ".lab-task",
    width: 1_100,
    heightMax: 528,
  },
  "grading.svg": {
    before: ["mabeam lab show supervised-counter --starter elixir > counter.ex"],
    command: "mabeam lab check supervised-counter counter.ex --seed 1",
    exitCode: 1,
  },
  "writing-labs.svg": { command: "mabeam lab show examples/own-lab.ts", from: /^# /, lines: 17 },
  "writing-chapters.png": { link: "#/course/supervision", act: crashCounters, width: 660, heightMax: 764 },
  "publishing.png": {
    link: "#/course/supervision/slide.7",
    act: playSlide,
    show: ".slide-show",
    width: 1_120,
    height: 630,
  },
};
