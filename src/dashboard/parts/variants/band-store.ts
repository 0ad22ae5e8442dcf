/**
 * Keeps the variants of a band up with the open run, in workers of their own.
 *
 * Invariants
 * - The records are true of `run`. When its inputs change, each is cut at that moment, and computed again from there.
 * - No worker is asked for anything unless a page is asking. One that the recording makes needless is never started.
 * - The run without tuning and the visitor's follow the present first, so that the page can tell whether tuning has helped.
 * - A variant stays with the worker that began it, which keeps its world.
 */

import { createStore, type StoreApi } from "zustand/vanilla";
import type { LossSecond } from "#analysis/cluster/losses.ts";
import {
  type BandQuestion,
  type BandRecords,
  type BandRun,
  carryRecords,
  countSharedSeconds,
  findFactorOf,
  isSameSetup,
  listBaselines,
  planFixedRun,
} from "#analysis/variants/band-runs.ts";
import { type BandPlan, planBand } from "#analysis/variants/band-search.ts";
import type { BandSubject } from "#analysis/variants/band-subject.ts";
import { isClearlyMore } from "#analysis/variants/chance.ts";
import { type RunSpec, varyRun } from "#analysis/variants/variation.ts";
import { sumBy } from "#beam/numeric/index.ts";
import type { CompareClient } from "#worker/compare-client.ts";
import { reasonOf } from "#worker/load-code.ts";
import type { Reply } from "#worker/protocol.ts";

export interface BandRecording {
  readonly run: RunSpec;
  readonly subject: BandSubject;
  readonly records: BandRecords;
}

export interface BandRequest extends Pick<BandQuestion, "run" | "variable" | "chosen"> {
  /** The last whole second of the open run. */
  readonly nowS: number;
  readonly isPlaying: boolean;
}

export interface BandState {
  /** Null until the subject is known. */
  readonly question: BandQuestion | null;
  readonly records: BandRecords;
  readonly problem: string | null;
}

export interface BandOptions {
  readonly workers: number;
  readonly loadClient: () => Promise<Pick<CompareClient, "readBandSubject" | "advanceVariant" | "end">>;
  readonly loadRecording: (run: RunSpec) => Promise<BandRecording | undefined>;
}

interface Lane {
  client: ReturnType<BandOptions["loadClient"]> | undefined;
  isBusy: boolean;
  readonly ids: Set<string>;
}

/** The last round's verdict can be out of date once it is so many seconds old. */
const LAG_MAX_S = 3;
/** The losses of one second can be lower than their rate by this factor. */
const RATE_FACTOR = 1.25;

const NOTHING: BandState = { question: null, records: {}, problem: null };

function listLeadingRuns(question: BandQuestion): readonly BandRun[] {
  const [factor, { untuned }] = [findFactorOf(question), listBaselines(question)];
  const chosen =
    factor && question.chosen !== null ? [planFixedRun(question, factor, question.chosen, false)] : [];
  return [...chosen, ...(untuned ? [untuned] : [])];
}

/** Whether the run without tuning has lost requests clearly faster since a round's end than in its last second. */
function isOutdated(untuned: readonly LossSecond[], untilS: number): boolean {
  const since = untuned.slice(untilS);
  const expected = RATE_FACTOR * since.length * (untuned[untilS - 1]?.lost ?? 0);
  return (
    since.length >= LAG_MAX_S &&
    isClearlyMore(
      sumBy(since, ({ lost }) => lost),
      expected,
    )
  );
}

export class BandRunner {
  readonly store: StoreApi<BandState> = createStore(() => NOTHING);
  readonly #options: BandOptions;
  #lanes: readonly Lane[] = [];
  #request: BandRequest | undefined;
  #isAsked = false;
  #subject: BandSubject | undefined;
  #recording: BandRecording | undefined;
  #records: BandRecords = {};
  /** The variants are brought to `goalS` in a round. `settledS` is the goal of the last round that ended. */
  #goalS = 0;
  #settledS: number | undefined;

  constructor(options: BandOptions) {
    this.#options = options;
  }

  ask(request: BandRequest): void {
    const before = this.#request;
    const { run, nowS } = request;
    this.#request = request;
    if (before === undefined || !isSameSetup(before.run, run)) void this.#begin(run);
    else if (before.run !== run) {
      const earlier = [
        { run: before.run, records: this.#records },
        ...(this.#recording ? [this.#recording] : []),
      ];
      this.#records = carryRecords(run, earlier);
      if (countSharedSeconds(before.run, run) < (this.#settledS ?? 0)) this.#settledS = undefined;
    }
    if (!this.#isAsked || before?.variable !== request.variable) this.#settledS = undefined;
    if (!this.#isAsked || !request.isPlaying || nowS < this.#goalS) this.#goalS = nowS;
    this.#isAsked = true;
    this.#work();
  }

  /** The workers rest, and keep their worlds. The band is withdrawn unless it is also true of `run`, which is open meanwhile. */
  pause(run?: RunSpec | null): void {
    this.#isAsked = false;
    const { question } = this.store.getState();
    if (run && question && countSharedSeconds(question.run, run) < question.untilS)
      this.store.setState({ question: null });
  }

  /** Ends the workers. The records stay, unless a problem has stopped the work, which the next request then begins again. */
  release(): void {
    for (const { client } of this.#lanes) client?.then((one) => one.end()).catch(() => undefined);
    this.#lanes = Array.from({ length: this.#options.workers }, () => ({
      client: undefined,
      isBusy: false,
      ids: new Set(),
    }));
    if (this.#subject === undefined || this.store.getState().problem !== null) this.#request = undefined;
  }

  async #begin(run: RunSpec): Promise<void> {
    const request = this.#request;
    this.release();
    this.#request = request;
    [this.#subject, this.#recording, this.#records] = [undefined, undefined, {}];
    [this.#goalS, this.#settledS] = [request?.nowS ?? 0, undefined];
    this.store.setState(NOTHING);
    const lanes = this.#lanes;
    // Without its recording, the day is computed like any other run.
    const recording = await this.#options.loadRecording(run).catch(() => undefined);
    if (lanes !== this.#lanes) return;
    const reply: Reply<BandSubject> = recording
      ? { ok: true, value: recording.subject }
      : await this.#call(lanes[0] as Lane, (client) => client.readBandSubject(run));
    if (lanes !== this.#lanes) return;
    if (!reply.ok) return this.store.setState({ problem: reply.error });
    [this.#subject, this.#recording] = [reply.value, recording];
    this.#records = carryRecords(this.#request?.run ?? run, recording ? [recording] : []);
    this.#work();
  }

  #work(): void {
    const [subject, request] = [this.#subject, this.#request];
    if (subject === undefined || request === undefined || !this.#isAsked) return;
    const { nowS, isPlaying, ...asked } = request;
    const planRound = (): BandPlan => planBand({ ...asked, subject, untilS: this.#goalS }, this.#records);
    let plan = planRound();
    if (plan.pending.length === 0 && this.#goalS < nowS) {
      [this.#settledS, this.#goalS] = [this.#goalS, nowS];
      plan = planRound();
    }
    if (plan.pending.length === 0) this.#settledS = this.#goalS;
    // While the run plays, the totals are those of the last round, so that none is ever missing for a moment.
    const untilS = Math.min(this.#goalS, (isPlaying && this.#settledS) || this.#goalS);
    const question = { ...asked, subject, untilS };
    const leading = listLeadingRuns(question).filter(({ id }) => this.#records[id]?.problem === undefined);
    const lengthOf = ({ id }: BandRun): number => this.#records[id]?.seconds.length ?? 0;
    const reachS = Math.min(nowS, ...leading.map(lengthOf));
    this.store.setState({ question: this.#chooseShown(question, plan, reachS), records: this.#records });
    const queue = [...leading.filter((one) => lengthOf(one) < nowS), ...plan.pending];
    if (this.store.getState().problem !== null) return;
    const isFree = (id: string): boolean => this.#lanes.every(({ ids }) => !ids.has(id));
    for (const lane of this.#lanes) {
      const next = lane.isBusy ? undefined : queue.find(({ id }) => lane.ids.has(id) || isFree(id));
      if (next !== undefined)
        void this.#advance(lane, request.run, next, leading.includes(next) ? nowS : this.#goalS);
    }
  }

  /** The last round if its verdict is up to date, else this round once it has named the best value, else only the leading runs. */
  #chooseShown(last: BandQuestion, { best }: BandPlan, reachS: number): BandQuestion {
    const untuned = this.#records[listBaselines(last).untuned?.id ?? ""]?.seconds.slice(0, reachS) ?? [];
    const goalS = this.#goalS;
    if (untuned.length <= last.untilS) return last;
    if (this.#settledS !== undefined && !isOutdated(untuned, last.untilS)) return last;
    if (best !== null && !isOutdated(untuned, goalS)) return { ...last, untilS: goalS };
    return { ...last, untilS: reachS, behind: { settledS: last.untilS, goalS } };
  }

  async #advance(lane: Lane, run: RunSpec, { id, variations }: BandRun, untilS: number): Promise<void> {
    lane.ids.add(id);
    lane.isBusy = true;
    const known = this.#records[id]?.seconds ?? [];
    const request = { id, variant: varyRun(run, ...variations), fromS: known.length, untilS };
    const reply = await this.#call(lane, (client) => client.advanceVariant(request));
    lane.isBusy = false;
    if (!this.#lanes.includes(lane)) return;
    if (!reply.ok) this.store.setState({ problem: reply.error });
    else if (run === this.#request?.run) {
      const { seconds, problem } = reply.value;
      this.#records = { ...this.#records, [id]: { seconds: [...known, ...seconds], problem } };
    }
    this.#work();
  }

  async #call<T>(
    lane: Lane,
    question: (client: Awaited<NonNullable<Lane["client"]>>) => Promise<Reply<T>>,
  ): Promise<Reply<T>> {
    try {
      lane.client ??= this.#options.loadClient();
      return await question(await lane.client);
    } catch (error) {
      return { ok: false, error: reasonOf(error) };
    }
  }
}
