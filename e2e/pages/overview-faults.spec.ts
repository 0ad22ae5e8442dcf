// The landing page's picture under its actions, with keys and with a pointer.

import { expect, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { expectIdle } from "../helpers/idle.ts";
import { goTo } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { advance, advanceUntil, openPaused, seek } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1440, height: 900 } });

const cluster = (page: Page) => page.getByRole("region", { name: "Cluster", exact: true });
const cards = (page: Page) => page.getByRole("list", { name: "What happened" }).locator("> li");

test("the three actions combine by keys alone, and each button keeps the focus", { tag: "@smoke" }, async ({
  page,
}) => {
  await openPaused(page, "");
  const { leader } = await seek(page, 2.5);
  await expect(cards(page)).toHaveText([/^Press “10× traffic”/]);
  await page.getByRole("button", { name: "10× traffic" }).focus();
  for (const name of ["End the surge", "Kill an agent", `Restart ${leader}`]) {
    await page.keyboard.press("Enter");
    await advance(page, 0.1);
    await expect(page.getByRole("button", { name })).toBeFocused();
    await page.keyboard.press("Tab");
  }
  await advanceUntil(cluster(page).locator("[data-trial]").first(), { stepSeconds: 0.5 });
  await expect(page.getByRole("list", { name: "Timeline" })).toContainText(
    new RegExp(`Traffic rose.*was killed.*${leader}, crashed`),
  );
  await expect(cluster(page).locator(`[data-lane="${leader}"] [data-lost]`)).toHaveCount(1);
  expect(await axeFindings(page)).toEqual([]);
});

test("a cured surge keeps its cards on Telemetry and after a rewind, and a kill turns them into a timeline", {
  tag: "@gate",
}, async ({ page }) => {
  await openPaused(page, "");
  await seek(page, 3);
  await page.getByRole("button", { name: "10× traffic" }).click();
  await expect(cards(page)).toHaveText([/^Traffic rose/, /^The run is paused/]);
  await seek(page, 9);
  const cured = [
    /could answer only \d+/,
    /tried \d batch sizes\. They voted for a batch size of \d+/,
    /^Fixed in \d\ss/,
  ];
  await expect(cards(page)).toHaveText(cured);
  await seek(page, 4.1);
  await expect(cards(page).last()).toContainText("Not fixed yet");
  await seek(page, 9);
  await goTo(page, "Telemetry");
  await expect(cards(page)).toHaveText(cured);
  await cards(page).getByRole("button", { name: "Why?" }).click();
  await expect(page.getByRole("list", { name: "Mechanism" })).toContainText(/queues had filled.*Fixed in/);

  await page.getByRole("button", { name: "Kill an agent" }).click();
  await advance(page, 2.1);
  await expect(cards(page)).toHaveText([
    /Traffic surge.*Agent killed/,
    /requests were late or failed.*The surge goes on/,
  ]);
  await page.getByRole("button", { name: "Compare without one fault" }).click();
  await page.getByRole("menuitem", { name: /^Traffic surge/ }).click();
  await expect(page.getByLabel("Change in B")).toHaveValue("input 0");
});

test("the cards of a killed agent lead to its name", async ({ page }) => {
  await openPaused(page, "");
  await seek(page, 3);
  await page.getByRole("button", { name: "Kill an agent" }).click();
  await advance(page, 2.1);
  await expect(cards(page)).toHaveText([/was killed/, /distributed supervisor/, /No request failed/]);
  await cards(page).getByRole("button", { name: "Registry" }).click();
  await expect(page).toHaveURL(/ownership.*agent_\d\d/);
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
  await page.mouse.move(n3.x - 6 * n3.radius, (n3.y + n4.y) / 2);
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

test("the focus survives a cure and a card's link, and one live region tells the story", async ({ page }) => {
  await openPaused(page, "");
  const { leader } = await seek(page, 2.5);
  const [main, spoken] = [page.getByRole("main"), page.locator("[aria-live=polite]:not(:empty)")];
  await page.getByRole("button", { name: "Other faults" }).press("Enter");
  await page.getByRole("menuitem", { name: /^Pause the leader/ }).press("Enter");
  await advance(page, 0.1);
  await expect(spoken).toHaveText([new RegExp(`^(?!.*Replay).*${leader}`)]);
  await page.getByRole("button", { name: `Resume ${leader}` }).press("Enter");
  await advance(page, 3);
  await expect(page.getByRole("region", { name: "Overview", exact: true })).toBeFocused();
  await page.getByRole("button", { name: "Kill an agent" }).press("Enter");
  const link = cards(page).getByRole("button", { name: "Supervisors" });
  await advanceUntil(link, { stepSeconds: 0.5 });
  await link.press("Enter");
  await expect(main).toBeFocused();
});
