// A user's supervision tree: pasted, edited, crashed, and passed on as a link and a journal.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { headless } from "../helpers/headless.ts";
import { chooseExport } from "../helpers/menus.ts";
import { anotherUser, closeOthers } from "../helpers/other-users.ts";
import { openDetails } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { tryTopic } from "../helpers/topic.ts";
import { advance, advanceUntil, openPaused, pressToPlay } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1440, height: 900 } });
test.afterEach(closeOthers);

test("pasted code becomes a tree that can be edited, crashed and shared", async ({ page, browser }, info) => {
  await tryTopic(page, "own-tree");

  await openPaused(page, "#/run/own-tree?seed=1");
  await page.getByRole("button", { name: "Paste Elixir code" }).click();
  const code = page.getByRole("textbox", { name: /children list/ });
  await code.fill("children = [Db, Jobs");
  await page.getByRole("button", { name: "Import", exact: true }).click();
  await expect(page.getByRole("alert").filter({ hasText: "Not imported: line 1: " })).toBeVisible();
  await code.fill(`jobs = if System.get_env("JOBS"), do: [Jobs], else: []
    Supervisor.init([Db] ++ jobs ++ extra(), strategy: :rest_for_one)`);
  await page.getByRole("button", { name: "Import", exact: true }).click();
  await expect(page.getByText(/left out the children from extra\(\)/)).toBeVisible();
  await expect(page.getByRole("button", { name: "Select Application" })).toBeInViewport();
  const jobs = page.getByRole("group", { name: /"JOBS"/ });
  await jobs.getByRole("radio", { name: "is set (adds Jobs)" }).click();
  await expect(jobs.getByRole("radio", { name: "is set (assumed now)" })).toBeChecked();

  await openDetails(page, "Edit the selected process");
  await page.getByRole("button", { name: "Select Application" }).press("Enter");
  await page.getByLabel("max_restarts").fill("1");
  await pressToPlay(page.getByRole("button", { name: "Apply and restart" }));
  await advance(page, 1);
  await page.getByRole("button", { name: "Select Db" }).press("Enter");
  const sentence = "A crash of Db restarts Db, Jobs. 2 crashes in a row bring the application down.";
  await expect(page.locator(".topic-outcome")).toHaveText(sentence);
  await expect(page.locator(".topic-bar [role=status]")).toHaveText(sentence);
  expect(await axeFindings(page)).toEqual([]);

  await pressToPlay(page.getByRole("button", { name: "Crash Db", exact: true }));
  await advanceUntil(page.locator(".topic-outcome"), { text: "restarted it together with Jobs" });
  await expect(page).toHaveURL(/do=.*file=/);
  const other = await anotherUser(browser);
  await other.goto(page.url());
  await openDetails(other, "Edit the selected process");
  await other.getByRole("button", { name: "Select Application" }).press("Enter");
  await expect(other.getByLabel("max_restarts")).toHaveValue("1");
  // The link holds the tree and its assumptions, but no code that could be evaluated again.
  await expect(other.getByText(/"JOBS"\) is set/)).toBeVisible();
  await expect(other.getByRole("group", { name: /JOBS/ })).toHaveCount(0);

  const download = page.waitForEvent("download");
  await chooseExport(page, /^Journal/);
  const path = info.outputPath("journal.json");
  await (await download).saveAs(path);
  expect(headless("run", "--input", path)["hashMatchesJournal"]).toBe(true);
});
