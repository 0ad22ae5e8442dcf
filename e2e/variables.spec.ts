/** The Variables tab by keyboard: a surge makes the agents search, and Proposals then shows their ballots. */

import { expect } from "playwright/test";
import { axeFindingsInBothThemes } from "./axe.ts";
import { goTo } from "./page.ts";
import { test } from "./test.ts";
import { advance, openPaused, pressToPlay, seek } from "./virtual-time.ts";

test.use({ viewport: { width: 1440, height: 900 } });

test("a surge shows as trials, a new value and a cured metric", async ({ page }) => {
  await openPaused(page, "");
  await seek(page, 7);
  await goTo(page, "Decisions", "Variables");
  const main = page.getByRole("main");
  await pressToPlay(main.locator(".button-primary"));
  await advance(page, 7);
  await expect(main.getByRole("heading", { name: /^Serving batch size went from 2 to 16/ })).toBeVisible();
  const row = main.getByRole("figure", { name: "serving batch size" });
  await expect(row.locator(".board-trial > span")).toContainText(["32", "16", "8", "4"]);
  const metric = main.getByRole("figure", { name: "p95 inference response time" }).locator("figcaption b");
  await expect(metric).toHaveAttribute("data-trouble", "false");
  const moment = main.getByRole("slider", { name: "Moment to read" });
  for (const key of ["Home", ...Array(8).fill("ArrowRight")]) await moment.press(key);
  await expect(moment).toHaveAttribute("aria-valuetext", /^At 8\.0\ss: .*serving batch size 2,/);
  await expect(metric).toHaveAttribute("data-trouble", "true");
  expect(await axeFindingsInBothThemes(page)).toEqual([]);

  await goTo(page, "Decisions", "Proposals");
  const picture = main.getByRole("figure", { name: "Tried values" }).first();
  await expect(picture.locator(".picture-container")).toContainText(/chosen16.*6 for, 0 against/);
  await expect(picture.locator(".picture-badge[data-tone=vote]")).toHaveCount(6);
  expect(await axeFindingsInBothThemes(page)).toEqual([]);

  await goTo(page, "Decisions", "Variables");
  await main.getByRole("button", { name: /^timeout 500/ }).press("Enter");
  await expect(main.getByRole("button", { name: "timeout", exact: true })).toBeFocused();
  await main.getByRole("button", { name: "Propose a value for timeout" }).press("Enter");
  await main.getByRole("textbox", { name: "New value" }).fill("400");
  await page.keyboard.press("Enter");
  await advance(page, 0.5);
  await expect(main.getByText("proposed 400")).toBeVisible();
});
