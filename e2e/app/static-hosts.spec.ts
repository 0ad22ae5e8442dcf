/** The site under serve-handler, which redirects `x.html` to `x` and serves a folder without its slash. */

import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, type Page, test } from "playwright/test";
import { DIST, StaticHost } from "../helpers/static-host.ts";

const RELEASED_WORKER = readFileSync(
  new URL("../../fixtures/released/service-worker-0d05e623.js", import.meta.url),
  "utf8",
);
const LAB = "#/labs/reliable-broadcast";

let host: StaticHost;
let address = "";

test.beforeEach(async () => {
  host = new StaticHost();
  host.serveOptions = {};
  address = await host.start();
});
test.afterEach(() => host.stop());

/** Puts the site into a folder of the host, with these files added or replaced. */
function publish(folder: string, files: Readonly<Record<string, string>> = {}): void {
  host.root = test.info().outputPath("host");
  const site = join(host.root, folder);
  mkdirSync(site, { recursive: true });
  for (const name of readdirSync(DIST)) if (!(name in files)) symlinkSync(join(DIST, name), join(site, name));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(site, name), text);
}

const courseOf = (title: string) => ({
  "course.txt": "week1.md",
  "week1.md": `# ${title}\n\n## Start\n\n\`\`\`predict q1\nquestion: How many?\noption: Two\nright: Three\n\`\`\``,
});

const title = (page: Page) => page.getByRole("main").getByRole("heading", { level: 1 });
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

/** Installs the service worker without the page's own delay. */
async function firstVisit(page: Page, site: string): Promise<void> {
  await page.goto(`${site}#/course`);
  await expect(title(page)).toBeVisible();
  await page.evaluate(async () => {
    await navigator.serviceWorker.register("./sw.js");
    await navigator.serviceWorker.ready;
  });
  await page.goto("about:blank");
}

async function expectLabAndPlayground(page: Page, site: string): Promise<void> {
  await page.goto(site + LAB);
  await button(page, "Check").click();
  await expect(page.getByText(/^Score \d+ of 100/).first()).toBeVisible();
  await page.goto(`${site}#/playground`);
  await expect(page.locator(".console [data-kind=result]").last()).toHaveText("1");
  expect(await page.evaluate(() => navigator.serviceWorker.controller?.state)).toBe("activated");
}

test.describe("with the service worker", () => {
  test.use({ serviceWorkers: "allow" });

  test("a lab and the Playground run at a second visit, and the course opens on a silent network", async ({
    page,
  }) => {
    publish("course");
    await firstVisit(page, `${address}course`);
    await expectLabAndPlayground(page, `${address}course/`);
    await page.goto("about:blank");
    host.isSilent = true;
    // Without time-outs, a page that waits for the network never opens.
    await page.addInitScript(() => {
      AbortSignal.timeout = () => new AbortController().signal;
    });
    await page.goto(`${address}course/#/course/raft`);
    await expect(title(page)).toContainText("Raft");
  });

  test("a visitor with the worker of 0.5.0 gets a working lab without doing anything", async ({ page }) => {
    const files = /const files = .*?\];/s;
    const current = readFileSync(join(DIST, "sw.js"), "utf8");
    publish("", { "sw.js": RELEASED_WORKER.replace(files, files.exec(current)?.[0] ?? "") });
    await firstVisit(page, address);
    await Promise.all([
      page.waitForEvent("requestfailed", (request) => request.url().endsWith("sandbox.html")),
      page.goto(address + LAB),
    ]);
    host.root = DIST;
    await page.reload();
    await expect(page).toHaveURL(/\?updated=\w+#\/labs\/reliable-broadcast/);
    await expect(button(page, "Check")).toBeVisible();
    await expectLabAndPlayground(page, address);
  });

  test("the manual's pages that were read open from their links on a silent network", async ({ page }) => {
    const titles = new Map<string, string>();
    for (const file of ["index.html", "limits.html"]) {
      await page.goto(`${address}manual/${file}`);
      titles.set(file, await page.title());
      const isKept = async () =>
        (await Promise.all([location.href, "manual.css", "search.js"].map((url) => caches.match(url)))).every(
          Boolean,
        );
      await expect.poll(() => page.evaluate(isKept)).toBe(true);
    }
    host.isSilent = true;
    for (const [file, expected] of titles) {
      await page.goto(`${address}manual/${file}`, { waitUntil: "domcontentloaded" });
      await expect(page).toHaveTitle(expected);
    }
  });
});

test("the app, the manual and the join page find their files on a host that removes the final slash", async ({
  page,
}) => {
  publish("networks", courseOf("Quorums"));
  host.serveOptions = { trailingSlash: false };
  await page.goto(`${address}networks/index.html#/course/week1`);
  await expect(title(page)).toHaveText("Quorums");
  await page.goto(`${address}networks/manual/index.html`);
  await page.locator('nav a[href="deploy.html"]').first().click();
  await expect(title(page)).toHaveText("Host the page");
  const [relay] = await Promise.all([
    page.waitForRequest(/relay\.json/),
    page.goto(`${address}networks/join`),
  ]);
  expect(relay.url()).toBe(`${address}networks/relay.json`);
});

test("two courses of one host keep their own chapters and answers", async ({ page }) => {
  publish("networks", courseOf("Quorums"));
  publish("systems", courseOf("Paging"));
  const two = page.getByRole("radio", { name: "Two" });
  await page.goto(`${address}networks/#/course/week1`);
  await two.press("Space");
  await button(page, "Check my answer").press("Enter");
  await page.goto(`${address}systems/#/course/week1`);
  await expect(title(page)).toHaveText("Paging");
  await expect(two).not.toBeChecked();
  await page.route(/course\.txt|week1\.md/, (route) => route.abort());
  await page.goto(`${address}networks/#/course/week1`);
  await expect(title(page)).toHaveText("Quorums");
  await expect(page.getByText("Not quite")).toBeVisible();
});

test("a link to a chapter that is newer than the cached course waits for a slow site", async ({ page }) => {
  publish("", { ...courseOf("Quorums"), "week2.md": "# Leases\n\nThey expire." });
  await page.clock.install();
  await page.goto(`${address}#/course/week1`);
  await expect(title(page)).toHaveText("Quorums");
  await page.route("**/course.txt", async (route) => {
    await page.clock.runFor(1_000);
    await expect(page.getByText("Loading the course…")).toBeVisible();
    await route.fulfill({ body: "week1.md\nweek2.md" });
  });
  await page.goto(`${address}?again#/course/week2`);
  await expect(title(page)).toHaveText("Leases");
});

test("from a file, and in a frame without an origin, the page says what it needs", async ({ page }) => {
  await page.goto(pathToFileURL(join(DIST, "index.html")).href);
  await expect(page.getByText("Serve its folder with a web server")).toBeVisible();
  publish("", {
    "slides.html": '<iframe sandbox="allow-scripts" src="./" width="900" height="600"></iframe>',
  });
  await page.goto(`${address}slides.html`);
  await expect(page.frameLocator("iframe").getByText("Add allow-same-origin")).toBeVisible();
});
