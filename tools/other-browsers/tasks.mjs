// What is tried in each browser. A task rejects if the page does not get to the expected result, and may return a note.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../project.mjs";
import { eventually, KEYS } from "./webdriver.mjs";

/** @typedef {import("./webdriver.mjs").Tab} Tab */

const RUN = "mabeam.runStore.getState().assigns.run";
const DISK = "mabeam.runStore.getState().assigns.timeline.recording.disk";
const PAUSED = "#/run/supervision-basics?t=0.1";
const IGNORE_PLAY = `(() => {
  const { client } = window.mabeam;
  const { transport } = client;
  client.transport = (command) => transport(command.kind === "play" ? { kind: "pause" } : command);
  window.allowPlay = () => void (client.transport = transport);
})()`;
const SOLUTIONS = "src/scenarios/supervision/labs/supervised-counter/solutions";

/** @type {Readonly<Record<string, (tab: Tab) => Promise<string | void>>>} */
export const TASKS = {
  async landing(tab) {
    await tab.open("");
    await tab.waitFor('document.getElementById("still")', /^null$/);
    await tab.waitFor(`${RUN}.leader`, /^n\d$/);
    const leader = await tab.evaluate(`${RUN}.leader`);
    await tab.click(`//button[contains(., "Crash the leader")]`);
    await tab.waitFor(`${RUN}.leader`, new RegExp(`^(?!${leader})n\\d$`));
  },

  async marks(tab) {
    const animated = 'document.querySelector(".picture")?.getAnimations({ subtree: true })';
    const place = `${animated}?.[0]?.effect.target.getBoundingClientRect().x`;
    await tab.open("#/run/fail-fast?t=1");
    await tab.waitFor(`[${RUN}.hashAtUs, ${animated}?.length]`, /^1000000,0$/);
    // A run that really played would stop its marks on a slow machine.
    await tab.evaluate(
      "mabeam.runStore.setState(({ assigns }) => ({ assigns: { ...assigns, run: { ...assigns.run, playing: true } } }))",
    );
    await tab.waitFor(place, /^\d/);
    await tab.waitFor(`Math.abs(${place} - ${await tab.evaluate(place)}) > 5`, /^true$/);
  },

  async disk(tab) {
    const args = ["tools/cli.mjs", "run", "learning-cluster", "--until", "12s", "--json"];
    const { hash } = JSON.parse(execFileSync(process.execPath, args, { cwd: root, encoding: "utf8" }));
    const rewindAndCompare = async () => {
      for (const us of [1e3, 9e6, 3e6, 6e6]) await seek(tab, us);
      await seek(tab, 12e6);
      await tab.waitFor(`${RUN}.hash`, new RegExp(`^${hash}$`));
    };
    await tab.open("#/run/learning-cluster?t=0.1");
    const opfs = await tab.evaluate(
      'navigator.storage?.getDirectory().then(() => "open", ({ name }) => name) ?? "absent"',
    );
    await tab.waitFor(opfs === "open" ? `${DISK}.problem` : `${RUN}.seekPercent`, /^null$/);
    // Writes are paced in wall time too, so one fast seek may leave a single checkpoint.
    for (let us = 1e6; us <= 12e6; us += 1e6) await seek(tab, us);
    await rewindAndCompare();
    if (opfs !== "open") {
      await tab.waitFor(`${DISK}?.problem`, opfs === "absent" ? /^null$/ : /^refused$/);
      return `from memory only; OPFS: ${opfs}`;
    }
    await tab.waitFor(`[${DISK}.problem, ${DISK}.checkpoints > 2]`, /^,true$/);
    await waitForFiles(tab, 1);

    // What a tab sends when its saved work does not fit.
    await tab.evaluate('new BroadcastChannel("mabeam.checkpoints").postMessage({ kind: "yield" })');
    await waitForFiles(tab, 0);
    await rewindAndCompare();
    await tab.waitFor(`[${DISK}.problem, ${DISK}.checkpoints]`, /^yielded,0$/);

    await tab.open("#/run/learning-cluster?t=12");
    await waitForFiles(tab, 1);
    await tab.open(PAUSED);
    await waitForFiles(tab, 0);
    return "on disk, and from memory";
  },

  async demo(tab) {
    await tab.open(PAUSED);
    await tab.clickButton("3-minute demo");
    // The vote depends on the moment of the proposal, so until then only the skipping of scenes may move the run.
    await tab.evaluate(IGNORE_PLAY);
    // From here on, only an action or a key ends a scene.
    await tab.clickButton("Take over");
    await passScenes(tab, "alone", "team");
    await waitForScene(tab, "draw", /Draw one digit/);
    await tab.clickButton("Sample");
    await passScenes(tab, "answer", "kill", "supervisor");
    await tab.waitForText(".story-cards", /Others find it again/);
    await passScenes(tab, "registry", "roadmap", "propose", "weigh");
    await waitForScene(tab, "contest", /The agents disagree/);
    await tab.evaluate("window.allowPlay()");
    await passScenes(tab, "contest", "surge", "overload", "trial");
    await waitForScene(tab, "vote", /Time is stopped/);
    await tab.click(`//section[@aria-label="Demo"]//button[contains(., "Crash the leader")]`);
    await passScenes(tab, "election");
    await tab.waitForText(".story-cards", /The vote survived/);
    await passScenes(tab, "log", "recovery", "reason", "rewind", "past");
    await waitForScene(tab, "day", /a whole day/);
    await passScenes(tab, "day");
    await tab.waitForText(".tuning-intro > p", /No fixed batch size suits this day/);
  },

  async course(tab) {
    await tab.open("#/course/supervision");
    await pressInFigure(tab, "Two counters crash", "Crash both", /starts again from 0.*stays down/);
    await tab.click(`//*[@class="chapter-example"]//button[normalize-space()="Run"]`);
    await tab.waitForText(".chapter-example .program-output", /^1\s*2\s*1$/);
  },

  async diagnosis(tab) {
    await tab.open("#/run/example-shop");
    await tab.waitForText("main .topic-outcome", /3 kinds of process have no supervisor/);
    await tab.clickButton("Crash an unsupervised process");
    await tab.waitForText("main .topic-outcome", /cart\.ex:5 was killed: nobody noticed/);
    await tab.clickInPicture(`//*[@role="button"][starts-with(., "Open lib/shop/mailer.ex:")]`);
    await tab.waitForText(".cm-activeLine", /Task\.start/);

    await tab.open("#/run/example-shop-repaired");
    await tab.waitForText("main .topic-outcome", /No finding/);
    await tab.clickButton("Crash a supervised process");
    await tab.waitForText("main .topic-outcome", /Supervisor noticed, and restarted it/);
  },

  async editor(tab) {
    await tab.open(PAUSED);
    await openEditor(tab);
    // The editor opens on the file that an earlier task left in it.
    await tab.click(`//option[contains(@value, "gen-server.ts")]`);
    await tab.waitForText(".editor", /No type errors/);
    await tab.clickButton("Run");
    await tab.waitForText(".editor", /This is the code of the open run/);
    await compareWithNode(tab, "examples/gen-server.ts");
    await replaceCode(tab, 'export const count: number = "one";');
    await tab.waitForText(".editor", /1 type error/);
  },

  async elixir(tab) {
    await tab.open(PAUSED);
    await openEditor(tab);
    await tab.click(`//option[contains(@value, "supervised-app")]`);
    await tab.waitForText(".cm-content", /defmodule/);
    await tab.clickButton("Run");
    await tab.waitForText(".playground", /If Shop\.\w+ crashes/);
    // A run of the Playground has a console, so its hash is not that of `mabeam run`.
    const journal = join("test-results", "playground.journal.json");
    const args = ["tools/cli.mjs", "iex", "examples/supervised-app.ex", "--playground", "--save", journal];
    execFileSync(process.execPath, args, { cwd: root, input: "" });
    await compareWithNode(tab, "--input", journal, "--allow-code");
  },

  async lab(tab) {
    await tab.open("#/labs/supervised-counter");
    await tab.clickButton("Elixir");
    await tab.clickButton("Check");
    await tab.waitForText(".lab-footer", /Score 10 of 100/);
    await tab.clickButton("Open the failing run");
    await tab.waitForText(".history", /kill n1:counter/);
    await tab.clickButton("Back to the code");
    await replaceCode(tab, readFileSync(join(root, SOLUTIONS, "reference.ex"), "utf8"));
    await tab.clickButton("Check");
    await tab.waitForText(".lab-footer", /Score 100 of 100/);
  },
};

/** @type {(tab: Tab, id: string, caption: RegExp) => Promise<void>} */
function waitForScene(tab, id, caption) {
  return tab.waitForText(`.demo[data-scene="${id}"] .demo-caption`, caption);
}

/** @type {(tab: Tab, ...ids: string[]) => Promise<void>} */
async function passScenes(tab, ...ids) {
  for (const id of ids) {
    await tab.waitFor('document.querySelector(".demo")?.dataset.scene', new RegExp(`^${id}$`));
    await tab.press(KEYS.pageDown);
  }
}

/** @type {(tab: Tab, title: string, button: string, outcome: RegExp) => Promise<void>} */
async function pressInFigure(tab, title, button, outcome) {
  const figure = `.figure[aria-label*="${title}"]`;
  // A figure loads, and plays, only while it is in view.
  await eventually(() => tab.evaluate("document.querySelector(arguments[0]).scrollIntoView()", figure));
  const section = `//section[contains(@aria-label, "${title}")]`;
  await tab.click(`${section}//button[.="${button}"][@aria-disabled="false"]`);
  await tab.waitForText(`${figure} .topic-outcome`, outcome);
}

/** @type {(tab: Tab) => Promise<void>} */
async function openEditor(tab) {
  await tab.clickButton("Search");
  await tab.click(`//*[@role="option"][contains(., "Edit code")]`);
}

/** @type {(tab: Tab, us: number) => Promise<void>} */
async function seek(tab, us) {
  await tab.evaluate('mabeam.session.transport({ kind: "seek", us: arguments[0] })', us);
  await tab.waitFor(`[${RUN}.nowUs, ${RUN}.hashAtUs]`, new RegExp(`^${us},${us}$`));
}

/** @type {(tab: Tab, count: number) => Promise<void>} */
function waitForFiles(tab, count) {
  const names = `navigator.storage.getDirectory()
    .then((root) => root.getDirectoryHandle("checkpoints", { create: true }))
    .then((folder) => Array.fromAsync(folder.keys()))`;
  return tab.waitFor(`${names}.then(({ length }) => length)`, new RegExp(`^${count}$`));
}

/** @type {(tab: Tab, ...options: string[]) => Promise<void>} */
async function compareWithNode(tab, ...options) {
  const args = ["tools/cli.mjs", "run", ...options, "--until", "1s", "--json"];
  const { hash } = JSON.parse(execFileSync(process.execPath, args, { cwd: root, encoding: "utf8" }));
  await tab.evaluate('mabeam.session.transport({ kind: "seek", us: 1e6 })');
  await tab.waitFor(`[${RUN}.hashAtUs, ${RUN}.hash]`, new RegExp(`^1000000,${hash}$`));
}

/** @type {(tab: Tab, code: string) => Promise<void>} */
async function replaceCode(tab, code) {
  await tab.click(`//*[@class="cm-scroller"]`);
  await tab.press(KEYS.control, "a");
  // Typing would add closing brackets, and Firefox empties the data of a ClipboardEvent that a script makes.
  const paste = `Object.assign(new Event("paste"), { clipboardData: { getData: () => arguments[0] } })`;
  await tab.evaluate(`document.activeElement.dispatchEvent(${paste})`, code);
}
