/** The diagnosis of a Mix project: a dropped folder, the crash button, findings in the editor and at their moments, and the examples. */

import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { diagnose, dropPath } from "../helpers/drop.ts";
import { waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { advance, openPaused, pressToPlay, seek } from "../helpers/virtual-time.ts";

const START = "#/run/supervision-basics?v=8&t=0.1&lang=en";
const outcome = (page: Page) => page.locator("main .topic-outcome");
const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });

async function dropProject(page: Page, folder: string): Promise<void> {
  await openPaused(page, START);
  await expect(outcome(page)).toBeVisible();
  await dropPath(page, folder, { x: 400, y: 300 });
  await expect(button(page, /^Run$/)).toBeVisible();
  await expect(page.locator("iframe[title=Sandbox]")).toHaveCount(0);
  await diagnose(page);
}

function writeProject(folder: string, files: Readonly<Record<string, string>>): string {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

const mixFile = (application: string): string =>
  `defmodule A.MixProject do\n  use Mix.Project\n  def project, do: [app: :a, version: "0.1.0"]\n  def application, do: [${application}]\nend\n`;

test(
  "a dropped project opens on its diagnosis, crashes a process, and opens its findings",
  { tag: "@gate" },
  async ({ page }, info) => {
    cpSync("examples/shop", info.outputPath("store"), { recursive: true });
    await dropProject(page, info.outputPath("store"));
    await expect(outcome(page)).toContainText("3 kinds of process have no supervisor");
    await expect(page.getByRole("region", { name: "Leaks from tests" })).toBeVisible();
    expect(await axeFindings(page, "main")).toEqual([]);

    await button(page, "Crash an unsupervised process").press("Enter");
    await expect(outcome(page)).toContainText(
      /cart\.ex:5 was killed: nobody noticed, and it has not come back/,
    );

    await button(page, /^Open lib\/shop\/mailer\.ex:\d+ in the editor/).press("Enter");
    await expect(page.locator(".cm-activeLine")).toContainText("Task.start");
    await expect(page.getByRole("textbox", { name: "Code of store.ex" })).toBeFocused();
    await expect(page.locator(".cm-lineNumbers .cm-activeLineGutter")).toHaveText("5");
    await page.keyboard.press("Escape");

    await page
      .getByRole("region", { name: "Leaks from tests" })
      .getByRole("button", { name: "Open at its moment" })
      .click();
    await waitForRun(page, (run) => run.scenario === "elixir-tests" && run.nowUs > 0);
    await expect(page).toHaveURL(/elixir-tests/);
    await expect(page.getByText(/Paused at the finding in test\/shop\/cache_test/)).toBeVisible();
    await button(page, "Back to the diagnosis").click();
    await expect(button(page, "Back to the diagnosis")).toHaveCount(0);
    await expect(page.getByRole("region", { name: "Leaks from tests" })).toBeVisible();
  },
);

test("a link opens the repaired example, whose process is restarted", async ({ page }) => {
  await page.goto("./#/run/example-shop-repaired");
  await expect(outcome(page)).toContainText("No finding");
  await button(page, "Crash a supervised process").click();
  await expect(outcome(page)).toContainText(/Supervisor noticed, and restarted it/);
});

test("the singleton loses its name when a split heals, and its twin keeps it", async ({ page }) => {
  const splitAndHeal = async (): Promise<void> => {
    await advance(page, 1);
    await expect(outcome(page)).toContainText("has one owner");
    await pressToPlay(button(page, /^Cut off n\d for/));
    await advance(page, 4.5);
  };
  await openPaused(page, "#/run/example-singleton?seed=1");
  await splitAndHeal();
  await expect(outcome(page)).toContainText("connected again, but Billing.Scheduler has no owner");
  expect(await axeFindings(page, "main")).toEqual([]);
  await pressToPlay(button(page, "Open the repaired singleton"));
  await expect(button(page, "Open the singleton before its repair")).toBeVisible();
  await splitAndHeal();
  await expect(outcome(page)).toContainText("connected again, and Billing.Scheduler has one owner");
});

test("a library's process is crashed in the test that starts it", async ({ page }, info) => {
  const files = {
    "mix.exs": mixFile(""),
    "lib/a.ex": "defmodule A do\n  def start, do: spawn(fn -> Process.sleep(:infinity) end)\nend\n",
    "test/test_helper.exs": "ExUnit.start()\n",
    "test/a_test.exs":
      'defmodule ATest do\n  use ExUnit.Case\n  test "starts", do: assert(is_pid(A.start()))\nend\n',
  };
  await dropProject(page, writeProject(info.outputPath("library"), files));
  await expect(outcome(page)).toContainText("1 process has no supervisor");
  await button(page, "Crash an unsupervised process").click();
  await expect(outcome(page)).toContainText("lib/a.ex:2 was killed: nobody noticed");
});

test("a crash that stops the application later is told as that", async ({ page }, info) => {
  const files = {
    "mix.exs": mixFile("mod: {A, []}"),
    "lib/a.ex": `defmodule A do
  use Application
  def start(_, _) do
    Process.register(spawn(fn -> Process.sleep(:infinity) end), :log)
    Supervisor.start_link([%{id: :writer, start: {Task, :start_link, [&write/0]}}], strategy: :one_for_one)
  end
  def write, do: (Process.sleep(100); send(:log, :line); write())
end
`,
  };
  await dropProject(page, writeProject(info.outputPath("logger"), files));
  await expect(outcome(page)).toContainText("1 process has no supervisor");
  await button(page, "Crash an unsupervised process").click();
  await expect(outcome(page)).toContainText("was killed");
  await seek(page, 3);
  await expect(outcome(page)).toContainText("others crashed later, and the whole application has stopped");
});

test("a project that does not start says why, as text", async ({ page }, info) => {
  const files = {
    "mix.exs": mixFile("mod: {A, []}"),
    "lib/a.ex":
      'defmodule A do\n  use Application\n  def start(_, _), do: raise("no <b>database</b>")\nend\n',
  };
  await dropProject(page, writeProject(info.outputPath("broken"), files));
  await expect(page.getByRole("region", { name: "Why it did not start" })).toContainText(
    "no <b>database</b>",
  );
});

test("a journal of mabeam diagnose opens on the diagnosis, once its code is approved", async ({
  page,
}, info) => {
  const folder = info.outputPath("journals");
  mkdirSync(folder, { recursive: true });
  spawnSync(process.execPath, ["tools/cli.mjs", "diagnose", "examples/shop", "--journals", folder]);
  const journal = readdirSync(folder).find((name) => name.includes("unsupervised")) ?? "no journal";
  await openPaused(page, START);
  await page.locator("input[type=file][accept*=json]").first().setInputFiles(join(folder, journal));
  await button(page, "Run this code").click();
  await expect(outcome(page)).toContainText(/3 kinds of process have no supervisor|was killed/);
});
