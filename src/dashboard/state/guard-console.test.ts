// No console line reaches the worker before the user has approved it.
import { expect, test, vi } from "vitest";
import { recordingClient } from "#testing/testkit/session-fixture.ts";
import type { InputRecord, OpenRequest } from "#worker/protocol.ts";
import { approveLines } from "./approved-lines.ts";
import { guardConsole } from "./guard-console.ts";
import { createRunStore } from "./run-store.ts";
import { createUiStore, toggleConsole } from "./ui-store.ts";

const CRASH: InputRecord = { atUs: 5, action: { kind: "crash_node", target: "n2" } };
/** Approvals outlast a test, so each one has texts of its own. */
const line = (text: string): InputRecord => ({ atUs: 9, action: { kind: "console", target: "n1", text } });
const requestOf = (...inputs: InputRecord[]): OpenRequest => ({
  scenario: "platform",
  seed: 7,
  inputs,
  seekUs: 20,
  playing: false,
});

function setUp() {
  const { subject, calls } = recordingClient();
  const uiStore = createUiStore();
  const client = guardConsole({ client: subject, runStore: createRunStore(), uiStore });
  const offered = async () => {
    await vi.waitFor(() => expect(uiStore.getState().lineOffer).not.toBeNull(), { timeout: 60_000 });
    expect(JSON.stringify(calls)).not.toContain("console");
    return uiStore.getState().lineOffer;
  };
  return { client, uiStore, offered, sent: () => calls.at(-1)?.[1], calls };
}

test("a run's lines are all shown, run after approval, and do not ask again", async () => {
  const { client, offered, sent } = setUp();
  approveLines(["own"]);
  const request = requestOf(CRASH, line("own"), line("foreign"));
  const opening = client.open(request);
  const offer = await offered();
  expect(offer?.lines.map(({ text }) => text)).toEqual(["own", "foreign"]);
  offer?.decide("approved");
  await opening;
  expect(sent()).toEqual(request);
  expect(await client.open(request)).toMatchObject({ ok: true });
});

test("closing the console declines, which keeps the other inputs and the moment", async () => {
  const { client, uiStore, offered, sent } = setUp();
  const opening = client.open(requestOf(CRASH, line("declined")));
  await offered();
  toggleConsole(uiStore);
  await opening;
  expect(sent()).toEqual(requestOf(CRASH));
});

test("a line in another branch needs approval too, and opening something else withdraws the offer", async () => {
  const { client, uiStore, offered, sent } = setUp();
  const branches = { open: "main", plans: [{ inputs: [line("in a branch")] } as never] };
  const opening = client.open({ ...requestOf(), branches });
  await offered();
  await client.open(requestOf(CRASH));
  expect(await opening).toMatchObject({ ok: false });
  expect([uiStore.getState().lineOffer, sent()]).toEqual([null, requestOf(CRASH)]);
});

test("a declined plan keeps its faults and the user's own lines", async () => {
  const { client, offered, sent } = setUp();
  approveLines(["planned before"]);
  const planning = client.plan([CRASH, line("planned before"), line("pasted")]);
  (await offered())?.decide("declined");
  await planning;
  expect(sent()).toEqual([CRASH, line("planned before")]);
});

test("an action that the user did not type asks as well", async () => {
  const { client, offered, calls } = setUp();
  const acting = client.act(line("from a button").action);
  (await offered())?.decide("declined");
  expect(await acting).toMatchObject({ ok: false });
  expect(calls).toEqual([]);
});
