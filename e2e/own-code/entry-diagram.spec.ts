/** The sequence diagram of a console entry, and the Telemetry rows of an Elixir program. */

import { readFileSync } from "node:fs";
import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { test } from "../helpers/test.ts";
import { openPaused } from "../helpers/virtual-time.ts";

test("an entry's diagram folds, exports, and rewinds without losing later entries", async ({ page }) => {
  await openPaused(page, "#/playground");
  const diagram = page.getByRole("figure", { name: "Sequence diagram" });
  const tree = page.locator(".playground-pictures > :first-child");
  const prompt = page.getByRole("textbox", { name: /^Elixir entry/ });
  await expect(diagram).toContainText("state: 0 → 1");
  await prompt.fill('for _ <- 1..19, do: Chat.Room.say("lobby", "<b>")');
  await prompt.press("Enter");
  await diagram.getByRole("button", { name: "48 more steps" }).click();
  await expect(diagram).toContainText("state: 9 → 10");

  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save this diagram" }).click();
  await page.getByRole("menuitem", { name: /^SVG/ }).click();
  expect(readFileSync(await (await download).path(), "utf8")).toContain("state: 9 → 10");

  await page.getByRole("button", { name: /"hi".*3 messages/ }).click();
  await diagram.getByRole("button", { name: /cast .*"hi"/ }).press("ArrowUp");
  await page.keyboard.press("Enter");
  await expect(tree).not.toContainText("state: 1");
  await expect(diagram.locator("[data-later]")).toHaveCount(2);
  const later = page.getByRole("button", { name: /57 messages/ });
  await expect(later).toBeVisible();
  expect(await axeFindings(page, ".playground")).toEqual([]);

  await page.reload();
  await page.getByRole("button", { name: "Back to now" }).click();
  await expect(page.locator(".playground-entry[data-later=true]")).toHaveCount(0);
  await later.click();
  await diagram.getByRole("button", { name: /reply 20/ }).click();
  await expect(tree).toContainText("state: 20");

  await page.getByRole("navigation", { name: "Pages" }).getByRole("button", { name: "Telemetry" }).click();
  await expect(page.getByRole("figure", { name: "chat.stored.bytes" })).toContainText("max 3 B");
  await expect(page.locator(".board-plot svg")).toHaveCount(2);
  expect(await axeFindings(page, ".playground")).toEqual([]);
});

test("the pictures share their column, a pane is enlarged by keys, and small nodes are side by side", async ({
  page,
}) => {
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const prompt = page.getByRole("textbox", { name: /^Elixir entry/ });
  await page.setViewportSize({ width: 1366, height: 768 });
  await openPaused(page, "#/playground");
  await expect(page.getByRole("figure", { name: "Sequence diagram" })).toContainText("state: 0 → 1");
  await page.getByRole("textbox", { name: /^Code of/ }).fill("defmodule Empty do\nend");
  await button("Run").click();
  await expect(page.getByText("Loaded Empty.")).toBeVisible();
  await prompt.fill("1..10 |> Enum.map(fn n -> Task.async(fn -> n * n end) end) |> Task.await_many()");
  await prompt.press("Enter");
  await expect(page.getByRole("button", { name: /reply 100/ })).toBeInViewport({ ratio: 1 });

  for (const pane of ["code", "console", "processes", "messages"]) {
    await button(`Enlarge the ${pane}`).press("Enter");
    await expect(page.getByRole("button", { name: /^Enlarge the/ })).toHaveCount(0);
    await expect(button("Show all panes")).toBeFocused();
    expect(await axeFindings(page, ".playground")).toEqual([]);
    await page.keyboard.press("Escape");
    await expect(page.getByRole("button", { name: /^Enlarge the/ })).toHaveCount(4);
  }

  await button("Share").click();
  await expect(page.getByRole("menuitem", { name: /^Copy link/ })).toBeVisible();
  await expect(page.getByRole("menuitem", { name: /OTLP/ })).toHaveCount(0);
  await page.getByRole("menuitem", { name: /^Export…/ }).press("Enter");
  await expect(page.getByRole("menuitem", { name: /^Traces, OTLP/ })).toBeVisible();
  await page.keyboard.press("Escape");

  await button("More").click();
  await page.getByRole("menuitem", { name: /^Use 3 nodes/ }).click();
  await expect(prompt).toHaveAccessibleName(/iex\(n1\)>/);
  await expect(page.getByRole("tree")).toHaveCount(3);
  expect(await axeFindings(page, ".playground")).toEqual([]);
});
