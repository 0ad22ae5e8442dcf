/** A learner types a module key by key, gets advice on a missing comma, and then the compiler's warning at its line. */

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { test } from "../helpers/test.ts";
import { openPaused } from "../helpers/virtual-time.ts";

const PURSE = `defmodule Purse do
  @moduledoc """
  Holds "coins" (and notes).
  """

  def add(coins, n) do
    if n > 0 do
      coins = coins + n
    end

    [
      "#{coins}",
      ~w(a b),
      ?"
    ]
  end

  def empty() do: 0
end`;

test("typed code is what was typed, and its mistakes are marked at their lines", async ({ page }) => {
  await openPaused(page, "#/playground");
  await expect(page.locator(".console [data-kind=result]").last()).toHaveText("1");
  await page.getByRole("textbox", { name: /^Code of/ }).fill("");
  await page.keyboard.type(PURSE);
  expect((await page.locator(".cm-line").allTextContents()).join("\n")).toBe(PURSE);

  await page.keyboard.press("Control+Enter");
  const marked = page.locator(".editor-error-line");
  await expect(marked).toHaveText("def empty() do: 0");
  await expect(marked).toHaveAttribute("data-note", /missing comma before "do:"/);

  await page.keyboard.press("End");
  for (const _ of " do: 0") await page.keyboard.press("ArrowLeft");
  await page.keyboard.type(",");
  await page.keyboard.press("Control+Enter");
  await expect(marked).toHaveText("coins = coins + n");
  await expect(marked).toHaveAttribute("data-tone", "warning");
  await expect(page.locator(".console [data-kind=stderr]")).toContainText('variable "coins" is unused');
  expect(await axeFindings(page, ".playground")).toEqual([]);
});
