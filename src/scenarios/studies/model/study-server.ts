/**
 * The study server: suggests parameters, prunes trials and records them.
 *
 * The sampler is a function of the trial log, so the log is the only state. It is on disk before an agent learns of a trial or
 * its end, and a restarted server resumes the running trials.
 *
 * Invariants
 * - An agent runs one trial at a time. A repeated request gets the same trial; a restarted agent gets a new one.
 * - A trial whose agent is gone has failed, and later reports for it are ignored.
 */

import { ensure } from "#beam/base/index.ts";
import {
  type Context,
  emit,
  getDoubleWritten,
  isTagged,
  type Module,
  type Pid,
  type Process,
  putDoubleWritten,
  type Ref,
} from "#beam/kernel/index.ts";
import { type CallResult, defineServer, noreply, reply, serverStateOf, started } from "#beam/otp/index.ts";
import {
  type Place,
  type Point,
  pointAt,
  SAMPLERS,
  type Space,
  type TrialState,
} from "#ml/samplers/index.ts";
import { COUNTS_LATE_REPORTS, FORGETS_RESULTS, PROPOSES_NEWEST } from "./bugs.ts";
import { spaceOf } from "./digits-space.ts";
import { STUDY } from "./names.ts";
import { type PrunerName, shouldPrune } from "./pruners.ts";
import {
  abandonedTrial,
  begun,
  bestTrial,
  reported,
  runningTrialOf,
  type StudyTrial,
  type TrialLog,
  withTrial,
} from "./trial-log.ts";

export type StudyPlan = {
  /** Id of a sampler. */
  readonly sampler: string;
  readonly pruner: PrunerName;
  /** The study ends after this many trials. */
  readonly trialsMax: number;
  /** The names of the parameters to tune. Default: all. */
  readonly parameters?: readonly string[];
};

export type StudyState = StudyPlan & {
  readonly trials: TrialLog;
  /** The monitor on the agent of each running trial. */
  readonly watches: readonly Watch[];
};

type Watch = { readonly trial: number; readonly ref: Ref };

/** An agent's request: ask for a trial, report progress, or declare that the objective has no value at its point. */
export type StudyRequest =
  readonly ["ask", agent: string] | Report | readonly ["infeasible", trial: number] | typeof RESULT;
type Report = readonly ["report", trial: number, reports: readonly number[], isLast: boolean];
type EndState = Exclude<TrialState, "running">;

/** The reply to `ask`. `Advice`, the reply to `report`, says whether to continue. */
export type Assignment = Settings | "rest";
export type Advice = "go_on" | "over";

/** A trial and what it is trained with. */
export type Settings = { readonly trial: number; readonly point: Point };

/** The request for a study's result: the `Settings` of its best trial, or null until it has finished. */
export const RESULT = "result";

/** The virtual time that the server spends on one suggestion. */
const SUGGESTION_US = 2_000;

/** What a study searches, and how it tells observers of a trial's end. */
interface Subject {
  readonly spaceOf: (parameters?: readonly string[]) => Space;
  readonly announce: (ctx: Context, before: TrialLog, ended: StudyTrial, trialsMax: number) => void;
}

const DIGITS: Subject = { spaceOf, announce: tellOfEnd };

const SUBJECT = "study_subject";

/** Add it to a scenario's code for a study of something other than the digit classifier. */
export function subjectModule(subject: Subject): Module {
  return { name: SUBJECT, callbacks: subject };
}

function subjectOf(ctx: Context): Subject {
  return (ctx.code.get(SUBJECT)?.callbacks as Subject | undefined) ?? DIGITS;
}

// The trials on disk, a record each: written when one begins and when it ends, so that a study which crashes knows them all.

const recordOf = (trial: number): string => `${STUDY}/${trial}`;

function saveTrial(ctx: Context, trial: StudyTrial): void {
  putDoubleWritten(ctx, recordOf(trial.number), trial);
}

/** Loads all trials from disk. Their numbers have no gaps. */
function recallTrials(ctx: Context): TrialLog {
  const trials: StudyTrial[] = [];
  for (;;) {
    const record = getDoubleWritten(ctx, recordOf(trials.length)) as StudyTrial | undefined;
    if (record === undefined) return trials;
    const isForgotten = ctx.hasDefect(FORGETS_RESULTS) && record.state !== "running";
    trials.push(isForgotten ? reported(record, [], "fail", record.endedUs ?? 0) : record);
  }
}

export const studyModule = defineServer<StudyState>(STUDY, {
  init(ctx, plan: StudyPlan) {
    const trials = recallTrials(ctx);
    const running = trials.filter(({ state }) => state === "running");
    const watches = running.map(({ number, runner }) => ({ trial: number, ref: ctx.monitor(runner) }));
    return started(changed(plan, trials, watches));
  },
  handleCall(ctx, request: StudyRequest, [caller], state) {
    if (request === RESULT) return reply(resultOf(state, ctx.hasDefect(PROPOSES_NEWEST)), state);
    if (request[0] === "ask") return ask(ctx, state, request[1], caller);
    if (request[0] === "infeasible") return reply("over", infeasible(ctx, state, request[1]));
    return hear(ctx, state, request);
  },
  handleInfo(ctx, message, state) {
    if (!isTagged(message, "DOWN")) return noreply(state);
    const gone = state.watches.find(({ ref }) => ref === message[1]);
    return noreply(gone === undefined ? state : failed(ctx, state, gone.trial));
  },
});

function ask(ctx: Context, state: StudyState, agent: string, caller: Pid): CallResult<StudyState> {
  const running = runningTrialOf(state.trials, agent);
  if (running?.runner === caller) return reply(assignment(state, running, subjectOf(ctx)), state);
  const free = running === undefined ? state : failed(ctx, state, running.number);
  const { trials, trialsMax } = free;
  if (trials.length >= trialsMax) return reply("rest", free);
  const abandoned = abandonedTrial(trials);
  const by = { agent, runner: caller, beganUs: ctx.now(), retryOf: abandoned?.number ?? null };
  const trial = begun(trials, abandoned?.place ?? suggest(ctx, free), by);
  const watches = [...free.watches, { trial: trial.number, ref: ctx.monitor(caller) }];
  return reply(assignment(free, trial, subjectOf(ctx)), kept(ctx, free, trial, watches));
}

function suggest(ctx: Context, { sampler: id, parameters, trials, trialsMax }: StudyState): Place {
  ctx.spend(SUGGESTION_US);
  const sampler = ensure(
    SAMPLERS.find((one) => one.id === id),
    "a study is planned with a sampler that there is",
  );
  return sampler.suggest(
    subjectOf(ctx).spaceOf(parameters),
    trials,
    { nextUint32: () => ctx.draw("sampler") },
    trialsMax,
  );
}

function assignment(
  { parameters }: Pick<StudyPlan, "parameters">,
  { number, place }: StudyTrial,
  subject = DIGITS,
): Settings {
  return { trial: number, point: pointAt(subject.spaceOf(parameters), place) };
}

/** Null while any trial is running or still to come; constant afterwards. */
export function resultOf(study: StudyState, takesNewest = false): Settings | null {
  const { trials, trialsMax } = study;
  if (trials.length < trialsMax || trials.some(({ state }) => state === "running")) return null;
  const best = takesNewest ? trials.at(-1) : bestTrial(trials);
  return best === undefined ? null : assignment(study, best);
}

function hear(ctx: Context, state: StudyState, [, number, reports, isLast]: Report): CallResult<StudyState> {
  const trial = state.trials[number];
  const counts = trial?.state === "running" || ctx.hasDefect(COUNTS_LATE_REPORTS);
  if (trial === undefined || !counts) return reply("over", state);
  const next = reported(trial, reports, "running", ctx.now());
  if (isLast) return reply("over", ended(ctx, state, next, "complete"));
  if (shouldPrune(state.pruner, state.trials, next)) return reply("over", ended(ctx, state, next, "pruned"));
  return reply("go_on", changed(state, withTrial(state.trials, next), state.watches));
}

function infeasible(ctx: Context, state: StudyState, number: number): StudyState {
  const trial = state.trials[number];
  return trial?.state === "running" ? ended(ctx, state, { ...trial, isInfeasible: true }, "fail") : state;
}

function failed(ctx: Context, state: StudyState, number: number): StudyState {
  return ended(ctx, state, state.trials[number] as StudyTrial, "fail");
}

/** Ends a trial: saves it, removes the monitor on its agent, and emits an event. */
function ended(ctx: Context, state: StudyState, trial: StudyTrial, how: EndState): StudyState {
  const end = reported(trial, trial.reports, how, ctx.now());
  const watch = state.watches.find((one) => one.trial === trial.number);
  if (watch !== undefined) ctx.demonitor(watch.ref, { flush: true });
  subjectOf(ctx).announce(ctx, state.trials, end, state.trialsMax);
  const watches = state.watches.filter((one) => one !== watch);
  return kept(ctx, state, end, watches);
}

function tellOfEnd(
  ctx: Context,
  before: TrialLog,
  { number, agent, state, value, reports }: StudyTrial,
): void {
  const trial = number + 1;
  if (state === "fail") emit(ctx, "study.trial_failed", { trial, agent });
  const errorPercent = Math.round((value ?? 1) * 1_000) / 10;
  if (state === "pruned")
    emit(ctx, "study.trial_pruned", { trial, agent, reports: reports.length, errorPercent });
  if (state !== "complete") return;
  const best = bestTrial(before)?.value ?? Number.POSITIVE_INFINITY;
  const isBetter = value !== null && value < best;
  emit(ctx, isBetter ? "study.improved" : "study.trial_complete", { trial, agent, errorPercent });
}

/** Saves the trial to disk and returns the state with it and with these monitors. */
function kept(ctx: Context, state: StudyState, trial: StudyTrial, watches: readonly Watch[]): StudyState {
  saveTrial(ctx, trial);
  return changed(state, withTrial(state.trials, trial), watches);
}

function changed(plan: StudyPlan, trials: TrialLog, watches: readonly Watch[]): StudyState {
  const { sampler, pruner, trialsMax, parameters } = plan;
  return { sampler, pruner, trialsMax, ...(parameters && { parameters }), trials, watches };
}

/** Reads the study server's state, without a message. */
export function readStudy(process: Process): StudyState | undefined {
  const server = serverStateOf(process);
  return server?.module === STUDY ? (server.state as unknown as StudyState) : undefined;
}
