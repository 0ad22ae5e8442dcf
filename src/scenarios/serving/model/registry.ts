/**
 * The model registry, a state machine on the platform's Raft log. The gateways' measurements are log entries too, so every node
 * reaches the same verdict on a canary, and a change of leader loses none.
 */

import { SECOND_US } from "#beam/base/index.ts";
import { type DeclaredEvents, type EventName, isTagged, type Term } from "#beam/kernel/index.ts";
import type { Applied, AppliedEntry, StateMachine } from "#foundation/consensus/index.ts";
import type { ModelShape } from "#ml/learning/index.ts";
import {
  addTally,
  type CanaryRules,
  judgeCanary,
  NO_TALLIES,
  type Tallies,
  TOLERANCE,
} from "./canary-analysis.ts";
import type { SERVING_EVENTS } from "./events.ts";
import { type Labelled, withExample } from "./labelled.ts";
import { IGNORES_VERDICT, MODEL_REGISTRY, OVERWRITES_VERSION } from "./names.ts";
import { type StoredModel, whyUnusable } from "./stored-model.ts";

export type Candidate = StoredModel & {
  /** An agent's name, or a description of a source's or a user's version. */
  readonly source: string;
  /** On the validation rows; null for a user's version, which skips validation. */
  readonly score: number | null;
  /** Added to the time of each batch. */
  readonly delayUs: number;
  /** The version that it beats on the examples that the user has labelled. */
  readonly fitsLabelsBetterThan?: number;
};

/** A score that the registry's server has measured after the data changed; see `registry-server.ts`. */
type Rescored = { readonly score: number; readonly isScoredOnDrift: boolean };

export type ModelVersion = Candidate & {
  readonly version: number;
  readonly isScoredOnDrift?: boolean;
  /** Its first score, once it has been scored again. */
  readonly releasedScore?: number;
  /** Set while it is in its bake time; see `BAKE_S`. */
  readonly bakesUntilUs?: number;
};

export type VersionRecord = Pick<ModelVersion, "version" | "source" | "score"> & {
  /** `archived` was stable once; `replaced` is a canary that a user's version took the place of, or that a drift has outdated. */
  readonly status: "stable" | "canary" | "archived" | "replaced" | "rolled_back";
  readonly reason: string | null;
  /** What an automatic verdict rested on. */
  readonly measured: Tallies | null;
  /** The shares of the requests that it was given as the canary after its first, in percent. */
  readonly laterPercents?: readonly number[];
};

export type Registry = {
  /** The newest last. */
  readonly history: readonly VersionRecord[];
  /** Only these three keep their models. `previous` is what a rollback of the stable version returns to. */
  readonly stable: ModelVersion | null;
  readonly canary: ModelVersion | null;
  readonly previous: ModelVersion | null;
  readonly canaryPercent: number;
  /** Since the canary started. */
  readonly tallies: Tallies;
  readonly promotions: number;
  readonly rollbacks: number;
  /** For the agents to train on, the newest last. Absent until the user has labelled one. */
  readonly labelled?: readonly Labelled[];
};

export type Command =
  | readonly ["publish" | "deploy", Candidate]
  | readonly ["report", canary: number, Tallies]
  | readonly ["rescore", stable: number, Rescored]
  | readonly ["promote", atUs: number]
  | readonly ["end_bake", stable: number]
  | readonly ["roll_back"]
  | readonly ["label", Labelled]
  | readonly ["split", percent: number];

export type RegistryEvent = {
  [Name in EventName]: readonly [name: Name, data: DeclaredEvents[Name]];
}[keyof typeof SERVING_EVENTS];

export interface RegistryConfig extends CanaryRules {
  readonly shape: ModelShape;
  readonly canaryPercent: number;
}

type Rules = RegistryConfig & { readonly hasDefect: AppliedEntry["hasDefect"] };

const HISTORY_MAX = 50;
/**
 * After `warmUpTasks`, an agent publishes its model when no canary is running and its validation score beats the stable
 * version's by {@value SCORE_GAIN_MIN}; less is not worth a release. The first version goes live at once. A model that fits the
 * user's labelled examples clearly better may score up to {@value SCORE_LOSS_MAX} lower.
 *
 * Another feature's model only has to beat the stable version. It gets {@value ATTEMPTS_MAX} chances as a canary, but does not
 * return once the user has withdrawn it.
 *
 * @reference parameters Serving: releases
 */
const SCORE_GAIN_MIN = 0.005;
/** How much validation score a release may give up for the labelled examples. */
const SCORE_LOSS_MAX = 0.03;
/** A fault can make a good canary look bad, so an offer gets further chances. */
const ATTEMPTS_MAX = 3;
/**
 * A flawed version that the user promotes has a bake time of about {@value BAKE_S} s, during which no agent or feature starts a
 * canary. It has no validation score, so any model would be taken for better at once.
 *
 * @reference parameters Serving: releases
 */
const BAKE_S = 5;
export const BY_USER = "requested by the user";

/** The registry after a command, or why the command was refused. */
type Step = { readonly registry: Registry; readonly events: readonly RegistryEvent[] } | string;

/** Answers `["ok"]` or `["refused", sentence]`. A change has the notice `[MODEL_REGISTRY, registry, events]`. */
export function createRegistryMachine(config: RegistryConfig): StateMachine<Term> {
  const initial: Registry = {
    history: [],
    stable: null,
    canary: null,
    previous: null,
    canaryPercent: config.canaryPercent,
    tallies: NO_TALLIES,
    promotions: 0,
    rollbacks: 0,
  };
  return {
    name: MODEL_REGISTRY,
    initial,
    apply(state, { command, hasDefect }): Applied<Term> {
      const own = isTagged(command, MODEL_REGISTRY) ? command[1] : undefined;
      const step = Array.isArray(own)
        ? perform(state as Registry, own as Term as Command, { ...config, hasDefect })
        : "malformed command";
      if (typeof step === "string") return { state, answer: ["refused", step], notices: [] };
      return {
        state: step.registry,
        answer: ["ok"],
        notices: [[MODEL_REGISTRY, step.registry, step.events]],
      };
    },
  };
}

/** Whether an agent's model with this score would be accepted now. */
export function wantsScore({ stable, canary }: Registry, score: number): boolean {
  return canary === null && (stable?.score == null || score >= stable.score + SCORE_GAIN_MIN);
}

/** Why a published model would be refused now. A source goes on offering the same model, also after its rollback. */
export function whyNotWanted(registry: Registry, candidate: Candidate): string | undefined {
  const { stable, canary, history } = registry;
  const score = candidate.score ?? 0;
  if (stable?.bakesUntilUs !== undefined) return "the version that the user promoted is in its bake time";
  if ("weights" in candidate) {
    const isForLabels =
      canary === null && stable !== null && candidate.fitsLabelsBetterThan === stable.version;
    const isWanted =
      wantsScore(registry, score) || (isForLabels && score >= (stable.score ?? 0) - SCORE_LOSS_MAX);
    return isWanted ? undefined : "a canary is running, or the score is no better";
  }
  if (stable?.source === candidate.source) return "it is the stable version";
  if (canary?.source === candidate.source) return "it is the canary";
  const failures = history.filter(
    ({ source, status }) => source === candidate.source && status === "rolled_back",
  );
  if (failures.some(({ reason }) => reason === BY_USER)) return "the user withdrew it";
  if (failures.length >= ATTEMPTS_MAX) return `it was rolled back ${failures.length} times`;
  if (stable?.score != null && score <= stable.score) return "it scores no better than the stable version";
  return canary === null ? undefined : "it waits for the running canary";
}

export function versionIn({ stable, canary, previous }: Registry, version: number): ModelVersion | undefined {
  return [stable, canary, previous].find((one) => one?.version === version) ?? undefined;
}

function perform(registry: Registry, command: Command, config: Rules): Step {
  switch (command[0]) {
    case "publish":
      return whyNotWanted(registry, command[1]) ?? register(registry, command[1], config);
    case "deploy":
      return register(registry, command[1], config);
    case "report":
      return addReport(registry, command[1], command[2], config);
    case "rescore":
      return rescore(registry, command[1], command[2]);
    case "promote":
      return promote(startBake(registry, command[1]), BY_USER, null);
    case "end_bake":
      return endBake(registry, command[1]);
    case "roll_back":
      return registry.canary === null ? restorePrevious(registry) : dropCanary(registry, BY_USER, null);
    case "label":
      return {
        registry: { ...registry, labelled: withExample(registry.labelled ?? [], command[1]) },
        events: [["serving.labelled", { label: command[1].label }]],
      };
    case "split":
      return split(registry, command[1]);
    default:
      return "unknown command";
  }
}

function register(before: Registry, candidate: Candidate, { shape, hasDefect }: Rules): Step {
  const { source, score } = candidate;
  const problem = whyUnusable(candidate, shape);
  if (problem !== undefined) return problem;
  const reused = hasDefect?.(OVERWRITES_VERSION)
    ? before.history.findLast((one) => one.source === source)
    : undefined;
  const version = reused?.version ?? (before.history.at(-1)?.version ?? 0) + 1;
  const status = before.stable === null ? "stable" : "canary";
  const record: VersionRecord = { version, source, score, status, reason: null, measured: null };
  const marked = withStatus(before, before.canary, { status: "replaced" });
  const history = [...marked, record].filter(
    (one) => one.version > version - HISTORY_MAX || versionIn(before, one.version) !== undefined,
  );
  const event: RegistryEvent =
    status === "stable"
      ? ["serving.first_version", { version, source }]
      : ["serving.canary_started", { version, source, percent: before.canaryPercent }];
  return {
    registry: { ...before, history, [status]: { ...candidate, version }, tallies: NO_TALLIES },
    events: [event],
  };
}

function split(before: Registry, canaryPercent: number): Step {
  const { canary, history } = before;
  const earlier = history.find(({ version }) => version === canary?.version)?.laterPercents ?? [];
  const marked = withStatus(before, canary, { laterPercents: [...earlier, canaryPercent] });
  return { registry: { ...before, canaryPercent, history: marked }, events: [] };
}

function startBake(before: Registry, nowUs: number): Registry {
  const { canary } = before;
  return canary?.score === null
    ? { ...before, canary: { ...canary, bakesUntilUs: nowUs + BAKE_S * SECOND_US } }
    : before;
}

/** The log has no clock, so the server beside the Raft leader says when the bake time is over. */
export function dueEndOfBake(registry: Registry | undefined, nowUs: number): Command | undefined {
  const { version = 0, bakesUntilUs = Number.POSITIVE_INFINITY } = registry?.stable ?? {};
  return nowUs >= bakesUntilUs ? ["end_bake", version] : undefined;
}

function endBake(before: Registry, version: number): Step {
  if (before.stable?.version !== version) return "that version is no longer the stable one";
  const { bakesUntilUs: _, ...stable } = before.stable;
  return { registry: { ...before, stable }, events: [] };
}

function rescore(before: Registry, version: number, rescored: Rescored): Step {
  const { stable } = before;
  if (stable?.version !== version) return "that version is no longer the stable one";
  const { score } = rescored;
  const scored = {
    ...before,
    history: withStatus(before, stable, { score }),
    stable: { ...stable, ...rescored, releasedScore: stable.releasedScore ?? stable.score ?? score },
  };
  // The canary has learnt the old data too. Telling two equally bad models apart would hold up a good one for long.
  const isCanaryOutdated = (stable.score ?? score) - score > TOLERANCE;
  const history = withStatus(scored, before.canary, { status: "replaced" });
  const hasChanged = Math.abs(score - (stable.score ?? score)) >= SCORE_GAIN_MIN;
  return {
    registry: isCanaryOutdated ? { ...scored, history, canary: null } : scored,
    events: hasChanged ? [["serving.rescored", { version, percent: Math.round(100 * score) }]] : [],
  };
}

function addReport(before: Registry, version: number, report: Tallies, config: Rules): Step {
  if (before.canary?.version !== version) return "that canary has ended";
  const tallies = {
    stable: addTally(before.tallies.stable, report.stable),
    canary: addTally(before.tallies.canary, report.canary),
  };
  const registry = { ...before, tallies };
  const verdict = judgeCanary(tallies, config);
  if (verdict === undefined) return { registry, events: [] };
  const isPromoted = verdict.isPromoted || config.hasDefect?.(IGNORES_VERDICT) === true;
  return (isPromoted ? promote : dropCanary)(registry, verdict.reason, tallies);
}

function promote(before: Registry, reason: string, measured: Tallies | null): Step {
  const { stable, canary, promotions } = before;
  if (canary === null) return "there is no canary to promote";
  const archived = { ...before, history: withStatus(before, stable, { status: "archived" }) };
  const history = withStatus(archived, canary, { status: "stable", reason, measured });
  return {
    registry: {
      ...before,
      history,
      stable: canary,
      canary: null,
      previous: stable,
      promotions: promotions + 1,
    },
    events: [["serving.promoted", { version: canary.version, reason }]],
  };
}

function dropCanary(before: Registry, reason: string, measured: Tallies | null): Step {
  const history = withStatus(before, before.canary, { status: "rolled_back", reason, measured });
  return {
    registry: { ...before, history, canary: null, rollbacks: before.rollbacks + 1 },
    events: [["serving.rolled_back", { version: before.canary?.version as number, reason }]],
  };
}

function restorePrevious(before: Registry): Step {
  const { stable, previous, rollbacks } = before;
  if (previous === null) return "there is no canary, and no previous version to return to";
  const restored = { ...before, history: withStatus(before, previous, { status: "stable" }) };
  const history = withStatus(restored, stable, { status: "rolled_back", reason: BY_USER, measured: null });
  return {
    registry: { ...before, history, stable: previous, previous: null, rollbacks: rollbacks + 1 },
    events: [["serving.rolled_back", { version: stable?.version as number, reason: BY_USER }]],
  };
}

function withStatus(
  { history }: Registry,
  model: ModelVersion | null,
  change: Partial<VersionRecord>,
): Registry["history"] {
  return history.map((record) => (record.version === model?.version ? { ...record, ...change } : record));
}
