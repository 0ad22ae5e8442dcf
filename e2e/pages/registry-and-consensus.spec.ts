/** The Registry and Consensus pages by keyboard: a name's gap, a vote through a crash, and overwritten entries. */

import { cpSync } from "node:fs";
import { expect, type Page } from "playwright/test";
import { axeFindingsInBothThemes } from "../helpers/axe.ts";
import { diagnose, dropPath } from "../helpers/drop.ts";
import { goTo } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { advance, advanceUntil, openPaused, pressToPlay } from "../helpers/virtual-time.ts";

const cards = (page: Page) => page.getByRole("list", { name: "What happened" });
const button = (page: Page, name: string | RegExp) => page.getByRole("main").getByRole("button", { name });
const lookups = (page: Page) =>
  page
    .getByRole("region", { name: /^Look up/ })
    .getByRole("listitem")
    .first()
    .getByRole("definition");

test("a killed agent is found again, and a vote survives its leader", { tag: "@gate" }, async ({ page }) => {
  await openPaused(page, "");
  await goTo(page, "Registry");
  await advance(page, 5);
  await button(page, /^agent_02/).press("Enter");
  await pressToPlay(button(page, "Kill agent_02"));
  await advance(page, 0.5);
  await expect(lookups(page)).toHaveText([/^<n1\./, "not found", /^<n1\./]);
  await expect(page.getByRole("listitem", { name: "n1" })).toContainText(
    /agent_02.*had no holder for \d+\sµs/,
  );
  expect(await axeFindingsInBothThemes(page)).toEqual([]);
  await button(page, "Rewind to the gap").press("Enter");
  await expect(lookups(page)).toHaveText([/^<n1\./, "not found"]);

  await goTo(page, "Consensus");
  await advance(page, 1);
  await pressToPlay(button(page, "Crash the leader"));
  await advanceUntil(cards(page), { text: "The vote survived." });
  await expect(page.locator(".decision-log [data-tone=vote]").first()).toHaveText(/^Propose\w/);
  await pressToPlay(button(page, "Cut off the leader"));
  await advanceUntil(cards(page), { text: "could not commit" });
  await advanceUntil(cards(page), { text: "Your proposal went to the new leader, and the agents" });
  await pressToPlay(button(page, "Heal the network"));
  await advanceUntil(cards(page), { text: "overwritten" });
  expect(await axeFindingsInBothThemes(page)).toEqual([]);

  const proposal = button(page, /^Propose /).last();
  const name = (await proposal.locator("title").textContent()) ?? "";
  await proposal.press("Enter");
  await button(page, "Raft entry").press("Enter");
  await expect(button(page, name)).toBeVisible();
  await expect(page).toHaveURL(/proposal/);
});

test("a user's Elixir project has lanes in its sandbox", async ({ page }, info) => {
  cpSync("examples/shop", info.outputPath("store"), { recursive: true });
  await openPaused(page, "#/run/supervision-basics?v=8&t=0.1&lens=ownership");
  await expect(cards(page)).toBeVisible();
  await dropPath(page, info.outputPath("store"), { x: 400, y: 300 });
  await diagnose(page);
  await expect(page.getByRole("main", { name: "Diagnosis page" })).toBeVisible();
  await goTo(page, "Registry");
  await advance(page, 1);
  await pressToPlay(button(page, /^Kill Shop\./));
  await advanceUntil(cards(page), { text: "Others find it again by name." });
});
