// `npm run bench:class -- [PHONES]`: simulated phones vote on a real presenter's page while its simulation runs.
//
// The phones run the join page's own code over `ws`, and the relay is `mabeam serve --class`. The k-th vote counts as shown at the
// first paint with k answers. Exit code 1 if a goal is missed.
import { spawn } from "node:child_process";
import { cpus } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { chromium } from "playwright";
import { WebSocket } from "ws";
import { newPhone, Phone } from "../src/class/phone.ts";
import { findBrowser, launchArguments } from "./browser.mjs";
import { root } from "./project.mjs";

/** @typedef {import("playwright").Page} Page */
/** @typedef {{ frames: number, shown: [answers: number, atMs: number][] }} Watched */

const goals = { p95Ms: 250, framesPerSecond: 30, joinMs: 5_000 };
const rounds = 3;
/** All votes of a round fall into this time. */
const votingMs = 3_000;
const warmUpMs = 5_000;
/** Lighthouse's mobile profile, with a processor four times slower. */
const slow4g = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 93_750 };

/** @param {Page} page @param {string} name */
const press = (page, name) => page.getByRole("button", { name, exact: true }).click();

function startRelay() {
  const child = spawn(process.execPath, ["tools/cli.mjs", "serve", "--class", "--port", "0"], {
    cwd: root,
    stdio: ["ignore", "pipe", "inherit"],
  });
  /** @type {Promise<string>} */
  const url = new Promise((resolve, reject) => {
    child.stdout.once("data", (text) => resolve(/http\S+/.exec(String(text))?.[0] ?? ""));
    child.once("exit", () => reject(new Error("serve --class ended")));
  });
  return { url, stop: () => child.kill() };
}

/** @param {import("playwright").Browser} browser @param {string} url */
async function openDashboard(browser, url) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: "block" });
  page.setDefaultTimeout(120_000);
  await page.goto(url);
  await page.locator("#still").waitFor({ state: "detached" });
  await sleep(warmUpMs);
  return page;
}

/**
 * Runs in the page: counts frames for so long, and notes when the number of answers was painted. It goes on until all are there.
 *
 * @param {{ forMs: number, answers: number }} options
 * @returns {Promise<Watched>}
 */
function watch({ forMs, answers }) {
  const endMs = Date.now() + forMs;
  /** @type {Watched} */
  const watched = { frames: 0, shown: [] };
  return new Promise((resolve) => {
    const onFrame = () => {
      if (Date.now() <= endMs) watched.frames++;
      const count = Number.parseInt(
        document.querySelector(".live-poll .lesson-hint")?.textContent ?? "0",
        10,
      );
      const isDone = Date.now() > endMs + (count >= answers ? 0 : 30_000);
      // A timer set here fires after this frame's paint.
      setTimeout(() => {
        watched.shown.push([count, Date.now()]);
        if (isDone) resolve(watched);
      });
      if (!isDone) requestAnimationFrame(onFrame);
    };
    requestAnimationFrame(onFrame);
  });
}

/** @param {Page} page @param {readonly Phone[]} phones @param {number} round */
async function vote(page, phones, round) {
  await page.getByLabel("Question", { exact: true }).fill("Will the leader survive?");
  await press(page, "Pause and ask");
  await page.getByText(`0 of ${phones.length} answered`).waitFor();
  await page.evaluate(() => window.mabeam?.session.transport({ kind: "play" }));
  const watching = page.evaluate(watch, { forMs: votingMs, answers: phones.length });
  const sentMs = await Promise.all(
    phones.map(async (phone, i) => {
      await sleep(Math.random() * votingMs);
      phone.send("prediction", { round, guess: i % 2 });
      return Date.now();
    }),
  );
  const { frames, shown } = await watching;
  await press(page, "Reveal and continue");
  await press(page, "Next question");
  const delaysMs = sentMs
    .sort((a, b) => a - b)
    .map((atMs, k) => (shown.find(([count]) => count > k)?.[1] ?? Number.POSITIVE_INFINITY) - atMs);
  return { frames, delaysMs };
}

/** From scanning the code to being in the class. @param {import("playwright").Browser} browser @param {string} address */
async function timeJoin(browser, address) {
  const page = await browser.newPage({ viewport: { width: 390, height: 844 } });
  const devTools = await page.context().newCDPSession(page);
  await devTools.send("Network.enable");
  await devTools.send("Network.emulateNetworkConditions", slow4g);
  await devTools.send("Emulation.setCPUThrottlingRate", { rate: 4 });
  const startMs = performance.now();
  await page.goto(address);
  await press(page, "Join");
  await page.getByText("Connected", { exact: true }).waitFor();
  return performance.now() - startMs;
}

/** @param {string} url @param {string} code @param {number} i */
function simulatedPhone(url, code, i) {
  const openSocket = () => /** @type {never} */ (new WebSocket(`${url.replace("http", "ws")}relay/phone`));
  return new Phone({ openSocket, saved: newPhone(code, `Phone ${i}`), save() {}, onChange() {} });
}

/** @param {import("playwright").Browser} browser @param {string} url @param {number} count */
async function measure(browser, url, count) {
  const alone = await openDashboard(browser, url);
  const baseline = await alone.evaluate(watch, { forMs: rounds * votingMs, answers: 0 });
  await alone.close();
  const page = await openDashboard(browser, url);
  await page.keyboard.press("e");
  await page.getByRole("tab", { name: "Live" }).click();
  await press(page, "Start a live class");
  const code = (await page.locator("dialog .live-code").innerText()).replace(" ", "");
  await press(page, "Go to the run");
  const phones = Array.from({ length: count }, (_, i) => simulatedPhone(url, code, i));
  try {
    await page.getByText(`${count} online`).waitFor();
    const results = [];
    for (let round = 1; round <= rounds; round++) results.push(await vote(page, phones, round));
    const seconds = (rounds * votingMs) / 1_000;
    return {
      delaysMs: results.flatMap(({ delaysMs }) => delaysMs).sort((a, b) => a - b),
      rate: results.reduce((sum, { frames }) => sum + frames, 0) / seconds,
      rateAlone: baseline.frames / seconds,
      joinMs: await timeJoin(browser, `${url}join/#${code}`),
    };
  } finally {
    for (const phone of phones) phone.close();
  }
}

const [given = "300", ...stray] = process.argv.slice(2);
if (!/^[1-9]\d*$/.test(given) || Number(given) >= 500 || stray.length > 0) {
  process.stderr.write("usage: npm run bench:class -- [PHONES]   (1 to 499, default 300)\n");
  process.exit(2);
}
const browser = await chromium.launch({ executablePath: await findBrowser(), args: launchArguments() });
const relay = startRelay();
try {
  const { delaysMs, rate, rateAlone, joinMs } = await measure(browser, await relay.url, Number(given));
  const [p50 = 0, p95 = 0] = [0.5, 0.95].map((share) => delaysMs[Math.ceil(share * delaysMs.length) - 1]);
  /** @type {[text: string, isMet: boolean][]} */
  const lines = [
    [`vote sent to shown: p50 ${p50} ms, p95 ${p95} ms (goal ${goals.p95Ms} ms)`, p95 <= goals.p95Ms],
    [
      `frames/s: ${rate.toFixed(1)} (goal ${goals.framesPerSecond}); without a class ${rateAlone.toFixed(1)}, ratio ${(rate / rateAlone).toFixed(2)}`,
      rate >= goals.framesPerSecond,
    ],
    [`join on a throttled phone: ${Math.round(joinMs)} ms (goal ${goals.joinMs} ms)`, joinMs <= goals.joinMs],
  ];
  process.stdout.write(`${given} phones, ${delaysMs.length} votes; ${cpus().length} × ${cpus()[0]?.model}\n`);
  for (const [text, isMet] of lines) process.stdout.write(`${isMet ? "met   " : "MISSED"} ${text}\n`);
  process.exitCode = lines.every(([, isMet]) => isMet) ? 0 : 1;
} finally {
  relay.stop();
  await browser.close();
}
