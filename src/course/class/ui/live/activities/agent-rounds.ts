/**
 * Holds the run for each ballot, counts down, gives the students' votes as inputs, and plays on. The countdown is the only wall
 * clock, and it decides only which inputs there are.
 */

/**
 * In a [class's vote](docs/live-class.md#vote-draw-and-inject-faults), every agent holds its vote back for
 * {@value ../../../../../scenarios/classroom/model/student-votes.ts#WAIT_US} of virtual time after measuring, and the page
 * pauses just before the first of these waits ends. The countdown is outside the simulation.
 *
 * | situation | what happens |
 * |---|---|
 * | The agent is cut off or has not measured yet. | Its students vote without a measurement. The vote counts if it reaches the ballot in time. |
 * | The protocol amends the proposal. | Students are asked once, and their decision holds for each amended value. |
 * | The protocol is an auction. | Students choose the side, and the measurement sets the bid. |
 * | You press Play or rewind during the countdown. | The ballot closes with the votes that are in the journal, which trails the phones by up to {@value BATCH_EVERY_MS}. |
 * | You reload, or lose the relay. | The countdown stands still, and goes on once you are back. |
 * | A phone reloads or loses the network. | The ballot waits for it for {@value RECONNECT_MS} more, within the countdown. |
 * | You remove a student who has voted. | That vote still counts. |
 * | Every student has left. | The ballot closes. |
 * | You replay. | The run does not pause, and the recorded votes are cast. In a new branch, students are asked again. |
 *
 * @reference plans Votes of a class
 */

import { runStore } from "#dashboard/state/hooks.ts";
import { watchRun } from "#dashboard/state/run-store.ts";
import type { BallotAssigns, ClassroomAssigns } from "#worker/assigns/classroom.ts";
import type { Action } from "#worker/protocol.ts";
import type { Choice } from "../../../model/activities/agent.ts";
import type { ActivityContext } from "../activity.ts";
import { type AgentsState, agentOf, type Round, seatOf } from "./agent-state.ts";
import { followRun, isJournalFull, setFields } from "./follow-run.ts";

type Context = ActivityContext<AgentsState>;

/** Votes are given in batches, which keeps the journal of a large class short. */
const BATCH_EVERY_MS = 1_000;
/** A phone that reloads, or whose presenter did, is back by then. Until then it is waited for as if it were online. */
const RECONNECT_MS = 5_000;

interface Memory {
  /** When this tab was last without its relay, and so could not tell who is online. */
  connectingMs: number;
  /** When each student was last online. */
  readonly seenMs: Map<number, number>;
  givenMs: number;
  /** `round:student`. The page's copy of the journal can lag behind. */
  readonly given: Set<string>;
  /** The view goes on showing a hold until the run has been played again. */
  closedKey: string | null;
}

export function runRounds(context: Context): () => void {
  const memory: Memory = {
    connectingMs: performance.now(),
    seenMs: new Map(),
    givenMs: 0,
    given: new Set(),
    closedKey: null,
  };
  const stop = followRun(context, async (view, isSecond) => {
    if (view.motion === "seeking") return;
    const isCurrent = watchRun(runStore);
    const { held, agents, last } = view;
    const present = presentStudents(context, memory);
    const holds = agents.length > 0 && !isJournalFull(context) && present.length > 0;
    if (holds !== view.holds) await context.session.client.transport({ kind: "holds", isOn: holds });
    if (!isCurrent()) return;
    setFields(context, { agents, last });
    if (held === null) {
      memory.closedKey = null;
      return setFields(context, { round: null });
    }
    const key = keyOf(held);
    if (key === memory.closedKey) return;
    const isNew = context.state().round?.key !== key;
    // The presenter has paused here by hand, and there is nobody to ask.
    if (isNew && !view.holds && present.length === 0) return;
    if (isNew || (isSecond && !context.isConnecting()))
      context.update((state) => (isNew ? opened(state, key, held) : counted(state, held)));
    const isSettled = present.length === 0 || hasEverybodyVoted(context.state(), present);
    if (isSettled || (context.state().round?.leftSeconds ?? 0) <= 0) await closeRound(context, memory);
    else if (performance.now() - memory.givenMs >= BATCH_EVERY_MS) await giveVotes(context, memory);
  });
  return () => {
    stop();
    void context.session.client.transport({ kind: "holds", isOn: false });
  };
}

/** Lets the run go without waiting for anybody. Votes that are in the journal still count. */
export async function stopRounds({ session, state, update }: Context): Promise<void> {
  const isCurrent = watchRun(runStore);
  const wasHeld = state().round !== null;
  update((now) => ({ ...now, isOpen: false, round: null, last: null }));
  await session.client.transport({ kind: "holds", isOn: false });
  if (wasHeld && isCurrent()) await session.client.transport({ kind: "play" });
}

export function endCountdown(state: AgentsState): AgentsState {
  return { ...state, round: state.round && { ...state.round, leftSeconds: 0 } };
}

function keyOf({ proposal, holdUs }: BallotAssigns): string {
  const { scenario, seed } = runStore.getState().assigns.run ?? {};
  return `${scenario} ${seed} ${proposal} ${holdUs}`;
}

function opened(state: AgentsState, key: string, ballot: BallotAssigns): AgentsState {
  const id = state.rounds + 1;
  return { ...state, rounds: id, round: { id, key, ballot, leftSeconds: state.seconds, votes: {} } };
}

function counted(state: AgentsState, ballot: NonNullable<ClassroomAssigns["held"]>): AgentsState {
  const { round } = state;
  return { ...state, round: round && { ...round, ballot, leftSeconds: Math.max(0, round.leftSeconds - 1) } };
}

/** Those who are online, or may be about to return. */
function presentStudents(context: Context, memory: Memory): readonly number[] {
  const nowMs = performance.now();
  if (context.isConnecting()) memory.connectingMs = nowMs;
  const students = context.students();
  for (const { number, isOnline } of students) if (isOnline) memory.seenMs.set(number, nowMs);
  return students
    .map(({ number }) => number)
    .filter((number) => nowMs - Math.max(memory.connectingMs, memory.seenMs.get(number) ?? 0) < RECONNECT_MS);
}

function hasEverybodyVoted(state: AgentsState, present: readonly number[]): boolean {
  const votes = state.round?.votes ?? {};
  const isAwaited = (student: number): boolean => !(student in votes) && seatOf(state, student) !== undefined;
  return !present.some(isAwaited) && Object.keys(votes).length > 0;
}

async function closeRound(context: Context, memory: Memory): Promise<void> {
  const isCurrent = watchRun(runStore);
  context.update(endCountdown);
  memory.closedKey = context.state().round?.key ?? null;
  await giveVotes(context, memory);
  if (isCurrent()) await context.session.client.transport({ kind: "play" });
}

async function giveVotes(context: Context, memory: Memory): Promise<void> {
  const state = context.state();
  if (state.round === null) return;
  const { id, ballot, votes } = state.round;
  const journalled = studentsInJournal(context, state.round);
  const batches = new Map<string, { target: string; decision: Choice; students: number[] }>();
  for (const [name, decision] of Object.entries(votes)) {
    const target = agentOf(state, Number(name));
    if (target === null || journalled.has(name) || memory.given.has(`${id}:${name}`)) continue;
    memory.given.add(`${id}:${name}`);
    const batch = batches.get(target + decision) ?? { target, decision, students: [] };
    batches.set(target + decision, { ...batch, students: [...batch.students, Number(name)] });
  }
  if (batches.size > 0) memory.givenMs = performance.now();
  const actions = [...batches.values()].map(({ students: [first = 0, ...more], ...batch }): Action => {
    const students = more.length === 0 ? first : [first, ...more].join(",");
    return { kind: "students_vote", ...batch, students, proposal: ballot.proposal };
  });
  // A refusal means that the agent is down, which the ballot shows.
  await Promise.all(actions.map((action) => context.session.client.act(action)));
}

function studentsInJournal({ session }: Context, { ballot }: Round): ReadonlySet<string> {
  return new Set(
    session.client
      .inputs()
      .flatMap(({ action }) =>
        action.kind === "students_vote" && action.proposal === ballot.proposal
          ? String(action.students).split(",")
          : [],
      ),
  );
}
