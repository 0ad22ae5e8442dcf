// Opens the exports of the page and of the headless runtime with third-party readers.

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath, pathToFileURL } from "node:url";
import Papa from "papaparse";
import { type Download, expect, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { headless } from "../helpers/headless.ts";
import { chooseExport } from "../helpers/menus.ts";
import { openPage } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { openPaused, seek } from "../helpers/virtual-time.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));

/** Chooses a format and saves the download. */
async function exportFrom(page: Page, entry: RegExp, path: string): Promise<Download> {
  const download = page.waitForEvent("download");
  await chooseExport(page, entry);
  const file = await download;
  await file.saveAs(path);
  await expect(page.getByRole("menu")).toHaveCount(0);
  return file;
}

/** A run of the cluster in which the leader was killed, paused once there is a new one. */
async function openEventfulRun(page: Page): Promise<void> {
  await openPaused(page, "#/run/learning-cluster?seed=7&t=1");
  await page.getByRole("button", { name: "Kill the leader" }).click();
  expect((await seek(page, 2.5)).outcome?.pending).toBe(false);
}

test(
  "the page and the headless runtime write the same bytes for the same run",
  { tag: "@gate" },
  async ({ page }, info) => {
    await openEventfulRun(page);
    const journal = info.outputPath("journal.json");
    await exportFrom(page, /^Journal/, journal);
    expect(headless("run", "--input", journal)["hashMatchesJournal"]).toBe(true);
    const entries: readonly (readonly [RegExp, string])[] = [
      [/^Samples, CSV/, "samples-csv"],
      [/^Space-time log/, "shiviz"],
    ];
    for (const [entry, format] of entries) {
      const path = info.outputPath(format);
      await exportFrom(page, entry, path);
      const command = ["tools/cli.mjs", "export", "--input", journal, "--format", format];
      const text = execFileSync(process.execPath, command, {
        cwd: root,
        encoding: "utf8",
        maxBuffer: 2 ** 28,
      });
      expect(text === readFileSync(path, "utf8"), format).toBe(true);
    }
    const table = Papa.parse(readFileSync(info.outputPath("samples-csv"), "utf8"), { header: true });
    expect(table.meta.fields).toContain("commit_index");
  },
);

test("the replay page opens from a file, asks nothing of any network, and moves through time", async ({
  page,
  context,
}, info) => {
  await openEventfulRun(page);
  const path = info.outputPath("replay.html");
  const file = await exportFrom(page, /^Replay page/, path);
  expect(file.suggestedFilename()).toBe("mabeam-learning-cluster-seed-7-replay.html");
  const replay = await context.newPage();
  const wrong: string[] = [];
  replay.on("console", (message) => message.type() === "error" && wrong.push(message.text()));
  replay.on("pageerror", (error) => wrong.push(error.message));
  replay.on("request", (request) => {
    if (!/^(file|data):/.test(request.url())) wrong.push(request.url());
  });
  await replay.goto(pathToFileURL(path).href);
  await expect(replay.getByRole("heading", { level: 1 })).toHaveText(/, seed 7$/);
  await expect(replay.locator(".outcome")).toHaveText(/lead/);
  for (const size of [
    { width: 390, height: 844 },
    { width: 1366, height: 650 },
  ]) {
    await replay.setViewportSize(size);
    await expect(replay.locator("#story li").last()).toBeInViewport();
  }
  await expect(replay.getByText("interventions", { exact: true })).toBeHidden();
  await replay.locator("#story button", { hasText: /kill/i }).first().click();
  await expect(replay.locator("#time")).toHaveText(/^t 1\.000\ss$/);
  await replay.locator("#story button").last().click();
  const slider = replay.getByRole("slider", { name: "Virtual time" });
  const late = await replay.locator("#now").textContent();
  await slider.focus();
  await replay.keyboard.press("Home");
  await expect(replay.locator("#time")).toHaveText(/^t 0\.000\ss$/);
  expect(await replay.locator("#now").textContent()).not.toBe(late);
  await expect(replay.locator("#states tr").first()).toContainText("follower");
  await replay.getByRole("button", { name: "Next event" }).click();
  await expect(replay.locator("#time")).not.toHaveText(/^t 0\.000\ss$/);
  const saved = replay.waitForEvent("download");
  await replay.getByRole("link", { name: "Save the journal" }).click();
  const journal = info.outputPath("from-replay.json");
  await (await saved).saveAs(journal);
  expect(headless("run", "--input", journal)["hashMatchesJournal"]).toBe(true);
  expect(await axeFindings(replay)).toEqual([]);
  expect(wrong).toEqual([]);
});

test("the export menu is reachable by keyboard and closes with Escape", async ({ page }) => {
  await openPage(page, "#/run/supervision-basics?v=8&t=0.1");
  const button = page.getByRole("button", { name: "Share" });
  await button.focus();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("menuitem", { name: "Copy link" })).toBeFocused();
  await page.keyboard.press("e");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("menuitem", { name: /^Journal/ })).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("menuitem", { name: /^Journal/ })).toHaveCount(0);
  await expect(button).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("menuitem", { name: "Copy link" })).toBeFocused();
});

test("the command line names the formats when one is wrong, and documents them", () => {
  const run = (...args: string[]): { code: number; text: string } => {
    try {
      const options = { cwd: root, encoding: "utf8", stdio: "pipe" } as const;
      return { code: 0, text: execFileSync(process.execPath, ["tools/cli.mjs", "export", ...args], options) };
    } catch (error) {
      const { status, stderr } = error as { readonly status: number; readonly stderr: string };
      return { code: status, text: stderr };
    }
  };
  const wrong = run("supervision-basics", "--format", "pdf");
  expect(wrong.code).toBe(2);
  expect(wrong.text).toContain('there is no format "pdf"; known: journal, html, perfetto');
  expect(run("supervision-basics").text).toContain("--format is missing");
  expect(run("nowhere", "--format", "html").code).toBe(2);
  const help = run("--help");
  for (const id of ["journal", "html", "perfetto", "shiviz", "otlp-traces", "prometheus"])
    expect(help.text).toContain(`  ${id}`);
});
