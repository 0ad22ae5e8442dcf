/**
 * A node's access to the model registry: it keeps a copy in a table, and submits the commands of agents and users.
 */

import { type Context, emit, isTagged, type Module, type Ref, type Term } from "#beam/kernel/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";
import { userRequestIn } from "#beam/world/requests.ts";
import {
  type Answered,
  handleLogMessage,
  type LogClient,
  type LogStep,
  openLog,
  type Prepare,
  refusalIn,
  submitAsync,
  submitInOrder,
  submitOnce,
  tickLog,
} from "#foundation/consensus/index.ts";
import { hasDrifted } from "#mabeam/agents/core/index.ts";
import { currentTaskOf } from "#mabeam/platform/index.ts";
import type { ModelShape } from "#ml/learning/index.ts";
import { flawedCopy } from "./flaws.ts";
import { parseLabelled } from "./labelled.ts";
import { largestOf } from "./measurement.ts";
import { type Flaw, KEEPS_STALE_SCORE, MODEL_REGISTRY } from "./names.ts";
import { type Command, dueEndOfBake, type Registry, type RegistryEvent } from "./registry.ts";
import { predictRow, validationRow } from "./served-rows.ts";
import { loadModel } from "./stored-model.ts";

export const REGISTRY_ROW = "registry";
const TICK_US = 1_000_000;

export type RegistryServer = {
  readonly timer: Ref | null;
  readonly log: LogClient;
  /** Why the user's last command was refused, if it was. */
  readonly refusal: string | null;
};

/** This node's copy; undefined until it has one. */
export function localRegistry(ctx: Context): Registry | undefined {
  return ctx.tableExists(MODEL_REGISTRY)
    ? (ctx.tableGet(MODEL_REGISTRY, REGISTRY_ROW) as Registry)
    : undefined;
}

/** Once, and without waiting for an answer. Each process has a Raft session of its own. */
export function submitCommand(ctx: Context, sequence: number, command: Command): void {
  const session = `${MODEL_REGISTRY}${ctx.self.toString()}`;
  submitAsync(ctx, {
    session,
    sequence,
    command: [MODEL_REGISTRY, command],
    tag: sequence,
    timeoutUs: TICK_US,
  });
}

/** A user's request is a `Command`, `["promote"]`, `["deploy_flawed", Flaw]` or `["label_request", JSON, label]`; an agent sends `["command", Command]`. */
export function createRegistryServer(shape: ModelShape): Module {
  const tick = (ctx: Context, state: RegistryServer): RegistryServer => {
    const timer = ctx.startTimer(TICK_US, ctx.self, "tick");
    const next = onLog(ctx, { ...state, timer }, tickLog(ctx, state.log, preparing(ctx, shape)));
    if (!next.log.isLeader) return next;
    const due = dueEndOfBake(localRegistry(ctx), ctx.now()) ?? dueRescoring(ctx, () => localRegistry(ctx));
    return due === undefined
      ? next
      : { ...next, log: submitOnce(ctx, next.log, [MODEL_REGISTRY, due], due[0]) };
  };
  return defineServer<RegistryServer>(MODEL_REGISTRY, {
    init(ctx) {
      ctx.tableNew(MODEL_REGISTRY);
      const log = openLog(ctx, MODEL_REGISTRY, { topics: [MODEL_REGISTRY] });
      return started(tick(ctx, { timer: null, log, refusal: null }));
    },
    handleInfo(ctx, message, state) {
      if (isTagged(message, "timeout") && message[1] === state.timer) return noreply(tick(ctx, state));
      const { log } = state;
      // An agent whose model is not taken tries again after its next task, with a newer one.
      const isPublishing = isTagged(message, "command") && log.requests.held.length === 0;
      const step = isPublishing
        ? submitInOrder(ctx, log, [MODEL_REGISTRY, message[1]])
        : handleLogMessage(ctx, log, message, preparing(ctx, shape));
      const refusal = userRequestIn(message)?.ticket.givenUs == null ? state.refusal : null;
      return noreply(step === undefined ? state : onLog(ctx, { ...state, refusal }, step));
    },
  });
}

function preparing(ctx: Context, shape: ModelShape): Prepare {
  return ({ message }) => {
    if (isTagged(message, "label_request")) {
      const example = parseLabelled(ctx, String(message[1]), String(message[2]));
      return example.ok
        ? { command: [MODEL_REGISTRY, ["label", example.value]] }
        : { refusal: example.error };
    }
    if (isTagged(message, "promote")) return { command: [MODEL_REGISTRY, ["promote", ctx.now()]] };
    if (!isTagged(message, "deploy_flawed")) return { command: [MODEL_REGISTRY, message] };
    const stable = localRegistry(ctx)?.stable;
    if (stable == null) return { refusal: "no version is live yet, so there is none to copy" };
    return { command: [MODEL_REGISTRY, ["deploy", flawedCopy(stable, message[1] as Flaw, shape)]] };
  };
}

function onLog(ctx: Context, before: RegistryServer, { log, news, answers }: LogStep): RegistryServer {
  if (news?.kind === "state")
    ctx.tablePut(MODEL_REGISTRY, REGISTRY_ROW, (news.body as Record<string, Term>)[MODEL_REGISTRY]);
  if (news?.kind === "notice") {
    const [, registry, events] = news.body as readonly [string, Registry, readonly RegistryEvent[]];
    if (log.isLeader && log.index > before.log.index)
      for (const [name, data] of events) emit(ctx, name, data);
    ctx.tablePut(MODEL_REGISTRY, REGISTRY_ROW, registry);
  }
  return answers.reduce((state, one) => conclude(ctx, state, one), { ...before, log });
}

function conclude(ctx: Context, state: RegistryServer, { request, answer }: Answered): RegistryServer {
  const reason = refusalIn(answer);
  if (request === null || reason === undefined) return state;
  emit(ctx, "serving.refused", { reason });
  return { ...state, refusal: reason };
}

// After a drift of the data, the stable version's score describes rows that no longer occur, and a better model could not beat it.
// So the registry's server beside the Raft leader scores the stable version again.

/** A publisher may have measured just before the drift, so from then on each new stable version is scored once here too. */
function dueRescoring(ctx: Context, registry: () => Registry | undefined): Command | undefined {
  if (ctx.hasDefect(KEEPS_STALE_SCORE)) return undefined;
  const isDrifted = hasDrifted(ctx);
  const stable = isDrifted === undefined ? undefined : registry()?.stable;
  if (isDrifted === undefined || stable?.score == null || stable.isScoredOnDrift === isDrifted)
    return undefined;
  const [task, predictor] = [currentTaskOf(ctx), loadModel(ctx, stable)];
  const { labels } = task.heldOut;
  const right = labels.filter(
    (label, row) => largestOf(predictRow(task, predictor, validationRow(task, row))) === label,
  );
  return ["rescore", stable.version, { score: right.length / labels.length, isScoredOnDrift: isDrifted }];
}
