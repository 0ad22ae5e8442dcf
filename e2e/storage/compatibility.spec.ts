/** Links, result codes, progress files and browser storage of the released versions still open whole. A run is replayed by today's rules, so no hash, leader or figure is compared. */

import { cpSync, mkdirSync, readdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, type Page } from "playwright/test";
import { migratePageId } from "../../src/analysis/retired-pages.ts";
import { withProcessNames } from "../../src/cli/compatibility/testkit/fields.ts";
import { FORMER_LESSONS } from "../../src/course/migrations/model/former-lessons.ts";
import { type Item, itemOf } from "../../src/dashboard/state/saved/items.ts";
import { chooseFromMenu, openCodeEditor, openQuiz, openTool } from "../helpers/menus.ts";
import { inPage, openPage, waitForRun } from "../helpers/page.ts";
import {
  type CourseLink,
  openAfterPress,
  pathOf,
  presetDatabase,
  presetLocalStorage,
  type ReleasedDatabase,
  readReleased,
  worded,
} from "../helpers/released.ts";
import { DIST, StaticHost } from "../helpers/static-host.ts";
import { test } from "../helpers/test.ts";

interface ReleasedLink {
  readonly name: string;
  readonly link: string;
  readonly mustShow: {
    readonly scenario: string;
    readonly seed: number;
    readonly nowUs: number;
    readonly lens: string;
    readonly lesson: { readonly id: string; readonly guesses: object } | null;
    readonly lensRailVisible: boolean;
    readonly texts: readonly string[];
    readonly [field: string]: unknown;
  };
  /** The button that lets the run start, and the file that it asks for. */
  readonly firstPress?: string;
  readonly file?: string;
  readonly telemetry?: { readonly rows: readonly string[]; readonly range: string };
  /** The console's results in order. */
  readonly answers?: readonly string[];
  /** Present for a finished round of Tune it yourself. */
  readonly scores?: object;
  /** The value of the user's own line on Tuning. */
  readonly tuning?: { readonly fixed?: string };
  readonly view?: { readonly picture: string; readonly field: string };
  readonly search?: { readonly untilS: number };
  /** From 1. */
  readonly roadmapStep?: number;
  readonly slides?: readonly Slide[];
  /** What the Sweep page's form shows, and the number of dots after Run. */
  readonly sweep?: {
    readonly vary: string;
    readonly values: string;
    readonly seeds: number;
    readonly untilS: number;
    readonly dots: number;
  };
}

interface Slide {
  readonly caption: string;
  readonly nowUs: number;
}

interface Branches {
  readonly open: string;
  readonly plans: readonly {
    readonly id: string;
    readonly name: string;
    readonly parent: string | null;
    readonly fork: { readonly nowUs: number };
    readonly left: { readonly nowUs: number };
    readonly frontierUs: number;
    readonly inputs: readonly object[];
  }[];
}

/** These texts of the fixtures tell what happened in a run, which today's engine need not repeat. */
const RESULT_TEXTS: readonly string[] = [
  "You: 0 late or failed",
  "accepted 0.05",
  "proposed a batch size of 16",
];

/** The inputs of these links that 0.7.0 refused too, as "kind at µs". The fixtures do not record them. */
const UNDONE_INPUTS: Readonly<Record<string, readonly string[]>> = {
  "504deaa5 security: its own actions": ["propose_as at 700000"],
  "504deaa5 the penguins sample, and a request with text": [
    "deploy_model at 800000",
    "infer at 1000000",
    "roll_back_model at 1200000",
  ],
};

/** What the page shows, in the shape of `mustShow`. */
function readShown(page: Page) {
  return page.evaluate(() => {
    const { run, timeline } = window.mabeam?.runStore.getState().assigns ?? {};
    const { lens, selection, display, notices = [] } = window.mabeam?.uiStore.getState() ?? {};
    const { scenario, seed, playing, nowUs, parameters, refused = [], skipped = [] } = run ?? {};
    const inputs = timeline?.inputs.map(({ atUs, action }) => ({ atUs, action })) ?? [];
    return {
      scenario,
      seed,
      playing,
      nowUs,
      parameters,
      lens,
      selection,
      display,
      inputs,
      undone: [...refused, ...skipped].map(
        ({ atUs }) => `${inputs.find((input) => input.atUs === atUs)?.action.kind} at ${atUs}`,
      ),
      // The notice of a refused input repeats `undone`.
      problems: notices
        .filter(({ tone, text }) => tone === "problem" && !/^(Refused|Skipped) /.test(text))
        .map(({ text }) => text),
    };
  });
}

const answersOf = (page: Page) => page.locator(".console [data-kind=result]");

async function expectResults(page: Page, { answers, scores }: ReleasedLink): Promise<void> {
  if (answers !== undefined) await expect(answersOf(page)).toHaveText([...answers]);
  if (scores === undefined) return;
  // The agents' run and the untuned one have to be computed.
  await expect(page.getByRole("list", { name: worded("Scores") }).getByRole("listitem")).toContainText(
    Object.keys(scores).map(() => /: \d/),
    { timeout: 240_000 },
  );
}

async function expectView(page: Page, { view, search, roadmapStep, tuning }: ReleasedLink): Promise<void> {
  if (tuning?.fixed !== undefined)
    await expect(
      page.getByRole("main").getByRole("slider", { name: worded("Your value of") }),
    ).toHaveAttribute("aria-valuetext", new RegExp(`\\b${tuning.fixed}\\b`));
  if (view !== undefined)
    await expect(page.getByRole("figure", { name: worded(view.picture) })).toContainText(view.field);
  if (search !== undefined)
    await expect(page.getByLabel(worded("End of each run, in seconds"))).toHaveValue(String(search.untilS));
  if (roadmapStep === undefined) return;
  const steps = page.getByRole("navigation", { name: worded("Steps of the roadmap") }).getByRole("button");
  await expect(steps.nth(roadmapStep - 1)).toHaveAttribute("aria-current", "step");
}

/** A talk is a chapter now. Only the last of these `slides` carries code of the user's. */
async function expectTalk(page: Page, { link, mustShow, slides = [] }: ReleasedLink): Promise<void> {
  await page.goto(`./${link}`);
  const shown = page.locator(".slide:not([inert])");
  await expect(shown.getByRole("heading", { level: 1 })).toHaveText(mustShow.texts[0] ?? "");
  await expect(shown.locator(".picture, iframe")).toBeVisible();
  await expect(page).toHaveURL(/slide\.2$/);
  for (const [index, { caption, nowUs }] of slides.entries()) {
    await page.evaluate((number) => location.assign(location.hash.replace(/\d+$/, `${number}`)), index + 2);
    await expect(shown.getByRole("heading", { level: 1 })).toHaveText(caption);
    if (index === slides.length - 1) await shown.getByRole("button", { name: /^Allow this chapter/ }).click();
    await expect(shown.locator(".picture, iframe")).toBeVisible();
    // A page without a picture is shown whole.
    const frame = shown.locator("iframe");
    const figure = (await frame.count()) > 0 ? frame.contentFrame() : shown;
    await expect(figure.locator(".figure-time")).toContainText(`${Math.floor(nowUs / 1e6)}.0`);
  }
}

async function expectSweep(page: Page, { sweep }: ReleasedLink): Promise<void> {
  if (sweep === undefined) return;
  const form = page.getByRole("form", { name: worded("Sweep") });
  for (const [label, value] of Object.entries({
    "What to vary": sweep.vary,
    "Values, separated by commas": sweep.values,
    Seeds: sweep.seeds,
    "End of each run, in seconds": sweep.untilS,
  }))
    await expect(form.getByLabel(worded(label), { exact: true })).toHaveValue(String(value));
  await form.getByRole("button", { name: worded("Run") }).click();
  await expect(page.locator(".sweep-plot [data-dot]")).toHaveCount(sweep.dots);
  await expect(form.getByRole("button", { name: worded("Run") })).toBeVisible();
}

/** The section of this lesson has the focus. */
async function expectSectionOf(page: Page, id: string): Promise<void> {
  const { section } = FORMER_LESSONS.find((lesson) => lesson.id === id) ?? {};
  await expect(page.locator(`h2[data-section="${section}"]`)).toBeFocused();
  expect((await readShown(page)).problems).toEqual([]);
}

async function expectLessonWork(page: Page, id: string, text: string | RegExp): Promise<void> {
  await page.goto(`./#/course?lesson=${id}`);
  await expect(
    page.locator(".chapter-section:has(> h2:focus)").getByRole("region", { name: /^From the lesson/ }),
  ).toContainText(text);
}

const RELEASES = readdirSync(pathOf("")).filter((name) => /^[\da-f]+$/.test(name));

for (const release of RELEASES)
  for (const [index, released] of readReleased<ReleasedLink[]>(`${release}/links.json`).entries()) {
    const { name, link, mustShow, firstPress, file } = released;
    test(`a link of ${release} opens: ${name}`, { tag: index === 0 ? "@gate" : [] }, async ({ page }) => {
      test.slow(released.scores !== undefined);
      if (link.includes("&deck=")) return expectTalk(page, released);
      const { leader: _leader, term: _term, outcome: _outcome, notices: _notices, ...promised } = mustShow;
      const { lensRailVisible, texts, lesson, ...state } = {
        ...promised,
        lens: migratePageId(promised.lens),
        inputs: withProcessNames(mustShow.scenario, mustShow["inputs"]),
      };
      if (lesson) {
        await page.goto(`./${link}`);
        await expectSectionOf(page, lesson.id);
        const guesses = page
          .getByRole("list", { name: worded("The predictions in this link") })
          .getByRole("listitem");
        return expect(guesses).toHaveCount(Object.keys(lesson.guesses).length);
      }
      await (firstPress === undefined ? openPage(page, link) : openAfterPress(page, link, firstPress, file));
      await expect.poll(() => readShown(page), { intervals: [250] }).toMatchObject(state);
      const { undone, problems } = await readShown(page);
      const known = UNDONE_INPUTS[`${release} ${name}`] ?? [];
      expect([undone.filter((input) => !known.includes(input)), problems]).toEqual([[], []]);
      await expect(page.getByRole("navigation", { name: worded("Pages") })).toBeVisible({
        visible: lensRailVisible,
      });
      await expectResults(page, released);
      for (const text of texts.filter((one) => !RESULT_TEXTS.includes(one)).map(worded)) {
        // A picture shortens a long label, and has the whole text as the name of its mark.
        const shown = page.getByText(text).or(page.getByRole("option", { name: text }));
        await expect(shown.filter({ visible: true }).first()).toBeVisible();
      }
      await expectSweep(page, released);
      await expectView(page, released);
      if (released.telemetry === undefined) return;
      await expect(page.getByLabel(worded("Time range"))).toHaveValue(released.telemetry.range);
      const rows = page.getByRole("main").getByRole("figure");
      await expect(rows).toHaveCount(released.telemetry.rows.length);
      for (const [at, title] of released.telemetry.rows.entries())
        await expect(rows.nth(at)).toHaveAccessibleName(worded(title));
    });
  }

for (const { name, link, firstPress, texts } of readReleased<
  { name: string; link: string; firstPress?: string; texts: string[] }[]
>("c27d7183/lab-links.json"))
  test(`a lab link of c27d7183 opens: ${name}`, async ({ page }) => {
    await (firstPress === undefined ? page.goto(`./${link}`) : openAfterPress(page, link, firstPress));
    // The list of labs and the code that awaits approval have the title too, but no Check.
    await expect(page.getByRole("button", { name: worded("Check"), exact: true })).toBeVisible();
    for (const text of texts)
      await expect(page.getByRole("heading", { name: worded(text) }).first()).toBeVisible();
  });

for (const { name, link, firstPress, cause } of readReleased<
  { name: string; link: string; firstPress: string; cause: string }[]
>("290687c3/lab-links.json"))
  test(`a lab link of 290687c3 asks only about the solution: ${name}`, async ({ page }) => {
    await openAfterPress(page, link, firstPress);
    await expect(page.getByRole("region", { name: "Lab run" })).toContainText(cause);
  });

test("a link and a journal of an earlier version each open with one note", async ({ page }) => {
  const notes = page.locator(".notice-info", { hasText: "saved by an earlier version" });
  await page.goto("./#/run/platform?v=5&t=0.1");
  await expect(notes).toHaveCount(1);
  const chooser = page.waitForEvent("filechooser");
  await chooseFromMenu(page, "Share", "Open a journal file");
  const journal = "c27d7183/journals/02-combined.journal.json";
  const { untilUs, inputs } = readReleased<{ untilUs: number; inputs: object[] }>(journal);
  await (await chooser).setFiles(pathOf(journal));
  await expect(notes.filter({ hasText: "does not show that the failure is fixed" })).toHaveCount(1);
  await waitForRun(page, (run) => run.hashAtUs === untilUs && !run.playing);
  expect(await readShown(page)).toMatchObject({ inputs, undone: [], problems: [] });
});

const codes = readReleased<{
  classLink: string;
  codes: { line: string }[];
  teacherSees: string;
  copyForASpreadsheet: string;
}>("0e92253/result-codes.json");

const PAUSED_RUN = "#/run/partition-3-2?t=0.1";

test("released result codes give the same answers", { tag: "@gate" }, async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await openPage(page, PAUSED_RUN);
  await openQuiz(page);
  const panel = page.getByRole("complementary", { name: worded("Teach") });
  await panel.getByLabel(worded("Or from a link you gave to a class")).fill(codes.classLink);
  await panel.getByRole("button", { name: worded("Take over") }).click();
  await expect(panel.getByLabel(worded("Title"))).toHaveValue("Zwei Hälften");
  await panel.getByRole("tab", { name: worded("Answers") }).click();
  await panel.getByRole("textbox").fill(codes.codes.map(({ line }) => line).join("\n"));
  await expect(panel.getByText(worded(codes.teacherSees))).toBeVisible();
  await panel.getByText(worded("Student by student")).click();
  await panel.getByRole("button", { name: worded("Copy for a spreadsheet") }).click();
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toBe(codes.copyForASpreadsheet);
});

async function openWithStorage(page: Page, release: string): Promise<void> {
  await presetLocalStorage(page, release);
  await openPage(page, PAUSED_RUN);
}

test("local storage of 0e92253 is read", { tag: "@gate" }, async ({ page }) => {
  await page.emulateMedia({ colorScheme: "dark" });
  await openWithStorage(page, "0e92253");
  await expect(page.locator("html")).toHaveAttribute("data-theme", "light");
  await openQuiz(page);
  await page.getByRole("tab", { name: worded("Answers") }).click();
  await expect(page.getByText(worded(codes.teacherSees))).toBeVisible();
  await page.keyboard.press("Escape");
  await expectLessonWork(page, "two-halves", /during the partition\? n1$/);
  await expectLessonWork(page, "let-it-crash", "0 of 3 predictions right");
});

test("local storage of 504deaa5 is read", { tag: "@gate" }, async ({ page }) => {
  await openWithStorage(page, "504deaa5");
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
  await openCodeEditor(page);
  await expect(page.locator(".cm-content")).toContainText('return "accept", state');
  const files = page.getByRole("combobox", { name: worded("Template or draft") });
  await expect(files).toHaveValue("my_policy.py");
  await files.selectOption("gen-server.ts");
  await page.locator(".cm-content").press("Control+End");
  await expect(page.locator(".cm-content")).toContainText("my note: Grüße");
  await expectLessonWork(page, "let-it-crash", /restarted\? a$/);
});

test("local storage of c27d7183 is read", { tag: "@gate" }, async ({ page }) => {
  await openWithStorage(page, "c27d7183");
  await openQuiz(page);
  await page.getByRole("tab", { name: worded("Questions") }).click();
  await expect(page.getByRole("textbox", { name: worded("Explanation") })).toHaveValue(/Größe zählt\.$/);
  await page.keyboard.press("Escape");

  await openTool(page, worded("Console"));
  const entry = page.getByRole("complementary", { name: worded("Console") }).getByRole("textbox");
  await entry.press("ArrowUp");
  await expect(entry).toHaveValue('String.upcase("grüße")');

  await page.goto("./#/labs");
  await expect(page.getByRole("link", { name: "Idempotent deposits" })).toContainText("100 / 100");
  const counter = page.getByRole("link", { name: worded("Supervised counter") });
  await expect(counter).toContainText("10 / 100");
  await counter.click();
  await expect(page.locator(".lab-footer")).toContainText("Score 10 of 100. The lab has changed since.");
  await expect(page.locator(".lab-cause")).toContainText("killed");
  await expect(page.getByRole("list", { name: worded("Hints") }).getByRole("listitem")).toHaveCount(1);
  const code = page.getByRole("textbox", { name: "supervised-counter.ts" });
  await code.press("ControlOrMeta+End");
  await expect(code).toContainText("my note: Grüße");
  await page.getByRole("button", { name: "Repeat this run on the current lab" }).click();
  await expect(page.getByRole("region", { name: "Lab run" })).toContainText(/1\.141.*nothing restarts it/);
  await expect(page).toHaveURL(/seed=825236824/);
});

async function expectCourseProgress(page: Page): Promise<void> {
  await expect(page.getByRole("radio", { name: worded("It is just as good") })).toBeChecked();
  const code = page.getByRole("region", { name: /^Exercise:/ }).getByRole("textbox");
  await expect(code).toHaveValue(/my note: Grüße\n$/);
}

test("the course links, progress file and local storage of 42dbeada are read", { tag: "@gate" }, async ({
  page,
}) => {
  const [course, section] = readReleased<[CourseLink, CourseLink]>("42dbeada/course-links.json");
  const follow = async ({ link, texts }: CourseLink): Promise<void> => {
    await page.goto(`./${link}`);
    for (const text of texts) await expect(page.getByText(worded(text)).first()).toBeVisible();
  };
  await follow(course);
  const file = "42dbeada/files/mabeam-progress.json";
  await page.getByLabel(worded("Progress file")).setInputFiles(pathOf(file));
  await expect(page.locator(".notice-info")).toContainText(worded("The progress in the file was added"));
  await expect(page.locator(".notice-problem")).toHaveCount(0);
  const stored = await page.evaluate(() => ({ ...localStorage }));
  for (const [name, record] of Object.entries(readReleased<{ labs: object }>(file).labs)) {
    // A teacher's lab waits for approval.
    const key = `mabeam.labs.${name.replace("file.bank", "offered.bank.1")}`;
    expect(JSON.parse(stored[key] ?? "null"), key).toMatchObject(record);
  }
  await follow(section);
  await expectCourseProgress(page);

  await presetLocalStorage(page, "42dbeada");
  await page.reload();
  await expectCourseProgress(page);
});

// On a touch screen, the dialogs have an entry in the history, which opening a run has to leave first.
const touchTest = test.extend({ hasTouch: true });

/** The open run has every stored branch, with its fork, end and inputs, and each opens at the time at which it was left. */
async function expectBranches(page: Page, { stores }: ReleasedDatabase): Promise<void> {
  const { data } = stores.items.records.find(({ kind }) => kind === "run") ?? {};
  const { branches, atUs } = data as { branches: Branches; atUs: number };
  const readTimeline = () => page.evaluate(() => window.mabeam?.runStore.getState().assigns.timeline);
  await expect.poll(async () => (await readTimeline())?.runId).toBeDefined();
  await waitForRun(page, ({ scenario, playing }) => scenario === "platform" && !playing);
  const timeline = await readTimeline();
  expect(timeline).toMatchObject({ branch: branches.open, nowUs: atUs });
  for (const { id, name, parent, fork, frontierUs, inputs } of branches.plans)
    expect([timeline?.branches[id], timeline?.recipes[id]]).toMatchObject([
      { name, parent, forkUs: fork.nowUs, frontierUs },
      { inputs },
    ]);
  for (const { id, left, inputs } of branches.plans.filter(({ id }) => id !== branches.open)) {
    await inPage(page, `session.transport({ kind: "branch", id: "${id}" })`);
    await expect.poll(readTimeline).toMatchObject({ branch: id, nowUs: left.nowUs, inputs });
  }
  await expect(page.locator(".notice-problem")).toHaveCount(0);
}

touchTest("the saved work of 42dbeada opens", { tag: "@gate" }, async ({ page }) => {
  const database = readReleased<ReleasedDatabase>("42dbeada/indexed-db.json");
  await presetDatabase(page, database);
  await openPage(page, PAUSED_RUN);
  const items = page.getByRole("dialog", { name: worded("Saved work") }).getByRole("group");
  const open = (title: string): Promise<void> =>
    items
      .filter({ hasText: title })
      .getByRole("button", { name: worded("Open") })
      .click();
  await chooseFromMenu(page, "Share", "Saved work");
  await expect(items).toHaveCount(4);
  await expect(items.getByRole("button", { name: worded("Open") })).toHaveCount(4);

  await open("Model trained on stalls.xlsx");
  const dialog = page.getByRole("dialog", { name: worded("Use your own data") });
  await expect(dialog).toContainText("0.969 on the test rows");
  await dialog.getByRole("button", { name: worded("Saved work") }).click();

  await open("Multi-agent platform");
  await expect(page.getByRole("button", { name: "Branch: Größe," })).toBeVisible();
  await expectBranches(page, database);
});

// Both stored runs happen to take as many steps today as they did then, which a run of an earlier version need not.
for (const factor of [0.5, 2])
  test(`stored branches keep their times and inputs if their version took ${factor} times the steps`, async ({
    page,
  }) => {
    const released = readReleased<ReleasedDatabase>("42dbeada/indexed-db.json");
    const { items, files } = released.stores;
    const run: Item = JSON.parse(
      JSON.stringify(items.records.find(({ kind }) => kind === "run")),
      (key, value) => (key === "steps" ? Math.round(value * factor) : value),
    );
    const records = [itemOf(run, run.tab, run.savedAtMs)];
    const database = { ...released, stores: { files, items: { ...items, records } } };
    await presetDatabase(page, database);
    await openOnlySavedRun(page);
    await expectBranches(page, database);
  });

async function openOnlySavedRun(page: Page): Promise<void> {
  await openPage(page, PAUSED_RUN);
  await chooseFromMenu(page, "Share", "Saved work");
  const saved = page.getByRole("dialog", { name: worded("Saved work") });
  await saved.getByRole("button", { name: worded("Open") }).click();
}

test("the saved run of 44ec04b5f opens with its code, ranges and branches", async ({ page }) => {
  const database = readReleased<ReleasedDatabase>("44ec04b5f/indexed-db.json");
  await presetDatabase(page, database);
  await openOnlySavedRun(page);
  await page.getByRole("button", { name: worded("Run this code") }).click();
  await expect(page.getByRole("button", { name: "Branch: Größe," })).toBeVisible();
  await expectBranches(page, database);
  expect((await readShown(page)).parameters).toMatchObject({
    code: expect.stringMatching(/^car-wash\.ts@053e867f/),
    ranges: "lanes:1:1..3",
  });
});

for (const release of ["290687c3", "0d05e623", "b7c025df", "44ec04b5f", "238098603"])
  test(`a link of ${release} brings a teacher's chapter`, async ({ page }) => {
    const links = readReleased<CourseLink[]>(`${release}/course-links.json`);
    const [{ link, firstPress, texts }] = links.filter((one) => one.firstPress !== undefined);
    await openAfterPress(page, link, firstPress);
    for (const text of texts) await expect(page.getByText(text).first()).toBeVisible();
  });

test("a course list of 290687c3 chooses the chapters", async ({ page }, info) => {
  const host = new StaticHost();
  host.root = info.outputPath("site");
  cpSync(pathOf("290687c3/files/course"), host.root, { recursive: true });
  const own = readdirSync(host.root);
  for (const name of readdirSync(DIST))
    if (!own.includes(name)) symlinkSync(join(DIST, name), join(host.root, name));
  try {
    await page.goto(`${await host.start()}#/course`);
    await expect(page.locator(".course-overview h2")).toHaveText(
      ["Raft", "The early shift", "Processes and messages"].map(worded),
    );
  } finally {
    host.stop();
  }
});

test("the local storage and saved work of 290687c3 are read", { tag: "@gate" }, async ({ page }) => {
  await presetDatabase(page, readReleased("290687c3/indexed-db.json"));
  await openWithStorage(page, "290687c3");
  await expect(page.getByText(worded("Some saved work is damaged")).first()).toBeVisible();
  await chooseFromMenu(page, "Share", "Saved work");
  const saved = page.getByRole("dialog", { name: worded("Saved work") });
  await expect(
    saved.getByRole("list", { name: worded("Unreadable records") }).getByRole("listitem"),
  ).toHaveCount(1);
  const open = { name: worded("Open") };
  await expect(saved.getByRole("group").getByRole("button", open)).toHaveCount(3);
  await saved.getByRole("group").filter({ hasText: "Target sold" }).getByRole("button", open).click();
  await expect(page.getByRole("dialog", { name: worded("Use your own data") })).toContainText("80 rows");
  await page.keyboard.press("Escape");

  await page.goto("./#/course/early-shift");
  await expect(page.getByRole("radio", { name: "No, four are enough" })).toBeChecked();
});

test("the Playground's drafts and sessions of 0d05e623 are read", { tag: "@gate" }, async ({ page }) => {
  const press = (name: string) => page.getByRole("button", { name: worded(name), exact: true }).click();
  await presetLocalStorage(page, "0d05e623");
  await page.goto("./#/playground");
  const code = page.getByRole("textbox", { name: "Code of cloakroom.exs" });
  await code.press("ControlOrMeta+End");
  await expect(code).toContainText("my note: Grüße");
  await press("Run");
  await press("Run the 3 entries and the kill again");
  await expect(answersOf(page).last()).toHaveText('["blue"]');
  for (const [draft, answer] of [
    ["orchard.livemd", "42"],
    ["scratch.exs", '["rice", "Müsli"]'],
  ]) {
    await press("Open");
    await page.getByRole("menuitem", { name: draft }).click();
    await press("Run");
    await expect(answersOf(page).last()).toHaveText(answer);
  }
  await expect(page.getByText(worded("Some saved work is damaged"))).toHaveCount(0);
});

test("the met goals and the tables of 0d05e623 are read", { tag: "@gate" }, async ({ page }) => {
  await presetDatabase(page, readReleased("0d05e623/indexed-db.json"));
  await openWithStorage(page, "0d05e623");
  await chooseFromMenu(page, "Share", "Saved work");
  const items = page.getByRole("dialog", { name: worded("Saved work") }).getByRole("group");
  const open = { name: worded("Open") };
  await expect(items.getByRole("button", open)).toHaveCount(2);
  await items.filter({ hasText: "80 rows" }).getByRole("button", open).click();
  const table = page.getByRole("dialog", { name: worded("Use your own data") });
  for (const text of ["80 rows", "bed", "air", "wind", "water"]) await expect(table).toContainText(text);
  await page.keyboard.press("Escape");

  await page.goto("./#/course");
  await expect(page.locator(".course-practice > li", { hasText: worded("Goal met") })).toHaveCount(2);
});

test("the progress file of 0d05e623 adds a built-in goal and a teacher's", async ({ page }) => {
  const [{ link, firstPress }] = readReleased<[CourseLink]>("0d05e623/course-links.json");
  await openAfterPress(page, link, firstPress);
  await page.goto("./#/course");
  await page.getByLabel(worded("Progress file")).setInputFiles(pathOf("0d05e623/files/mabeam-progress.json"));
  await expect(page.locator(".course-practice > li", { hasText: worded("Goal met") })).toHaveCount(2);
});

test("the chapters' paths of b7c025df lead to their chapters and sections", async ({ page, request }) => {
  for (const path of readReleased<{ chapterPaths: string[] }>("b7c025df/surface.json").chapterPaths)
    expect(await (await request.get(`./${path}`)).text(), path).toContain('id="static-page"');
  const [{ link, texts }] = readReleased<[CourseLink]>("b7c025df/course-links.json");
  await page.goto(`./${link}`);
  await expect(page).toHaveURL(/#\/course\/raft\/a-partition$/);
  for (const name of texts) await expect(page.getByRole("heading", { name: worded(name) })).toBeInViewport();
});

test("the Playground's drafts and sessions of b7c025df are read", { tag: "@gate" }, async ({ page }) => {
  const press = (name: string) => page.getByRole("button", { name: worded(name), exact: true }).click();
  await presetLocalStorage(page, "b7c025df");
  await page.goto("./#/playground");
  await expect(page.getByRole("textbox", { name: "Code of hives.ex" })).toContainText("defmodule Warden");
  await press("Open");
  await page.getByRole("menuitem", { name: "bakery.livemd" }).click();
  await expect(page.getByText("my note: Grüße").first()).toBeVisible();
  await press("Run");
  await expect(answersOf(page).last()).toHaveText("56");
  await expect(page.getByText(worded("Some saved work is damaged"))).toHaveCount(0);
});

test(
  "a goal that b7c025df stored for a site's folder is met only there",
  { tag: "@gate" },
  async ({ page }, info) => {
    const host = new StaticHost();
    host.root = info.outputPath("site");
    host.serveOptions = { trailingSlash: true };
    mkdirSync(host.root, { recursive: true });
    for (const name of readdirSync(DIST)) symlinkSync(join(DIST, name), join(host.root, name));
    symlinkSync(DIST, join(host.root, "networks"));
    await presetLocalStorage(page, "b7c025df");
    const met = page.locator(".course-practice > li", { hasText: worded("Goal met") });
    try {
      const address = await host.start();
      await page.goto(`${address}networks/#/course`);
      await expect(met).toHaveText([/Choose the service time/]);
      await page.goto(`${address}#/course`);
      await expect(page.locator(".course-overview h2").first()).toBeVisible();
      await expect(met).toHaveCount(0);
    } finally {
      host.stop();
    }
  },
);

/** The student's code is the only one, so the copy has a header and one row. */
async function expectQuizAnswers(page: Page): Promise<void> {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  const [{ name, answers }] = quiz.codes;
  await page.getByText(worded("Student by student")).click();
  await page.getByRole("button", { name: worded("Copy for a spreadsheet") }).click();
  await expect
    .poll(async () => (await page.evaluate(() => navigator.clipboard.readText())).split("\n").slice(1))
    .toEqual([[name, ...answers].join("\t")]);
}

const quiz = readReleased<{
  classLink: string;
  codes: [{ line: string; name: string; answers: unknown[] }];
}>("44ec04b5f/result-codes.json");

test("a result code of 44ec04b5f gives the same answers", async ({ page }) => {
  await openPage(page, PAUSED_RUN);
  await openQuiz(page);
  const panel = page.getByRole("complementary", { name: worded("Teach") });
  await panel.getByLabel(worded("Or from a link you gave to a class")).fill(quiz.classLink);
  await panel.getByRole("button", { name: worded("Take over") }).click();
  await expect(panel.getByLabel(worded("Title"))).toHaveValue("Who falls ill? (Größe & Grüße)");
  await panel.getByRole("tab", { name: worded("Answers") }).click();
  await panel.getByRole("textbox").fill(quiz.codes[0].line);
  await expectQuizAnswers(page);
});

/** The goal of the teacher's chapter, the lab and the lessons, as local storage and the progress file of 44ec04b5f have them. */
async function expectProgressOf44ec04b5f(page: Page): Promise<void> {
  await page.goto("./#/course");
  await expect(page.locator(".course-practice > li", { hasText: worded("Goal met") })).toHaveText([
    /Make the ringers ring more often/,
  ]);
  await page.goto("./#/course/bell-tower");
  await expect(page.getByText("my note: Grüße").first()).toBeVisible();

  await page.goto("./#/labs");
  const lab = page.locator("a[href*='labs/traders']");
  await expect(lab).toContainText("15 / 100");
  await lab.click();
  await expect(page.getByRole("list", { name: worded("Hints") }).getByRole("listitem")).toHaveCount(1);
  await expect(page.getByRole("textbox", { name: /traders/ })).toContainText("my note: Grüße");
  await expectLessonWork(page, "two-halves", "1 of 3 predictions right");
  await expectLessonWork(page, "let-it-crash", /restarted\? a$/);
}

test("local storage of 44ec04b5f is read", async ({ page }) => {
  await openWithStorage(page, "44ec04b5f");
  await openQuiz(page);
  await page.getByRole("tab", { name: worded("Questions") }).click();
  await expect(page.getByRole("textbox", { name: worded("Explanation") }).last()).toHaveValue(
    "The parameter contacts is 3.",
  );
  await page.getByRole("tab", { name: worded("Answers") }).click();
  await expectQuizAnswers(page);
  await page.getByRole("tab", { name: worded("Present") }).click();
  await expect(page.getByLabel("My chapter").locator("option:checked")).toHaveText(/ Talk$/);
  const { slides = [] } =
    readReleased<ReleasedLink[]>("44ec04b5f/links.json").find((one) => one.slides) ?? {};
  const chapters = await page.evaluate(() =>
    Object.entries(localStorage)
      .filter(([key]) => key.startsWith("mabeam.chapter."))
      .join(),
  );
  for (const { caption } of slides) expect(chapters).toContain(`title: ${caption}`);
  await page.keyboard.press("Escape");

  await openCodeEditor(page);
  const drafts = page.getByRole("combobox", { name: worded("Template or draft") });
  for (const [draft, text] of [
    ["choir.ex", "defmodule Singer"],
    ["ponds.ts", "Duckweed spreads"],
  ] as const) {
    await drafts.selectOption(draft);
    await expect(page.locator(".cm-content")).toContainText(text);
  }

  await expectProgressOf44ec04b5f(page);
  await expect(page.getByText(worded("Some saved work is damaged"))).toHaveCount(0);
});

test("the progress file of 44ec04b5f adds a goal, a lab and the lessons", async ({ page }) => {
  const [{ link, firstPress }] = readReleased<[Required<CourseLink>]>("44ec04b5f/course-links.json");
  await openAfterPress(page, link, firstPress);
  await page.goto("./#/course");
  await page
    .getByLabel(worded("Progress file"))
    .setInputFiles(pathOf("44ec04b5f/files/mabeam-progress.json"));
  await expectProgressOf44ec04b5f(page);
});

const manual = readReleased<{ links: { shown: string; opens: { scenario: string; lesson?: string } }[] }>(
  "44ec04b5f/manual-programs/manual.json",
);

for (const { shown, opens } of manual.links)
  test(`a link of the manual of 44ec04b5f opens: ${shown}`, async ({ page }) => {
    await page.goto(`./${shown}`);
    if (opens.lesson !== undefined) return expectSectionOf(page, opens.lesson);
    await expect
      .poll(() => readShown(page))
      .toMatchObject({
        scenario: opens.scenario,
        problems: [],
      });
  });
