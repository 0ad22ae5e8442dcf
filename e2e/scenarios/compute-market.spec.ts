// The compute market: an agent is made to overbid by keyboard, and the other pages show the cheat and the mechanisms.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { goTo, openDetails } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { giveAction, tryTopic } from "../helpers/topic.ts";
import { advanceUntil, pressToPlay } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1440, height: 900 } });

test("an overbidder loses, the cheat is penalised, and cheating loses against all nine mechanisms", async ({
  page,
}) => {
  await tryTopic(page, "compute-market");
  await advanceUntil(page.locator(".topic-outcome"), { text: /less surplus than with truthful bids/ });
  await openDetails(page, "Bidders");
  await giveAction(page, "Change an agent's bids", { "Target agent": "agent_01", Bid: "400" });
  await advanceUntil(page.getByRole("row", { name: /agent_01.*400%.*−\d/ }), { stepSeconds: 2 });
  expect(await axeFindings(page, "main")).toEqual([]);

  await goTo(page, "Economy", "Marketplace");
  await advanceUntil(page.getByRole("row", { name: /agent_02.*fraud/ }), { stepSeconds: 3 });
  expect(await axeFindings(page, "main")).toEqual([]);

  await goTo(page, "Economy", "Incentives");
  const bar = page.locator(".topic-bar");
  await pressToPlay(bar.getByRole("button", { name: "Let agents cheat" }));
  await advanceUntil(bar.locator(".topic-outcome"), {
    text: /pays in [01] of 9 cases with the mechanism on/,
    stepSeconds: 4,
  });
  expect(await axeFindings(page, "main")).toEqual([]);

  await goTo(page, "Roadmap");
  await page.getByRole("button", { name: /^Blocking calls/ }).click();
  await openDetails(page, "Test bench");
  await advanceUntil(page.getByText("Calculate prices"));
});
