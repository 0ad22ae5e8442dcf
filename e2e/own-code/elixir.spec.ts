/** A user's Elixir in the page: a template, pasted code, errors at their lines, a dropped project, links, and Node's hash. */

import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, type Page, test } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { dropPath } from "../helpers/drop.ts";
import { headless } from "../helpers/headless.ts";
import { openCodeEditor } from "../helpers/menus.ts";
import { inPage, waitForRun, withoutTypeChecker } from "../helpers/page.ts";
import { advanceUntil, openPaused, seek } from "../helpers/virtual-time.ts";

test.use({ timezoneId: "Asia/Kolkata", locale: "tr-TR" });

const START = "#/run/supervision-basics?v=8&t=0.1&lang=en";
const VALUES = "fixtures/portable-values.ex";
const editor = (page: Page) => page.getByRole("complementary", { name: "Code editor" });
const run = (page: Page) => editor(page).getByRole("button", { name: "Run", exact: true }).click();
const isRunning = (page: Page) =>
  expect(editor(page).getByRole("status")).toContainText("This is the code of the open run");

test(
  "pasted Elixir has Node's hash, also from a link, and only it fetches Elixir",
  { tag: "@gate" },
  async ({ page, context }, info) => {
    // The file's name is in stack traces, and so in the hash.
    copyFileSync(VALUES, info.outputPath("pasted.ex"));
    const { hash } = headless("run", info.outputPath("pasted.ex"), "--until", "1s");
    const fetched: string[] = [];
    page.on(
      "request",
      (request) => void (/sandbox.elixir/.test(request.url()) && fetched.push(request.url())),
    );
    await withoutTypeChecker(page);
    await openPaused(page, START);
    await openCodeEditor(page);
    await run(page);
    await isRunning(page);
    expect(fetched).toEqual([]);

    await editor(page)
      .getByRole("textbox")
      .evaluate(
        (box, text) => {
          const clipboardData = new DataTransfer();
          clipboardData.setData("text/plain", text);
          box.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
        },
        readFileSync(VALUES, "utf8"),
      );
    await expect(editor(page).getByRole("textbox", { name: "Code of pasted.ex" })).toBeFocused();
    await expect(editor(page).getByRole("combobox")).not.toContainText("Edited");
    await editor(page).getByRole("button", { name: "More" }).click();
    await page.getByRole("menuitem", { name: /^Run on a cluster/ }).click();
    await isRunning(page);
    expect(fetched).not.toEqual([]);
    expect((await seek(page, 1)).hash).toBe(hash);

    const other = await context.newPage();
    await withoutTypeChecker(other);
    await other.goto(`./${await inPage<string>(page, "session.linkHash()")}`);
    await expect(editor(other).getByRole("textbox")).toContainText("defmodule Values.Application");
    await expect(other.locator("iframe[title=Sandbox]")).toHaveCount(0);
    await other.getByRole("button", { name: "Run this code" }).click();
    expect((await waitForRun(other, (now) => now.hashAtUs === 1_000_000)).hash).toBe(hash);
  },
);

test("the gallery leads to the Playground, which runs a template, and a dropped project shows each unsupported call", async ({
  page,
}, info) => {
  const playground = page.locator(".playground");
  await withoutTypeChecker(page);
  await openPaused(page, START);
  await page.getByRole("button", { name: /^Scenario: / }).click();
  await page.getByRole("button", { name: "Open the Playground" }).click();
  await expect(page.getByRole("main")).toContainText("Chat.Archive");
  await openCodeEditor(page);
  await editor(page).getByRole("button", { name: "Elixir" }).click();
  await run(page);
  await expect(playground.getByRole("textbox", { name: "Code of supervised-app.ex" })).toBeVisible();
  await seek(page, 1);
  await expect(page.getByRole("main")).toContainText("Shop.Cache");
  await advanceUntil(playground.locator(".console"), { text: /the cache is empty/ });

  const folder = info.outputPath("notes");
  const files = {
    "lib/a.ex": "defmodule A do\n  def a, do: Port.open(1, 2)\nend\n",
    "lib/b.ex": "defmodule B do\n  def b, do: 1\n  def c, do: :gen_tcp.close(1)\nend\n",
    "lib/c.ex":
      "defmodule C do\n  use Application\n  def start(_, _), do: Supervisor.start_link([Notes.Repo], strategy: :one_for_one)\nend\n",
    "deps/other/lib/other.ex": "never read",
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  const box = await playground.locator(".editor-code").boundingBox();
  await dropPath(page, folder, { x: (box?.x ?? 0) + 200, y: (box?.y ?? 0) + 50 });
  const code = playground.getByRole("textbox", { name: "Code of notes.ex" });
  await expect(code).toContainText("# ==> lib/b.ex <==");
  await expect(code).not.toContainText("never read");
  await playground.getByRole("button", { name: "More" }).click();
  await page.getByRole("menuitem", { name: /^Run on a cluster/ }).click();
  await expect(editor(page).getByRole("alert")).toContainText("lib/b.ex:3: :gen_tcp.close/1");
  await expect(page.locator(".editor-error-line")).toHaveText([/Port\.open/, /:gen_tcp\.close/]);
  await editor(page).getByRole("button", { name: "lib/b.ex:3" }).click();
  await expect(page.locator(".cm-activeLine")).toContainText(":gen_tcp.close");
  expect(await axeFindings(page, ".editor")).toEqual([]);
  await editor(page).getByRole("button", { name: "More" }).click();
  await page.getByRole("menuitem", { name: /^Import only its supervision tree/ }).click();
  await expect(page.getByRole("main")).toContainText("Notes.Repo");
});
