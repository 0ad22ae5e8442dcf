// A contested vote on the landing run: found on Events, recounted on Decisions, and then its limits and its team changed.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { goTo } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { advance, openPaused, seek } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1366, height: 650 } });

test("a vote is recounted at once, and its limits and agents are controls", { tag: "@gate" }, async ({
  page,
}) => {
  await openPaused(page, "");
  await seek(page, 22);
  await goTo(page, "Events");
  await page.getByRole("button", { name: /is rejected: a serving batch size/ }).press("Enter");
  await page.getByRole("button", { name: "Show the vote" }).press("Enter");
  const recount = page.getByRole("region", { name: "The same ballots, recounted" });
  await expect(recount.getByRole("listitem")).toHaveText([
    /^Majority: rejected/,
    /^Negotiation: rejected 6 agents object/,
    /^Auction: accepted/,
  ]);
  await expect(recount).toBeInViewport({ ratio: 1 });
  expect(await axeFindings(page)).toEqual([]);

  const conflict = page.getByRole("figure", { name: "The trade-off and the vote" });
  await expect(conflict).toContainText(/Headroom for a surge, 4 agents: For\. Headroom (rises|falls)/);
  await expect(conflict).toContainText(/in force: \d/);
  const form = page.getByRole("form", { name: "Headroom for a surge" });
  const limit = conflict.getByRole("slider", { name: "Limit of Headroom for a surge" });
  await limit.hover();
  await page.mouse.down();
  await page.mouse.move(900, 400, { steps: 2 });
  await page.mouse.up();
  await expect(page.locator(".topic-outcome")).toContainText("on its way to the Raft log");
  const dragged = Number(await limit.getAttribute("aria-valuenow"));
  expect(dragged).toBeGreaterThan(3);
  await conflict.getByRole("slider", { name: "Limit of Fast answers" }).press("ArrowDown");
  await conflict.getByRole("button", { name: "Move agent_03 to Headroom for a surge" }).press("Enter");
  await expect(conflict.getByRole("button", { name: "Move agent_03 to Fast answers" })).toBeFocused();
  await advance(page, 0.2);
  const protocol = page.getByRole("button", { name: "Protocol", exact: true });
  await protocol.click();
  await expect(form).toContainText(`(at least ${dragged}×), 5 agents`);
  await expect(page.getByRole("form", { name: "Fast answers" })).toContainText(/at most 1[34]\d ms/);
  await form.getByLabel("New limit").fill("10");
  await page.keyboard.press("Enter");
  await form.getByRole("button", { name: "Move agent 1 here" }).click();
  await expect(form.getByRole("status")).toContainText("on its way to the Raft log");
  await advance(page, 0.2);
  await expect(form.getByRole("status")).toContainText("How many times its present traffic");
  await expect(form).toContainText("(at least 10×), 6 agents");
  await form.getByRole("button", { name: "Remove the limit" }).click();
  await advance(page, 0.2);
  await expect(form).toContainText("(no limit)");
  await protocol.click();
  await expect(conflict).toBeVisible();
  await expect(limit).toBeHidden();
  await goTo(page, "Agents");
  await expect(page.getByRole("region", { name: "agent 1" })).toContainText("Headroom for a surge");

  await goTo(page, "Events");
  await page.getByRole("button", { name: "Why?", exact: true }).last().press("Enter");
  await expect(page.getByRole("complementary", { name: "Why it happened" })).toContainText("is rejected");
});
