// A control does what the user means: on a paused run, on a double click, and from Search.

import { expect } from "playwright/test";
import { test } from "../helpers/test.ts";
import { advance, openPaused, pressToPlay } from "../helpers/virtual-time.ts";

test("the buttons of a paused Agents page start the clock", async ({ page }) => {
  await openPaused(page, "#/run/platform?v=8&lens=agents&t=1.5");
  await pressToPlay(page.getByRole("button", { name: "Add an agent" }));
  await pressToPlay(page.getByRole("button", { name: "Change the handwriting" }));
  await advance(page, 1.5);
  await expect(page.getByText("11 agents learn")).toBeVisible();
});

test("a double click that closes Why? does not end the presentation", async ({ page }) => {
  await openPaused(page, "#/run/platform?v=8&lens=overview&t=3&do=1.5:kill:n2&present=1&sel=action.1");
  await page.getByRole("button", { name: "Close the inspector" }).dblclick({ delay: 60 });
  await expect(page.getByRole("complementary", { name: "Inspector" })).toBeHidden();
  await page.getByRole("button", { name: "Exit to the full dashboard" }).click();
  await expect(page.locator(":root")).toHaveAttribute("data-frame", "page");
});

test("Search has the fault buttons under their present names, also on another page", async ({ page }) => {
  await openPaused(page, "#/run/platform?lens=events&t=2");
  const first = page.getByRole("listbox", { name: "Commands" }).getByRole("option").first();
  for (const [query, title] of [
    ["10x traffic", /^Action10× traffic/],
    ["end the surge", /^ActionEnd the surge/],
    ["compare without", /Compare with another run/],
  ] as const) {
    await page.getByRole("banner").getByRole("button", { name: "Search" }).click();
    await page.getByRole("combobox", { name: "Command" }).fill(query);
    await expect(first).toHaveText(title);
    await page.keyboard.press("Enter");
    await advance(page, 0.5);
  }
});
