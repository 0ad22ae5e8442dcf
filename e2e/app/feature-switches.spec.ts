// Platform features on the page: the control, links, Compare, Measure and a user's own code.

import { readFileSync } from "node:fs";
import { expect, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { headless } from "../helpers/headless.ts";
import { openCodeEditor, openPopover } from "../helpers/menus.ts";
import { waitForRun, withoutTypeChecker } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { openPaused, seek } from "../helpers/virtual-time.ts";

const SMALL = "nodes:3;agentsPerNode:1";

const pageButton = (page: Page, name: string) =>
  page.getByRole("navigation", { name: "Pages" }).getByRole("button", { name, exact: true });

async function openFeatures(page: Page): Promise<void> {
  const parameters = await openPopover(page, "Parameters");
  await parameters.locator("summary", { hasText: /^Features/ }).press("Enter");
}

async function toggleFeatures(page: Page, ...titles: RegExp[]): Promise<void> {
  await openFeatures(page);
  for (const name of titles) await page.getByRole("switch", { name }).press("Space");
  await page.getByRole("button", { name: "Apply and restart" }).press("Enter");
}

test("a switch brings a feature's code, page and parameters, and takes them away again", {
  tag: "@gate",
}, async ({ page }) => {
  const fetched = new Set<string>();
  page.on("request", (request) =>
    fetched.add(/\/scenario\.([^.]+)\./.exec(request.url())?.[1] ?? "platform"),
  );
  await openPaused(page, `#/run/platform?set=${SMALL}&t=1`);
  expect([...fetched]).toEqual(["platform"]);
  await toggleFeatures(page, /^Federated/);
  await pageButton(page, "Federation").click();
  expect([...fetched]).toEqual(["platform", "federated"]);

  await openPopover(page, "Parameters");
  const form = page.getByRole("form", { name: "Scenario parameters" });
  await expect(form.getByLabel("Features", { exact: true })).toHaveCount(0);
  await form.locator("summary", { hasText: /^Federated/ }).click();
  await form.getByLabel("Poisoned agents").fill("1");
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/with:federated.*poisoned:1\b/);

  await toggleFeatures(page, /^Federated/, /^Kubernetes/);
  await expect(page).toHaveURL(/lens=overview/);
  await expect
    .poll(() => /set=([^&]*)/.exec(page.url())?.[1]?.split(";").sort())
    .toEqual(["agentsPerNode:1", "nodes:3", "with:kubernetes"]);
  await expect(pageButton(page, "Federation")).toHaveCount(0);
  await openFeatures(page);
  const edge = page.getByRole("switch", { name: /^Edge/ });
  await expect(edge).toBeDisabled();
  await expect(edge).toHaveAccessibleDescription(/Switch Kubernetes off first/);
  expect(await axeFindings(page)).toEqual([]);
});

test("a link has the hash of the command line, also in a new worker, in Measure and in Compare", async ({
  page,
}) => {
  const settings = ["--set", "nodes=3,agentsPerNode=1", "--until", "2s"];
  const { hash } = headless("run", "platform", "--with", "federated,serving", ...settings);
  await openPaused(page, `#/run/platform?with=serving, federated&set=${SMALL}&t=2`);
  const isThere = (run: { hashAtUs: number }) => run.hashAtUs === 2_000_000;
  expect((await waitForRun(page, isThere)).hash).toBe(hash);
  await expect(page).toHaveURL(/with:federated\+serving/);
  await page.evaluate("window.mabeam.session.reopen(2_000_000)");
  expect((await waitForRun(page, isThere)).hash).toBe(hash);

  await page.keyboard.press("b");
  const compare = page.getByRole("main", { name: "Compare" });
  await compare.getByLabel("Change in B").selectOption("feature federated");
  await compare.getByRole("button", { name: "Compare", exact: true }).click();
  await expect(compare.getByText(/^Compared up to /)).toBeVisible();
  await expect(compare.getByRole("row", { name: "Features federated+serving serving" })).toBeVisible();
  await page.keyboard.press("Escape");

  await page.keyboard.press("m");
  const measure = page.getByRole("complementary", { name: "Measure" });
  await measure.getByLabel("Duration (s)").fill("2");
  await measure.getByRole("button", { name: "Run 10 seeds" }).click();
  await measure.getByText("All runs (10)").click();
  await measure.getByRole("button", { name: "Open seed 42", exact: true }).click();
  await expect(measure.getByRole("status").first()).toContainText(`hash ${hash}`);
  await expect(measure.getByRole("status").first()).toContainText("the same state");
});

for (const [list, words] of [
  ["serving+sering", /no feature "sering"/],
  ["kubernetes+edge", /cannot run together/],
] as const)
  test(`with=${list} is explained, and the platform opens without features`, async ({ page }) => {
    await page.goto(`./#/run/platform?with=${list}`);
    await waitForRun(page, (run) => !run.playing);
    await expect(page.getByText(words).first()).toBeVisible();
  });

for (const [name, openRun] of [
  ["voting-policy.py", "python-policy?"],
  ["own-variable.ts", "platform?with=serving&set=learningRate:0.4&"],
])
  test(`a user's ${name} takes features in its sandbox, and nothing from the run before`, async ({
    page,
  }) => {
    const file = `examples/${name}`;
    const { hash } = headless("run", file, "--with", "federated", "--until", "1s");
    await withoutTypeChecker(page);
    await openPaused(page, `#/run/${openRun}t=0.1`);
    await openCodeEditor(page);
    const editor = page.getByRole("complementary", { name: "Code editor" });
    await editor
      .locator("input[type=file]")
      .setInputFiles({ name, mimeType: "text/plain", buffer: readFileSync(file) });
    await expect(editor.getByRole("textbox", { name: `Code of ${name}` })).toBeVisible();
    await editor.getByRole("button", { name: "Run", exact: true }).click();
    await expect(page).toHaveURL(/code:/);
    await toggleFeatures(page, /^Federated/);
    await expect(pageButton(page, "Federation")).toBeVisible();
    expect((await seek(page, 1)).hash).toBe(hash);
  });
