/**
 * Holds the run for each ballot, counts down, gives the students' votes as inputs, and plays on. The countdown is the only wall
 * clock, and it decides only which inputs there are.
 */

import type { Choice } from "../../../class/activities/agent.ts";
import type { BallotAssigns, ClassroomAssigns } from "../../../host/assigns/classroom.ts";
import type { Action } from "../../../host/protocol.ts";
import { runStore } from "../../state/hooks.ts";
import type { ActivityContext } from "../activity.ts";
import { type AgentsState, agentOf, type Round, seatOf } from "./agent-state.ts";
import { followRun, isJournalFull, setFields } from "./follow-run.ts";

type Context = ActivityContext<AgentsState>;

/** Votes are given in batches, which keeps the journal of a large class short. */
const BATCH_EVERY_MS = 1_000;
/** After the presenter's reload the phones come back one by one, so those that are online are not yet everybody. */
const RECONNECT_MS = 5_000;

interface Memory {
  readonly startedMs: number;
  givenMs: number;
  /** `round:student`. The page's copy of the journal can lag behind. */
  readonly given: Set<string>;
  /** The view goes on showing a hold until the run has been played again. */
  closedKey: string | null;
}

export function runRounds(context: Context): () => void {
  const memory: Memory = { startedMs: performance.now(), givenMs: 0, given: new Set(), closedKey: null };
  const stop = followRun(context, async (view, isSecond) => {
    if (view.motion === "seeking") return;
    const { held, agents, last } = view;
    const holds =
      agents.length > 0 && !isJournalFull(context) && context.students().some((one) => one.isOnline);
    if (holds !== view.holds) await context.session.client.transport({ kind: "holds", isOn: holds });
    setFields(context, { agents, last });
    if (held === null) {
      memory.closedKey = null;
      return setFields(context, { round: null });
    }
    const key = keyOf(held);
    if (key === memory.closedKey) return;
    const isNew = context.state().round?.key !== key;
    if (isNew || isSecond)
      context.update((state) => (isNew ? opened(state, key, held) : counted(state, held)));
    const isSettled = performance.now() - memory.startedMs > RECONNECT_MS && hasEverybodyVoted(context);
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
  const wasHeld = state().round !== null;
  update((now) => ({ ...now, isOpen: false, round: null, last: null }));
  await session.client.transport({ kind: "holds", isOn: false });
  if (wasHeld) await session.client.transport({ kind: "play" });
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

function hasEverybodyVoted(context: Context): boolean {
  const state = context.state();
  const votes = state.round?.votes ?? {};
  const awaited = context.students().filter(({ number, isOnline }) => isOnline && seatOf(state, number));
  return Object.keys(votes).length > 0 && awaited.every(({ number }) => number in votes);
}

async function closeRound(context: Context, memory: Memory): Promise<void> {
  context.update(endCountdown);
  memory.closedKey = context.state().round?.key ?? null;
  await giveVotes(context, memory);
  await context.session.client.transport({ kind: "play" });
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
