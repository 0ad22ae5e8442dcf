// The first screen is calm: few controls, no scrolling, and everything else in a menu and in Search.

import { expect, type Page } from "playwright/test";
import { closePopover, openPopover } from "../helpers/menus.ts";
import { test } from "../helpers/test.ts";
import { advance, openPaused, seek } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1440, height: 900 } });

const CONTROLS_MAX = 40;
/** Five nodes with two agents each, and the clients' node. */
const NODES_AND_AGENTS = 16;

/** The names of all that can be pressed, dragged or typed in, also if it is disabled. */
function controlsOf(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const roles = ["button", "link", "slider", "tab", "switch", "checkbox", "radio", "application"];
    const selector = `button, a[href], input, select, textarea, summary, ${roles.map((role) => `[role=${role}]`)}`;
    return [...document.querySelectorAll(selector)]
      .filter((element) => element.checkVisibility({ visibilityProperty: true }))
      .map((element) => element.getAttribute("aria-label") ?? element.textContent);
  });
}

async function expectCalm(page: Page): Promise<void> {
  const nodesAndAgents = page.getByRole("button", { name: /^(n\d \w+|Clients on n\d|agent_\d+,)/ });
  await expect(nodesAndAgents).toHaveCount(NODES_AND_AGENTS);
  await expect
    .poll(() => controlsOf(page))
    .toEqual(expect.arrayContaining(["Drawing pad", "3-minute demo", "Roadmap"]));
  const controls = await controlsOf(page);
  expect(controls.length - NODES_AND_AGENTS, controls.join(" | ")).toBeLessThanOrEqual(CONTROLS_MAX);
  const overview = page.getByRole("region", { name: "Overview", exact: true });
  for (const size of [
    { width: 1366, height: 650 },
    { width: 1280, height: 720 },
    { width: 1440, height: 900 },
  ]) {
    await page.setViewportSize(size);
    await expect.poll(() => overview.evaluate((area) => area.scrollHeight - area.clientHeight)).toBe(0);
    await expect(page.getByRole("region", { name: "Draw a digit" })).toBeInViewport({ ratio: 1 });
    await expect(page.getByRole("region", { name: "p95 latency" })).toHaveCount(size.height === 900 ? 1 : 0);
  }
}

test("at most 40 controls and no scrolling, at rest and during a surge; on a phone the essentials come first", {
  tag: "@gate",
}, async ({ page }) => {
  await openPaused(page, "");
  await seek(page, 3);
  await expect(page.locator(".page-intro")).toContainText(
    "A simulated Elixir/OTP cluster answers requests. Ten agents",
  );
  await expectCalm(page);

  await page.setViewportSize({ width: 390, height: 844 });
  const agents = page.getByRole("button", { name: /^agent_\d+,/ });
  await expect(agents).toHaveCount(10);
  const surge = page.getByRole("button", { name: "10× traffic" });
  for (const control of [...(await agents.all()), surge, page.getByRole("button", { name: "3-minute demo" })])
    await expect(control).toBeInViewport({ ratio: 0.99 });

  await page.setViewportSize({ width: 1440, height: 900 });
  await page.getByRole("button", { name: "Sample", exact: true }).click();
  await surge.click();
  await advance(page, 1.5);
  await expectCalm(page);

  await advance(page, 5);
  await page.setViewportSize({ width: 390, height: 844 });
  const result = page.getByRole("list", { name: "What happened" }).getByRole("listitem").nth(2);
  for (const part of [result, ...(await agents.all())]) await expect(part).toBeInViewport({ ratio: 0.99 });

  await page.setViewportSize({ width: 1440, height: 900 });
  await page.getByRole("button", { name: "Wrong?" }).click();
  await page.getByRole("button", { name: /^Label it 7/ }).click();
  await advance(page, 0.5);
  await expect(page.getByText("training on your 7")).toBeVisible();
});

test("the health line warns as soon as the queues overflow, before the clients' second has ended", async ({
  page,
}) => {
  await openPaused(page, "");
  await seek(page, 7.125);
  await page.getByRole("button", { name: "10× traffic" }).click();
  await seek(page, 7.875);
  await expect(page.getByRole("list", { name: "Summary" })).toContainText(/At risk \d nodes overloaded/);
});

test("Search has every entry of every menu, and opens the popovers that Tools opens", {
  tag: "@gate",
}, async ({ page }) => {
  await openPaused(page, "");
  const titles = ["3-minute demo", "Invariants of this run", "Course", "Labs"];
  for (const menu of ["Tools", "Share"]) {
    await page.getByRole("banner").getByRole("button", { name: menu }).click();
    await expect(page.getByRole("menuitem").first()).toBeVisible();
    const entries = page.locator(".menu-item-title", { hasNotText: "Export…" });
    titles.push(...(await entries.allTextContents()));
    if (menu === "Share") {
      await page.getByRole("menuitem", { name: /^Export…/ }).click();
      await expect(page.getByRole("menuitem", { name: /^Journal/ })).toBeVisible();
      titles.push(...(await entries.allTextContents()));
    }
    await page.keyboard.press("Escape");
    await expect(page.getByRole("menu")).toHaveCount(0);
  }
  expect(titles).toEqual(
    expect.arrayContaining(["Teach", "Manual", "Parameters", "Inject fault", "Console", "Run details"]),
  );
  titles.push("Features", "Edit code", "Key events", "Narration");
  await page.getByRole("button", { name: "Search" }).click();
  const field = page.getByRole("combobox", { name: "Command" });
  for (const title of titles) {
    await field.fill(title);
    const found = await page.locator(".palette-text").allTextContents();
    expect(
      found.slice(0, 5).some((text) => text.startsWith(title)),
      `${title}: ${found.slice(0, 5)}`,
    ).toBe(true);
  }
  await field.fill("parameters");
  await field.press("Enter");
  const parameters = page.getByRole("dialog", { name: "Parameters" });
  await expect(parameters).toBeFocused();
  await closePopover(parameters);
  await closePopover(await openPopover(page, "Parameters"));
  await expect(page.getByRole("button", { name: "Tools" })).toBeFocused();
});
