/** What an agent has to wait for. Each is a task that is linked to the agent, which goes on training and voting meanwhile. */

import {
  type Blocking,
  type Context,
  type Module,
  type Pid,
  receiveWithin,
  type Term,
} from "#beam/kernel/index.ts";
import { cast, tryCall } from "#beam/otp/index.ts";
import { submit } from "#foundation/consensus/index.ts";
import { acquireLock, awaitBarrier, releaseLock } from "#foundation/primitives/index.ts";
import { getDataset } from "#mabeam/agents/core/index.ts";
import { evaluate, type ModelShape } from "#ml/learning/index.ts";
import { note } from "./facts.ts";
import type { PublishedModel } from "./model-store.ts";
import { MODEL_STORE, ROUNDS, UPLOADER } from "./names.ts";
import { type Contribution, type Invitation, PROBE_US } from "./protocol.ts";
import { isOff } from "./switches.ts";

export const SYNC_TASKS = "sync_tasks";

const PUBLISH_LOCK = "publish_model";
/** The time that validating and uploading a model is taken to need. */
const UPLOAD_US = 700_000;
/** Long enough to outlast the lease of a holder that has stopped. */
const LOCK_TIMEOUT_US = 2_500_000;
const REQUEST_TIMEOUT_US = 2_000_000;

function sleep(us: number): Blocking<unknown> {
  return receiveWithin(us, () => false);
}

/** Writes the agent's weights, waits at the barrier, and sends the agent the average. */
function* takePart(ctx: Context, owner: Pid, invitation: Invitation, given: Contribution): Blocking<void> {
  const { round, members, openedUs, arrivalUs, deadlineUs, switches } = invitation;
  const { agent } = given.from;
  const host = { name: ROUNDS, node: invitation.host };
  // Clamped, because the host's clock may differ.
  yield* sleep(Math.max(0, Math.min(arrivalUs, openedUs + arrivalUs - ctx.now())));
  note(ctx, round, { kind: "arrived", atUs: ctx.now(), agent });
  const untilUs = ctx.now() + deadlineUs - arrivalUs;
  if (!(yield* tryCall(ctx, host, ["put", given], deadlineUs - arrivalUs)).ok) return;
  if (!isOff(switches, "barrier", ctx)) {
    const met = yield* awaitBarrier(ctx, `round_${round}`, members.length, Math.max(1, untilUs - ctx.now()));
    if (!met.ok) return yield* probe(ctx, agent, invitation);
  }
  note(ctx, round, { kind: "released", atUs: ctx.now(), agent });
  const average = yield* tryCall(ctx, host, ["average", round, agent], REQUEST_TIMEOUT_US);
  if (average.ok && average.value !== null) ctx.send(owner, [ROUNDS, "average", average.value]);
}

/** Reaching the host is not enough to be a member: an agent that cannot reach the barrier would break every round. */
function* probe(ctx: Context, agent: string, { round, host }: Invitation): Blocking<void> {
  const met = yield* awaitBarrier(ctx, `probe_${round}_${agent}`, 1, 2 * PROBE_US);
  if (met.ok) cast(ctx, { name: ROUNDS, node: host }, ["present", agent]);
}

export type Publication = Pick<PublishedModel, "agent" | "round" | "weights"> & {
  readonly shape: { readonly [K in keyof ModelShape]: ModelShape[K] };
  readonly heldOut: string;
};

/**
 * Read, compare and write under the lock. Asking whether the lock is still held before the write would not help, because
 * a pause can fall between the answer and the write. The token does.
 */
function* publish(ctx: Context, { agent, round, weights, shape, heldOut }: Publication): Blocking<void> {
  const lock = yield* acquireLock(ctx, PUBLISH_LOCK, { timeoutUs: LOCK_TIMEOUT_US });
  if (!lock.ok) return;
  const { token } = lock.value;
  const ask = (sequence: number, ...command: readonly Term[]) =>
    submit(ctx, {
      session: `${PUBLISH_LOCK} ${token} ${round}`,
      sequence,
      command: [MODEL_STORE, ...command],
      timeoutUs: REQUEST_TIMEOUT_US,
    });
  const [status, publishedRound] = yield* ask(1, "read", token);
  if (status === "ok" && Number(publishedRound) < round) {
    ctx.setLabel(UPLOADER);
    const velocity = new Float32Array(weights.length);
    const { accuracy: score } = evaluate({ shape, weights, velocity }, getDataset(ctx, heldOut));
    yield* sleep(UPLOAD_US);
    ctx.setLabel(`${agent}'s publisher`);
    yield* ask(2, "write", { agent, round, token, score, weights } satisfies PublishedModel);
  }
  yield* releaseLock(ctx, lock.value, REQUEST_TIMEOUT_US);
}

export const syncTasksModule: Module = { name: SYNC_TASKS, functions: { takePart, probe, publish } };
