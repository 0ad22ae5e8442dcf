// What the user must not lose: the moment on a reload, the way back, a draft, and a journal's link.

import { expect, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { openQuiz } from "../helpers/menus.ts";
import { inPage, openPage, readRun, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { openPaused } from "../helpers/virtual-time.ts";

const entries = (page: Page) => page.evaluate(() => history.length);

test("a reload of a playing run returns to its moment with its actions, and the same link opened anew does not", {
  tag: "@gate",
}, async ({ page }) => {
  await openPage(page, "#/run/partition-3-2?v=8&t=20&speed=0.01&do=11:kill:n2");
  await waitForRun(page, (run) => run.nowUs === 20_000_000);
  await page.keyboard.press("Space");
  await expect(page).not.toHaveURL(/[?&]t=/);
  const [link, before, count] = [page.url(), await readRun(page), await entries(page)];
  await page.reload();
  const after = await waitForRun(page, (run) => run.playing && run.nowUs >= (before?.nowUs ?? Number.NaN));
  expect(after.nowUs).toBeLessThan(21_000_000);
  await expect(page).toHaveURL(link);
  expect(await entries(page)).toBe(count);

  await page.goto("about:blank");
  await openPage(page, link);
  expect((await readRun(page))?.nowUs).toBeLessThan(1_000_000);
});

test("a scenario switch is one history entry, however late its first frame comes", async ({ page }) => {
  // Frames arrive on a port of their own; replies do not.
  await page.addInitScript(() => {
    const { set } = Object.getOwnPropertyDescriptor(MessagePort.prototype, "onmessage") ?? {};
    Object.defineProperty(MessagePort.prototype, "onmessage", {
      set(listener: (event: MessageEvent) => void) {
        set?.call(this, (event: MessageEvent) =>
          event.data?.kind === "frame" ? setTimeout(listener, 600, event) : listener(event),
        );
      },
    });
  });
  await openPaused(page, "#/run/own-tree");
  await expect(page).toHaveURL(/own-tree\?.*lens=/);
  const [addresses, count] = [[page.url()], await entries(page)];
  for (const [words, id] of [
    ["Federated", "federated"],
    ["Edge", "edge"],
  ] as const) {
    await page.getByRole("button", { name: /^Scenario: / }).click();
    await page.getByRole("searchbox").fill(words);
    await page
      .getByRole("dialog")
      .getByRole("button", { name: new RegExp(`^${words}`) })
      .first()
      .click();
    await expect(page).toHaveURL(new RegExp(`#/run/${id}\\?`));
    await expect.poll(() => readRun(page)).toMatchObject({ scenario: id });
    addresses.push(page.url());
  }
  expect(await entries(page)).toBe(count + 2);
  for (const id of ["federated", "own-tree"]) {
    await page.goBack();
    await expect.poll(() => readRun(page)).toMatchObject({ scenario: id });
  }
  await expect(page).toHaveURL(addresses[0] ?? "");
  await page.goForward();
  await expect.poll(() => readRun(page)).toMatchObject({ scenario: "federated" });
  await expect(page).toHaveURL(addresses[1] ?? "");
  expect(await entries(page)).toBe(count + 2);
});

test("a journal without a hash opens without a problem, and its link has only the changed parameters", async ({
  page,
}) => {
  await openPage(page, "#/run/partition-3-2?v=8&t=0.1");
  const { parameters } = (await readRun(page)) as unknown as { parameters: object };
  const journal = { journal: 1, scenario: "partition-3-2", seed: 1, inputs: [], untilUs: 1_000_000 };
  await page.evaluate(
    (text) =>
      (
        window as unknown as { mabeam: { session: { importJournal(text: string): Promise<void> } } }
      ).mabeam.session.importJournal(text),
    JSON.stringify({ ...journal, parameters: { ...parameters, taskEveryMs: 410 } }),
  );
  await expect(page.getByText(/^Journal replayed to t 1 s\.$/)).toBeVisible();
  await expect(page).toHaveURL(/&set=taskEveryMs:410(&|$)/);
});

test("Start from a chapter keeps the draft, also over a reload, and Restore brings back its run", async ({
  page,
}) => {
  await openPage(page, "#/run/partition-3-2?v=8&seed=7&t=2");
  await waitForRun(page, (run) => run.nowUs === 2_000_000);
  await openQuiz(page);
  const panel = page.getByRole("complementary", { name: "Teach" });
  await panel.getByLabel("Title").fill("Mine");
  await panel.getByRole("button", { name: /^Add a question at/ }).click();
  await panel.getByRole("textbox", { name: "Question 1" }).fill("Who leads?");
  await panel.getByLabel(/^Start from a chapter/).selectOption({ index: 1 });
  await panel.getByRole("button", { name: "Use question" }).click();
  await expect(panel.getByLabel("Title")).not.toHaveValue("Mine");
  await expect(page.getByText(/Your draft “Mine” is kept/)).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);

  await page.reload();
  await expect(page.locator("#still")).toHaveCount(0);
  await openQuiz(page);
  await panel
    .getByRole("group", { name: "Mine (1 question)" })
    .getByRole("button", { name: "Restore" })
    .click();
  await expect(panel.getByRole("textbox", { name: "Question 1" })).toHaveValue("Who leads?");
  await expect(page).toHaveURL(/partition-3-2\?.*seed=7.*t=2/);
  await expect(panel.getByRole("region", { name: "Earlier drafts" }).getByRole("group")).toHaveCount(1);
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test("Back closes the search while its code is loading", async ({ page }) => {
    await page.route("**/assets/*palette-dialog*.js", () => undefined);
    await openPaused(page, "#/run/supervision-basics?v=8&t=1");
    await expect(page).toHaveURL(/lens=/);
    await page.getByRole("banner").getByRole("button", { name: "Search" }).tap();
    await expect(page.getByPlaceholder("Loading…")).toBeVisible();
    await page.goBack();
    await expect(page.getByRole("dialog")).toHaveCount(0);
    await expect(page).toHaveURL(/supervision-basics/);
  });

  test("Back closes a menu, a dialog or the inspector, and one that was closed otherwise leaves no entry", async ({
    page,
  }) => {
    await openPaused(page, "#/run/supervision-basics?v=8&t=1");
    await expect(page).toHaveURL(/lens=/);
    for (const name of [/^Scenario: /, /^Search$/, /^Menu$/]) {
      await page.getByRole("banner").getByRole("button", { name }).tap();
      await expect(page.getByRole("dialog")).toBeVisible();
      await page.goBack();
      await expect(page.getByRole("dialog")).toHaveCount(0);
    }

    // The address changes while the gallery is open.
    await page.getByRole("button", { name: /^Scenario: / }).tap();
    await inPage(page, 'session.transport({ kind: "seek", us: 2_000_000 })');
    await expect(page).toHaveURL(/[?&]t=2/);
    await page.goBack();
    await expect(page.getByRole("dialog")).toHaveCount(0);
    await expect(page).toHaveURL(/[?&]t=2/);

    await page.getByRole("button", { name: "Menu" }).tap();
    await expect(page.getByRole("menuitem", { name: /^Copy link/ })).toBeInViewport({ ratio: 1 });
    await page.getByRole("menuitem", { name: /^Course/ }).tap();
    await expect(page).toHaveURL(/#\/course/);
    await expect(page.getByRole("banner")).not.toContainText("Supervision basics");
    await page.goBack();
    await expect(page).toHaveURL(/supervision-basics.*[?&]t=2/);
    await page.goBack();
    await expect(page).toHaveURL("about:blank");

    await openPaused(page, "#/run/platform?v=8&lens=overview&t=0.1");
    await page.getByRole("button", { name: /^agent_07/ }).tap();
    await expect(page.getByRole("heading", { name: "agent_07" })).toBeVisible();
    await page.goBack();
    await expect(page.getByRole("complementary", { name: "Inspector" })).toHaveCount(0);
    await expect(page).toHaveURL(/^(?!.*sel=).*platform/);
  });
});
