/**
 * The shops of `fail-fast` and the services that they call. Each page request is a process: it calls the stock and reviews
 * services concurrently, each over a pooled connection, and records the results.
 */

import { type Result, SECOND_US } from "#beam/base/index.ts";
import { type Blocking, type Context, isTagged, type Module, type Term } from "#beam/kernel/index.ts";
import { defineServer, type From, noreply, replyTo, started, tryCall } from "#beam/otp/index.ts";
import type { ScenarioChart } from "#beam/world/scenario.ts";
import {
  type Answer,
  type BreakerConfig,
  orLastAnswer,
  throughBreaker,
} from "#foundation/circuit-breaker/index.ts";
import { withSlot } from "#foundation/pool/index.ts";
import { addToMeter, meterOf, setMeter } from "#foundation/telemetry/index.ts";

/** What the shops do about a service that does not answer; one on each node. */
export const SHOPS = ["waits", "tries again", "fails fast"] as const;
export const CONNECTIONS = "connections";

export type ServicePlan = {
  readonly answerUs: number;
  /** The interval during which it accepts calls but never replies. */
  readonly sickUs: readonly [fromUs: number, toUs: number] | null;
};

export type ShopPlan = {
  readonly kind: (typeof SHOPS)[number];
  readonly pagesPerSecond: number;
  readonly connections: number;
  readonly timeoutUs: number;
  readonly retries: number;
  readonly stock: ServicePlan;
  readonly reviews: ServicePlan;
};

export const SHOP_CHARTS: readonly ScenarioChart[] = [
  {
    id: "stock",
    title: "Successful stock calls",
    unit: "per s",
    kind: "count",
    better: "higher",
    read: meterOf("stock"),
  },
  {
    id: "reviews",
    title: "Pages with reviews, fresh or cached",
    unit: "per s",
    kind: "count",
    better: "higher",
    read: meterOf("reviews"),
  },
  { id: "connections", title: "Connections in use", unit: "", kind: "level", read: meterOf("connections") },
  {
    id: "asked",
    title: "Review calls, including retries",
    unit: "per s",
    kind: "count",
    read: meterOf("asked"),
  },
  {
    id: "age",
    title: "Age of the reviews shown",
    unit: "s",
    kind: "level",
    better: "lower",
    read: meterOf("age"),
  },
];

const FOR_EVER = [0, Number.MAX_SAFE_INTEGER] as const;
export const BREAKER: BreakerConfig = { failuresMax: 5, windowUs: 10_000_000, openUs: 5_000_000, trials: 1 };

export function isSick({ sickUs }: ServicePlan, nowUs: number): boolean {
  return sickUs !== null && nowUs >= sickUs[0] && nowUs < sickUs[1];
}

/** Handles any number of calls concurrently, each after its service time. During its outage it answers none. */
const service = defineServer<ServicePlan>("shop_service", {
  init: (_ctx, plan: ServicePlan) => started(plan),
  handleCall(ctx, _request, from, plan) {
    if (!isSick(plan, ctx.now())) ctx.sendAfter(plan.answerUs, ctx.self, ["answer", from as unknown as Term]);
    return noreply(plan);
  },
  handleInfo(ctx, message, plan) {
    if (isTagged(message, "set_review_service"))
      return noreply<ServicePlan>({ ...plan, sickUs: message[1] === "hanging" ? FOR_EVER : null });
    if (isTagged(message, "answer")) replyTo(ctx, message[1] as unknown as From, "fine");
    return noreply(plan);
  },
});

type ShopState = { readonly plan: ShopPlan; readonly pages: number };

/** Starts page requests at a constant rate, regardless of their outcome (open-loop load). */
const shop = defineServer<ShopState>("shop", {
  init(ctx, plan: ShopPlan) {
    ctx.sendAfter(1, ctx.self, "page");
    return started({ plan, pages: 0 });
  },
  handleInfo(ctx, message, state) {
    if (message !== "page") return noreply(state);
    const { plan, pages } = state;
    for (const what of ["stock", "reviews"] as const)
      ctx.spawn(["shop_page", "ask", [plan, what]], { link: true, label: what });
    const nextUs = Math.round(((pages + 1) * SECOND_US) / plan.pagesPerSecond);
    const lastUs = Math.round((pages * SECOND_US) / plan.pagesPerSecond);
    ctx.sendAfter(nextUs - lastUs, ctx.self, "page");
    return noreply({ plan, pages: pages + 1 });
  },
});

type What = "stock" | "reviews";

const page: Module = {
  name: "shop_page",
  functions: {
    *ask(ctx: Context, plan: ShopPlan, what: What) {
      const answer = yield* answerOf(ctx, plan, what);
      if (!answer.ok) return;
      addToMeter(ctx, what, plan.kind);
      if (what === "reviews") setMeter(ctx, "age", plan.kind, answer.value.ageUs / SECOND_US);
    },
  } as never,
};

/** Fetches one part of the page, using this shop's failure strategy. */
function answerOf(ctx: Context, plan: ShopPlan, what: What): Blocking<Result<Answer, Term>> {
  const once = (): Blocking<Result<Term, Term>> => callOnce(ctx, plan, what);
  switch (plan.kind) {
    case "waits":
      return fresh(once());
    case "tries again":
      return fresh(again(once, plan.retries));
    case "fails fast":
      return orLastAnswer(ctx, what, () => throughBreaker(ctx, what, BREAKER, once));
  }
}

function* fresh(asked: Blocking<Result<Term, Term>>): Blocking<Result<Answer, Term>> {
  const result = yield* asked;
  return result.ok ? { ok: true, value: { value: result.value, ageUs: 0 } } : result;
}

function* again(once: () => Blocking<Result<Term, Term>>, retries: number): Blocking<Result<Term, Term>> {
  let result = yield* once();
  for (let i = 0; i < retries && !result.ok; i++) result = yield* once();
  return result;
}

function callOnce(ctx: Context, plan: ShopPlan, what: What): Blocking<Result<Term, Term>> {
  if (what === "reviews") addToMeter(ctx, "asked", plan.kind);
  return withSlot(ctx, CONNECTIONS, plan.timeoutUs, function* () {
    addToMeter(ctx, "connections", plan.kind);
    const result = yield* tryCall(ctx, what, "page", plan.timeoutUs);
    addToMeter(ctx, "connections", plan.kind, -1);
    return result;
  });
}

export const SHOP_MODULES: readonly Module[] = [service, shop, page];
