/** Classifies a drawing by soft voting: every agent runs its own current model, and the mean of their probabilities decides. */

import {
  type Context,
  isTagged,
  type Module,
  type ObservationLog,
  type Pid,
  type Term,
} from "#beam/kernel/index.ts";
import { sum } from "#beam/numeric/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { localView } from "#mabeam/coordination/index.ts";
import { type AgentState, computeNow } from "#mabeam/platform/index.ts";
import { agentsUp } from "#mabeam/variables/index.ts";
import { applyLayers, flopsOfLayers, layersOf, PIXEL_MAX, softmax } from "#ml/learning/index.ts";
import { CLASSIFY, DIGIT_CLASSIFIER } from "./names.ts";

const QUESTION = "drawing";
const ANSWER = "drawing_probabilities";
const TIMEOUT = "drawing_timeout";
const TIMEOUT_US = 400_000;

/** By the number of the input. */
export const CLASSIFICATIONS: ObservationLog = { name: "classroom_digits", keysKept: 64 };

export type Classification = {
  /** Null if no agent answered. */
  readonly digit: number | null;
  /** The mean probability of that digit. */
  readonly probability: number;
  /** Agents whose own model gave that digit. */
  readonly agreed: number;
  readonly answered: number;
};

type Drawing = {
  readonly id: number;
  readonly student: number | null;
  readonly awaited: readonly string[];
  readonly answers: readonly (readonly number[])[];
};

/** The agent's part. One that is suspended or cannot afford the computation stays silent. */
export function answerDrawing(ctx: Context, message: Term, agent: AgentState): AgentState | undefined {
  if (!isTagged(message, QUESTION) || typeof message[3] !== "string") return undefined;
  const { shape, weights } = agent.learnt.model;
  const layers = layersOf(shape, weights);
  const next = agent.isSuspended ? undefined : computeNow(ctx, agent, flopsOfLayers(layers));
  if (next === undefined) return agent;
  const features = Array.from(message[3], (ink) => Number.parseInt(ink, PIXEL_MAX + 1) / PIXEL_MAX);
  ctx.send(message[1] as Pid, [ANSWER, message[2], agent.spec.id, softmax(applyLayers(layers, features))]);
  return next;
}

function ask(ctx: Context, id: number, [student, pixels]: readonly [number | null, string]): Drawing {
  const agents = agentsUp(localView(ctx));
  for (const { agent, node } of agents) ctx.send({ name: agent, node }, [QUESTION, ctx.self, id, pixels]);
  ctx.sendAfter(TIMEOUT_US, ctx.self, [TIMEOUT, id]);
  return { id, student, awaited: agents.map(({ agent }) => agent), answers: [] };
}

function likeliest(probabilities: readonly number[]): number {
  return probabilities.indexOf(Math.max(...probabilities));
}

function conclude(ctx: Context, { id, student, answers: all }: Drawing): void {
  const answers = all.filter((one) => one.every(Number.isFinite));
  const totals = answers[0]?.map((_, digit) => sum(answers.map((one) => one[digit] ?? 0)));
  const digit = totals === undefined ? null : likeliest(totals);
  const agreed = answers.filter((one) => likeliest(one) === digit).length;
  const answered = answers.length;
  const probability = totals === undefined ? 0 : Math.max(...totals) / answered;
  ctx.observe(CLASSIFICATIONS, id, { digit, probability, agreed, answered } satisfies Classification);
  if (digit === null) record(ctx, "classroom.digit_unanswered", { student });
  else record(ctx, "classroom.digit_classified", { student, digit, agreed, answered });
}

function handle(ctx: Context, message: Term, drawings: readonly Drawing[]): readonly Drawing[] {
  if (isTagged(message, CLASSIFY) && Array.isArray(message[1]))
    return [...drawings, ask(ctx, Number(message[2]), message[1] as [number | null, string])];
  if (!isTagged(message, ANSWER) && !isTagged(message, TIMEOUT)) return drawings;
  const [tag, id, from, probabilities] = message as readonly Term[];
  const before = drawings.find((one) => one.id === id);
  if (before === undefined || (tag === ANSWER && !before.awaited.includes(String(from)))) return drawings;
  const awaited = tag === TIMEOUT ? [] : before.awaited.filter((agent) => agent !== from);
  const answers = tag === TIMEOUT ? before.answers : [...before.answers, probabilities as readonly number[]];
  const others = drawings.filter((one) => one !== before);
  if (awaited.length > 0) return [...others, { ...before, awaited, answers }];
  conclude(ctx, { ...before, answers });
  return others;
}

export const classifierModule: Module = defineServer<readonly Drawing[]>(DIGIT_CLASSIFIER, {
  init: () => started([]),
  handleInfo: (ctx, message, drawings) => noreply(handle(ctx, message, drawings)),
});
