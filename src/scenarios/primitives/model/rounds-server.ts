/**
 * The host of the rounds, which is the server beside the Raft leader. It keeps each agent's newest weights in a slot, like a
 * parameter server, and averages the slots when the first agent asks. Only the barrier makes them all belong to one round.
 *
 * A round's members are the agents that were heard from in the round before, so a silent agent costs the others one round.
 */

import { type Context, isTagged, type Module, type Term } from "#beam/kernel/index.ts";
import { type CallResult, defineServer, noreply, reply, started } from "#beam/otp/index.ts";
import {
  handleLogMessage,
  type LogClient,
  type LogStep,
  openLog,
  submitOnce,
  tickLog,
} from "#foundation/consensus/index.ts";
import { asService, HEALTHY } from "#foundation/service/index.ts";
import { mergeClocks, NO_CLOCK } from "#foundation/shared-data/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { localView } from "#mabeam/coordination/index.ts";
import { shapeFor, taskOf } from "#mabeam/platform/index.ts";
import { agentsUp } from "#mabeam/variables/index.ts";
import { shapeOfWeights, weightsAtWidth } from "#ml/learning/index.ts";
import { note } from "./facts.ts";
import type { Write } from "./model-store.ts";
import { MODEL_STORE, ROUNDS } from "./names.ts";
import {
  type Average,
  BARRIER_TIMEOUT_US,
  type Contribution,
  type Invitation,
  PARTIES_MAX,
  PROBE_US,
  ROUND_US,
} from "./protocol.ts";
import type { RoundOutcome, Rounds } from "./rounds-machine.ts";

const TICK_US = { host: 50_000, standby: 250_000 } as const;
/** After so many abandoned rounds in a row the service reports itself degraded. */
const ABANDONED_MAX = 3;

type Host = {
  readonly log: LogClient;
  readonly open: {
    readonly round: number;
    readonly members: readonly string[];
    readonly untilUs: number;
  } | null;
  readonly nextRoundUs: number;
  readonly slots: readonly Contribution[];
  readonly average: Average | null;
  /** The agents that have passed a barrier since the last round opened. */
  readonly present: readonly string[];
  readonly abandonedInARow: number;
};

/** `arrivalsUs` repeats over the agents. */
export function roundsModule(arrivalsUs: readonly number[]): Module {
  const server = defineServer<Host>(ROUNDS, {
    init(ctx) {
      const log = openLog(ctx, ROUNDS, { topics: [MODEL_STORE], retryUs: 500_000 });
      const idle = { open: null, nextRoundUs: 0, slots: [], average: null, present: [], abandonedInARow: 0 };
      return started(tick(ctx, { ...idle, log }));
    },
    handleCall: (ctx, request, _from, host) => handleCall(ctx, request, host),
    handleCast: (_ctx, request, host) =>
      noreply(isTagged(request, "present") ? withPresent(host, String(request[1])) : host),
    handleInfo(ctx, message, host) {
      if (message === "tick") return noreply(tick(ctx, host));
      const step = handleLogMessage(ctx, host.log, message);
      return noreply(step === undefined ? host : onLog(ctx, host, step, arrivalsUs));
    },
  });
  return asService<Host>(server, {
    health: (_ctx, { log, abandonedInARow }) =>
      log.isLeader && abandonedInARow >= ABANDONED_MAX
        ? { status: "degraded", reason: "the barrier does not open" }
        : HEALTHY,
  });
}

function tick(ctx: Context, before: Host): Host {
  ctx.sendAfter(before.log.isLeader ? TICK_US.host : TICK_US.standby, ctx.self, "tick");
  const host = { ...before, log: tickLog(ctx, before.log).log };
  const { open, log } = host;
  if (open === null)
    return log.isLeader && ctx.now() >= host.nextRoundUs
      ? { ...host, log: submitOnce(ctx, log, [ROUNDS, "open"], "open") }
      : host;
  if (ctx.now() < open.untilUs) return host;
  record(ctx, "sync.round_abandoned", { round: open.round });
  note(ctx, open.round, { kind: "abandoned" });
  return { ...close(ctx, host, "abandoned"), nextRoundUs: ctx.now() + PROBE_US };
}

function close(ctx: Context, host: Host, outcome: RoundOutcome): Host {
  const abandonedInARow = outcome === "abandoned" ? host.abandonedInARow + 1 : 0;
  return { ...host, open: null, abandonedInARow, log: submitOnce(ctx, host.log, [ROUNDS, "close", outcome]) };
}

function onLog(ctx: Context, before: Host, step: LogStep, arrivalsUs: readonly number[]): Host {
  const { log, news, answers } = step;
  const host = { ...before, log };
  if (news?.kind === "leader") return { ...host, present: [], abandonedInARow: 0 };
  const notice = news?.kind === "notice" ? (news.body as readonly Term[]) : [];
  if (log.isLeader && notice[1] === "written") announce(ctx, notice[2] as Write);
  const opened = answers.find(({ command }) => isTagged(command, ROUNDS) && command[1] === "open");
  return opened === undefined || !log.isLeader
    ? host
    : invite(ctx, host, opened.answer as Rounds, arrivalsUs);
}

function announce(ctx: Context, { outcome, agent, round, token, fence, replaced }: Write): void {
  if (outcome === "published") record(ctx, "sync.model_published", { agent, round, token });
  else if (outcome === "refused") record(ctx, "sync.write_refused", { agent, round, token, fence });
  else record(ctx, "sync.model_overwritten", { agent, round, replaced });
}

function invite(
  ctx: Context,
  host: Host,
  { round, off, everOff }: Rounds,
  arrivalsUs: readonly number[],
): Host {
  const running = agentsUp(localView(ctx)).slice(0, PARTIES_MAX);
  const names = running.map(({ agent }) => agent);
  const heard = names.filter((agent) => host.present.includes(agent));
  const reachable = running.filter(({ node }) => node === ctx.node || ctx.connectedNodes().includes(node));
  // A new host has heard from nobody.
  const members = heard.length > 0 ? heard : reachable.map(({ agent }) => agent);
  const openedUs = ctx.now();
  const next = { ...host, nextRoundUs: openedUs + ROUND_US, present: [] };
  if (members.length === 0) return next;
  const deadlineUs = Math.max(...arrivalsUs) + BARRIER_TIMEOUT_US;
  const common = { round, host: ctx.node, members, openedUs, deadlineUs, switches: { off, everOff } };
  for (const [i, { agent, node }] of running.entries()) {
    const invitation: Invitation = { ...common, arrivalUs: arrivalsUs[i % arrivalsUs.length] as number };
    ctx.send({ name: agent, node }, [ROUNDS, "invitation", invitation]);
  }
  note(ctx, round, { kind: "opened", atUs: openedUs, members });
  const slots = host.slots.filter(({ from }) => names.includes(from.agent));
  return { ...next, slots, open: { round, members, untilUs: openedUs + deadlineUs } };
}

function withPresent(host: Host, agent: string): Host {
  return host.present.includes(agent) ? host : { ...host, present: [...host.present, agent] };
}

/** `["put", contribution]`, and `["average", round, agent]`, which is answered with null once that round is over. */
function handleCall(ctx: Context, request: Term, host: Host): CallResult<Host> {
  if (isTagged(request, "put")) return reply("ok", withContribution(host, request[1] as Contribution));
  if (!isTagged(request, "average")) return reply(null, host);
  const [, round, agent] = request;
  const next = host.open?.round === round ? averageSlots(ctx, host) : host;
  return reply(next.average?.round === round ? next.average : null, withPresent(next, String(agent)));
}

function withContribution(host: Host, added: Contribution): Host {
  const { agent, round } = added.from;
  if (host.slots.some(({ from }) => from.agent === agent && from.round > round)) return host;
  return { ...host, slots: [...host.slots.filter(({ from }) => from.agent !== agent), added] };
}

function averageSlots(ctx: Context, host: Host): Host {
  if (host.open === null) return host;
  const { round, members } = host.open;
  const taken = members.flatMap((agent) => host.slots.find(({ from }) => from.agent === agent) ?? []);
  const inputs = taken.map(({ from }) => from);
  const average: Average = {
    round,
    inputs,
    clock: taken.reduce((merged, { clock }) => mergeClocks(merged, clock), NO_CLOCK),
    weights: {
      model: meanOf(
        atWidest(
          ctx,
          taken.map(({ weights }) => weights.model),
        ),
      ),
      control: meanOf(taken.map(({ weights }) => weights.control)),
    },
  };
  const late = members.length - inputs.filter((input) => input.round === round).length;
  if (late > 0) record(ctx, "sync.rounds_mixed", { round, late });
  else record(ctx, "sync.round_averaged", { round, agents: members.length });
  note(ctx, round, { kind: "averaged", inputs });
  return { ...close(ctx, host, late > 0 ? "mixed" : "averaged"), average };
}

/** While agents apply a new width, the narrower networks are grown, which keeps their outputs. */
function atWidest(ctx: Context, all: readonly Float32Array[]): readonly Float32Array[] {
  const shape = shapeFor(taskOf(ctx).heldOut);
  const hidden = Math.max(...all.map((weights) => shapeOfWeights(shape, weights).hidden));
  return all.map((weights) => weightsAtWidth(shape, weights, hidden));
}

function meanOf(all: readonly Float32Array[]): Float32Array {
  const sum = new Float64Array(all[0]?.length ?? 0);
  for (const weights of all)
    for (let at = 0; at < sum.length; at++) sum[at] = (sum[at] as number) + (weights[at] as number);
  return new Float32Array(sum.map((total) => total / all.length));
}
