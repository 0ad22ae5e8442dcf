// The platform as a user meets it: the overview, and the flows of variables, events, service discovery and agents.

import { expect, type Page } from "playwright/test";
import { goTo, openPage, readRun, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { advance, advanceUntil, openPaused } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1440, height: 900 } });

const cluster = (page: Page) => page.getByRole("region", { name: "Cluster", exact: true });
const agentsOn = (page: Page) => cluster(page).getByRole("button", { name: /^agent_\d+,/ });
const health = (page: Page) => page.getByRole("list", { name: "Summary" });

const openPlatform = (page: Page) => openPaused(page, "#/run/platform?v=8&seed=42&t=2");

test("the overview needs no scrolling, and its agents and pages stay in view on smaller screens", {
  tag: "@gate",
}, async ({ page }) => {
  await openPlatform(page);
  await expect(page.getByRole("region", { name: "Predictions" })).toBeInViewport({ ratio: 1 });
  await expect(health(page)).toContainText("Healthy");
  for (const [width, height] of [
    [1440, 900],
    [1280, 720],
    [390, 844],
  ] as const) {
    await page.setViewportSize({ width, height });
    if (width === 1280)
      await expect(page.getByRole("navigation").getByRole("button").last()).toBeInViewport({ ratio: 1 });
    await expect(agentsOn(page)).toHaveCount(10);
    for (const agent of await agentsOn(page).all()) await expect(agent).toBeInViewport({ ratio: 0.99 });
  }
});

test("a value out of bounds is refused, every agent votes on batch_size = 128, and the store tells the story", {
  tag: "@gate",
}, async ({ page }) => {
  await openPlatform(page);
  await goTo(page, "Tuning");
  const search = page.getByRole("region", { name: "Tuning", exact: true });
  const choose = async (entry: RegExp): Promise<void> => {
    await search.getByRole("button", { name: "Actions" }).click();
    await page.getByRole("menuitem", { name: entry }).click();
  };
  await search.getByRole("combobox", { name: "Variable" }).selectOption("batch_size");
  await choose(/^Suggest a value/);
  await expect(search).toContainText(/of \d+ agents measured a gain/);
  await choose(/^Type a value/);
  const form = page.getByRole("form", { name: "Propose a value for training batch size" });
  await form.getByRole("textbox", { name: "New value" }).fill("0.01");
  await page.keyboard.press("Enter");
  await expect(form.getByText("Enter a whole number.")).toBeVisible();
  expect((await readRun(page))?.outcome).toBeNull();

  await form.getByRole("textbox", { name: "New value" }).fill("128");
  await form.getByRole("button", { name: "Propose", exact: true }).click();
  await advance(page, 0.5);
  await expect(search).toContainText("You proposed 128.");
  await search.getByRole("button", { name: "The vote" }).click();
  await page.getByRole("button", { name: "Evidence", exact: true }).click();
  await expect(page.getByRole("figure", { name: "Evidence for 128" }).locator("figcaption")).toHaveText(
    /validation loss\. (agent_\d+ [^,]+, ){9}agent_10 /,
  );

  await goTo(page, "Tuning");
  await choose(/^Follow events/);
  await expect(page.getByRole("heading", { name: /^Proposal \d+/ })).toBeVisible();
  const stored = (name: string | RegExp) => page.getByRole("gridcell", { name });
  await expect(stored("You proposed a training batch size of 128")).toBeVisible();
  await expect(stored(/votes (for|against) a training batch size of 128/)).toHaveCount(10);
  await page.getByRole("combobox", { name: "Source of events" }).selectOption("Raw trace");
  await expect(page.getByRole("region", { name: "Events", exact: true })).toBeVisible();
});

test("the leader's crash is told in slow motion, and the speed returns", { tag: "@gate" }, async ({
  page,
}) => {
  await openPage(page, "#/run/platform?v=8&seed=42&speed=0.5&t=2");
  const { leader } = await waitForRun(page, (run) => run.nowUs >= 2_000_000 && run.seekPercent === null);
  const crash = page.getByRole("button", { name: "Crash the leader" });
  await crash.click();
  await expect(page.getByText("Slow motion", { exact: true })).toBeVisible();
  await expect(page.getByLabel("Effective speed")).toHaveText(/^0\.[0-2]\d*×$/);
  await expect(page.getByRole("button", { name: `${leader} crashed` })).toBeVisible();
  await expect(cluster(page).getByRole("button", { name: /^n\d leader/ })).toHaveCount(0);
  await page.getByRole("button", { name: "Play", exact: true }).click();
  const story = page.getByRole("list", { name: "What happened" });
  await expect(story).toContainText("2 agents restarted");
  await expect(story).toContainText(/was elected leader after \d+\sms/);
  await expect(story.getByRole("button", { name: "Consensus" })).toBeVisible();
  await expect(page.getByText("Slow motion", { exact: true })).toBeHidden();
  expect(page.url()).toContain("speed=0.5");

  await page.getByRole("button", { name: "Pause", exact: true }).click();
  await waitForRun(page, (run) => !run.playing);
  await expect(page.getByRole("button", { name: `Restart ${leader}` })).toBeVisible();
  await page.getByRole("button", { name: "Other faults" }).click();
  await page.getByRole("menuitem", { name: /^Crash the leader too/ }).click();
  await expect(story).toContainText("no leader yet");
  await page.getByRole("button", { name: "Skip", exact: true }).click();
  await expect(page.getByText("Slow motion", { exact: true })).toBeHidden();
});

test("a stroke across one link gets a hint, and the cut is completed and healed", async ({ page }) => {
  await openPlatform(page);
  const links = await cluster(page).locator(".cluster-mesh").first().boundingBox();
  const middle = await cluster(page).locator('[data-node="n3"] circle.picture-body').boundingBox();
  if (links === null || middle === null) throw new Error("The rows are not drawn");
  // The link from the first row to the last reaches furthest to the right.
  const [right, y] = [links.x + links.width, middle.y + middle.height / 2];
  await page.mouse.move(right + 4, y);
  await page.mouse.down();
  await page.mouse.move(right - 10, y, { steps: 4 });
  await page.mouse.up();
  await expect(cluster(page)).toContainText("The cut is incomplete");
  await page.getByRole("button", { name: /^Cut off n\d$/ }).click();
  await expect(cluster(page)).toContainText("Links cut: 4.");
  await page.getByRole("button", { name: "Heal", exact: true }).click();
  await expect(cluster(page)).toContainText("Links cut: 0.");

  await page.getByRole("button", { name: "Other faults" }).press("Enter");
  await page.getByRole("menuitem", { name: /^Cut off the leader/ }).press("Enter");
  await expect(cluster(page)).toContainText("Links cut: 4.");
});

test("the search finds the Agents page, where an agent is added, suspended, resumed, migrated, stopped and retired", {
  tag: "@gate",
}, async ({ page }) => {
  await openPlatform(page);
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Command" }).fill("agents");
  await page.keyboard.press("Enter");
  const team = page.getByRole("listbox", { name: "Team" });
  const row = team.getByRole("option", { name: /^agent_02 / });
  const choose = async (name: string): Promise<void> => {
    await page.getByRole("main").getByRole("button", { name: "More", exact: true }).click();
    await page.getByRole("menuitem", { name }).click();
  };
  await page.getByRole("button", { name: "Add an agent" }).click();
  await advanceUntil(team.getByRole("option", { name: /^agent_11 .*accuracy/ }), { stepSeconds: 0.5 });
  await team.press("ArrowDown");
  await expect(row).toHaveAttribute("aria-selected", "true");
  await expect(page.getByRole("list", { name: "Last steps" })).toContainText(/Trained on \d+ examples/);
  for (const [entry, text] of [
    ["Suspend", /suspended/],
    ["Resume", /^(?!.*suspended)/],
    ["Migrate to n2", /on n2.*moved from n1/],
    ["Stop", /stopped/],
  ] as const) {
    await choose(entry);
    await advanceUntil(row, { text, stepSeconds: 0.5 });
  }
  await choose("Retire");
  await advance(page, 0.5);
  await expect(row).toHaveCount(0);
});
