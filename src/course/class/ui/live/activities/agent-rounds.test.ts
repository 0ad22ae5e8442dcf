// When a ballot that waits for students closes, with a fake clock and a run that stays at its hold.

import { beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { runStore } from "#dashboard/state/hooks.ts";
import { EMPTY_RUN } from "#dashboard/state/run-store.ts";
import { runRounds } from "./agent-rounds.ts";
import { NO_ROUNDS, receiveVote } from "./agent-state.ts";

const agents = ["agent_01", "agent_02"];
const held = { proposal: 1, holdUs: 5, seats: agents.map((agent) => ({ agent, isDown: false })) };

beforeEach(() => {
  vi.useFakeTimers();
  const classroom = { motion: "paused", holds: true, agents, held, last: null };
  runStore.setState({ assigns: { run: {}, classroom } });
  return () => {
    vi.useRealTimers();
    runStore.setState(EMPTY_RUN);
  };
});

/** A ballot of 20 s, of which 6 have passed. Of students 1 and 2, `voters` have just voted. */
async function ballot(journal = [], voters = [1]) {
  const tab = { state: { ...NO_ROUNDS, isOpen: true }, online: [1, 2], isConnecting: false, isClosed: false };
  const client = {
    inputs: () => journal,
    act: async (action) => journal.push({ action }),
    transport: async ({ kind }) => {
      tab.isClosed ||= kind === "play";
    },
    mount: async () => undefined,
    unmount: async () => undefined,
  };
  const stop = runRounds({
    session: { client },
    state: () => tab.state,
    update: (change) => {
      tab.state = change(tab.state);
    },
    isConnecting: () => tab.isConnecting,
    students: () => [1, 2].map((number) => ({ number, nickname: "", isOnline: tab.online.includes(number) })),
  });
  onTestFinished(stop);
  const vote = (student) => {
    tab.state = receiveVote(tab.state, student, { round: 1, choice: "reject" });
  };
  await vi.advanceTimersByTimeAsync(6_000);
  voters.forEach(vote);
  return Object.assign(tab, { client, vote, voters: () => journal.map(({ action }) => action.students) });
}

async function expectOpenFor(tab, forMs) {
  await vi.advanceTimersByTimeAsync(forMs);
  expect(tab.isClosed).toBe(false);
}

async function expectClosedWith(tab, withinMs, voters) {
  await vi.advanceTimersByTimeAsync(withinMs);
  expect([tab.isClosed, tab.voters()]).toEqual([true, voters]);
}

it("closes at the end of the countdown if a student does not vote", async () => {
  const tab = await ballot();
  await expectOpenFor(tab, 13_000);
  await expectClosedWith(tab, 1_500, [1]);
});

it("waits for the last student while that phone reloads", async () => {
  const tab = await ballot();
  tab.online = [1];
  await expectOpenFor(tab, 3_000);
  tab.online = [1, 2];
  tab.vote(2);
  await expectClosedWith(tab, 200, [1, 2]);
});

it("does not wait for a student who has left", async () => {
  const tab = await ballot();
  tab.online = [1];
  await expectClosedWith(tab, 5_500, [1]);
});

it("lets the run go when the last student has left without a vote", async () => {
  const tab = await ballot([], []);
  tab.online = [];
  await expectOpenFor(tab, 4_000);
  await expectClosedWith(tab, 1_500, []);
});

it("stands still while the presenter has no relay, and until the phones are back", async () => {
  const tab = await ballot();
  Object.assign(tab, { online: [], isConnecting: true });
  await expectOpenFor(tab, 60_000);
  Object.assign(tab, { online: [1], isConnecting: false });
  await expectOpenFor(tab, 4_000);
  tab.online = [1, 2];
  tab.vote(2);
  await expectClosedWith(tab, 200, [1, 2]);
});

it("does not give a vote again that a reloaded page finds in the journal", async () => {
  const tab = await ballot([{ action: { kind: "students_vote", proposal: 1, students: "1,7" } }]);
  tab.vote(2);
  await expectClosedWith(tab, 200, ["1,7", 2]);
});

function askForAnotherRun() {
  runStore.setState(({ runsAsked, openRequests }) => ({
    runsAsked: runsAsked + 1,
    openRequests: openRequests + 1,
  }));
}

it("gives no vote to a run that is opening, and does not play it", async () => {
  const tab = await ballot([], [1, 2]);
  askForAnotherRun();
  await expectOpenFor(tab, 30_000);
  expect(tab.voters()).toEqual([]);
});

it("does not play a run that was opened while the last votes were given", async () => {
  const tab = await ballot([], [1, 2]);
  tab.client.act = async () => askForAnotherRun();
  await expectOpenFor(tab, 30_000);
});
