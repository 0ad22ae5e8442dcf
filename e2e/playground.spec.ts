/** The Playground: its example, a mistake and its repair, a reload, links and embeds with their approval, and a notebook. */

import { writeFileSync } from "node:fs";
import { expect, type Page } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { dropPath } from "./drop.ts";
import { inPage } from "./page.ts";
import { test } from "./test.ts";
import { holdRuns, openPaused, seek } from "./virtual-time.ts";

const tally = (sum: string): string => `defmodule Tally do
  use GenServer
  def init(first), do: {:ok, first}
  def handle_call({:add, n}, _from, sum), do: {:reply, ${sum}, ${sum}}
end

{:ok, tally} = GenServer.start(Tally, 40)
`;

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const code = (page: Page) => page.getByRole("textbox", { name: /^Code of/ });
const prompt = (page: Page) => page.getByRole("textbox", { name: /^Elixir entry/ });
const answer = (page: Page) => page.locator(".console [data-kind=result]").last();

async function choose(page: Page, menu: string, entry: RegExp): Promise<void> {
  await button(page, menu).click();
  await page.getByRole("menuitem", { name: entry }).click();
}

async function enter(page: Page, text: string): Promise<void> {
  await prompt(page).fill(text);
  await prompt(page).press("Enter");
}

async function run(page: Page, text: string): Promise<void> {
  await code(page).fill(text);
  await button(page, "Run").click();
}

async function openExample(page: Page): Promise<void> {
  await openPaused(page, "#/playground");
  await expect(answer(page)).toHaveText("1");
}

test("a pasted server is repaired at its line, and outlasts a reload and an example", {
  tag: "@gate",
}, async ({ page }) => {
  await openExample(page);
  await expect(page.getByRole("main")).toContainText('Chat.Room "garden"');
  await expect(page.locator(".playground-messages")).toContainText('{:store, "hi"}');
  expect(await axeFindings(page, ".playground")).toEqual([]);

  await run(page, tally("sum ++ n"));
  await expect(page.getByRole("main")).toContainText("Tally");
  await enter(page, "GenServer.call(tally, {:add, 2})");
  await expect(page.locator(".editor-error-line")).toContainText("handle_call");
  await run(page, tally("sum + n"));
  await button(page, "Run the entry again").click();
  await expect(answer(page)).toHaveText("42");

  await code(page).fill(`# not run\n${tally("sum + n")}`);
  await prompt(page).fill("unfinished");
  await page.reload();
  await expect(answer(page)).toHaveText("42");
  await expect(code(page)).toContainText("# not run");
  await expect(prompt(page)).toHaveValue("unfinished");

  await choose(page, "Examples", /^Registry/);
  await expect(code(page)).toContainText("defmodule Chat.Room");
  await choose(page, "Open", /defmodule Tally/);
  await expect(code(page)).toContainText("# not run");
});

test("a link and an embed show code and entries, and run them after one approval", async ({
  page,
  browser,
}) => {
  await openExample(page);
  const hash = await inPage<string>(page, "session.linkHash()");
  expect(hash).toMatch(/&needs=\d/);
  for (const link of [hash, hash.replace("&seed", "&embed=1&seed")]) {
    const other = await browser.newPage();
    await holdRuns(other);
    await other.goto(new URL(link, page.url()).href);
    await expect(code(other)).toContainText("defmodule Chat.Room");
    await expect(other.getByRole("region", { name: "Entries that will run" })).toContainText(
      "Chat.start_link()",
    );
    await expect(other.locator("iframe[title=Sandbox]")).toHaveCount(0);
    await button(other, "Run this code").click();
    await expect(answer(other)).toHaveText("1");
    await enter(other, 'Chat.Room.say("lobby", "again")');
    await expect(answer(other)).toHaveText("2");
    await other.close();
  }
});

test("a reload after a rewind keeps the later entries, and a new entry follows them", async ({ page }) => {
  await openExample(page);
  await enter(page, 'Chat.Room.say("lobby", "again")');
  await expect(answer(page)).toHaveText("2");
  await seek(page, 0.02);
  await page.reload();
  await expect(page.locator(".playground-entry[data-later=true]").last()).toContainText("again");
  await enter(page, 'Chat.Room.say("lobby", "last")');
  await expect(answer(page)).toHaveText("3");
});

test("a dropped notebook waits for Run, also after a reload, and Back leaves the Playground", async ({
  page,
}, info) => {
  const cells = ["x = 6", 'raise "no"', "x * 7"].map((cell) => `\`\`\`elixir\n${cell}\n\`\`\`\n`);
  writeFileSync(info.outputPath("lesson.livemd"), `# A lesson\n\n${cells.join("\n")}`);
  await openPaused(page, "#/run/supervision-basics?t=0.1");
  await dropPath(page, info.outputPath("lesson.livemd"), { x: 400, y: 300 });
  await page.waitForURL(/#\/playground/);
  await page.reload();
  await expect(page.getByRole("heading", { name: "A lesson" })).toBeVisible();
  await expect(page.getByRole("main")).toContainText("Run the code to see");
  await button(page, "Run").click();
  await expect(answer(page)).toHaveText("42");
  await page.waitForURL(/file=/);
  await page.goBack();
  await expect(page.locator("main .topic-outcome")).toBeVisible();
});
