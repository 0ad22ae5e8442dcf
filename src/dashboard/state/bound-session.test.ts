// Work that was started for one run never acts on a later one, and a run that is replaced has a way back.

import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { recordingClient } from "#testing/testkit/session-fixture.ts";
import type { Client } from "#worker/client.ts";
import { bindToRun, openRunOnPage } from "./bound-session.ts";
import { runStore, uiStore } from "./hooks.ts";
import { withCode } from "./retry.ts";
import { EMPTY_RUN } from "./run-store.ts";
import { createSession, type Session } from "./session.ts";
import { INITIAL_UI } from "./ui-store.ts";

const CRASH = { kind: "crash_node", target: "n1" };
let client: Client;
let calls: ReturnType<typeof recordingClient>["calls"];
let session: Session;

beforeEach(() => {
  ({ subject: client, calls } = recordingClient());
  session = createSession({
    client,
    runStore,
    uiStore,
    drawTimeUs: () => 0,
    readHash: () => "",
    writeHash: vi.fn(),
  });
});
afterEach(() => {
  session.end();
  runStore.setState(EMPTY_RUN, true);
  uiStore.setState(INITIAL_UI, true);
});

const listCommands = () =>
  calls.map(([name]) => name).filter((name) => ["open", "act", "plan", "transport"].includes(name));

test("a bound session follows the runs that it opens, and does nothing once the user has opened another", async () => {
  const bound = bindToRun(session);
  await bound.openRun({ scenario: "bottleneck" });
  expect(await bound.act(CRASH)).toBe(true);
  await session.openRun({ scenario: "partition-3-2" });
  await bound.openRun({ scenario: "bottleneck" });
  await bound.transport({ kind: "play" });
  expect([await bound.act(CRASH), await bound.plan([]), bound.isCurrent()]).toEqual([false, false, false]);
  expect(listCommands()).toEqual(["open", "act", "open"]);
});

test("code that arrives after another run was asked for is not used", async () => {
  const [use, download] = [vi.fn(), Promise.withResolvers()];
  const work = withCode("The editor", () => download.promise, use);
  await session.openRun({ scenario: "bottleneck" });
  download.resolve({});
  await work;
  expect(use).not.toHaveBeenCalled();
});

test.each([
  { ok: false, error: "The worker was replaced." },
  { ok: true, value: { specs: [] } },
])("an overtaken opening shows neither its page nor its failure: %j", async (reply) => {
  const slow = Promise.withResolvers();
  vi.spyOn(client, "open").mockReturnValueOnce(slow.promise);
  const first = openRunOnPage(session, { scenario: "platform" }, "roadmap");
  await session.openRun({ scenario: "bottleneck" });
  const { lens } = uiStore.getState();
  slow.resolve(reply);
  await first;
  expect(uiStore.getState()).toMatchObject({ lens, notices: [] });
});

test.each([
  ["the user's action", CRASH, { scenario: "bottleneck" }, ["Back to my run"]],
  ["a scripted action", { ...CRASH, scripted: true }, { scenario: "bottleneck" }, []],
  ["the user's action, when it only starts again", CRASH, {}, []],
])("the way back to a run with %s", async (_, action, next, labels) => {
  runStore.setState({ assigns: { run: { ...runFixture(5_000_000), speed: 1, untilUs: null } } });
  vi.spyOn(client, "inputs").mockReturnValue([{ atUs: 1_000_000, action }]);
  await session.openRun(next);
  expect(uiStore.getState().notices.map((notice) => notice.action.label)).toEqual(labels);
});
