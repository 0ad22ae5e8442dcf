/** The Elixir console: the roadmap's snippets, rewinding, links and their approval, Node's hash, the sandbox, and no network. */

import { readFileSync, writeFileSync } from "node:fs";
import { expect, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { headless } from "../helpers/headless.ts";
import { openCodeEditor, openTool } from "../helpers/menus.ts";
import { inPage, openPage, waitForRun, withoutTypeChecker } from "../helpers/page.ts";
import { StaticHost } from "../helpers/static-host.ts";
import { test } from "../helpers/test.ts";
import { seek } from "../helpers/virtual-time.ts";

const panel = (page: Page) => page.getByRole("complementary", { name: "Console" });
const transcript = (page: Page) => panel(page).getByRole("region", { name: "Transcript" });
const results = (page: Page) => transcript(page).locator("[data-kind=result]");
const press = (page: Page, name: string | RegExp) => panel(page).getByRole("button", { name }).click();

async function enter(page: Page, text: string): Promise<void> {
  await panel(page).getByRole("textbox").fill(text);
  await page.keyboard.press("Enter");
}

test(
  "the snippets run on the landing page, rewind, and travel in a link and a journal",
  { tag: "@gate" },
  async ({ page, context }, info) => {
    const fetched: string[] = [];
    page.on("request", (request) => void fetched.push(request.url()));
    await openPage(page, "");
    await seek(page, 2);

    expect(fetched.filter((url) => url.includes("/optional."))).toEqual([]);

    await page.keyboard.press("r");
    await press(page, /^Propose a change/);
    await expect(results(page)).toHaveText([/^\{:ok,.*outcome: :(accepted|rejected)/s]);
    expect(fetched.filter((url) => url.includes("/optional.elixir."))).not.toEqual([]);
    await waitForRun(page, (run) => !run.playing);
    for (const [i, example] of [/^Look up a service/, /^Emit an agent/].entries()) {
      await press(page, "Examples");
      await press(page, example);
      await expect(results(page).nth(i + 1)).toHaveText(/^\{?:ok/);
    }
    await page.keyboard.type("String.upc");
    await page.keyboard.press("Tab");
    await expect(panel(page).getByRole("textbox")).toHaveValue("String.upcase");
    await page.keyboard.type('(\n"größe %20")\n');
    await expect(results(page).nth(3)).toHaveText('"GRÖSSE %20"');
    expect(await axeFindings(page)).toEqual([]);
    await page.keyboard.press("Escape");
    await expect(page.getByRole("button", { name: "Tools", exact: true })).toBeFocused();

    const { hash, nowUs } = await waitForRun(page, (run) => !run.playing && run.hashAtUs === run.nowUs);
    const isThere = (run: { readonly hashAtUs: number }): boolean => run.hashAtUs === nowUs;
    const link = await inPage<string>(page, "session.linkHash()");
    const journal = info.outputPath("console.json");
    writeFileSync(
      journal,
      JSON.stringify((await inPage<{ value: unknown }>(page, "client.journal()")).value),
    );
    expect(headless("run", "--input", journal, "--allow-code")["hash"]).toBe(hash);

    await page.reload();
    expect((await waitForRun(page, isThere)).hash).toBe(hash);
    await openTool(page, "Console");
    await expect(results(page)).toHaveCount(4);
    await page.keyboard.press("ArrowUp");
    await expect(panel(page).getByRole("textbox")).toHaveValue('String.upcase(\n"größe %20")');
    await seek(page, 1);
    await expect(panel(page).getByRole("region", { name: "Examples" })).toBeVisible();
    await page.close();

    const other = await context.newPage();
    const offered = panel(other).getByRole("listitem");
    await other.goto(`./${link}`);
    await expect(offered).toHaveCount(4);
    await expect(offered.last()).toContainText("größe %20");
    await press(other, "Continue without them");
    expect((await waitForRun(other, isThere)).hash).not.toBe(hash);
    await inPage(other, `void session.importJournal(${JSON.stringify(readFileSync(journal, "utf8"))})`);
    await expect(offered).toHaveCount(4);
    expect(await inPage(other, "client.inputs()")).toEqual([]);
    await press(other, "Run this code");
    await expect(other.getByText(`the same state, hash ${hash}`)).toBeVisible();
    await expect(results(other)).toHaveCount(4);
  },
);

test("a sandboxed run has a console, whose waiting entry can be interrupted", async ({ page }) => {
  await withoutTypeChecker(page);
  await openPage(page, "#/run/supervision-basics?v=8&t=0.1");
  await openCodeEditor(page);
  const editor = page.getByRole("complementary", { name: "Code editor" });
  await editor.getByRole("button", { name: "Run", exact: true }).click();
  await expect(editor.getByRole("status")).toContainText("This is the code of the open run");
  await openTool(page, "Console");
  await press(page, /^List a supervisor/);
  await expect(results(page)).toHaveText([/#PID/]);
  await enter(page, "receive do: (:never -> 1)");
  await press(page, "Interrupt");
  await expect(transcript(page)).toContainText("interrupted");
});

test.describe("without a network", () => {
  test.use({ serviceWorkers: "allow" });

  test("the console works once it has been used, and says what is missing before", async ({
    page,
    context,
  }) => {
    const host = new StaticHost();
    const address = `${await host.start()}#/run/supervision-basics?v=8&t=0.1`;
    const isCached = (part: string) => async () =>
      page.evaluate(async (name) => {
        const all = await Promise.all(
          (await caches.keys()).map(async (key) => (await caches.open(key)).keys()),
        );
        return all.flat().some(({ url }) => url.includes(`/optional.${name}.`));
      }, part);
    try {
      await context.route("**/optional.elixir.*", (route) => route.abort());
      await page.goto(address);
      await openTool(page, "Console");
      await expect(panel(page)).toContainText("Elixir could not be loaded");
      await context.unrouteAll();
      await page.reload();
      await page.evaluate(() => navigator.serviceWorker.register("./sw.js").then(() => undefined));
      await openTool(page, "Console");
      for (const part of ["console", "elixir"]) await expect.poll(isCached(part)).toBe(true);
    } finally {
      host.stop();
    }
    await context.setOffline(true);
    await page.reload();
    await openTool(page, "Console");
    await enter(page, "6 * 7");
    await expect(results(page)).toHaveText(["42"]);
  });
});
