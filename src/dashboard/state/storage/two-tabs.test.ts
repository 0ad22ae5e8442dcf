// @module-tag slow
// Two tabs, each with its own copy of the modules, write the same local storage.
// @vitest-environment happy-dom

import { expect, test, vi } from "vitest";
import { fakeStorage } from "#testing/testkit/local-storage.ts";

/** A tab hears of the other's writes only through `deliver`. */
async function twoTabs<T>(load: () => Promise<T>) {
  const storage = fakeStorage();
  const events = new EventTarget();
  vi.stubGlobal("addEventListener", events.addEventListener.bind(events));
  const open = async () => {
    vi.resetModules();
    return {
      ...(await load()),
      ...(await import("./stored-text.ts")),
      ...(await import("../hooks.ts")),
    };
  };
  const deliver = (type = "storage") => {
    for (const key of Object.keys(storage.texts))
      events.dispatchEvent(Object.assign(new Event(type), { key, persisted: true }));
  };
  return { a: await open(), b: await open(), open, storage, deliver };
}

const drafts = () => import("../../tools/editor/drafts.ts");

test.each(["storage", "pageshow"])(
  "a draft is taken over at the event %s, and editing it makes no copy",
  async (type) => {
    const { a, b, storage, deliver } = await twoTabs(drafts);
    b.saveDraft("x.exs", "theirs");
    deliver(type);
    a.saveDraft("x.exs", `${a.draftStore.getState().files["x.exs"]}!`);
    expect({ ...storage.texts }).toEqual({ "mabeam.code.draft.x.exs": "theirs!" });
  },
);

test("an unseen draft survives an edit, a deletion, and a write that waited for space", async () => {
  const { a, b, storage, deliver } = await twoTabs(drafts);
  const textOf = (name: string) => storage.texts[`mabeam.code.draft.${name}.exs`];
  for (const name of ["x.exs", "y.exs"]) b.saveDraft(name, "theirs");
  a.saveDraft("x.exs", "mine");
  expect(a.uiStore.getState().notices[0].text).toContain("kept as x-2.exs");
  a.deleteDraft("y.exs");
  storage.quota = 0;
  a.saveDraft("z.exs", "mine");
  storage.quota = Infinity;
  b.saveDraft("z.exs", "theirs");
  deliver();
  a.retryUnsaved();
  expect(["x", "y", "z"].map(textOf)).toEqual(["mine", undefined, "mine"]);
  expect(["x-2", "y-2", "z-2"].map(textOf)).toEqual(["theirs", "theirs", "theirs"]);
});

test("a lab keeps only unseen code as a spare draft", async () => {
  const { a, b, open, deliver } = await twoTabs(() => import("../saved/lab-storage.ts"));
  a.keepDraft("lab", "elixir", "seen");
  deliver();
  b.keepDraft("lab", "elixir", "theirs");
  a.keepDraft("lab", "elixir", "mine");
  expect((await open()).keptStore.getState().records).toMatchObject({
    "draft.lab.elixir": { text: "mine" },
    "spare.lab.elixir.1": { text: "theirs" },
  });
});

test("Teach keeps both tabs' quizzes and answers, and each tab its panel", async () => {
  const { a, b, deliver } = await twoTabs(() => import("#course/class/ui/teach/bench-store.ts"));
  const work = (name: string) => ({
    title: name,
    pasted: name,
    sent: [name],
  });
  b.benchStore.setState({ ...work("b"), intro: "only b" });
  a.benchStore.setState({ ...work("a"), tab: "live" });
  deliver();
  expect(b.benchStore.getState()).toMatchObject({
    tab: "present",
    title: "a",
    intro: "only b",
    earlier: [{ draft: { title: "b" } }],
    pasted: "a\nb",
    sent: ["a", "b"],
  });
  expect(a.uiStore.getState().notices[0].text).toContain("Earlier drafts");
});

test("a student's answers to one sheet add up", async () => {
  const { a, b, deliver } = await twoTabs(() => import("#course/class/ui/teach/class-work.ts"));
  b.changeWork("sheet", { guesses: { q1: "b" }, done: 1 });
  a.changeWork("sheet", { guesses: { q2: "a" } });
  deliver();
  expect(b.workStore.getState().sheet).toMatchObject({ guesses: { q1: "b", q2: "a" }, done: 1 });
  b.changeWork("sheet", b.NO_WORK);
  expect(b.workStore.getState().sheet).toEqual(b.NO_WORK);
});

test("lessons keep both tabs' scores and guesses", async () => {
  const { a, b, open } = await twoTabs(() => import("#course/migrations/ui/lesson-record.ts"));
  const [score, guess] = [{ right: 1, of: 2 }, { q: "1" }];
  b.lessonStore.setState({ taken: { b: score }, guesses: { b: guess } });
  a.lessonStore.setState({ taken: { a: score }, guesses: { a: guess } });
  expect((await open()).lessonStore.getState()).toMatchObject({
    taken: { a: score, b: score },
    guesses: { a: guess, b: guess },
  });
});

test("a tab stores only the preference that it has changed", async () => {
  const { a, b, storage } = await twoTabs(() => import("../../shell/app/preferences.ts"));
  for (const tab of [a, b]) tab.followPreferences(tab.uiStore);
  b.uiStore.setState({ themeChoice: "dark" });
  a.uiStore.setState({ keyboardEnabled: false });
  expect(JSON.parse(storage.texts["mabeam.preferences"])).toMatchObject({
    themeChoice: "dark",
    keyboardEnabled: false,
  });
});
