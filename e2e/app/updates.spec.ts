/** Deploying a new build on a host that sends `max-age=600`, as GitHub Pages does. */

import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, type Page, test } from "playwright/test";
import { serviceWorkerFor, withPolicy } from "../../tools/build/page-plugins.mjs";
import { goTo, inPage, skipOfflineDelay, waitForRun } from "../helpers/page.ts";
import { DIST, StaticHost } from "../helpers/static-host.ts";
import { seek } from "../helpers/virtual-time.ts";

const RUN = "#/run/supervision-basics?v=8&t=1";
const RELEASED_WORKER = new URL("../../fixtures/released/service-worker-0e92253.js", import.meta.url);

const host = new StaticHost();
host.headers = { "cache-control": "max-age=600" };
let address = "";
let builds = "";

test.use({ serviceWorkers: "allow" });
test.beforeEach(async ({ page }) => {
  await page.clock.install();
  builds = mkdtempSync(join(tmpdir(), "builds-"));
  address = await host.start();
});
test.afterEach(() => {
  host.stop();
  rmSync(builds, { recursive: true });
});

/** Deploys a copy of dist/ in which every script has another name, as after a change to the sources. */
function deploy(label: string, worker: "current" | "released" = "current"): string {
  const root = join(builds, label);
  cpSync(DIST, root, { recursive: true });
  const scripts = new Set(readdirSync(join(root, "assets")).filter((file) => file.endsWith(".js")));
  const renamed = (text: string): string =>
    text.replace(/(?<![\w.-])[\w.-]+\.js/g, (name) => (scripts.has(name) ? `${label}.${name}` : name));
  for (const file of scripts) {
    const path = join(root, "assets", file);
    writeFileSync(join(root, "assets", renamed(file)), renamed(readFileSync(path, "utf8")));
    rmSync(path);
  }
  const html = readFileSync(join(root, "index.html"), "utf8")
    .replace(/<meta http-equiv="Content-Security-Policy"[^>]*>/, "")
    .replace("<html", `<html data-build="${label}"`);
  writeFileSync(join(root, "index.html"), withPolicy(renamed(html)));
  const current = serviceWorkerFor(root);
  const constants = /const version = .*?const files = .*?\];/s;
  const released = readFileSync(RELEASED_WORKER, "utf8").replace(
    constants,
    constants.exec(current)?.[0] ?? "",
  );
  writeFileSync(join(root, "sw.js"), worker === "current" ? current : released);
  host.root = root;
  return root;
}

async function expectRunning(page: Page, label: string): Promise<void> {
  await expect(page.locator("html")).toHaveAttribute("data-build", label);
  await waitForRun(page, (run) => run.nowUs === 1_000_000);
}

/** Opens the page and installs its service worker without the page's own delay. */
async function firstVisit(page: Page): Promise<void> {
  await page.goto(address + RUN);
  await page.evaluate(async () => {
    await navigator.serviceWorker.register("./sw.js");
    await navigator.serviceWorker.ready;
  });
  await page.reload();
  // A deploy blocks the host, so a worker that is still starting would miss its deadline.
  await waitForRun(page, (run) => run.nowUs === 1_000_000);
}

/** Makes the browser look for an update now; resolves to the state in which the install ends. */
function update(page: Page): Promise<string> {
  return page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update();
    const worker = registration.installing ?? registration.waiting;
    while (worker?.state === "installing")
      await new Promise((resolve) => worker.addEventListener("statechange", resolve, { once: true }));
    return worker?.state ?? "redundant";
  });
}

/** Stands for the ten minutes passing. */
async function expireHttpCache(page: Page): Promise<void> {
  await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
}

const useIt = (page: Page) => page.getByRole("button", { name: "Update", exact: true }).click();

test("a new version comes when asked for and outlasts the HTTP cache; another tab keeps the old one", {
  tag: "@gate",
}, async ({ page, context }) => {
  deploy("old");
  await firstVisit(page);
  const other = await context.newPage();
  await other.goto(address + RUN);
  deploy("new");
  expect(await update(page)).toBe("installed");
  await expectRunning(page, "old");
  // A tab looks for updates some seconds after it has started, and offers only one that is still waiting.
  await expectRunning(other, "old");
  await skipOfflineDelay(other);
  await expect(other.getByRole("button", { name: "Update" })).toBeVisible();
  await useIt(page);
  await expectRunning(page, "new");
  await expireHttpCache(page);
  await page.reload();
  await expectRunning(page, "new");

  await expectRunning(other, "old");
  await other.keyboard.press("e");
  await expect(other.getByRole("tab", { name: "Quiz" }), "a lazy chunk of the old build").toBeVisible();
  await useIt(other);
  await expectRunning(other, "new");
});

test("an update names its version once, in place of the note on a landing run that was only watched", async ({
  page,
}) => {
  const { version } = JSON.parse(readFileSync(new URL("../../package.json", import.meta.url), "utf8"));
  const notices = page.locator(".notice-info");
  deploy("old");
  await firstVisit(page);
  deploy("new");
  await update(page);
  await skipOfflineDelay(page);
  // The tab of an earlier version has that version in its address.
  await page.evaluate(() => {
    history.replaceState(null, "", "#/run/platform?v=6&t=1");
    addEventListener("pagehide", () => sessionStorage.removeItem("mabeam.resume"));
  });
  await useIt(page);
  await expectRunning(page, "new");
  await expect(notices).toContainText([`You now have version ${version}.`]);
  await expect(notices).toHaveCount(1);
  const opened = page.context().waitForEvent("page");
  await notices.getByRole("button", { name: "What changed" }).click();
  await expect((await opened).getByRole("heading", { name: version })).toBeVisible();
  await page.reload();
  await expectRunning(page, "new");
  await expect(page.getByText("You now have version")).toBeHidden();
});

test("after a deploy, a lab's link opens in a new tab, and the editor in an open one with its run", async ({
  page,
  context,
}) => {
  host.root = DIST;
  await firstVisit(page);
  await inPage(page, `session.act({ kind: "crash_node", target: "n1" })`);
  await seek(page, 2);
  const before = await waitForRun(page, (run) => run.nowUs === 2_000_000);
  deploy("new");

  const fresh = await context.newPage();
  await fresh.goto(`${address}#/labs/raft-election`);
  await expect(fresh.getByRole("button", { name: "Check", exact: true })).toBeVisible();
  await expect(fresh.locator("html")).toHaveAttribute("data-build", "new");
  expect(fresh.url()).toBe(`${address}#/labs/raft-election`);

  await expect(page.locator("html")).not.toHaveAttribute("data-build");
  await page.bringToFront();
  await inPage(page, "uiStore.setState({ editorOpen: true })");
  await expect(page.locator(".editor .cm-editor")).toBeVisible();
  await expect(page.locator("html")).toHaveAttribute("data-build", "new");
  expect((await waitForRun(page, (run) => run.nowUs === 2_000_000)).hash).toBe(before.hash);
  expect(await inPage(page, "client.inputs().length")).toBe(1);
});

test("after a deploy, a cached page takes a Playground link to the new version", async ({
  page,
  browser,
}) => {
  const answer = (tab: Page) => tab.locator(".console [data-kind=result]").last();
  host.root = DIST;
  const author = await browser.newPage({ serviceWorkers: "block" });
  await author.goto(`${address}#/playground`);
  await expect(answer(author)).toHaveText("1");
  const link = await inPage<string>(author, "session.linkHash()");
  await author.close();
  await firstVisit(page);
  await page.goto("about:blank");
  deploy("new");
  await page.goto(address + link);
  await expect(page.locator("html")).toHaveAttribute("data-build", "new");
  await page.getByRole("button", { name: "Run this code" }).click();
  await expect(answer(page)).toHaveText("1");
});

test("the Playground keeps its code and entries through an update, and then works offline", async ({
  page,
  context,
}) => {
  const answer = page.locator(".console [data-kind=result]").last();
  const prompt = page.getByRole("textbox", { name: /^Elixir entry/ });
  const count = async (expected: string): Promise<void> => {
    await prompt.fill("Agent.get_and_update(jar, &{&1, &1 + 1})");
    await prompt.press("Enter");
    await expect(answer).toHaveText(expected);
  };
  host.root = DIST;
  await firstVisit(page);
  await page.getByRole("button", { name: "Playground", exact: true }).click();
  await expect(answer).toHaveText("1");
  await page.getByRole("textbox", { name: /^Code of/ }).fill("{:ok, jar} = Agent.start(fn -> 41 end)");
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await count("41");
  await skipOfflineDelay(page);
  deploy("new");
  expect(await update(page)).toBe("installed");
  await useIt(page);
  await expect(page.locator("html")).toHaveAttribute("data-build", "new");
  await expect(answer).toHaveText("41");

  await expireHttpCache(page);
  host.stop();
  await context.setOffline(true);
  await page.reload();
  await expect(answer).toHaveText("41");
  await count("42");
});

/** Links as a later version might write them, each with what this one says about it. */
const LATER_LINKS = [
  ["#/run/platform?seed=7&t=11&set=later:99;nodes:3", "later"],
  ["#/run/bottleneck?t=1&set=later:1", "later"],
  ["#/run/platform?t=1&with=later", "later"],
  ["#/run/bottleneck?v=8&t=1&do=0.5:do:later:n1", "later"],
  ["#/run/bottleneck?v=8&t=1&plant=later", "later"],
  ["#/run/bottleneck?v=8&t=1&lens=later", "There is no page"],
  ["#/run/bottleneck?t=1&v=99", "engine version 99"],
  ["#/run/bottleneck?v=8&t=1&x=AAAA", "is damaged"],
  ["#/run/bottleneck?v=8&t=1&ask=99.1", "cannot be read"],
  ["#/run/bottleneck?v=8&t=1&present=1&deck=99.1", "cannot be read"],
  ["#/run/bottleneck?v=8&t=1&lesson=later", "lesson"],
  ["#/run/platform?embed=1&set=later:99", "later"],
  ["#/run/later?t=0.1", "There is no scenario"],
  ["#/later?t=0.1", "There is no page"],
  ["#/course/later", "There is no chapter"],
  ["#/course/supervision/later", "Chapter"],
  ["#/course/later?file=AAAA", "is damaged"],
  ["#/labs/later", "There is no lab"],
  ["#/labs/later?check=end&file=A&end", "is damaged"],
] as const;

async function expectKept(page: Page, [link, reason]: (typeof LATER_LINKS)[number]): Promise<void> {
  await expect(page.getByText(reason).filter({ visible: true }).first()).toBeVisible();
  await expect(page.locator("#still"), "the placeholder, which would cover the reason").toHaveCount(0);
  // The page writes its address with a delay.
  await page.clock.fastForward(1_000);
  expect(await page.evaluate(() => location.hash)).toBe(link);
}

test("a cached page keeps a link that it refuses, and takes it to the new version", { tag: "@gate" }, async ({
  page,
}) => {
  const [refused] = LATER_LINKS;
  host.root = DIST;
  await firstVisit(page);
  await page.goto(address + refused[0]);
  await expectKept(page, refused);
  await page.reload();
  await waitForRun(page, (run) => run.scenario === "platform");
  await expectKept(page, refused);
  await goTo(page, "Events");
  await expect(page).toHaveURL(/lens=events/);
  await page.goBack();
  await expectKept(page, refused);

  await page.goto("about:blank");
  deploy("new");
  await page.goto(address + refused[0]);
  await expect(page.locator("html")).toHaveAttribute("data-build", "new");
  await expectKept(page, refused);
});

test.describe("a refused link", () => {
  test.use({ serviceWorkers: "block" });
  test.beforeEach(async ({ page }) => {
    host.root = DIST;
    await page.goto(address + RUN);
    await waitForRun(page, (run) => run.nowUs === 1_000_000);
    // The host announces another version, but goes on serving this one, as a CDN may.
    await page.route("**/sw.js", (route) => route.fulfill({ body: '"mabeam-live", "assets/later.js"' }));
  });

  for (const refused of LATER_LINKS)
    test(`${refused[0]} reloads the page once, and stays`, async ({ page }) => {
      let loads = 0;
      page.on("load", () => loads++);
      await page.goto(address + refused[0]);
      await expect(page.getByRole("button", { name: "Update" })).toBeVisible();
      await expectKept(page, refused);
      await waitForRun(page, () => true);
      expect(loads).toBe(1);
    });

  test("waits for the network, and outlasts Update", async ({ page }) => {
    const [refused] = LATER_LINKS;
    await page.route("**/sw.js", (route) => route.abort(), { times: 1 });
    await Promise.all([page.waitForEvent("requestfailed"), page.goto(address + refused[0])]);
    await expectKept(page, refused);
    await page.evaluate(() => dispatchEvent(new Event("online")));
    await expect(page.getByRole("button", { name: "Update" })).toBeVisible();
    await Promise.all([page.waitForEvent("load"), useIt(page)]);
    await expectKept(page, refused);
  });
});

test.describe("without a service worker", () => {
  test.use({ serviceWorkers: "block" });

  test("a link that is pasted after a deploy opens, and a stale index.html causes no reload loop", async ({
    page,
  }) => {
    host.root = DIST;
    await page.goto(address + RUN);
    await waitForRun(page, (run) => run.nowUs === 1_000_000);
    const root = deploy("new");
    await page.goto(`${address}#/run/bottleneck?v=8&seed=7&t=1`);
    await expectRunning(page, "new");
    await expect(page).toHaveURL(/#\/run\/bottleneck\?.*seed=7/);

    // A CDN has the next version's sw.js, and has dropped a file of this one, but still serves this index.html.
    cpSync(join(DIST, "sw.js"), join(root, "sw.js"));
    for (const file of readdirSync(join(root, "assets")))
      if (file.includes("help-dialog")) rmSync(join(root, "assets", file));
    let loads = 0;
    page.on("load", () => loads++);
    await inPage(page, "uiStore.setState({ helpOpen: true })");
    await expect(page.getByRole("alert")).toContainText(
      "The help could not be loaded: the site has a new version",
    );
    expect(loads).toBe(1);
  });
});

test("a visitor whose cache the released service worker broke recovers without doing anything", async ({
  page,
}) => {
  deploy("first", "released");
  await firstVisit(page);
  deploy("second", "released");
  await update(page);
  await skipOfflineDelay(page);
  await Promise.all([page.waitForEvent("load"), useIt(page)]);
  await expireHttpCache(page);
  await page.reload();
  await expect(page.getByRole("status")).toContainText("Reload to try again");

  deploy("fixed");
  await page.reload();
  await expectRunning(page, "fixed");
  expect(await page.evaluate(() => caches.keys())).toHaveLength(1);
});

test("a new service worker is not installed with the old page, as a CDN may serve it", async ({ page }) => {
  const old = deploy("old");
  await firstVisit(page);
  const root = deploy("new");
  const html = readFileSync(join(root, "index.html"));
  cpSync(join(old, "index.html"), join(root, "index.html"));
  expect(await update(page)).toBe("redundant");
  writeFileSync(join(root, "index.html"), html);
  expect(await update(page)).toBe("installed");
});

test("another page in the folder is not answered with the app", async ({ page }) => {
  const root = deploy("only");
  writeFileSync(join(root, "notes.html"), "<h1>Notes</h1>");
  await firstVisit(page);
  await page.goto(`${address}notes.html`);
  await expect(page.getByRole("heading")).toHaveText("Notes");
  host.stop();
  await expireHttpCache(page);
  await page.goto(`${address}index.html${RUN}`);
  await expectRunning(page, "only");
});
