/** The Playground: its example, a mistake and its repair, a reload, links and embeds with their approval, and a notebook. */

import { readFileSync, writeFileSync } from "node:fs";
import { strToU8, zipSync } from "fflate";
import { expect, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { diagnose, dropPath } from "../helpers/drop.ts";
import { inPage, openPage } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { advance, holdRuns, openPaused, seek } from "../helpers/virtual-time.ts";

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
  await expect(code(page)).toHaveAccessibleName("Code of tally.exs");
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

test("an entry that is given while Run compiles goes to the new run, or stays at the prompt", async ({
  page,
}) => {
  const runAndEnter = async (text: string): Promise<void> => {
    await code(page).fill(text);
    const enterButton = await button(page, "Enter").elementHandle();
    await button(page, "Run").evaluate((runButton: HTMLElement, other) => {
      runButton.click();
      (other as HTMLElement).click();
    }, enterButton);
  };
  await openExample(page);
  await prompt(page).fill("GenServer.call(tally, {:add, 2})");
  await runAndEnter(tally("sum +"));
  await expect(page.locator(".editor-error-line")).toBeVisible();
  await expect(prompt(page)).toHaveValue("GenServer.call(tally, {:add, 2})");
  await runAndEnter(tally("sum + n"));
  await expect(answer(page)).toHaveText("42");
});

test("a link and an embed show code and entries, and run them after one approval", async ({
  page,
  browser,
}) => {
  await openExample(page);
  const hash = await inPage<string>(page, "session.linkHash()");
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

test("a link lists its kill between its entries, and both of its buttons pass the focus on", async ({
  page,
  browser,
}) => {
  await openExample(page);
  await button(page, "Kill it").click();
  await advance(page, 1);
  await enter(page, ":last");
  await expect(answer(page)).toHaveText(":last");
  const link = new URL(await inPage<string>(page, "session.linkHash()"), page.url()).href;
  for (const [name, focused] of [
    ["Run this code", prompt],
    ["Edit without running", code],
  ] as const) {
    const other = await browser.newPage();
    await holdRuns(other);
    await other.goto(link);
    await expect(other.getByRole("region", { name: "Entries that will run" })).toHaveText(
      /Chat.start_link.*# kill process <n1\.\d+>\siex> :last$/s,
    );
    await button(other, name).press("Enter");
    await expect(focused(other)).toBeFocused();
    await other.close();
  }
});

test("a repetition speaks its last answer, and is offered only until a new entry", async ({ page }) => {
  const again = page.getByRole("button", { name: /^Run the .* again$/ });
  await openExample(page);
  await button(page, "Kill it").click();
  await advance(page, 1);
  await enter(page, 'raise "last"');
  await expect(page.locator(".console [data-kind=error]")).toContainText("last");
  await button(page, "Run").click();
  await again.click();
  await expect(page.locator(".console > .visually-hidden[role=status]")).toContainText("(RuntimeError) last");

  await button(page, "Run").click();
  await expect(again).toBeVisible();
  await enter(page, ":new");
  await expect(answer(page)).toHaveText(":new");
  await expect(again).toHaveCount(0);
  await prompt(page).press("ArrowUp");
  await prompt(page).press("ArrowUp");
  await expect(prompt(page)).toHaveValue('raise "last"');
  await prompt(page).fill("");
  await button(page, "Run").click();
  await expect(again).toHaveText("Run the entry again");
});

test("a deadlock without a timeout is named at once, also after a reload", async ({ page }) => {
  await openExample(page);
  await run(
    page,
    `defmodule Room do
  use GenServer
  def start_link(kind), do: GenServer.start_link(Room, kind)
  def init(:outer), do: DynamicSupervisor.start_child(Rooms, {Room, :inner})
  def init(:inner), do: {:ok, nil}
end

DynamicSupervisor.start_link(name: Rooms)`,
  );
  const picture = page.getByRole("region", { name: "Processes" });
  await expect(picture).toContainText("Rooms");
  await enter(page, "DynamicSupervisor.start_child(Rooms, {Room, :outer})");
  const sentence = "Deadlock: Rooms waits for Room's init, which calls Rooms.";
  await expect(picture.getByRole("status")).toContainText(sentence);
  await expect(page.getByText("The entry cannot end")).toBeVisible();
  await expect(button(page, "Play on")).toBeHidden();
  await page.reload();
  await expect(picture.getByRole("status")).toContainText(sentence);
});

test("a deadlock is told with both of its crashes, and long labels keep their ends", async ({ page }) => {
  const [one, other] = ["One", "All"].map((end) => `Supervise.Strategies.Examples.SuperviseOneFor${end}`);
  await openExample(page);
  await run(
    page,
    `defmodule Clerk do
  use GenServer
  def start_link(name), do: GenServer.start_link(Clerk, 0, name: name)
  def child_spec(name), do: %{id: name, start: {Clerk, :start_link, [name]}}
  def init(n), do: {:ok, n}
  def handle_call([next | rest], _from, n), do: {:reply, GenServer.call(next, rest), n}
end

Supervisor.start_link(for(name <- [:a, :b, ${one}, ${other}], do: {Clerk, name}), strategy: :one_for_one)`,
  );
  const picture = page.getByRole("region", { name: "Processes" });
  await expect(picture).toContainText(/SuperviseOneForOne.*SuperviseOneForAll/);
  await enter(page, "GenServer.call(:a, [:b, :a], 9000)");
  await expect(picture.getByRole("status")).toContainText(
    /^Deadlock: a calls b, which calls a.*b also crashed/,
  );
  await expect(picture.getByText(/^restarted/)).toHaveCount(2);
  const [box, text] = await Promise.all(
    [picture.getByTitle(String(other)), picture.getByText(String(other))].map((part) => part.boundingBox()),
  );
  expect(text?.x).toBeLessThan(Number(box?.x));
  expect(Number(text?.x) + Number(text?.width)).toBeLessThan(Number(box?.x) + Number(box?.width));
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

test("a timer fires although the program had had nothing to do, also after a reload", async ({ page }) => {
  const untilStopped = () =>
    page.waitForFunction(() => {
      const { run, console: shown } = window.mabeam?.runStore.getState().assigns ?? {};
      return shown?.isIdle && run?.playing === false;
    });
  const printLater = (word: string) =>
    enter(page, `spawn(fn -> Process.sleep(300); IO.puts(String.upcase("${word}")) end)`);
  await openPage(page, "#/playground");
  await expect(answer(page)).toHaveText("1");
  await run(page, tally("sum + n"));
  await expect(page.getByRole("main")).toContainText("Tally");
  await untilStopped();
  await printLater("first");
  await expect(page.locator(".console")).toContainText("FIRST");
  await untilStopped();
  await page.reload();
  await untilStopped();
  await printLater("second");
  await expect(page.locator(".console")).toContainText("SECOND");
});

test("a dropped notebook waits for Run, also after a reload, and Back leaves the Playground", async ({
  page,
}, info) => {
  const cells = ["x = 6", 'raise "no"', "x * 7"].map((cell) => `\`\`\`elixir\n${cell}\n\`\`\`\n`);
  writeFileSync(info.outputPath("lesson.livemd"), `# A lesson\n\n${cells.join("\n")}`);
  await openPaused(page, "#/run/supervision-basics?v=8&t=0.1");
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

test("the start names no node, a kill has a diagram, and Diagnose sees what the entries started", async ({
  page,
}) => {
  await page.addInitScript(() =>
    new MutationObserver(() => {
      const text = document.querySelector(".playground")?.textContent ?? "";
      if (/n1\b/.test(text)) document.documentElement.dataset["named"] = text.slice(-300);
    }).observe(document, { subtree: true, childList: true, characterData: true }),
  );
  await openExample(page);
  expect(await page.locator("html").getAttribute("data-named")).toBeNull();
  const diagram = page.locator(".playground-messages");
  await button(page, "Kill it").press("Enter");
  await expect(diagram).toContainText("exit :killed");
  await enter(page, 'Chat.open("attic")');
  await expect(diagram).toContainText("attic");
  await page.getByRole("button", { name: /^You killed Chat/ }).press("Enter");
  await expect(diagram).toContainText(/exit :killed.*spawn_link/);
  await diagnose(page);
  await expect(page.getByRole("main", { name: /^Diagnosis/ })).toContainText("Rooms");
  await expect(page.getByRole("main")).not.toContainText(/\broot\b/);
});

test("recompile loads the edits, clear empties the console, and a link shows its own code", async ({
  page,
  context,
}) => {
  await openExample(page);
  await run(page, tally("sum + n"));
  await expect(page.getByRole("main")).toContainText("Tally");
  await enter(page, "GenServer.call(tally, {:add, 2})");
  await expect(answer(page)).toHaveText("42");
  await code(page).fill(tally("sum * n"));
  await enter(page, "recompile");
  await expect(answer(page)).toHaveText("80");
  await expect(prompt(page)).toBeFocused();
  await enter(page, "clear");
  await expect(page.getByRole("region", { name: "Transcript" })).toHaveText("");

  await code(page).fill(tally("sum - n"));
  const other = await context.newPage();
  await other.goto(`./${await inPage<string>(page, "session.linkHash()")}`);
  await button(other, "Run this code").click();
  await expect(prompt(other)).toBeVisible();
  await expect(code(other)).toContainText("sum * n");
  await button(other, "Open it").click();
  await expect(code(other)).toContainText("sum - n");
  await other.close();
});

test("the guide's kill is repeated by the button, by recompile and on reopening, and a miss is told", async ({
  page,
}) => {
  const guide = readFileSync("docs/playground.md", "utf8");
  const [server = "", supervisor, stashed = ""] = [...guide.matchAll(/```elixir\n([^`]*)/g)].map(
    ([, text]) => text,
  );
  const again = button(page, /\*\*(Run the .* again)\*\*/.exec(guide)?.[1] ?? "");
  const transcript = page.getByRole("region", { name: "Transcript" });
  const killedThen = (sum: number) =>
    new RegExp(`add\\(42\\).*You killed Tally\\..*add\\(0\\).*messages${sum}$`);
  await openExample(page);
  await run(page, server + supervisor);
  await expect(transcript).toContainText("Loaded Tally");
  await enter(page, "iex> Tally.System.start_link()\niex> Tally.add(42)");
  await expect(answer(page)).toHaveText("42");
  await page.getByRole("treeitem", { name: /^Tally(?!\.)/ }).click();
  await button(page, "Kill it").click();
  await advance(page, 1);
  await enter(page, "Tally.add(0)");
  await expect(transcript).toHaveText(killedThen(0));

  await run(page, stashed);
  await again.click();
  await expect(transcript).toHaveText(killedThen(42));

  await code(page).fill(
    server.replace("name: Tally", "name: Sum").replace("call(Tally", "call(Sum") + supervisor,
  );
  await enter(page, "recompile");
  const missed = /add\(42\).*The kill of Tally was skipped.*add\(0\).*messages42$/;
  await expect(transcript).toHaveText(missed);
  await page.reload();
  await expect(transcript).toHaveText(missed);

  await code(page).fill(server + supervisor);
  await enter(page, "recompile");
  await expect(transcript).toHaveText(killedThen(0));
  await choose(page, "Examples", /^Registry/);
  await expect(answer(page)).toHaveText("1");
  await choose(page, "Open", /defmodule Tally/);
  await expect(transcript).toHaveText(killedThen(0));
  await expect(again).toHaveCount(0);
});

test("repeated kills keep their distance, so the supervisor does not give up", async ({ page }) => {
  await openExample(page);
  for (let kills = 1; kills <= 4; kills++) {
    await page.getByRole("treeitem", { name: /^Chat.Room "lobby"/ }).click();
    await button(page, "Kill it").click();
    await expect(page.getByRole("button", { name: /^You killed/ })).toHaveCount(kills);
    await advance(page, 3);
  }
  await enter(page, 'Chat.Room.say("lobby", "again")');
  await button(page, "Run").click();
  await button(page, "Run the 4 entries and the 4 kills again").click();
  await expect(page.getByRole("region", { name: "Transcript" })).toHaveText(
    /(You killed Chat.Room "lobby".*){4}"again".*messages1$/,
  );
});

test("recompile keeps each entry's node and an interrupt, also after a rewind and a reload", async ({
  page,
}) => {
  const box = "defmodule Box do\n  def start, do: Agent.start(fn -> node() end, name: Box)\nend\n";
  const transcript = page.getByRole("region", { name: "Transcript" });
  await openExample(page);
  await code(page).fill(box);
  await choose(page, "More", /^Use 3 nodes/);
  await expect(transcript).toContainText("Loaded Box");
  const node = page.getByRole("complementary", { name: "Console" }).getByRole("combobox", { name: "Node" });
  await node.selectOption("n2");
  await expect(node).toHaveValue("n2");
  await enter(page, "Box.start()");
  await expect(answer(page)).toContainText("{:ok, ");
  await node.selectOption("n1");
  await expect(transcript).not.toContainText("{:ok, ");
  await advance(page, 2);
  await enter(page, "Box.start(); receive do x -> x end");
  await page.getByRole("button", { name: /^Interrupt/ }).click();
  await expect(transcript).toContainText("interrupted");
  await enter(page, "{Agent.get({Box, :n2}, & &1), System.monotonic_time()}");
  await expect(transcript).toContainText("{:n2, ");
  const before = await answer(page).innerText();
  await seek(page, 1);
  for (const comment of ["# once", "# twice"]) {
    await code(page).fill(box + comment);
    await enter(page, "recompile");
    await expect(page.getByText("Edited, not run")).toBeHidden();
    await expect(prompt(page)).toBeFocused();
    await expect(answer(page)).toHaveText(before);
    await expect(page).toHaveURL(/do=|x=/);
    await advance(page, 1);
    await page.reload();
    // A link opens on the node of its first entry.
    await expect(answer(page)).toContainText("{:ok, ");
    await node.selectOption("n1");
    await expect(answer(page)).toHaveText(before);
  }
});

test("an entry takes one request, and does not restyle the whole page", async ({ page, browser }) => {
  await openExample(page);
  await inPage(page, `session.act({ kind: "console", target: "n1", text: 'Chat.Room.say("lobby", "hi")' })`);
  await expect(answer(page)).toHaveText("2");
  await browser.startTracing(page, { categories: ["devtools.timeline"] });
  await enter(page, 'Chat.Room.say("lobby", "again")');
  await expect(answer(page)).toHaveText("3");
  const events: { name: string; args: { elementCount?: number } }[] = JSON.parse(
    String(await browser.stopTracing()),
  ).traceEvents;
  const restyled = Math.max(
    ...events.map(({ name, args }) => (name === "UpdateLayoutTree" && args.elementCount) || 0),
  );
  expect(restyled).toBeGreaterThan(0);
  expect(restyled).toBeLessThan((await page.locator("body *").count()) / 2);
});

test("a server with deeply nested state is drawn, inspected and rewound", async ({ page }) => {
  await openExample(page);
  await enter(page, "Agent.start(fn -> Enum.reduce(1..30_000, nil, &{&1, &2}) end, name: Deep)");
  await page.getByRole("treeitem", { name: /^Deep/ }).click();
  await expect(page.getByRole("main")).toContainText("If Deep crashes, no");
  await button(page, "Inspect").click();
  await expect(page.locator(".inspector")).toContainText("29999");
  await enter(page, "Agent.update(Deep, &{:top, &1})");
  await expect(answer(page)).toHaveText(":ok");
  await enter(page, "Agent.get(Deep, & &1)");
  await expect(answer(page)).toContainText(":top");
  await seek(page, 0.02);
  await enter(page, "Agent.get(Deep, &elem(&1, 0))");
  await expect(answer(page)).toHaveText(":top");
});

const JAR_PROJECT = {
  "mix.exs": `defmodule Jar.MixProject do
  use Mix.Project
  def project, do: [app: :jar, version: "1.0.0"]
  def application, do: [mod: {Jar, 3}]
end`,
  "lib/jar.ex": `defmodule Jar do
  use Agent
  def start(_, size), do: Supervisor.start_link([{Jar, size}], strategy: :one_for_one, name: Shelf)
  def start_link(size), do: Agent.start_link(fn -> size end, name: Jar)
  def size, do: Agent.get(Jar, & &1)
end`,
  "test/test_helper.exs": "ExUnit.start()",
  "test/jar_test.exs": `defmodule JarTest do
  use ExUnit.Case
  test "holds three", do: assert(Jar.size() == 3)
  test "holds four", do: assert(Jar.size() == 4)
end`,
};

test("a zipped Mix project starts its application, runs its tests, and is there on return", async ({
  page,
}, info) => {
  const files = Object.entries(JAR_PROJECT).map(([path, text]) => [`jar-main/${path}`, strToU8(text)]);
  writeFileSync(info.outputPath("jar.zip"), zipSync(Object.fromEntries(files), { mtime: "2020-01-01" }));
  await openExample(page);
  await dropPath(page, info.outputPath("jar.zip"), { x: 400, y: 200 });
  await expect(code(page)).toContainText("defmodule Jar do");
  await button(page, "Run").click();
  await expect(page.getByRole("main")).toContainText("Shelf");
  await enter(page, "Jar.size()");
  await expect(answer(page)).toHaveText("3");
  await choose(page, "More", /^Run the tests/);
  await expect(page.locator(".playground")).toHaveCount(0);
  await inPage(page, `session.transport({ kind: "seek", us: 1_000_000 })`);
  await expect(page.getByRole("main")).toContainText(/Failed: test holds four.*Passed: test holds three/);
  await expect(page.getByText(/left: 3; right: 4/).first()).toBeVisible();
  await button(page, "Playground").click();
  await expect(answer(page)).toHaveText("3");
});

test("a key in one tab keeps the code that another has added, and so does a reload", async ({
  page,
  context,
}) => {
  await openExample(page);
  await run(page, tally("sum + n"));
  await expect(page).toHaveURL(/tally/);
  const other = await context.newPage();
  await openPaused(other, "#/playground");
  await expect(other).toHaveURL(/tally/);
  await code(other).press("ControlOrMeta+End");
  await code(other).pressSequentially("added = 7");
  await button(other, "Run").click();
  await expect(other.getByText("Edited, not run")).toBeHidden();
  await enter(other, "added");
  await expect(answer(other)).toHaveText("7");
  await other.close();
  await code(page).press("Space");
  await page.reload();
  await expect(code(page)).toContainText("added = 7");
  expect(
    await page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes("draft.tally"))),
  ).toHaveLength(1);
});
