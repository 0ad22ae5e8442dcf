/** A model's results and notes on the page, links to examples, and the pages that a team does not use. */

import { readFileSync, writeFileSync } from "node:fs";
import { expect } from "playwright/test";
import { EXAMPLE_REFERENCES } from "../../src/catalog/examples/references.ts";
import { attachmentOf } from "../../src/worker/attachments/reference.ts";
import { axeFindingsInBothThemes } from "../helpers/axe.ts";
import { dropPath } from "../helpers/drop.ts";
import { openQuiz } from "../helpers/menus.ts";
import { goTo, openPage, withoutTypeChecker } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

const RING = EXAMPLE_REFERENCES.findLast((reference) => reference.startsWith("ring-election.ex@"));

test("a link that names an example opens without approval, and its results can be swept", async ({
  page,
}) => {
  const form = "lens=sweep&show=vary:candidates;values:4%2C12;seeds:1;until:2";
  await openPage(page, `#/run/platform?seed=1&t=2&set=code:${RING}&${form}`);
  await page.getByLabel("Values, separated by commas").press("Enter");
  await expect(page.locator(".sweep-answer")).toContainText(
    /4 had the lowest time until all know the leader/,
  );
  const aside = page.getByLabel("Result", { exact: true }).locator("optgroup");
  await expect(aside).toContainText("Time to first leader");
  await expect(aside).not.toContainText("Messages of the agents");
  expect(page.url()).not.toContain("file=");
});

test("another text in an example's link is not run, and the example's quiz has a QR code", async ({
  page,
}) => {
  const other = readFileSync("fixtures/agent-models/monitor.ex").toString("base64url");
  await openPage(page, `#/run/platform?seed=1&t=2&lens=team&set=code:${RING}&file=${other}`);
  await expect(page.locator(".page-intro > p")).toContainText("All know the leader");
  await expect(page.getByRole("main")).not.toContainText("Watcher");
  await openQuiz(page);
  await page.getByRole("button", { name: /^Add a question/ }).click();
  await page.getByRole("textbox", { name: "Question 1" }).fill("Who becomes the leader?");
  await page.getByRole("textbox", { name: /^Answers/ }).fill("* the highest id\nthe lowest id");
  await page.getByRole("tab", { name: "Link" }).click();
  await expect(page.getByRole("img", { name: /as a QR code/ })).toBeVisible();
  await expect(page.getByRole("link", { name: "Try it as a student" })).not.toHaveAttribute("href", /file=/);
});

test("the pages that a team does not use are behind More", async ({ page }) => {
  await openPage(page, `#/run/platform?seed=1&t=2&lens=team&set=code:${RING}`);
  const buttons = page.getByRole("navigation", { name: "Pages" }).getByRole("button");
  await expect(buttons).toHaveText(["Agents", "Telemetry", "Supervisors", "Events", "More"]);
  expect(await axeFindingsInBothThemes(page)).toEqual([]);
  await goTo(page, "Consensus");
  await expect(buttons.filter({ hasText: "Consensus" })).toHaveAttribute("aria-current", "page");
});

test("other code still waits for approval, and a silent mistake in it gets a note", async ({ page }) => {
  await withoutTypeChecker(page);
  const text = readFileSync("fixtures/agent-models/monitor.ex", "utf8");
  const { reference, bytes } = attachmentOf("ring-election.ex", text);
  const link = `#/run/platform?seed=1&t=2&set=code:${reference}&file=${Buffer.from(bytes).toString("base64url")}`;
  await page.goto(`./${link}`);
  await expect(page.getByRole("heading", { name: "Run this code?" })).toBeVisible();
  await expect(page.getByRole("main")).toHaveText("", { useInnerText: true });
  await page.keyboard.press("Escape");
  await expect(page.getByRole("log", { name: "Notices" })).toContainText("ring-election.ex was not opened");
  expect(new URL(page.url()).hash).toBe(link);
  await page.getByRole("button", { name: "Show the code" }).click();
  await page.getByRole("button", { name: "Run this code" }).click();
  await expect(page.getByRole("main")).toContainText(/\(Watcher\) monitors agent_0\d by its name/);
});

test("a chapter's goal reads a result of an example", async ({ page }, info) => {
  const figure = readFileSync("src/course/chapters/testkit/example-goal.md", "utf8");
  await page.goto("./#/course");
  await expect(page.locator(".chapter h1")).toHaveText("Course");
  await expect(page.locator("#still")).toHaveCount(0);
  writeFileSync(info.outputPath("outbreak.md"), `# Outbreak\n\n${figure}\n`);
  await dropPath(page, info.outputPath("outbreak.md"), { x: 600, y: 300 });
  const shown = page.locator(".chapter-figure");
  await expect(shown.locator(".picture").first()).toBeVisible({ timeout: 30_000 });
  await shown.getByRole("slider", { name: "Contacts of each person" }).press("Home");
  await expect(shown).toContainText("Goal met", { timeout: 40_000 });
});

test("31 rows have their kinds and values, and seven values leave the chart its height", async ({ page }) => {
  await withoutTypeChecker(page);
  await page.setViewportSize({ width: 1440, height: 900 });
  const text = `defmodule Host do
  use MABEAM.Agent, count: 1
  def init(_agent), do: %{day: "day 0"}
end
defmodule Guest do
  use MABEAM.Agent, count: 30
  def init(agent), do: %{day: "day #{rem(agent.index, 7)}"}
end`;
  const { reference, bytes } = attachmentOf("guests.ex", text);
  const file = Buffer.from(bytes).toString("base64url");
  await page.goto(`./#/run/platform?seed=1&t=2&set=code:${reference}&file=${file}`);
  await page.getByRole("button", { name: "Run this code" }).click();
  await expect(page.locator(".team-row").last()).toHaveText("Guestday 2", { timeout: 30_000 });
  const chart = page.getByRole("region", { name: "Over time" });
  await expect(chart.locator(".line-plot-figure")).toHaveCount(7);
  expect((await chart.locator(".line-plot").boundingBox())?.height).toBeGreaterThan(80);
});
