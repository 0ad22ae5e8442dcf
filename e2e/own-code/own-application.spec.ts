/** A user's Elixir application stays in front: on the Overview, in the fault buttons and on the other pages. */

import { readFileSync } from "node:fs";
import { expect, type Locator, type Page } from "playwright/test";
import { expectWholeLabels } from "../helpers/labels.ts";
import { openCodeEditor } from "../helpers/menus.ts";
import { goTo, inPage, waitForRun, withoutTypeChecker } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { advance, openPaused, seek } from "../helpers/virtual-time.ts";

const LAPTOP = { width: 1366, height: 650 };
const SIZES = [{ width: 1920, height: 1080 }, { width: 390, height: 844 }, LAPTOP];

test.use({ viewport: LAPTOP });

async function runApplication(page: Page, text: string): Promise<void> {
  await withoutTypeChecker(page);
  await openPaused(page, "#/run/supervision-basics?v=8&t=0.1");
  await openCodeEditor(page);
  const editor = page.getByRole("complementary", { name: "Code editor" });
  await editor
    .locator("input[type=file]")
    .setInputFiles({ name: "app.ex", mimeType: "text/plain", buffer: Buffer.from(text) });
  await expect(page.getByRole("textbox", { name: "Code of app.ex" })).toBeVisible();
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await waitForRun(page, (run) => run.scenario === "platform" && run.events > 0);
  await editor.getByRole("button", { name: "Close the editor" }).click();
}

const button = (page: Page, name: string | RegExp): Locator => page.getByRole("button", { name });

async function checkLabels(page: Page, place: string): Promise<void> {
  for (const size of SIZES) {
    await page.setViewportSize(size);
    await expectWholeLabels(page, place);
  }
}

test("the Overview draws a job queue and marks what its fault has changed, also after a rewind and a reload", async ({
  page,
}) => {
  await runApplication(page, readFileSync("examples/job-queue.ex", "utf8"));
  await seek(page, 4);
  const picture = page.getByRole("figure", { name: "Jobs on each node" });
  const cards = page.getByRole("list", { name: "What happened" });
  const mailers = picture.locator('[data-cell="Jobs.Mailer"][data-changed]');
  await expect(picture.locator("[data-row]")).toContainText(["Jobs.Supervisor", "Jobs.Breaker", "Jobs.Pool"]);
  await expect(page.locator(".cluster-buttons > button")).toHaveText([
    ...["Mail provider down", /× traffic/, "Kill a Jobs.Worker", "Crash n1", /Other faults/],
  ]);
  await expect(page.getByRole("main")).not.toContainText(/digit|handwriting/i);
  await checkLabels(page, "a job queue at rest");

  await button(page, /^Mail provider down$/).click();
  await advance(page, 2.5);
  const expectFault = async (): Promise<void> => {
    await expect(cards).toContainText(/Mail provider down.*Jobs\.Breaker went from :closed to :open/);
    await expect(mailers.locator("text")).toHaveText([":down", ":down", ":down"]);
    await expect(button(page, "End: mail provider down")).toHaveClass(/primary/);
  };
  await expectFault();
  await checkLabels(page, "a job queue in its fault");
  await seek(page, 3);
  await expect(mailers).toHaveCount(0);
  await seek(page, 6.5);
  await expectFault();
  await expect(page).toHaveURL(/t=6\.5/);
  await page.reload();
  await waitForRun(page, (run) => run.hashAtUs === 6_500_000);
  await expectFault();

  await button(page, /^Jobs\.Breaker on n2/).press("Enter");
  await expect(page.getByRole("complementary", { name: "Inspector" })).toContainText("Jobs.Breaker");
  await button(page, "Show the platform").press("Enter");
  await expect(page.getByRole("figure", { name: "Nodes and agents" })).toBeVisible();
  await button(page, "Hide the platform").click();
  await expect(picture).toBeVisible();

  await expect(page.getByRole("navigation")).not.toContainText(/Roadmap|Agents/);
  await goTo(page, "Supervisors");
  await expect(page.getByRole("tree")).toContainText(/Jobs\.Mailer.*Jobs\.Breaker/);
  await goTo(page, "Registry");
  await expect(page.getByRole("main")).toContainText("Jobs.Breaker");
  await expect(page.getByRole("main")).not.toContainText("agent_01");
});

test("a deep tree on many nodes shows its trouble, and unfolds the rest", async ({ page }) => {
  const text = readFileSync("src/analysis/application/fixtures/gateway.ex", "utf8");
  await runApplication(page, text.replace("use MABEAM.Simulation", "$&, nodes: 8"));
  await seek(page, 3);
  await button(page, /^Quota backend unreachable$/).click();
  await advance(page, 1);
  await inPage(page, 'session.act({ kind: "crash_node", target: "n7" })');
  await advance(page, 1);
  const picture = page.getByRole("figure", { name: "Acme on each node" });
  await expect(picture.locator('[data-node="n7"]')).toContainText("crashed");
  await expect(picture.locator('[data-node="n1"] [data-changed] text')).toContainText([":unreachable"]);
  await checkLabels(page, "a deep tree");
  const usage = picture.locator('[data-row="Acme.Gateway.Usage"]');
  await expect(usage).toHaveCount(0);
  await button(page, /more below Acme\.Gateway\.Reporting$/).click();
  await expect(usage).toBeVisible();
  await expect(picture.locator('[data-node="n8"]')).toHaveCount(0);
  await button(page, /^Show the next of \d+ more nodes$/).click();
  await expect(picture.locator('[data-node="n8"]')).toBeVisible();
});

test("a chapter's figure draws the application, with a fault function in its plan", async ({ page }) => {
  const chapter = [
    "# Jobs\n\n## An outage\n",
    "```figure jobs\ntitle: The provider fails\npage: overview\nuntil: 6 s",
    "plan: at 3 s: fault mail_provider_down\n```\n",
    `\`\`\`elixir run\n${readFileSync("examples/job-queue.ex", "utf8")}\`\`\`\n`,
  ].join("\n");
  await page.goto("./#/course");
  await page
    .getByLabel("Chapter file")
    .setInputFiles({ name: "jobs.md", mimeType: "text/plain", buffer: Buffer.from(chapter) });
  const figure = page.locator(".chapter-figure[data-figure=jobs]");
  await figure.getByRole("button", { name: "Run", exact: true }).click();
  await button(page, "Allow this chapter’s code").click();
  await expect(figure.locator('[data-cell="Jobs.Mailer"][data-changed]')).toHaveCount(3);
  await expect(figure).toContainText("Jobs.Breaker went from :closed to :open");
});

test("an application whose supervisor gives up stays down, and the Overview says why", async ({ page }) => {
  await runApplication(
    page,
    `defmodule Desk.Clerk do
  use GenServer
  def start_link(_), do: GenServer.start_link(__MODULE__, 0, name: __MODULE__)
  def init(total), do: {:ok, total}
  def handle_call(:total, _from, total), do: {:reply, total, total}
  def handle_cast({:add, n}, total), do: {:noreply, total + n}
end
defmodule Desk.Simulation do
  use MABEAM.Simulation, nodes: 1
  def children, do: [Desk.Clerk]
  def request, do: GenServer.call(Desk.Clerk, :total)
  def platform_feature, do: [per_second: 50, within_ms: 200]
  def fault_bad_entry, do: GenServer.cast(Desk.Clerk, {:add, :oops})
end`,
  );
  await seek(page, 3);
  const picture = page.getByRole("figure", { name: "Desk on each node" });
  await expect(picture.locator("[data-row]")).toContainText(["application_root", "Desk.Clerk"]);
  for (let press = 0; press < 4; press++) {
    await button(page, /^Bad entry$/).click();
    await advance(page, 0.5);
  }
  await advance(page, 3);
  await expect(page.getByRole("list", { name: "Summary" })).toContainText(
    "Down the application has exited on n1",
  );
  await expect(page.getByRole("main")).toContainText(
    "Its supervisor application_root gave up, because Desk.Clerk",
  );
  await expect(picture.locator('[data-node="n1"]')).toContainText("exited");
  await checkLabels(page, "an application that has exited");
});

test("a single tuned server opens on its queues, and a key shows its supervisor", async ({ page }) => {
  await runApplication(page, readFileSync("examples/request-service.ex", "utf8"));
  await seek(page, 3);
  await button(page, "Show the supervision tree").press("Enter");
  const picture = page.getByRole("figure", { name: "Your service on each node" });
  await expect(picture.locator("[data-row]")).toContainText(["application_root", "App.Backend"]);
});
