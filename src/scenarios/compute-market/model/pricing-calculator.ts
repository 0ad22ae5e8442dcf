/**
 * The pricing calculator of a node. Cured, it gives each calculation to a task, lets equal requests share one, and caches
 * results by the hash of their input. Otherwise it computes in its handler, and every other caller waits.
 */

import { createLanes, lanesToHex } from "#beam/base/index.ts";
import {
  type Blocking,
  type Context,
  isTagged,
  type Module,
  mixTerm,
  type Term,
  work,
} from "#beam/kernel/index.ts";
import {
  cast,
  defineServer,
  type From,
  noreply,
  reply,
  replyTo,
  started,
  stop,
  tryCall,
} from "#beam/otp/index.ts";
import { traceCall } from "#foundation/call-trace/index.ts";
import { waitUnlessCured } from "#mabeam/platform/index.ts";
import type { Demand } from "../../auctions/index.ts";
import { type Bugs, PRICING_CALCULATOR } from "../names.ts";
import { clearingPrice, type Lot, priceAuction } from "../rules/slot-auction.ts";
import type { PricedBid } from "../rules/state.ts";
import { CALL_BUGS } from "./call-bugs.ts";
import { startTask } from "./tasks.ts";

type Calculation =
  | { readonly kind: "slot_price"; readonly demands: readonly Demand[]; readonly supply: number }
  | { readonly kind: "round"; readonly lot: Lot; readonly bugs: Bugs };

type Results = {
  readonly slot_price: number;
  readonly round: readonly PricedBid[];
};

/** `id` is the hash of the input. `result` is undefined while its task runs. */
type Entry = {
  readonly id: string;
  readonly sinceUs: number;
  readonly callers: readonly From[];
  readonly result?: Term;
};

const PRICING_TASK = "pricing_task";
const WORK_US_PER_BIDDER = { slot_price: 1_000, round: 5_000 } as const;
/** Keeps a large round within its deadline. */
const TIMED_BIDDERS_MAX = 12;
/** Also bounds how long a request can wait for a task that has crashed. */
const CACHE_US = 1_000_000;

function* compute(input: Calculation): Blocking<Term> {
  const bidders = input.kind === "round" ? input.lot.bidders.length : input.demands.length;
  yield* work(WORK_US_PER_BIDDER[input.kind] * Math.min(TIMED_BIDDERS_MAX, bidders));
  return pricesOf(input);
}

export function pricesOf(input: Calculation): Term {
  if (input.kind === "slot_price") return clearingPrice(input.demands, input.supply);
  return priceAuction(input.lot, input.bugs);
}

/** Undefined if the calculator does not answer in time. */
export function* calculate<C extends Calculation>(
  ctx: Context,
  input: C,
  timeoutUs: number,
): Blocking<Results[C["kind"]] | undefined> {
  const startUs = ctx.now();
  const result = yield* tryCall(ctx, PRICING_CALCULATOR, ["calculate", input], timeoutUs);
  const answer = result.ok ? result.value : undefined;
  traceCall(ctx, "async_pricing", { startUs, argument: input, answer, isFailed: !result.ok });
  return answer as Results[C["kind"]] | undefined;
}

function hashOf(input: Calculation): string {
  const lanes = createLanes();
  mixTerm(lanes, input);
  return lanesToHex(lanes);
}

const calculator = defineServer<readonly Entry[]>(PRICING_CALCULATOR, {
  init: () => started([]),
  *handleCall(ctx, request: Term, from, all) {
    if (!isTagged(request, "calculate")) return reply(["error", "unknown_request"], all);
    const input = request[1] as Calculation;
    const computed = yield* waitUnlessCured(ctx, "async_pricing", () => compute(input));
    if (computed !== undefined) return reply(computed, all);
    const id = ctx.hasDefect(CALL_BUGS.cachesByKind) ? input.kind : hashOf(input);
    const nowUs = ctx.now();
    const entries = all.filter(({ sinceUs }) => nowUs - sinceUs < CACHE_US);
    const known = entries.find((entry) => entry.id === id);
    if (known?.result !== undefined) return reply(known.result, entries);
    if (known === undefined && !ctx.hasDefect(CALL_BUGS.startsNoPricing))
      startTask(ctx, PRICING_TASK, { id, input });
    const entry = { id, sinceUs: known?.sinceUs ?? nowUs, callers: [...(known?.callers ?? []), from] };
    return noreply([...entries.filter((one) => one !== known), entry]);
  },
  handleCast(ctx, request: Term, entries) {
    const done = isTagged(request, "calculated") ? entries.find(({ id }) => id === request[1]) : undefined;
    if (done === undefined) return noreply(entries);
    const result = (request as readonly Term[])[2];
    for (const caller of done.callers) replyTo(ctx, caller, result);
    return noreply(entries.map((entry) => (entry === done ? { ...done, callers: [], result } : entry)));
  },
});

type Job = { readonly id: string; readonly input: Calculation };

const task = defineServer<Job>(PRICING_TASK, {
  init: (_ctx, job: Job) => started(job, { continue: "compute" }),
  *handleContinue(ctx, _step, job) {
    cast(ctx, PRICING_CALCULATOR, ["calculated", job.id, yield* compute(job.input)]);
    return stop("normal", job);
  },
});

export const PRICING_MODULES: readonly Module[] = [calculator, task];
