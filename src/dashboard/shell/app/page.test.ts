// Tests of preferences, the static placeholder and the first-live-event mark.
// @vitest-environment happy-dom
import { afterEach, describe, expect, test, vi } from "vitest";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { fakeStorage } from "#testing/testkit/local-storage.ts";
import { createRunStore } from "../../state/run-store.ts";
import { unreadableStore } from "../../state/storage/stored-record.ts";
import { createUiStore, INITIAL_UI } from "../../state/ui-store.ts";
import { removePlaceholderWhenLive } from "./placeholder.ts";
import { followPreferences } from "./preferences.ts";
import { FIRST_LIVE_EVENT, markFirstLiveEvent } from "./start.tsx";

afterEach(() => {
  vi.unstubAllGlobals();
  localStorage.clear();
  document.body.innerHTML = "";
  performance.clearMarks();
});

describe("preferences", () => {
  test.each([
    null,
    "",
    "not json",
    "null",
    "[]",
    '{"themeChoice":"pink","inspectorWidth":99999,"keyboardEnabled":"no","level":"guru"}',
  ])("%s in storage gives the defaults", (text) => {
    const { themeChoice, level, keyboardEnabled, inspectorWidth, inspectorOpen } = INITIAL_UI;
    const defaults = { themeChoice, level, keyboardEnabled, inspectorWidth, inspectorOpen };
    fakeStorage(text === null ? {} : { "mabeam.preferences": text });
    const uiStore = createUiStore();
    followPreferences(uiStore);
    expect(uiStore.getState()).toMatchObject(defaults);
  });

  test.each(["novice", "operator"])(
    "a stored %s level in German becomes English, and is no damage",
    (level) => {
      fakeStorage({ "mabeam.preferences": JSON.stringify({ level: `${level}_de` }) });
      const uiStore = createUiStore();
      followPreferences(uiStore);
      expect(uiStore.getState().level).toBe(level);
      expect(unreadableStore.getState().filter(({ text }) => text.includes("_de"))).toEqual([]);
    },
  );

  test("what is set is kept for the next visit and shown at once", () => {
    const uiStore = createUiStore();
    followPreferences(uiStore);
    uiStore.setState({ themeChoice: "dark", keyboardEnabled: false, level: "novice" });
    expect(document.documentElement.dataset["theme"]).toBe("dark");
    const next = createUiStore();
    followPreferences(next);
    expect(next.getState()).toMatchObject({ themeChoice: "dark", keyboardEnabled: false, level: "novice" });
  });

  test("a selection is no preference: it writes nothing", () => {
    const uiStore = createUiStore();
    followPreferences(uiStore);
    uiStore.setState({ selection: "n1" });
    expect(localStorage.length).toBe(0);
  });
});

describe("first live event", () => {
  test("is marked once, after the paint of the first frame with an event", async () => {
    const paints: (() => void)[] = [];
    vi.stubGlobal("requestAnimationFrame", (callback: () => void) => paints.push(callback));
    vi.stubGlobal("setTimeout", (callback: () => void) => callback());
    const runStore = createRunStore();
    const onLive = vi.fn();
    markFirstLiveEvent(runStore, onLive);
    runStore.setState({ assigns: { run: { ...runFixture(), events: 0 } } });
    expect(paints).toHaveLength(0);
    runStore.setState({ assigns: { run: { ...runFixture(), events: 3 } } });
    runStore.setState({ assigns: { run: { ...runFixture(), events: 4 } } });
    expect(performance.getEntriesByName(FIRST_LIVE_EVENT)).toHaveLength(0);
    for (const paint of paints) paint();
    expect(performance.getEntriesByName(FIRST_LIVE_EVENT)).toHaveLength(1);
    expect(onLive).toHaveBeenCalledTimes(1);
  });
});

describe("the still", () => {
  const setUp = () => {
    document.body.innerHTML =
      '<div id="root"><main><div class="page-waiting"></div></main></div><div id="still"></div>';
    const runStore = createRunStore();
    removePlaceholderWhenLive(runStore);
    return runStore;
  };
  const still = () => document.getElementById("still");

  test("stands until the page behind it is drawn", async () => {
    const runStore = setUp();
    runStore.setState({ connection: { kind: "live" }, assigns: { run: runFixture() } });
    document.querySelector("main")?.append(document.createElement("p"));
    await Promise.resolve();
    expect(still()).not.toBeNull();
    document.querySelector(".page-waiting")?.remove();
    await vi.waitFor(() => expect(still()).toBeNull());
  });

  test("goes when the run arrives after a page that does not show it", async () => {
    const runStore = setUp();
    const observed = new Promise((resolve) =>
      new MutationObserver(resolve).observe(document.body, { childList: true, subtree: true }),
    );
    document.querySelector(".page-waiting")?.remove();
    await observed;
    expect(still()).not.toBeNull();
    runStore.setState({ connection: { kind: "live" }, assigns: { run: runFixture() } });
    expect(still()).toBeNull();

    document.body.insertAdjacentHTML("beforeend", '<div id="still"></div>');
    runStore.setState({ assigns: { run: runFixture() } });
    expect(still(), "later frames are not watched").not.toBeNull();
  });

  test("gives way at once when the worker could not start, so that the reason can be read", async () => {
    const runStore = setUp();
    runStore.setState({ connection: { kind: "lost", cause: "The worker failed.", lastEvents: [] } });
    document.querySelector("main")?.append(document.createElement("section"));
    await vi.waitFor(() => expect(still()).toBeNull());
  });
});
