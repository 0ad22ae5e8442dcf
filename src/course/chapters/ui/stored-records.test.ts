// @vitest-environment happy-dom
// Every module's record, read at the start of a visit: released ones are whole, and damaged ones keep their good parts.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { expect, test, vi } from "vitest";

/** Loads the modules again, since each reads its record when it is loaded. */
async function visit(storage: Readonly<Record<string, string>>) {
  localStorage.clear();
  for (const [key, text] of Object.entries(storage)) localStorage.setItem(key, text);
  vi.resetModules();
  const modules = {
    ...(await import("./chapter-progress.ts")),
    ...(await import("../../migrations/ui/lesson-record.ts")),
    ...(await import("../../class/ui/teach/class-work.ts")),
    ...(await import("../../class/ui/teach/bench-store.ts")),
    ...(await import("../../class/ui/live/class-history.ts")),
    ...(await import("../../class/phone/storage.ts")),
    ...(await import("#dashboard/tools/console/history.ts")),
    ...(await import("#dashboard/tools/playground/playground-store.ts")),
    ...(await import("#dashboard/shell/app/preferences.ts")),
    ...(await import("#dashboard/state/ui-store.ts")),
    ...(await import("#dashboard/state/storage/stored-record.ts")),
  };
  const uiStore = modules.createUiStore();
  modules.followPreferences(uiStore);
  modules.readHistory();
  return { ...modules, uiStore };
}

const PLAYGROUND_RUN = "mabeam.playground.run.";
const RELEASED = readdirSync("fixtures/released")
  .map((release) => `fixtures/released/${release}/local-storage.json`)
  .filter((file) => existsSync(file));

test.each(RELEASED)("nothing in %s counts as damaged", async (file) => {
  const stored: Record<string, string> = JSON.parse(readFileSync(file, "utf8"));
  const { unreadableStore, openFile, remember } = await visit(stored);
  await import("#dashboard/state/saved/lab-storage.ts");
  (await import("./chapter-library.ts")).assembleCourse();
  for (const key of Object.keys(stored).filter((one) => one.startsWith(PLAYGROUND_RUN))) {
    openFile(key.slice(PLAYGROUND_RUN.length));
    remember({});
  }
  expect(unreadableStore.getState()).toEqual([]);
});

test("a damaged entry among those that 0.5.0's Playground stored is still set aside", async () => {
  const text = JSON.stringify({ code: "", textHash: "", entries: ["1 + 1", null], earlier: [] });
  const app = await visit({ [`${PLAYGROUND_RUN}a.exs`]: text, "mabeam.playground.open": "a.exs" });
  expect(app.playgroundStore.getState().lastRun.entries).toMatchObject([{ action: { text: "1 + 1" } }]);
  expect(app.unreadableStore.getState()).toMatchObject([{ text }]);
});

test("one bad entry in each record is set aside, and the good ones stay in use", async () => {
  const chapter = { read: ["a"], answers: { p: "1" }, solved: [], code: {} };
  const work = { name: "Ana", guesses: { q: "1" }, done: 1 };
  const past = { code: "A", timeMs: 1, tallies: [] };
  const phone = { code: "A", secret: "s", nickname: "Ana", seq: 1, outbox: [] };
  const records = {
    "mabeam.course": { chapters: { raft: { ...chapter, answers: { p: "1", q: 7 } }, otp: null } },
    "mabeam.lessons": { language: "de", open: null, taken: { a: { right: 1, of: 2 }, b: "n/a" } },
    "mabeam.class": { good: work, bad: { ...work, guesses: null } },
    "mabeam.teach": { title: "Kept", questions: [{ kind: "one" }] },
    "mabeam.tallies": [null, past],
    "mabeam.student.A": { ...phone, outbox: [null] },
    "mabeam.console.history": ["1 + 1", 2],
    "mabeam.preferences": { themeChoice: "dark", level: "guru" },
  };
  const stored = Object.fromEntries(
    Object.entries(records).map(([key, json]) => [key, JSON.stringify(json)]),
  );
  const app = await visit(stored);
  app.mark("raft", "read", "b");
  app.lessonStore.setState({ guesses: { a: { q: "1" } } });
  app.changeWork("other", { done: 1 });
  app.benchStore.setState({ intro: "New" });
  app.keepTallies("B", []);
  app.writeSaved("A", app.readSaved("A"));
  app.addToHistory("2 + 2");
  app.uiStore.setState({ level: "novice" });

  const now = (key: string): unknown => JSON.parse(localStorage.getItem(key) ?? "");
  expect(Object.keys(records).map(now)).toMatchObject([
    { chapters: { raft: { ...chapter, read: ["a", "b"] } } },
    { taken: { a: { right: 1, of: 2 } } },
    { good: work, bad: { name: "Ana" }, other: { done: 1 } },
    { title: "Kept", intro: "New", questions: [] },
    [{ code: "B" }, past],
    phone,
    ["1 + 1", "2 + 2"],
    { themeChoice: "dark", level: "novice" },
  ]);
  for (const [key, text] of Object.entries(stored))
    expect(localStorage.getItem(`mabeam.unreadable.1.${key}`), key).toBe(text);
  expect(app.unreadableStore.getState()).toHaveLength(Object.keys(stored).length);
});
