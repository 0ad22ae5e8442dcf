/** The PBFT client: an agent that trains on the digits and submits each new model to the replicated registry. */

import { createPrng } from "#beam/base/index.ts";
import {
  type Context,
  emit,
  getDoubleWritten,
  isTagged,
  type Module,
  putDoubleWritten,
  type Term,
} from "#beam/kernel/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";
import {
  type ClientRequest,
  createRequest,
  digestOf,
  type Group,
  membersOf,
  type Reply,
  tallyReply,
} from "#mabeam/pbft/index.ts";
import {
  type BatchCursor,
  type Dataset,
  DIGITS_SHAPE,
  evaluate,
  initModel,
  type PackedModel,
  packModel,
  startBatches,
  trainSteps,
} from "#ml/learning/index.ts";
import { REPLICA, TRAINER } from "./names.ts";
import { CLIENT_LANE, type Receipt, withReceipt } from "./receipts.ts";
import { isModelVersion, type ModelVersion } from "./registry.ts";
import { ENVELOPE, type Envelope } from "./replica-server.ts";
import { groupOf, type Setup } from "./setup.ts";

const FIRST_TASK_US = 100_000;
const TASK_US = 400_000;
const RETRY_US = 400_000;
const SUBMISSIONS_KEPT = 20;
const TRAINING = { learningRate: 0.05, momentum: 0.9, batchSize: 32, steps: 8 };

export type Submission = ModelVersion & {
  readonly sentUs: number;
  /** Null until f + 1 replies match. */
  readonly answer: { readonly atUs: number; readonly sequence: number; readonly promoted: Term } | null;
};

export type Trainer = {
  readonly group: Group;
  readonly model: PackedModel;
  readonly cursor: BatchCursor;
  /** The newest request. It is outstanding while the last submission has no answer. */
  readonly request: ClientRequest | null;
  readonly replies: readonly Reply[];
  readonly submissions: readonly Submission[];
  readonly receipts: readonly Receipt[];
};

interface Digits {
  readonly train: Dataset;
  readonly heldOut: Dataset;
}

export function trainerModule(digits: Digits): Module {
  return defineServer<Trainer>(TRAINER, {
    init(ctx, setup: Setup) {
      const trainer =
        (getDoubleWritten(ctx, TRAINER) as Trainer | undefined) ?? newTrainer(ctx, setup, digits);
      ctx.sendAfter(FIRST_TASK_US, ctx.self, nextStep(trainer));
      return started(trainer);
    },
    handleInfo(ctx, message, trainer) {
      if (isTagged(message, ENVELOPE)) return noreply(receive(ctx, message as unknown as Envelope, trainer));
      const [step, timestamp] = nextStep(trainer);
      if (!isTagged(message, step) || message[1] !== timestamp) return noreply(trainer);
      return noreply(submit(ctx, step === "train" ? train(ctx, trainer, digits) : trainer));
    },
  });
}

export function outstandingOf({ submissions }: Trainer): Submission | undefined {
  const last = submissions.at(-1);
  return last?.answer === null ? last : undefined;
}

/** The timer that the trainer waits for. It names the request, so that the timers of earlier ones are ignored. */
function nextStep(trainer: Trainer): readonly [step: "train" | "retry", timestamp: number] {
  return [outstandingOf(trainer) === undefined ? "train" : "retry", trainer.request?.timestamp ?? 0];
}

function newTrainer(ctx: Context, setup: Setup, { train }: Digits): Trainer {
  const prng = createPrng("trainer", ctx.draw("training"));
  const model = packModel(initModel(DIGITS_SHAPE, prng));
  const cursor = startBatches(train.rows, prng);
  return {
    group: groupOf(ctx, setup),
    model,
    cursor,
    request: null,
    replies: [],
    submissions: [],
    receipts: [],
  };
}

function train(ctx: Context, before: Trainer, digits: Digits): Trainer {
  const prng = createPrng("task", ctx.draw("training"));
  const { model, cursor } = trainSteps(
    before.model,
    digits.train,
    { ...TRAINING, cursor: before.cursor },
    prng,
  );
  const version = (before.submissions.at(-1)?.version ?? 0) + 1;
  const trained = {
    version,
    digest: digestOf(model.weights),
    accuracy: evaluate(model, digits.heldOut).accuracy,
  };
  // The clock keeps timestamps increasing even if the disk is lost.
  const request = createRequest(TRAINER, Math.max(ctx.now(), (before.request?.timestamp ?? 0) + 1), trained);
  const submissions = [
    ...before.submissions.slice(1 - SUBMISSIONS_KEPT),
    { ...trained, sentUs: ctx.now(), answer: null },
  ];
  const trainer = { ...before, model, cursor, request, replies: [], submissions };
  putDoubleWritten(ctx, TRAINER, trainer);
  return trainer;
}

function submit(ctx: Context, trainer: Trainer): Trainer {
  const envelope: Envelope = [ENVELOPE, CLIENT_LANE, ctx.now(), trainer.request];
  for (const node of membersOf(trainer.group)) ctx.send({ name: REPLICA, node }, envelope);
  ctx.sendAfter(RETRY_US, ctx.self, nextStep(trainer));
  return trainer;
}

function receive(ctx: Context, [, lane, sentUs, content]: Envelope, before: Trainer): Trainer {
  if (before.request === null) return before;
  const { replies, accepted } = tallyReply(before.group, before.request, before.replies, content);
  if (replies === before.replies) return before;
  const { sequence, result } = content as Reply;
  const subject = isModelVersion(result) ? `model ${result.version} is promoted` : "a false result";
  const open = outstandingOf(before);
  const votes =
    open === undefined ? 0 : replies.filter((one) => digestOf(one.result) === digestOf(result)).length;
  const receipt = {
    lane,
    kind: "reply",
    view: 0,
    sequence,
    subject,
    isRejected: false,
    sentUs,
    receivedUs: ctx.now(),
    count: 1,
    votes,
  };
  const trainer = { ...before, replies, receipts: withReceipt(before.receipts, receipt) };
  if (open === undefined || accepted === undefined) return trainer;
  const { version, accuracy } = open;
  emit(ctx, "pbft.request_accepted", { version, accuracy, waitedUs: ctx.now() - open.sentUs });
  const answer = { atUs: ctx.now(), sequence, promoted: result };
  const answered = { ...trainer, submissions: trainer.submissions.with(-1, { ...open, answer }) };
  ctx.sendAfter(TASK_US, ctx.self, nextStep(answered));
  return answered;
}
