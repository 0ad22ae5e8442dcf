/** A dropped project's link: it carries only the files that were read. */

import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "playwright/test";
import { diagnose, dropPath } from "../helpers/drop.ts";
import { test } from "../helpers/test.ts";
import { openPaused } from "../helpers/virtual-time.ts";

const FINDINGS = "3 kinds of process have no supervisor";

/** Runs in the page. The worker's answer and its first frame can come in either order, and this is the rarer one. */
function answerAfterFirstFrame(): void {
  const { client, runStore } = window.mabeam as NonNullable<Window["mabeam"]>;
  const { open } = client;
  client.open = async (request, views) => {
    const reply = await open(request, views);
    const hasFrame = (): boolean =>
      runStore.getState().assigns.timeline?.runId === runStore.getState().opened?.id;
    while (reply.ok && !hasFrame()) await new Promise((resolve) => setTimeout(resolve, 20));
    return reply;
  };
}

test("a project's link leaves out an unread file, and opens on the same diagnosis", async ({
  page,
  context,
  browser,
}, info) => {
  const folder = info.outputPath("store");
  cpSync("examples/shop", folder, { recursive: true });
  mkdirSync(join(folder, "config"), { recursive: true });
  writeFileSync(join(folder, "config/prod.secret.exs"), '"SECRET"\n');
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await openPaused(page, "#/run/supervision-basics?v=8&t=0.1&lang=en");
  await expect(page.locator("main .topic-outcome")).toBeVisible();
  await dropPath(page, folder, { x: 400, y: 300 });
  await page.evaluate(answerAfterFirstFrame);
  await diagnose(page);
  await expect(page.locator("main .topic-outcome")).toContainText(FINDINGS);
  await expect(page).toHaveURL(/elixir-application/);
  expect(page.url()).not.toContain("file=");

  await page.getByRole("button", { name: "Share" }).click();
  await page.getByRole("menuitem", { name: /^Copy link/ }).click();
  await expect(page.getByText(/^Link copied/)).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  const carried = Buffer.from(/file=([\w-]+)/.exec(link)?.[1] ?? "", "base64url").toString();
  expect(carried).toContain("# ==> mix.exs <==");
  expect(carried).not.toMatch(/secret/i);

  const other = await browser.newPage();
  await other.goto(link);
  await other.getByRole("button", { name: "Run this code" }).click();
  await expect(other.locator("main .topic-outcome")).toContainText(FINDINGS);
  await expect(other.getByRole("region", { name: "Leaks from tests" })).toBeVisible();
  await other.close();

  await page.reload();
  await expect(page.locator("main .topic-outcome")).toContainText(FINDINGS);
});
