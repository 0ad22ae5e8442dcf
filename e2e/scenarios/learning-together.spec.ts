// Learning together with keys only: from the landing run's Agents page, through sharing, to a drawn digit.

import { expect } from "playwright/test";
import { axeFindings, axeFindingsInBothThemes } from "../helpers/axe.ts";
import { test } from "../helpers/test.ts";
import { advance, openPaused, seek } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1366, height: 650 } });

test("one press opens it, the agents share, and each reads the user's digit", async ({ page }) => {
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const cards = page.getByRole("list", { name: "What sharing does" }).getByRole("listitem");
  await openPaused(page, "");
  await page.getByRole("navigation", { name: "Pages" }).getByText("Agents").click();
  await button("Try Learning together").press("Enter");
  await expect(page.getByText("Each agent trains on only three digits.")).toBeVisible();
  await seek(page, 3);
  await expect(cards.first()).toContainText(/Alone, an agent reads (2\d|30)\.\d%/);
  await expect(page.locator("main .button-primary")).toHaveText(["Start sharing"]);
  expect(await axeFindings(page)).toEqual([]);

  await button("Start sharing").press("Enter");
  await advance(page, 10);
  await expect(button("Stop sharing")).toBeFocused();
  await expect(cards.last()).toContainText(/Now an agent reads [89]\d/);

  await button("Draw a digit").press("Enter");
  await expect(page.getByRole("application", { name: "Drawing pad" })).toBeFocused();
  const arrows = { L: "ArrowLeft", R: "ArrowRight", D: "ArrowDown", _: "Space", "!": "Enter" } as const;
  for (const key of "LL_RRRRDDLDDLDD!") await page.keyboard.press(arrows[key as keyof typeof arrows]);
  await expect(page.getByRole("status", { name: "Answers" })).toHaveText(/^(8|9|10) of 10 agents read a 7/);
  await expect(page.getByRole("option", { name: /^agent_07 .*reads 7/ })).toBeVisible();
  expect(await axeFindingsInBothThemes(page)).toEqual([]);
});
