import { expect, test, vi } from "vitest";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { recordingClient } from "#testing/testkit/session-fixture.ts";
import { openMoment } from "./open-moment.ts";
import { countOpenRequest, createRunStore } from "./run-store.ts";
import { afterSeek, createSession } from "./session.ts";
import { addNotice, createUiStore } from "./ui-store.ts";

const MOMENT = { scenario: "pbft", seed: 7, parameters: {}, defects: [], inputs: [], atUs: 0, hash: "" };

test.each([
  ["another seed", ({ session }) => session.openRun({ seed: 7 })],
  ["a new worker", ({ session }) => session.reopen()],
  ["a moment of an experiment", (page) => openMoment(page, MOMENT, () => undefined)],
])(
  "a held action is dropped when %s is requested, before the worker has answered",
  async (_name, request) => {
    const { subject, calls } = recordingClient();
    const unanswered = vi.fn(() => new Promise<never>(() => undefined));
    const page = {
      client: { ...subject, open: unanswered, reopen: unanswered },
      runStore: createRunStore(),
      uiStore: createUiStore(),
    };
    const session = createSession({
      ...page,
      drawTimeUs: () => 0,
      readHash: () => "",
      writeHash: () => undefined,
    });
    const show = (run) =>
      page.runStore.setState({ assigns: { run: { ...runFixture(), inputs: [], ...run } } });
    page.runStore.setState({ connection: { kind: "live" } });
    show({ seekPercent: 10 });
    const held = session.act({ kind: "crash_node", target: "n2" });
    void request({ ...page, session });
    await vi.waitFor(() => expect(unanswered).toHaveBeenCalled());
    show({ seed: 7, seekPercent: null });
    session.end();
    expect(await held).toBe(false);
    expect(calls.filter(([name]) => name === "act")).toEqual([]);
  },
);

test("a held action does not wait for a worker that was lost during the seek", () => {
  const runStore = createRunStore();
  runStore.setState({ connection: { kind: "live" }, assigns: { run: { ...runFixture(), seekPercent: 10 } } });
  const act = vi.fn(async () => false);
  void afterSeek({ runStore, uiStore: createUiStore() }, act);
  expect(act).not.toHaveBeenCalled();
  runStore.setState({ connection: { kind: "lost", cause: "It died.", lastEvents: [] } });
  expect(act).toHaveBeenCalledOnce();
});

test("an action held between the request for a run and the answer does not reach the new run", async () => {
  const runStore = createRunStore();
  runStore.setState({ connection: { kind: "live" }, assigns: { run: { ...runFixture(), seekPercent: 10 } } });
  countOpenRequest(runStore);
  const act = vi.fn(async () => true);
  const held = afterSeek({ runStore, uiStore: createUiStore() }, act);
  runStore.setState({ opened: { scenario: "pbft", seed: 7 } });
  runStore.setState({ assigns: { run: { ...runFixture(), seed: 7, seekPercent: null } } });
  expect(await held).toBe(false);
});

test("dropped actions take their one notice with them, and leave the others", () => {
  const [runStore, uiStore] = [createRunStore(), createUiStore()];
  const texts = () => uiStore.getState().notices.map(({ text }) => text);
  runStore.setState({ connection: { kind: "live" }, assigns: { run: { ...runFixture(), seekPercent: 10 } } });
  addNotice(uiStore, "problem", "Another notice.");
  for (const act of [vi.fn(), vi.fn()]) void afterSeek({ runStore, uiStore }, act);
  expect(texts()).toEqual(["Another notice.", expect.stringContaining("will be applied")]);
  countOpenRequest(runStore);
  expect(texts()).toEqual(["Another notice."]);
});

test("the notice's button cancels every waiting action, also one whose notice was dismissed", async () => {
  const [runStore, uiStore] = [createRunStore(), createUiStore()];
  runStore.setState({ connection: { kind: "live" }, assigns: { run: { ...runFixture(), seekPercent: 10 } } });
  const act = vi.fn(async () => true);
  const held = [afterSeek({ runStore, uiStore }, act)];
  uiStore.setState({ notices: [] });
  held.push(afterSeek({ runStore, uiStore }, act));
  uiStore.getState().notices[0].action.press();
  expect(uiStore.getState().notices).toEqual([]);
  runStore.setState({ assigns: { run: { ...runFixture(), seekPercent: null } } });
  expect(await Promise.all(held)).toEqual([false, false]);
  expect(act).not.toHaveBeenCalled();
});

test("an export during a seek is made where the seek ends", async () => {
  const exportRun = vi.fn(async () => ({ ok: true, value: { name: "run.json" } }));
  const runStore = createRunStore();
  const session = createSession({
    client: { ...recordingClient().subject, exportRun },
    runStore,
    uiStore: createUiStore(),
    drawTimeUs: () => 0,
    readHash: () => "",
    writeHash: () => undefined,
  });
  const show = (seekPercent) =>
    runStore.setState({ assigns: { run: { ...runFixture(), inputs: [], seekPercent } } });
  runStore.setState({ connection: { kind: "live" } });
  show(10);
  const file = session.exportRun("journal");
  await new Promise((resolve) => setTimeout(resolve));
  expect(exportRun).not.toHaveBeenCalled();
  show(null);
  expect(await file).toEqual({ name: "run.json" });
  session.end();
});
