// The page and the headless runtime produce the same narration for the same seed.

import { writeFileSync } from "node:fs";
import { expect } from "playwright/test";
import { headless } from "../helpers/headless.ts";
import { chooseExport, chooseFromMenu } from "../helpers/menus.ts";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { openPaused, seek } from "../helpers/virtual-time.ts";

test("the landing page has the hash of `mabeam run platform --preset`", {
  tag: "@gate",
}, async ({ page }) => {
  await openPaused(page, "");
  const { hash, events } = await seek(page, 2);
  expect(headless("run", "platform", "--preset", "--until", "2s")).toMatchObject({ hash, events });
});

test(
  "a journal exported from the page replays headless to the same hash",
  { tag: "@gate" },
  async ({ page }, info) => {
    await openPaused(page, "#/run/learning-cluster?seed=7&t=1");
    await page.getByRole("button", { name: "Kill the leader" }).click();
    expect((await seek(page, 2.5)).outcome?.pending).toBe(false);
    const download = page.waitForEvent("download");
    await chooseExport(page, /^Journal/);
    const path = info.outputPath("journal.json");
    await (await download).saveAs(path);
    const report = headless("run", "--input", path);
    expect(report["inputs"]).toBe(1);
    expect(report["hashMatchesJournal"]).toBe(true);
  },
);

test("a damaged journal is refused in words, and the run goes on", async ({ page }, info) => {
  await openPage(page, "#/run/supervision-basics?v=8&lens=processes&speed=0.01");
  const path = info.outputPath("broken.json");
  writeFileSync(path, '{"journal": 1, "scenario": "supervision-basics", "seed": -4}');
  const chooser = page.waitForEvent("filechooser");
  await chooseFromMenu(page, "Share", "Open a journal file");
  await (await chooser).setFiles(path);
  await expect(page.getByText(/The file was not opened: journal.seed/).first()).toBeVisible();
  await waitForRun(page, (run) => run.playing);
});

test("a journal with parameters of its own opens in the page to the headless hash, and its link carries them", async ({
  page,
}, info) => {
  const settings = ["--set", "poisonPerMille=50", "--seed", "3", "--until", "2s"];
  const { hash } = headless("run", "supervision-basics", ...settings);
  const path = info.outputPath("journal.json");
  const journal = {
    journal: 1,
    scenario: "supervision-basics",
    seed: 3,
    inputs: [],
    untilUs: 2_000_000,
    hash,
  };
  writeFileSync(path, JSON.stringify({ ...journal, parameters: { poisonPerMille: 50 } }));
  await openPage(page, "#/run/learning-cluster?t=0.1");
  const chooser = page.waitForEvent("filechooser");
  await chooseFromMenu(page, "Share", "Open a journal file");
  await (await chooser).setFiles(path);
  const run = await waitForRun(page, (now) => now.nowUs === 2_000_000 && !now.playing);
  expect(run.hash).toBe(hash);
  await expect.poll(() => page.url()).toContain("set=poisonPerMille:50");
});
