// The slides and the video of a figure, read back, and the run on the screen that they must leave alone.

import { readdirSync, readFileSync } from "node:fs";
import { strFromU8, unzipSync } from "fflate";
import { ALL_FORMATS, BufferSource, Input } from "mediabunny";
import { type Download, expect, type Page } from "playwright/test";
import { LICENCES } from "../../src/dashboard/shell/licences.ts";
import { choose } from "../../tools/generate/open-scenario.mjs";
import { axeFindings } from "../helpers/axe.ts";
import { chooseFromMenu } from "../helpers/menus.ts";
import { inPage, readRun } from "../helpers/page.ts";
import { mismatch, type Pixels, readPng } from "../helpers/pixels.ts";
import { test } from "../helpers/test.ts";
import { advance, openPaused } from "../helpers/virtual-time.ts";

/** A short story, so that few frames are drawn. */
const EMBED = "#/run/platform?v=8&embed=1&t=1&until=1.9";
/** Where a slide of 1280 × 720 has its picture. */
const PICTURE = { x: 36, y: 132, width: 1200, height: 480 };

async function useFigure(page: Page, entry: RegExp): Promise<void> {
  await page.getByRole("button", { name: "Use this figure" }).click();
  await page.getByRole("menuitem", { name: entry }).click();
}

async function privateRuns(page: Page): Promise<number> {
  const names = await Promise.allSettled(page.workers().map((worker) => worker.evaluate(() => self.name)));
  return names.filter((name) => name.status === "fulfilled" && name.value === "figure").length;
}

async function downloaded(page: Page, ask: () => Promise<void>): Promise<[Download, Buffer]> {
  const waiting = page.waitForEvent("download");
  await ask();
  const download = await waiting;
  return [download, readFileSync(await download.path())];
}

function slidesIn(zip: Buffer): {
  readonly captions: string[];
  readonly images: Uint8Array[];
  readonly svgs: string[];
} {
  const files = unzipSync(zip);
  const lines = strFromU8(files["captions.txt"] ?? new Uint8Array())
    .trim()
    .split("\n");
  const names = lines.map((line) => line.slice(0, line.indexOf(":")));
  expect(Object.keys(files)).toHaveLength(2 * names.length + 1);
  return {
    captions: lines.map((line) => line.slice(line.indexOf(":") + 2)),
    images: names.map((name) => files[`${name}.png`] ?? new Uint8Array()),
    svgs: names.map((name) => strFromU8(files[`svg/${name}.svg`] ?? new Uint8Array())),
  };
}

/** The first and the last frame at 1280 × 720, decoded by the browser in a page without the app's security policy. */
async function endsOf(page: Page, file: Buffer, type: string): Promise<Pixels[]> {
  const reader = await page.context().newPage();
  await reader.route("**/reader", (route) => route.fulfill({ contentType: "text/html", body: "" }));
  await reader.route("**/video", (route) => route.fulfill({ contentType: type, body: file }));
  await reader.goto("./reader");
  const addresses = await reader.evaluate(async () => {
    const blob = await (await fetch("video")).blob();
    const canvas = Object.assign(document.createElement("canvas"), { width: 1280, height: 720 });
    const shot = (source: CanvasImageSource): string => {
      canvas.getContext("2d")?.drawImage(source, 0, 0, 1280, 720);
      return canvas.toDataURL();
    };
    if (blob.type === "image/gif") {
      const decoder = new ImageDecoder({ data: await blob.arrayBuffer(), type: blob.type });
      await Promise.all([decoder.tracks.ready, decoder.completed]);
      const first = shot((await decoder.decode()).image);
      const frameIndex = (decoder.tracks.selectedTrack?.frameCount ?? 0) - 1;
      return [first, shot((await decoder.decode({ frameIndex })).image)];
    }
    const video = Object.assign(document.createElement("video"), { src: URL.createObjectURL(blob) });
    const next = (event: string): Promise<unknown> =>
      new Promise((resolve, reject) => {
        video.addEventListener(event, resolve);
        video.onerror = () => reject(new Error(video.error?.message));
      });
    await next("loadeddata");
    const shownSeconds = (): number => {
      const frame = new VideoFrame(video);
      const { timestamp } = frame;
      frame.close();
      return timestamp / 1e6;
    };
    const shots = [];
    for (const seconds of [0.1, video.duration - 0.1]) {
      video.currentTime = seconds;
      await next("seeked");
      // The event can come while the element still has the frame from before the seek.
      while (Math.abs(shownSeconds() - seconds) > 0.05)
        await new Promise((resolve) => setTimeout(resolve, 10));
      shots.push(shot(video));
    }
    return shots;
  });
  await reader.close();
  return addresses.map((address) => readPng(Buffer.from(address.split(",")[1] ?? "", "base64")));
}

test("the Overview's story becomes slides through Share, and the run stays as it was", async ({ page }) => {
  await openPaused(page, "#/run/supervision-basics?v=8");
  await choose(page, "platform");
  await advance(page, 1);
  await page.getByRole("button", { name: /^Crash/ }).click();
  await advance(page, 0.1);
  const state = "JSON.stringify([location.hash, runStore.getState().assigns.timeline])";
  const before = [await readRun(page), await inPage(page, state)];
  const [download, zip] = await downloaded(page, () => chooseFromMenu(page, "Share", /^Steps for slides/));
  expect([await readRun(page), await inPage(page, state)]).toEqual(before);
  expect(download.suggestedFilename()).toMatch(/^mabeam-platform-seed-42-.*steps\.zip$/);
  const { captions, images, svgs } = slidesIn(zip);
  expect(captions.slice(1).join("\n")).toMatch(/n\d, crashed.*\n.*elected.*\n.*agents/s);
  for (const [index, svg] of svgs.entries()) {
    expect(svg).toContain(`Step ${index + 1} of ${svgs.length}`);
    const written = [...svg.matchAll(/<text[^>]*>([^<]*)/g)].map(([, text]) => text).join(" ");
    expect(written).toContain(captions[index]);
    expect(/<desc>[^<]*(down|crashed)/.test(svg), captions[index]).toBe(index > 0);
  }
  expect(readPng(images[0] ?? new Uint8Array())).toMatchObject({ width: 1920, height: 1080 });
  await expect.poll(() => privateRuns(page)).toBe(0);
});

test("the slides of a protocol are the stops of Next message, in a chapter and on the dashboard", async ({
  page,
}) => {
  await page.goto("./#/course/time/a-call-that-gets-no-answer");
  const figure = page.getByRole("region", { name: "A shop's request to the bank is lost" });
  const next = figure.getByRole("button", { name: "Next message" });
  await figure.scrollIntoViewIfNeeded();
  await expect(next).toBeVisible();
  await figure.getByRole("button", { name: "Use this figure" }).press("Enter");
  const [, zip] = await downloaded(page, () => page.getByRole("menuitem", { name: /^Steps/ }).click());
  const [, ...captions] = slidesIn(zip).captions;
  expect(captions.join("\n")).toMatch(
    /^You cut.*\nThe shop sends.*\n.*is lost.*\nYou healed.*\n(.*\n){3}.*has charged 120.$/,
  );
  await expect(page.getByRole("dialog")).toHaveCount(0);
  for (const caption of captions) {
    await next.click();
    await expect(figure.locator(".topic-outcome")).toHaveText(caption);
  }
  await expect(next).toBeDisabled();

  await openPaused(page, "#/run/lost-reply?t=0.05");
  await page.getByRole("button", { name: "Next message" }).click();
  await expect(page.locator(".topic-outcome")).toHaveText(captions[1] ?? "");
});

for (const format of ["video", "gif"] as const)
  test(`an untouched figure's ${format} shows its action, from the first slide to the last`, async ({
    page,
  }) => {
    if (format === "gif") await page.addInitScript(() => Reflect.deleteProperty(window, "VideoEncoder"));
    const parts: string[] = [];
    page.on("request", (request) =>
      parts.push(...(/optional\.(video|gif)\./.exec(request.url())?.slice(1) ?? [])),
    );
    await openPaused(page, EMBED);
    const said = await page.locator(".topic-outcome").textContent();
    const { captions, images } = slidesIn((await downloaded(page, () => useFigure(page, /^Steps/)))[1]);
    expect(captions[0]).toBe(said);
    expect(captions.length).toBeGreaterThan(2);
    expect(parts).toEqual([]);

    const [download, file] = await downloaded(page, () => useFigure(page, /^Video/));
    expect(parts).toEqual([format]);
    const ending = download.suggestedFilename().split(".").at(-1);
    expect(ending).toMatch(format === "gif" ? /^gif$/ : /^(mp4|webm)$/);
    const frames = await endsOf(page, file, format === "gif" ? "image/gif" : `video/${ending}`);
    const slides = [images[0], images.at(-1)].map((image) => readPng(image ?? new Uint8Array()));
    for (const [i, frame] of frames.entries())
      for (const [j, slide] of slides.entries())
        expect(mismatch(slide, frame, PICTURE, 1.5) < 0.1, `frame ${i} and slide ${j}`).toBe(i === j);
    await expect(page.locator(".topic-outcome")).toHaveText(said ?? "");
    if (format === "gif") return;
    const track = await new Input({
      source: new BufferSource(file),
      formats: ALL_FORMATS,
    }).getPrimaryVideoTrack();
    expect([track?.displayWidth, track?.displayHeight]).toEqual([1280, 720]);
    // A second for each step, and the pauses at both ends, however slow this machine is.
    const seconds = captions.length - 1 + 3;
    expect(await track?.computeDuration()).toBeCloseTo(seconds, 1);
    expect((await track?.computePacketStats())?.packetCount).toBe(25 * seconds);
  });

test("a video shows its progress, and Cancel ends it without a file", async ({ page }) => {
  const downloads: Download[] = [];
  page.on("download", (download) => downloads.push(download));
  await openPaused(page, "#/run/rate-limiting?v=8&t=1");
  await useFigure(page, /^Video/);
  const dialog = page.getByRole("dialog", { name: "Save a video" });
  await expect(dialog).toContainText(/Frame ([2-9]|\d\d+) of \d+/);
  expect(await privateRuns(page)).toBe(1);
  await expect(dialog.getByRole("button", { name: "Cancel" })).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(dialog).toHaveCount(0);
  await expect(page.getByRole("button", { name: "Use this figure" })).toBeFocused();
  await expect.poll(() => privateRuns(page)).toBe(0);
  await expect(page.locator("figure.picture")).toHaveCount(1);
  const [image] = await downloaded(page, () => useFigure(page, /^SVG/));
  expect(downloads).toEqual([image]);
});

test("a page without a picture has no story, and says so", async ({ page }) => {
  await openPaused(page, "#/run/rate-limiting?v=8&lens=processes&t=1");
  await chooseFromMenu(page, "Share", /^Video/);
  await expect(page.getByRole("dialog").getByRole("alert")).toContainText("no picture");
  expect(await axeFindings(page, "dialog")).toEqual([]);
  await page.getByRole("button", { name: "Close" }).click();
  await expect.poll(() => privateRuns(page)).toBe(0);
});

test("the encoders are not precached, and their licences are shipped", async ({ request }) => {
  const worker = await (await request.get("./sw.js")).text();
  const [, precached = "", optional = ""] =
    /const files = (\[.*?\]);.*const optionalFiles = (\[.*?\]);/s.exec(worker) ?? [];
  expect(optional.match(/encode-(webcodecs|gif)/g)?.sort()).toEqual(["encode-gif", "encode-webcodecs"]);
  expect(precached).not.toMatch(/encode-|mediabunny|gifenc|licenses/);
  const licences = await (await request.get("./licenses/libraries.txt")).text();
  for (const name of [/^## mediabunny .*MPL-2\.0/m, /^## gifenc .*MIT/m, /^## fflate .*MIT/m])
    expect(licences).toMatch(name);
  for (const { path } of LICENCES) expect(await (await request.get(`./${path}`)).text()).toMatch(/License/);
  // GitHub Pages leaves out names that begin with a dot, so only the build's own records may have one.
  const paths = readdirSync(new URL("../../dist", import.meta.url), { recursive: true, encoding: "utf8" });
  const hidden = paths.filter((path) => /(^|\/)\./.test(path));
  expect(hidden.sort()).toEqual([".vite", ".vite/fingerprint", ".vite/manifest.json"]);
});
