/** The roadmap's Elixir: a debt's file in the Playground, and its snippets wherever they are pasted. */

import { readFileSync } from "node:fs";
import { expect, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { openPage } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

const EMIT = "MABEAM.Events.emit_agent_event(agent_id, :parameter_updated, %{variable: :learning_rate})";
const SNIPPETS = `MABEAM.Foundation.Interface.with_service_fallback(
  :config_server,
  fn pid -> GenServer.call(pid, request) end,
  fn -> get_cached_config() end
)
${EMIT}
{:ok, consensus} = MABEAM.Coordination.propose_variable_change(:batch_size, 128)
# → All agents evaluate proposal`;

const code = (page: Page) => page.getByRole("textbox", { name: /^Code of/ });
const prompt = (page: Page) => page.getByRole("textbox", { name: /^Elixir entry/ });
const answer = (page: Page) => page.locator(".console [data-kind=result]").last();
const setting = (page: Page) => page.getByRole("region", { name: "Setting", exact: true });

async function openPlayground(page: Page): Promise<void> {
  await page.goto("./#/playground");
  await expect(answer(page)).toHaveText("1");
}

async function run(page: Page, text: string): Promise<void> {
  await code(page).fill(text);
  await page.getByRole("button", { name: "Run", exact: true }).click();
}

async function enter(page: Page, text: string): Promise<void> {
  await prompt(page).fill(text);
  await prompt(page).press("Enter");
}

test("the Playground tells each debt's point, until a process is selected", async ({ page }) => {
  await openPlayground(page);
  const picture = page.getByRole("region", { name: "Processes" });
  for (const [file, point] of [
    ["supervision-before", "nobody has restarted it"],
    ["registry-before", "Names stored :config_server in its own state."],
    ["calls-before", "4 callers waited in line for Events."],
  ] as const) {
    await run(page, readFileSync(`examples/roadmap/${file}.exs`, "utf8"));
    await expect(picture.getByRole("status")).toContainText(point);
    expect(await axeFindings(page, ".live-picture")).toEqual([]);
  }
  await expect(picture.getByRole("listitem").last()).toContainText("804 ms");
  await picture.getByRole("tree").press("Enter");
  await expect(picture.getByRole("status")).toContainText("If Events crashes");
});

test("snippets in the Playground's editor change the landing run, and the file stays", async ({ page }) => {
  await openPlayground(page);
  await run(page, SNIPPETS);
  await expect(answer(page)).toContainText("outcome: :accepted");
  await expect(setting(page).locator("[data-kind=current]")).toContainText("128");
  await enter(page, "agent_id = :mine");
  await enter(page, `${EMIT}; agent_id`);
  await expect(page.locator(".console [data-kind=result]").nth(2)).toHaveText(":mine");
  await page.getByRole("banner").getByText("Playground", { exact: true }).click();
  await expect(code(page)).toContainText("propose_variable_change");
  await expect(page.getByRole("main")).toContainText("Run the code to see");
});

test("a snippet at the Playground's prompt runs on the landing run", async ({ page }) => {
  await openPlayground(page);
  await enter(page, EMIT);
  await expect(setting(page)).toBeVisible();
  await expect(answer(page)).toHaveText(":ok");
});

test("so does one that is pasted onto another scenario's page", async ({ page }) => {
  await openPage(page, "#/run/consensus-five");
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
  }, EMIT);
  await expect(answer(page)).toHaveText(":ok");
  await expect(setting(page)).toBeVisible();
});

test("TypeScript in the Playground opens its own editor", async ({ page }) => {
  await openPlayground(page);
  await run(page, readFileSync("examples/gen-server.ts", "utf8"));
  await expect(page.getByText("This is TypeScript, not Elixir")).toBeVisible();
  await expect(page.getByRole("textbox", { name: "Code of pasted.ts" })).toContainText("mabeam-live");
});
