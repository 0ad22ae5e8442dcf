/** A dropped Livebook notebook: its text, its cells one at a time and all, Kino's pictures, and edits. */

import { readFileSync, writeFileSync } from "node:fs";
import { expect, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { dropPath } from "../helpers/drop.ts";
import { test } from "../helpers/test.ts";
import { advance, holdRuns, openPaused } from "../helpers/virtual-time.ts";

const CELLS = [
  'Mix.install([:kino, {:req, "~> 0.5"}])',
  "jar = %{id: :jar, start: {Agent, :start_link, [fn -> 3 end, [name: :jar]]}}\n{:ok, top} = Supervisor.start_link([jar], strategy: :one_for_one)\nKino.Process.sup_tree(top)",
  "Agent.update(:jar, &(&1 + :one))",
  "Kino.Process.render_seq_trace(fn -> Agent.get(:jar, & &1) end)",
  'Kino.DataTable.new([%{name: "<b>jar</b>", size: 3}])',
];

test("a dropped notebook shows text as text, and runs one cell or all with their pictures", async ({
  page,
}, info) => {
  const drop = async (name: string, content: string): Promise<void> => {
    writeFileSync(info.outputPath(name), content);
    await dropPath(page, info.outputPath(name), { x: 400, y: 300 });
  };
  const notebook = page.getByRole("region", { name: "Notebook" });
  const answer = (cell: number) =>
    notebook.getByRole("article", { name: `Cell ${cell}` }).locator(".notebook-answer");
  await openPaused(page, "#/run/supervision-basics?v=8&t=0.1");
  const image = new URL("jar.png", page.url()).href;
  const text = `# A jar\n\n![a jar](${image}) <img src="${image}"> <script>document.title = "ran"</script>`;
  await drop("jar.livemd", [text, ...CELLS.map((cell) => `\`\`\`elixir\n${cell}\n\`\`\``)].join("\n\n"));
  await expect(notebook).toContainText("Image: a jar Image <script>");
  await expect(notebook.locator("img, script, .notebook-answer")).toHaveCount(0);

  await notebook.getByRole("button", { name: "Run cell 2" }).press("Enter");
  await expect(answer(1)).toContainText("not built in: req");
  await expect(answer(2).getByRole("treeitem")).toHaveText([/^Supervisor/, /^jar #PID/]);
  await expect(answer(3)).toHaveCount(0);

  await page.getByRole("button", { name: "Run", exact: true }).click();
  await expect(answer(3)).toContainText("ArithmeticError");
  await expect(answer(4)).toContainText("reply 3");
  await expect(answer(5).getByRole("cell")).toHaveText(["<b>jar</b>", "3"]);
  expect(await axeFindings(page, ".playground")).toEqual([]);
  const failed = page.getByRole("region", { name: "Failed cells" }).getByRole("button");
  await expect(failed).toHaveText([/^Cell 3 failed: \*\* \(/]);
  await expect(failed).toBeInViewport({ ratio: 1 });
  await expect(failed).not.toHaveCSS("color", await notebook.evaluate((box) => getComputedStyle(box).color));
  await failed.press("Enter");
  await expect(answer(3).locator("[data-kind=error]")).toBeInViewport();

  await notebook.getByRole("article", { name: "Cell 4" }).getByRole("button", { name: "2 messages" }).click();
  await expect(page.locator(".playground-messages")).toContainText("reply 3");
  await answer(4)
    .getByRole("button", { name: /reply 3/ })
    .click();
  await expect(notebook.getByRole("article", { name: "Cell 5" })).toHaveAttribute("data-later", "true");
  await expect(answer(4)).toContainText("reply 3");

  const prompt = page.getByRole("textbox", { name: /^Elixir entry/ });
  await expect(prompt).toBeInViewport({ ratio: 1 });
  await prompt.fill("iex(1)> id = jar.id\n:jar\niex(2)> {id,\n...(2)> 1}\n{:old, 0}\niex(3)>");
  await prompt.press("Enter");
  await expect(page.locator(".console [data-kind=result]").last()).toHaveText("{:jar, 1}");

  await drop("large.livemd", "x".repeat(5_000_000));
  await expect(page.getByText("large.livemd is too large")).toBeVisible();
  await expect(answer(5)).toContainText("jar");
});

const exercise = (price: string, answer: string): string =>
  `\uFEFF# Prices\n\n${[price, "price = price * 2", answer].map((cell) => `\`\`\`elixir\n${cell}\n\`\`\`\n`).join("\n")}`.replaceAll(
    "\n",
    "\r\n",
  );

test("edited cells run from their predecessors, and outlast a reload, a second tab, a link and a download", async ({
  page,
  context,
  browser,
}, info) => {
  const cell = (number: number, tab: Page = page) => tab.getByRole("article", { name: `Cell ${number}` });
  const editor = (number: number, tab: Page = page) => cell(number, tab).getByRole("textbox");
  const answer = (number: number, tab: Page = page) => cell(number, tab).locator(".notebook-answer");
  const downloaded = async (tab: Page): Promise<string> => {
    await tab.getByRole("button", { name: "More", exact: true }).click();
    const [download] = await Promise.all([
      tab.waitForEvent("download"),
      tab.getByRole("menuitem", { name: /^Download/ }).click(),
    ]);
    return readFileSync(await download.path(), "utf8");
  };
  const follow = async (link: string): Promise<Page> => {
    const other = await browser.newPage();
    await holdRuns(other);
    await other.goto(link);
    await other.getByRole("button", { name: "Run this code" }).click();
    return other;
  };
  writeFileSync(info.outputPath("prices.livemd"), exercise("price = 100", ""));
  await openPaused(page, "#/run/supervision-basics?v=8&t=0.1");
  await dropPath(page, info.outputPath("prices.livemd"), { x: 400, y: 300 });
  await page.getByRole("button", { name: "Run cell 2" }).click();
  await expect(answer(2)).toHaveText("200");

  await page.getByRole("button", { name: "Run cell 3" }).press("Tab");
  await page.keyboard.type("price + 1");
  await page.keyboard.press("ControlOrMeta+Enter");
  await expect(answer(3)).toHaveText("201");
  await expect(editor(3)).toBeFocused();
  await editor(1).click();
  await page.keyboard.type("0");
  await expect(cell(1)).toContainText("Edited, not run");
  await page.keyboard.press("ControlOrMeta+Enter");
  await expect(answer(1)).toHaveText("1000");
  await expect(cell(3)).toContainText("Stale");
  expect(await axeFindings(page, ".playground")).toEqual([]);
  await page.getByRole("button", { name: "Run cell 3" }).click();
  await expect(answer(3)).toHaveText("2001");
  await expect(page.getByText("Stale")).toHaveCount(0);
  await advance(page, 1);

  await editor(3).fill("price + 2");
  await page.reload();
  await expect(answer(3)).toHaveText("2001");
  await expect(cell(3)).toContainText("Edited, not run");
  expect(await downloaded(page)).toBe(exercise("price = 1000", "price + 2"));

  const fromBar = await follow(page.url());
  await expect(answer(3, fromBar)).toHaveText("2001");
  expect(await downloaded(fromBar)).toBe(exercise("price = 1000", "price + 1"));
  await fromBar.close();

  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByRole("menuitem", { name: /^Copy link/ }).click();
  await expect(page.getByText("Link copied").first()).toBeVisible();
  const shared = await follow(await page.evaluate(() => navigator.clipboard.readText()));
  await expect(answer(3, shared)).toHaveText("2001");
  await expect(editor(3, shared)).toHaveText("price + 2");
  await shared.close();

  const second = await context.newPage();
  await holdRuns(second);
  await second.goto("./#/playground");
  await expect(editor(3, second)).toHaveText("price + 2");
  await editor(2, second).fill("price = 5");
  await second.close();
  await expect(editor(2)).toHaveText("price = 5");
});
