// The platform as a user meets it: the overview, and the flows of variables, events, service discovery and agents.

import { expect, type Page, test } from "playwright/test";
import { goTo, openDetails, openPage, readRun, waitForRun } from "./page.ts";

test.use({ viewport: { width: 1440, height: 900 } });
test.setTimeout(180_000);

const cluster = (page: Page) => page.getByRole("region", { name: "Cluster", exact: true });
const agentsOn = (page: Page) => cluster(page).getByRole("button", { name: /^agent_\d+,/ });
const stat = (page: Page, label: string) => page.getByRole("listitem").filter({ hasText: label });

/** Plays slowly enough that a state of a few virtual seconds cannot be missed. */
async function openPlaying(page: Page, settings = ""): Promise<void> {
  await openPage(page, `#/run/platform?seed=42&speed=0.5${settings}`);
  await waitForRun(page, (run) => run.nowUs > 1_500_000 && run.leader !== null);
}

test("the overview needs no scrolling, and its agents stay in view on smaller screens", async ({ page }) => {
  await openPlaying(page);
  await expect(page.getByRole("region", { name: "Predictions" })).toBeInViewport({ ratio: 1 });
  await expect(stat(page, "System health")).toContainText("Healthy");
  for (const [width, height] of [
    [1440, 900],
    [1280, 720],
    [390, 844],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(agentsOn(page)).toHaveCount(10);
    for (const agent of await agentsOn(page).all()) await expect(agent).toBeInViewport({ ratio: 0.99 });
  }
});

test("the navigation shows every page at 1280 x 720", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openPage(page, "#/run/platform?t=0.1");
  await expect(cluster(page)).toBeVisible();
  await expect(page.getByRole("navigation").getByRole("button").last()).toBeInViewport({ ratio: 1 });
});

test("batch_size = 128 is proposed, every agent votes, and the store tells the story", async ({ page }) => {
  await openPlaying(page);
  await page.getByRole("button", { name: "Propose a value" }).click();
  await expect(page.getByText(/of \d+ agents measured a gain/)).toBeVisible();
  await page.getByRole("combobox", { name: "Variable" }).selectOption("batch_size");
  await page.getByRole("textbox", { name: "New value" }).fill("128");
  await page.getByRole("button", { name: "Propose", exact: true }).click();
  const variables = page.getByRole("region", { name: "Variables" });
  await expect(variables).toContainText(/batch_size \d+ → 128 by you/);
  await expect(variables.getByText(/^agent_\d+ votes (for|against).*validation loss/)).toHaveCount(10);

  await variables.getByRole("button", { name: "Follow events" }).click();
  await expect(page.getByRole("heading", { name: /^Proposal \d+/ })).toBeVisible();
  await expect(page.getByRole("main").getByText("You proposed batch_size = 128")).toBeVisible();
  await expect(page.getByRole("main").getByText(/votes (for|against) batch_size = 128/)).toHaveCount(10);
  await page.getByRole("tab", { name: "Raw trace" }).click();
  await expect(page.getByRole("region", { name: "Events", exact: true })).toBeVisible();
});

test("a value out of bounds is refused in the form", async ({ page }) => {
  await openPlaying(page);
  await page.getByRole("button", { name: "Propose a value" }).click();
  await page.getByRole("combobox", { name: "Variable" }).selectOption("batch_size");
  await page.getByRole("textbox", { name: "New value" }).fill("0.01");
  await page.keyboard.press("Enter");
  await expect(page.getByText("Enter a whole number, 4 to 256.")).toBeVisible();
  expect((await readRun(page))?.outcome).toBeNull();
});

test("the leader's crash is told in slow motion, and the speed returns", async ({ page }) => {
  await openPage(page, "#/run/platform?seed=42&speed=0.5&t=2");
  const { leader } = await waitForRun(page, (run) => run.nowUs >= 2_000_000 && run.seekPercent === null);
  const crash = page.getByRole("button", { name: "Crash the leader's machine" });
  await crash.click();
  await expect(page.getByText(/^Slow motion 0/)).toBeVisible();
  await expect(page.getByRole("button", { name: `${leader} crashed` })).toBeVisible();
  await expect(stat(page, "Raft leader")).toContainText("None");
  await page.getByRole("button", { name: "Play", exact: true }).click();
  const story = page.getByRole("list", { name: "What happened" });
  await expect(story).toContainText("2 agents moved", { timeout: 90_000 });
  await expect(page.locator(".headline-outcome")).toContainText(/was elected leader after \d+\sms/);
  await expect(page.getByText(/^Slow motion 0/)).toBeHidden();
  expect(page.url()).toContain("speed=0.5");

  await page.getByRole("button", { name: "Pause", exact: true }).click();
  await waitForRun(page, (run) => !run.playing);
  await crash.click();
  await expect(story).toContainText("not yet");
  await page.getByRole("button", { name: "Skip", exact: true }).click();
  await expect(page.getByText(/^Slow motion 0/)).toBeHidden();
});

test("a stroke across one link gets a hint, and the cut is completed and healed", async ({ page }) => {
  await openPlaying(page);
  const box = await page.getByRole("button", { name: "n1 follower" }).boundingBox();
  if (box === null) throw new Error("n1 is not drawn");
  await page.mouse.move(box.x - 30, box.y + 10);
  await page.mouse.down();
  await page.mouse.move(box.x - 30, box.y + box.height, { steps: 4 });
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

test("without their config server agents use the cache, a change waits, and an alert comes and goes", async ({
  page,
}) => {
  await openPlaying(page);
  await goTo(page, "Health");
  await openDetails(page, "Configuration and fallback");
  await page.getByRole("button", { name: "Hang config server on n1" }).click();
  await expect(stat(page, "Agents with current config")).toContainText("2 on their cache");
  const interval = page.getByLabel("Time between training tasks");
  await interval.fill("500");
  await interval.press("Enter");
  await expect(stat(page, "Writes waiting")).toContainText(/[1-9] queued, [1-9] drained/, {
    timeout: 90_000,
  });
  await expect(interval).toHaveValue("500");
  await expect(page.locator(".topic-outcome")).toContainText("Healthy");
  await goTo(page, "Health", "Alerts");
  await expect(page.getByRole("row").filter({ hasText: "config server on n1" })).toContainText("resolved");
});

test("an agent is added, suspended, resumed, migrated, stopped and retired", async ({ page }) => {
  await openPlaying(page, "&lens=agents");
  const row = page.getByRole("row").filter({ hasText: "agent_01" });
  const press = (name: string) => page.getByRole("main").getByRole("button", { name, exact: true }).click();
  await press("Add an agent");
  await expect(page.getByText("11 of 11 agents running")).toBeVisible();
  for (const [button, text] of [
    ["Suspend", /suspended/],
    ["Resume", /running/],
    ["Migrate to", /running\s*n2/],
    ["Stop", /stopped/],
  ] as const) {
    await press(button);
    await expect(row).toContainText(text);
  }
  await press("Retire");
  await expect(row).toHaveCount(0);
});

test("the search finds the platform's pages", async ({ page }) => {
  await page.goto("./");
  await expect(page.getByRole("button", { name: "Propose a value" })).toBeEnabled();
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Command" }).fill("agents");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("button", { name: "Add an agent" })).toBeVisible();
});
