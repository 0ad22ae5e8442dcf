/** A user's code in the page: the editor, every tool on its run, links and journals, and the sandbox's guards. */

import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { headless } from "../helpers/headless.ts";
import { chooseFromCourse, chooseFromMenu, openCodeEditor } from "../helpers/menus.ts";
import { inPage, openPage, readRun, waitForRun, withoutTypeChecker } from "../helpers/page.ts";
import { StaticHost } from "../helpers/static-host.ts";
import { freshTest, test } from "../helpers/test.ts";
import { advanceUntil, openPaused, seek } from "../helpers/virtual-time.ts";

const START = "#/run/supervision-basics?v=8&t=0.1";
const example = (name: string): string => readFileSync(`examples/${name}`, "utf8");
const editor = (page: Page) => page.getByRole("complementary", { name: "Code editor" });
const sandboxes = (page: Page) => page.locator("iframe[title=Sandbox]");
const waitFor = (page: Page, scenario: string) =>
  waitForRun(page, (run) => run.scenario === scenario && run.events > 0);

async function openEditor(page: Page, { plays = false, checksTypes = false } = {}): Promise<void> {
  if (!checksTypes) await withoutTypeChecker(page);
  await (plays ? openPage(page, START) : openPaused(page, START));
  await openCodeEditor(page);
  await expect(editor(page).getByRole("textbox")).toBeVisible();
}

async function run(page: Page, source?: string): Promise<void> {
  if (source !== undefined) {
    await editor(page).getByRole("textbox").press("ControlOrMeta+a");
    await page.keyboard.insertText(source);
  }
  await editor(page).getByRole("button", { name: "Run", exact: true }).click();
}

test("the editor completes and checks types, shows errors at their line, and keeps the draft", async ({
  page,
}) => {
  // The endless loop comes up only once the run plays.
  await openEditor(page, { plays: true, checksTypes: true });
  await expect(editor(page).getByRole("status")).toContainText("No type errors");
  expect(await axeFindings(page, ".editor")).toEqual([]);
  await editor(page).getByText('ctx.send(ctx.self, "tick");').click();
  await page.keyboard.press("End");
  await page.keyboard.type(" ctx.sendA");
  await expect(page.getByRole("option", { name: "sendAfter" })).toBeVisible();
  await expect(editor(page).getByRole("status")).toContainText("1 type error");

  await run(page, "\nconst x = (;");
  await expect(editor(page).getByRole("alert")).toContainText("gen-server.ts:2: syntax error");
  await run(page, example("gen-server.ts").replace("started(start)", "start.no.such"));
  await expect(editor(page).getByRole("alert")).toContainText("gen-server.ts:7: TypeError");
  await expect(page.getByRole("button", { name: "Scenario: Counter" })).toBeVisible();
  await run(page, example("gen-server.ts").replace("ctx.emit(", "while (count > 5) {} ctx.emit("));
  await expect(editor(page).getByRole("alert")).toContainText(/gen-server.ts:\d+: endless loop/);
  await expect(page.locator(".editor-error-line")).toContainText("while (count > 5)");
  await page.reload();
  await openCodeEditor(page);
  await expect(editor(page).getByRole("textbox")).toContainText("while (count > 5)");
});

test("a policy and an objective run on their pages, and a built-in scenario leaves the sandbox", async ({
  page,
}) => {
  await openEditor(page);
  await editor(page).getByRole("combobox").selectOption("objective.ts");
  await run(page);
  await waitForRun(page, (now) => now.scenario !== "supervision-basics");
  await advanceUntil(page.getByRole("main"), { text: /Best is trial \d+: learningRate/ });
  await editor(page).getByRole("combobox").selectOption("voting-policy.ts");
  await run(page);
  await waitFor(page, "platform");
  await seek(page, 3);
  // Every view passes the validation of what leaves the sandbox.
  const links = page.getByRole("navigation").getByRole("button");
  await expect(links).not.toHaveCount(0);
  for (const link of await links.all()) {
    await link.click();
    await expect(page.locator(".page-waiting")).toHaveCount(0);
    for (const tab of await page.locator(".page-tabs button").all()) {
      await tab.click();
      await expect(page.locator(".page-waiting")).toHaveCount(0);
    }
  }
  // The alerts view is a script of its own, which the sandbox asks for.
  await inPage(page, 'uiStore.setState({ lens: "alerts" })');
  await expect(page.getByText("Your own Prometheus rules")).toBeVisible();
  // The other views are in its first script.
  await inPage(page, 'uiStore.setState({ lens: "roadmap" })');
  await expect
    .poll(() => inPage(page, "runStore.getState().assigns.roadmap?.report.rows.length"))
    .toBeGreaterThan(0);
  for (const view of ["decision-log", "sequence", "processes", "coordination", "events"])
    expect(
      await inPage(page, `client.mount({ view: "${view}", params: { level: "novice" } })`),
    ).toMatchObject({ ok: true });
  expect(await inPage(page, "runStore.getState().connection.kind")).toBe("live");
  await inPage(page, 'session.openRun({ scenario: "platform" })');
  await expect(sandboxes(page)).toHaveCount(0);
});

test("seed search, shrinking, Compare and exports work on a user's code", async ({ page }) => {
  await openEditor(page);
  await editor(page).getByRole("combobox").selectOption("protocol-bug.ts");
  await run(page);
  await waitFor(page, "payments");
  await editor(page).getByRole("button", { name: "Close the editor" }).click();
  await seek(page, 1);

  await chooseFromMenu(page, "Tools", "Compare");
  const compare = page.getByRole("main", { name: "Compare" });
  await compare.getByRole("button", { name: "Compare", exact: true }).click();
  await expect(compare.getByText("Compared up to 1.0 s.")).toBeVisible();
  await compare.press("Escape");

  await chooseFromMenu(page, "Tools", "Measure");
  const panel = page.getByRole("complementary", { name: "Measure" });
  await panel.getByRole("button", { name: "Run 10 seeds" }).click();
  await expect(panel.getByRole("progressbar", { name: "Seeds" })).toHaveAttribute(
    "aria-valuetext",
    /^10 of 10/,
  );
  await panel.getByRole("tab", { name: "Seed search" }).click();
  await panel.getByRole("button", { name: "Search seeds", exact: true }).click();
  await expect(panel).toContainText("was charged twice");
  await panel.getByRole("button", { name: "Shrink inputs" }).click();
  await panel.getByRole("button", { name: "Open the shrunk run" }).click();
  await expect(panel.getByRole("status").first()).toContainText("the same state");
  for (const format of ["html", "perfetto", "samples-csv"])
    expect(await inPage(page, `session.exportRun("${format}").then((file) => file.fileName)`)).toMatch(
      /^mabeam-payments-/,
    );
});

test("code in a link or journal is shown first, and then gives the same run", { tag: "@gate" }, async ({
  page,
  context,
}) => {
  await openEditor(page);
  await run(page, `${example("gen-server.ts")}\n// by a stranger`);
  await waitFor(page, "counter");
  await seek(page, 2);
  const isThere = (facts: { readonly hashAtUs: number }): boolean => facts.hashAtUs === 2_000_000;
  const { hash } = await waitForRun(page, (facts) => isThere(facts) && !facts.playing);
  expect(headless("run", "examples/gen-server.ts", "--until", "2s")["hash"]).toBe(hash);
  const link = await inPage<string>(page, "session.linkHash()");
  const journal = await inPage<string>(page, 'session.exportRun("journal").then(({ text }) => text)');
  for (const via of ["link", "journal"]) {
    const other = await context.newPage();
    await withoutTypeChecker(other);
    await other.goto(`./${via === "link" ? link : START}`);
    if (via === "journal") {
      await waitFor(other, "supervision-basics");
      await inPage(other, `void session.importJournal(${JSON.stringify(journal)})`);
    }
    await expect(editor(other).getByRole("textbox")).toContainText("defineServer");
    await expect(sandboxes(other)).toHaveCount(0);
    await other.getByRole("button", { name: "Run this code" }).click();
    await waitFor(other, "counter");
    expect((await waitForRun(other, isThere)).hash).toBe(hash);
    await other.close();
  }
});

test("the sandbox reaches neither a server nor storage, and its messages are validated", {
  tag: "@gate",
}, async ({ page }) => {
  const requests: string[] = [];
  const server = createServer((request, response) => {
    requests.push(request.url ?? "");
    response.writeHead(200, { "access-control-allow-origin": "*", "content-type": "text/javascript" }).end();
  }).on("upgrade", (request, socket) => {
    requests.push(request.url ?? "");
    socket.destroy();
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  try {
    const attempts = `Promise.allSettled([
      () => fetch("http://${host}/fetch"),
      () => import("http://${host}/import"),
      () => new Promise((onopen, onerror) => Object.assign(new WebSocket("ws://${host}/socket"), { onopen, onerror })),
      () => new Promise((onopen, onerror) => Object.assign(new EventSource("http://${host}/events"), { onopen, onerror })),
      () => { const request = new XMLHttpRequest(); request.open("GET", "http://${host}/xhr", false); request.send(); },
      () => indexedDB.open("mine"),
      () => caches.keys(),
      () => navigator.storage.getDirectory(),
      () => navigator.locks.query(),
    ].map(async (attempt) => attempt())).then((all) => console.warn("sandbox", origin, all.map((one) => one.status).join()))`;
    await withoutTypeChecker(page);
    // Refusals are errors on the console, so `openPage` is not used. `Function` gets past the replaced globals.
    await page.goto(`./${START}`);
    await openCodeEditor(page);
    const outcome = page.waitForEvent("console", (message) => message.text().startsWith("sandbox"));
    await run(page, `Function(${JSON.stringify(attempts)})();\n${example("gen-server.ts")}`);
    expect((await outcome).text()).toBe(`sandbox null ${Array(9).fill("rejected").join()}`);
    await fetch(`http://${host}/control`);
    expect(requests).toEqual(["/control"]);
  } finally {
    server.close().closeAllConnections();
  }
  await run(page, example("gen-server.ts").replace('title: "Counter"', "title: { not: 'text' }"));
  await expect(editor(page).getByRole("alert")).toContainText("invalid message");
});

freshTest("code that never returns can be stopped, and the open run stays", async ({ page }) => {
  await page.clock.install();
  await openEditor(page);
  await run(page, "const slow = (n: number): number => (n < 1 ? 1 : slow(n - 1) + slow(n - 1));\nslow(99);");
  await expect(async () => {
    await page.clock.runFor(4_000);
    await expect(page.getByRole("button", { name: "Wait longer" })).toBeVisible({ timeout: 200 });
  }).toPass();
  await page.getByRole("log", { name: "Notices" }).getByRole("button", { name: "Stop" }).click();
  await expect(editor(page).getByRole("alert")).toContainText("may be slow or busy");
  await expect(sandboxes(page)).toHaveCount(0);
  await waitFor(page, "supervision-basics");
});

freshTest("a playing run that is stopped blames no code, and the labs open over it", async ({ page }) => {
  const notices = page.getByRole("log", { name: "Notices" });
  await page.clock.install();
  await openEditor(page, { plays: true });
  // The loader cannot count the steps of a regular expression. The count gets this high only after the trial run.
  const hang = 'if (count > 130) /(a+)+b/.test("a".repeat(99));';
  await run(page, example("gen-server.ts").replace("ctx.emit(", `${hang} ctx.emit(`));
  await waitFor(page, "counter");
  await expect(async () => {
    await page.clock.runFor(4_000);
    await expect(notices.getByRole("button", { name: "Wait longer" })).toBeVisible({ timeout: 200 });
  }).toPass();
  await notices.getByRole("button", { name: "Stop" }).click();
  await expect(page.getByRole("alert", { name: "The run took too long, and was stopped" })).toBeVisible();
  expect(await readRun(page)).toMatchObject({ playing: false });
  await chooseFromCourse(page, "Labs");
  await expect(page.getByRole("main", { name: "Labs" })).toContainText("Supervised counter");
  await expect(notices).not.toContainText("worker");
});

freshTest("a sandbox that is slow to start is not taken for an endless loop", async ({ page }) => {
  await page.clock.install();
  await openEditor(page);
  const held = [];
  await page.route("**/sandbox.html", (route) => void held.push(route));
  await run(page);
  await expect.poll(() => held.length).toBe(1);
  await page.clock.runFor(20_000);
  await expect(sandboxes(page)).toHaveCount(1);
  await held[0].continue();
  await waitFor(page, "counter");
});

test.describe("offline", () => {
  test.use({ serviceWorkers: "allow" });

  test("the editor is not precached, and works without network after its first use", async ({
    page,
    context,
  }) => {
    const host = new StaticHost();
    const address = `${await host.start()}${START}`;
    const cachedParts = (): Promise<string[]> =>
      page.evaluate(async () => {
        const cache = await caches.open((await caches.keys())[0] ?? "");
        return (await cache.keys()).flatMap(({ url }) => /optional\.[^/]+$/.exec(url) ?? []);
      });
    try {
      await openPage(page, address);
      await page.evaluate(() =>
        navigator.serviceWorker.register("./sw.js").then(() => navigator.serviceWorker.ready),
      );
      expect(await cachedParts()).toEqual([]);
      await openCodeEditor(page);
      const built =
        readFileSync("dist/sw.js", "utf8").match(/optional\.(editor|types|sandbox)\.[^"/]+\.js/g) ?? [];
      await expect.poll(async () => (await cachedParts()).sort()).toEqual([...built].sort());
    } finally {
      host.stop();
    }
    await context.setOffline(true);
    await page.reload();
    await openCodeEditor(page);
    await run(page);
    await waitFor(page, "counter");
    await expect(editor(page).getByRole("status")).toContainText("No type errors");
  });
});

test("a scenario, a feature and an action keep names that built-in ones have taken since", async ({
  page,
}) => {
  const readLens = (): string | null => new URLSearchParams(page.url().split("?")[1]).get("lens");
  await openEditor(page);
  await run(page, example("gen-server.ts").replace(/id: "[\w-]+",(\s+title)/, 'id: "raft-basics",$1'));
  await waitFor(page, "raft-basics");
  await page.waitForURL(/raft-basics/);
  await page.reload();
  await waitForRun(page, (run) => run.scenarioTitle === "Counter");
  expect(readLens() ?? "stage").toBe("stage");

  await openCodeEditor(page);
  await run(
    page,
    `import { defineFeature } from "mabeam-live";
import { definePlatform } from "mabeam-live/platform";
const actions = { set_limit: { fields: { size: { initial: 1, min: 0, max: 9 } }, run: (_ctx, { size }) => size } };
const mine = defineFeature({ id: "learning-together", defaults: { nodes: 1 }, agent: { state: 0, actions } });
export default definePlatform({ features: [mine] });`,
  );
  await waitFor(page, "platform");
  await page.waitForURL(/platform/);
  await page.goto(`${page.url().replace(/&t=[\d.]+/, "")}&do=1:do:set_limit:agent_01=size~2&t=2&lens=events`);
  await expect(page.getByText(/set_limit on agent_01 size 2/).first()).toBeAttached();
});
