// `npm run bench -- class [PHONES]`: simulated phones answer predictions and vote as agents on a real presenter's page.
//
// The phones run the join page's own code over `ws`, and the relay is `mabeam serve --class`. The k-th vote counts as shown at the
// first paint with k votes. The run plays during the predictions; a ballot holds it. Exit code 1 if a goal is missed.
import { spawn } from "node:child_process";
import { cpus } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { chromium } from "playwright";
import { WebSocket } from "ws";
import { newPhone, Phone } from "#course/class/model/phone.ts";
import { findBrowser, launchArguments } from "../../../tools/browser.mjs";
import { root } from "../../../tools/project.mjs";
import { medianOf, quantileOf } from "../commands/measuring/statistics.ts";

/** @typedef {import("playwright").Page} Page */
/** @typedef {{ frames: number, shown: [answers: number, atMs: number][] }} Watched */
/** @typedef {{ phone: Phone, state?: import("#course/class/model/phone.ts").PhoneState }} Student */

const goals = { p95Ms: 250, framesPerSecond: 30, joinMs: 5_000 };
const rounds = 3;
/** All votes of a round fall into this time. */
const votingMs = 3_000;
const measuredSeconds = (rounds * votingMs) / 1_000;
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
      const line = document.querySelector(".live-poll .hint, .live .activity-row > span");
      const count = Number(/(\d+) of /.exec(line?.textContent ?? "")?.[1] ?? 0);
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

/** @param {Page} page @param {readonly Student[]} voters @param {string} activity @param {(i: number) => unknown} messageOf */
async function timeVotes(page, voters, activity, messageOf) {
  const watching = page.evaluate(watch, { forMs: votingMs, answers: voters.length });
  const sentMs = await Promise.all(
    voters.map(async ({ phone }, i) => {
      await sleep(Math.random() * votingMs);
      phone.send(activity, messageOf(i));
      return Date.now();
    }),
  );
  const { frames, shown } = await watching;
  const delaysMs = sentMs
    .sort((a, b) => a - b)
    .map((atMs, k) => (shown.find(([count]) => count > k)?.[1] ?? Number.POSITIVE_INFINITY) - atMs);
  return { frames, delaysMs };
}

/** @param {Page} page @param {readonly Student[]} students @param {number} round */
async function predict(page, students, round) {
  await page.getByLabel("Question", { exact: true }).fill("Will the leader survive?");
  await press(page, "Pause and ask");
  await page.getByText(/^0 of \d+ answered/).waitFor();
  await page.evaluate(() => window.mabeam?.session.transport({ kind: "play" }));
  const result = await timeVotes(page, students, "prediction", (i) => ({ round, guess: i % 2 }));
  await press(page, "Reveal and continue");
  await press(page, "Next question");
  return result;
}

/** @param {Student} student */
function ballotOf({ state }) {
  const shared = /** @type {import("#course/class/model/activities/agent.ts").AgentShared | undefined} */ (
    state?.shared["agent"]
  );
  const own = /** @type {import("#course/class/model/activities/agent.ts").AgentOwn | undefined} */ (
    state?.own?.activities["agent"]
  );
  return { round: shared?.open?.round, canVote: Boolean(own?.seat) };
}

/** @param {Page} page @param {readonly Student[]} students */
async function holdBallot(page, students) {
  const timer = page.locator(".live").getByRole("timer");
  const propose = page.getByRole("button", { name: "Propose another learning rate", disabled: false });
  // An agent may have a proposal of its own first.
  await timer.or(propose).waitFor();
  await propose.evaluateAll((buttons) => /** @type {HTMLElement | undefined} */ (buttons[0])?.click());
  await timer.waitFor();
  while (students.some((student) => ballotOf(student).round === undefined)) await sleep(20);
  const ballots = students.map(ballotOf);
  const voters = students.filter((_, i) => ballots[i]?.canVote);
  const round = ballots[0]?.round;
  const result = await timeVotes(page, voters, "agent", (i) => ({
    round,
    choice: i % 3 ? "accept" : "reject",
  }));
  await press(page, "Close now");
  await timer.waitFor({ state: "detached" });
  while (students.some((student) => ballotOf(student).round === round)) await sleep(20);
  return result;
}

/** @param {(round: number) => ReturnType<typeof timeVotes>} play */
async function overRounds(play) {
  const results = [];
  for (let round = 1; round <= rounds; round++) results.push(await play(round));
  return {
    delaysMs: results.flatMap(({ delaysMs }) => delaysMs),
    rate: results.reduce((sum, { frames }) => sum + frames, 0) / measuredSeconds,
  };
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
  const joinMs = performance.now() - startMs;
  await page.close();
  return joinMs;
}

/** @param {string} url @param {string} code @param {number} i */
function simulatedStudent(url, code, i) {
  const openSocket = () => /** @type {never} */ (new WebSocket(`${url.replace("http", "ws")}relay/phone`));
  /** @type {Student} */
  const student = {
    phone: new Phone({
      openSocket,
      saved: newPhone(code, `Phone ${i}`),
      save() {},
      onChange(state) {
        student.state = state;
      },
    }),
  };
  return student;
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
  const students = Array.from({ length: count }, (_, i) => simulatedStudent(url, code, i));
  const phones = students.map(({ phone }) => phone);
  try {
    await page.getByText(`${count} online`).waitFor();
    const predictions = await overRounds((round) => predict(page, students, round));
    const joinMs = await timeJoin(browser, `${url}join/#${code}`);
    // A ballot leaves the screen with its last vote, before that is painted. So one more student is there, and never votes.
    const silent = simulatedStudent(url, code, count);
    phones.push(silent.phone);
    await page.getByRole("tab", { name: "Vote" }).click();
    await page.getByLabel("Time to vote").selectOption("90");
    await press(page, "Let students vote");
    await sleep(warmUpMs);
    const ballots = await overRounds(() => holdBallot(page, students));
    return { predictions, ballots, joinMs, rateAlone: baseline.frames / measuredSeconds };
  } finally {
    for (const phone of phones) phone.close();
  }
}

/** @param {string} name @param {Awaited<ReturnType<typeof overRounds>>} result @returns {[text: string, isMet: boolean][]} */
function linesOf(name, { delaysMs, rate }) {
  const [p50, p95] = [medianOf(delaysMs), quantileOf(delaysMs, 0.95)];
  return [
    [
      `${name}: ${delaysMs.length} votes, sent to shown: p50 ${p50} ms, p95 ${p95} ms (goal ${goals.p95Ms} ms)`,
      p95 <= goals.p95Ms,
    ],
    [`${name}: ${rate.toFixed(1)} frames/s (goal ${goals.framesPerSecond})`, rate >= goals.framesPerSecond],
  ];
}

const [given = "300", ...stray] = process.argv.slice(2);
if (!/^[1-9]\d*$/.test(given) || Number(given) >= 499 || stray.length > 0) {
  process.stderr.write("usage: npm run bench -- class [PHONES]   (1 to 498, default 300)\n");
  process.exit(2);
}
const browser = await chromium.launch({ executablePath: await findBrowser(), args: launchArguments() });
const relay = startRelay();
try {
  const { predictions, ballots, rateAlone, joinMs } = await measure(browser, await relay.url, Number(given));
  /** @type {[text: string, isMet: boolean][]} */
  const lines = [
    ...linesOf("predictions", predictions),
    ...linesOf("agents' ballots", ballots),
    [`join on a throttled phone: ${Math.round(joinMs)} ms (goal ${goals.joinMs} ms)`, joinMs <= goals.joinMs],
  ];
  process.stdout.write(`${given} phones; ${cpus().length} × ${cpus()[0]?.model}\n`);
  process.stdout.write(`without a class: ${rateAlone.toFixed(1)} frames/s\n`);
  for (const [text, isMet] of lines) process.stdout.write(`${isMet ? "met   " : "MISSED"} ${text}\n`);
  process.exitCode = lines.every(([, isMet]) => isMet) ? 0 : 1;
} finally {
  relay.stop();
  await browser.close();
}
