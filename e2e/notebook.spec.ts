/** A dropped Livebook notebook: its text, its cells one at a time and all, and Kino's pictures. */

import { writeFileSync } from "node:fs";
import { expect } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { dropPath } from "./drop.ts";
import { test } from "./test.ts";
import { openPaused } from "./virtual-time.ts";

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
  await openPaused(page, "#/run/supervision-basics?t=0.1");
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
