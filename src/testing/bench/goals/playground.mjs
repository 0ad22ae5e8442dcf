// Measures a first visit to the Playground, and the time from Enter until an entry's answer and pictures are painted.
import { chromium } from "playwright";
import { launchArguments, withoutCostlyFeatures } from "../../../../tools/browser.mjs";
import { dist } from "../../../../tools/build/build.mjs";
import { measureFiles } from "../../../../tools/build/bundle-budget.mjs";
import { requestedFiles } from "../../../../tools/build/first-visit.mjs";
import { medianOf } from "../../commands/measuring/statistics.ts";
import { timeRow } from "./time-row.mjs";

const VISITS = Number(process.env["PLAYGROUND_GOAL_VISITS"] ?? 5);
const ENTRY_MAX_MS = 200;
const PATIENCE_MS = 180_000;
/** Nobody presses Enter in the frame in which they finish typing. */
const TYPING_MS = 300;

/**
 * Text that the newest entry's result, the sequence diagram and the process tree must have.
 *
 * @typedef {{ answer: string, diagram: string, tree: string }} Expected
 */

/** @type {Expected} */
const OPENING = { answer: "1", diagram: '{:store, "hi"}', tree: "garden" };

/** @type {readonly (Expected & { text: string })[]} */
const ENTRIES = [
  { text: 'Chat.Room.say("lobby", "again")', answer: "2", diagram: "1 → 2", tree: "state: 2" },
  { text: 'Chat.open("attic")', answer: "{:ok, #PID", diagram: "attic", tree: "attic" },
  {
    text: 'for _ <- 1..30, do: Chat.Room.say("attic", "x")',
    answer: "30]",
    diagram: "29 → 30",
    tree: "state: 30",
  },
  {
    text: "Agent.start(fn -> :ready end, name: Flag)",
    answer: "{:ok, #PID",
    diagram: ":ready",
    tree: "Flag",
  },
  {
    text: "Process.exit(Process.whereis(Chat.Archive), :kill)",
    answer: "true",
    diagram: ":killed",
    tree: "Chat.Archive",
  },
];

/**
 * @param {string} executablePath
 * @param {string} url
 * @returns {Promise<readonly import("./main.mjs").Row[]>}
 */
export async function playgroundGoals(executablePath, url) {
  const browser = await chromium.launch({
    executablePath,
    args: [...launchArguments(), withoutCostlyFeatures],
  });
  try {
    /** @type {Awaited<ReturnType<typeof visit>>[]} */
    const visits = [];
    for (let i = 0; i < VISITS; i++) visits.push(await visit(browser, url));
    const entriesMs = ENTRIES.map((_, index) =>
      medianOf(visits.flatMap((one) => one.entriesMs[index] ?? [])),
    );
    const firstMs = Math.round(medianOf(visits.map((one) => one.firstMs)));
    const kilobytes = Math.round(medianOf(visits.map(({ bytes }) => bytes)) / 1000);
    return [
      timeRow("Playground, answer and pictures of the median entry", entriesMs, ENTRY_MAX_MS),
      timeRow("Playground, answer and pictures of the slowest entry", [Math.max(...entriesMs)], ENTRY_MAX_MS),
      {
        table: "Goals",
        name: "Playground, first visit until the example is drawn",
        cells: ["none", `${firstMs} ms, ${kilobytes} kB gzip`],
        holds: true,
      },
    ];
  } finally {
    await browser.close();
  }
}

/**
 * With empty caches, over the loopback interface.
 *
 * @param {import("playwright").Browser} browser
 * @param {string} url
 */
async function visit(browser, url) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 }, serviceWorkers: "block" });
  page.setDefaultTimeout(PATIENCE_MS);
  /** @type {import("playwright").Request[]} */
  const requests = [];
  page.on("request", (request) => requests.push(request));
  await page.goto(`${url}#/playground`, { waitUntil: "commit" });
  const firstMs = await page.evaluate(timeUntilPainted, { ...OPENING, patienceMs: PATIENCE_MS });
  const files = requestedFiles(requests, url);
  const prompt = page.getByRole("textbox", { name: /^Elixir entry/ });
  const entriesMs = [];
  for (const { text, ...expected } of ENTRIES) {
    await prompt.fill(text);
    const painted = page.evaluate(timeUntilPainted, { ...expected, patienceMs: PATIENCE_MS });
    await page.waitForTimeout(TYPING_MS);
    await page.keyboard.press("Enter");
    entriesMs.push(await painted);
  }
  await page.close();
  const { bytes } = measureFiles({ title: "Playground", bytesMax: Number.POSITIVE_INFINITY }, dist, files);
  return { firstMs, bytes, entriesMs };
}

/**
 * Runs in the browser. The time is counted from the next key press, or without one from the start of the navigation.
 *
 * @param {Expected & { patienceMs: number }} expected
 * @returns {Promise<number>}
 */
async function timeUntilPainted({ answer, diagram, tree, patienceMs }) {
  let startMs = 0;
  addEventListener("keydown", ({ timeStamp }) => (startMs = timeStamp), { capture: true, once: true });
  const wanted = Object.entries({
    ".playground-entry:last-child [data-kind=result]": answer,
    ".sequence-diagram": diagram,
    ".playground-pictures > :first-child": tree,
  });
  const missing = () =>
    wanted.filter(([part, text]) => !document.querySelector(part)?.textContent?.includes(text));
  const deadlineMs = performance.now() + patienceMs;
  while (missing().length > 0) {
    if (performance.now() > deadlineMs)
      throw new Error(`The Playground never showed ${missing().join("; ")}`);
    await new Promise(requestAnimationFrame);
  }
  // A task that is queued in an animation frame runs after that frame's paint.
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - startMs;
}
