// The landing page's picture under its actions, with keys and with a pointer.

import { expect, type Page } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { expectIdle } from "./idle.ts";
import { goTo } from "./page.ts";
import { test } from "./test.ts";
import { advance, advanceUntil, openPaused, seek } from "./virtual-time.ts";

test.use({ viewport: { width: 1440, height: 900 } });

const cluster = (page: Page) => page.getByRole("region", { name: "Cluster", exact: true });

test("the three actions combine by keys alone, and each button keeps the focus as its reverse", {
  tag: "@smoke",
}, async ({ page }) => {
  await openPaused(page, "");
  const { leader } = await seek(page, 2.5);
  await page.getByRole("button", { name: "10× traffic" }).focus();
  for (const reverse of ["End the surge", "Restore the handwriting", `Restart ${leader}`]) {
    await page.keyboard.press("Enter");
    await advance(page, 0.1);
    await expect(page.getByRole("button", { name: reverse })).toBeFocused();
    await page.keyboard.press("Tab");
  }
  await advanceUntil(cluster(page).locator("[data-trial]").first(), { stepSeconds: 0.5 });
  await expect(cluster(page)).toContainText(/\d\d in queue/);
  await expect(cluster(page).locator(`[data-lane="${leader}"]`)).toContainText("no requests");
  expect(await axeFindings(page)).toEqual([]);
});

test("a visitor who only watches sees a contested vote, with each interest's ballots and reason", {
  tag: "@gate",
}, async ({ page }) => {
  await openPaused(page, "");
  const interests = cluster(page).locator(".cluster-interests");
  await advanceUntil(cluster(page).locator(".cluster-interests + .cluster-tally"), {
    text: /Accepted|Rejected/,
    stepSeconds: 2,
  });
  await expect(interests).toContainText(/Fast answers: 6 (for|against)[\d.]+ ms → [\d.]+ ms/);
  await expect(interests).toContainText(/Headroom for a surge: 4 (for|against|vetoes)[\d.]+× → [\d.]+×/);
  await expect(page.locator(".search-status")).toContainText(
    /\d for, \d (against|vetoes)\..*[Hh]eadroom (rises|falls) from/,
  );
  expect(await axeFindings(page)).toEqual([]);

  const pages = page.getByRole("navigation", { name: "Pages" });
  await expect(
    cluster(page).getByRole("button", { name: /speaks for Headroom for a surge, (voted|vetoed)/ }),
  ).toHaveCount(4);
  await pages.getByText("Decisions").click();
  const conflict = page.getByRole("figure", { name: "The trade-off and the vote" });
  await expect(conflict).toContainText(/Headroom for a surge, 4 agents: 4 \w+\. Headroom (rises|falls)/);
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
  await expect(form).toContainText(`(at least ${dragged}×), 5 agents`);
  await expect(page.getByRole("form", { name: "Fast answers" })).toContainText(/at most 1[34]\d ms/);
  await form.getByLabel("New limit").fill("10");
  await page.keyboard.press("Enter");
  await form.getByRole("button", { name: "Move agent_01 here" }).click();
  await expect(form.getByRole("status")).toContainText("on its way to the Raft log");
  await advance(page, 0.2);
  await expect(form.getByRole("status")).toContainText("How many times its present traffic");
  await expect(form).toContainText("(at least 10×), 6 agents");
  await form.getByRole("button", { name: "Remove the limit" }).click();
  await advance(page, 0.2);
  await expect(form).toContainText("(no limit)");
  await expect(limit).toBeHidden();
  await goTo(page, "Decisions", "Variables");
  await expect(page.getByRole("row", { name: /^batch size/ })).toContainText(
    /Lower p95 inference response timeHigher headroom\d+ → \d+ at/,
  );
  await pages.getByText("Agents").click();
  await expect(page.getByRole("row", { name: /agent_01/ })).toContainText("Headroom for a surge");
});

test("a stroke between two rows is a partition, whose sides move apart", { tag: "@gate" }, async ({
  page,
}) => {
  await openPaused(page, "");
  await seek(page, 2.5);
  // The nodes move when the caption above them changes its height, which takes a further render.
  await expectIdle(page);
  const middleOf = async (name: string) => {
    const box = await cluster(page).locator(`[data-node="${name}"] circle.picture-body`).boundingBox();
    if (box === null) throw new Error(`${name} is not drawn`);
    return { x: box.x + box.width / 2, y: box.y + box.height / 2, radius: box.width / 2 };
  };
  const [n3, n4] = [await middleOf("n3"), await middleOf("n4")];
  await page.mouse.move(n3.x - 2 * n3.radius, (n3.y + n4.y) / 2);
  await page.mouse.down();
  await page.mouse.move(n4.x + n4.radius, (n3.y + n4.y) / 2, { steps: 4 });
  await page.mouse.up();
  await expect(cluster(page)).toContainText("Links cut: 6.");
  await expect
    .poll(async () => (await middleOf("n4")).y - (await middleOf("n3")).y)
    .toBeGreaterThan(1.4 * (n4.y - n3.y));
  await page.getByRole("button", { name: "Heal", exact: true }).click();
  await expect.poll(async () => Math.round((await middleOf("n4")).y)).toBe(Math.round(n4.y));
});
