import { describe, expect, it } from "vitest";
import { runScenario } from "../../index.ts";
import { loadCode } from "./load.ts";

/** A helper of the kind that keeps a generator for later, which makes the check more careful. */
const STORING = "function* run(code: any) { return yield* code; }";

/** `body` begins on line 9, in a handler. The ledger's total is the run's violation, if it is not 0. */
function fileWith(body: string, top: string, star: string): string {
  return `import { call, defineChecker, defineScenario, defineServer, exit, noreply, reply, serverChild, started, tryCall } from "mabeam-live";
import * as otp from "mabeam-live/otp"; import { orLastAnswer, withSlot } from "mabeam-live/platform";
const ledger = defineServer<number>("ledger", { init: () => started(0), handleCall: (_c, n: number, _f, total) => reply("ok", total + n) });
function* book(ctx: any) { return yield* call(ctx, "ledger", 7); } const ask = (ctx: any, n = 7) => call(ctx, "ledger", n);
${top}
const clerk = defineServer<any>("clerk", {
  init(ctx) { ctx.sendAfter(1_000, ctx.self, "go"); return started(null); },
  ${star}handleInfo(ctx) {
    ${body}
    return noreply(null);
  },
});
const total = defineChecker({ id: "total", check: ({ nowUs, statesOf }) => nowUs > 5e5 ? String(statesOf("ledger")[0]) : undefined });
export default defineScenario({ id: "depot", modules: [ledger, clerk], children: [serverChild(ledger), serverChild(clerk)], checkers: [total] });`;
}

async function booked(body: string, top = "", star = "*"): Promise<number> {
  const scenario = loadCode({ fileName: "mine.ts", text: fileWith(body, top, star) });
  const { invariants } = await runScenario(scenario, { until: "1s", faults: "at 600 ms: pause n1" });
  return Number(invariants[0]?.violation);
}

describe.each(["", STORING])("a blocking call without yield* is an error at its line %s", (top) => {
  it.each([
    ['call(ctx, "ledger", 7);', "call"],
    ['const answer = tryCall(ctx, "ledger", 7); if (answer.ok) ctx.emit("done", null);', "tryCall"],
    ['const answer = tryCall(ctx, "ledger", 7); answer.value.length;', "tryCall"],
    ['const answer = call(ctx, "ledger", 7); return noreply(answer);', "call"],
    ['if (call(ctx, "ledger", 7) !== "ok") exit("refused");', "call"],
    ['return noreply(call(ctx, "ledger", 7));', "call"],
    ['return call(ctx, "ledger", 7);', "call"],
    ['yield call(ctx, "ledger", 7);', "call"],
    ['[1, 2].forEach((n) => call(ctx, "ledger", n));', "call"],
    ["while (true) { otp.work(5); yield* otp.receiveWithin(10); }", "work"],
    ["book(ctx);", "book"],
    ["ask(ctx);", "ask"],
    ["otp.receive();", "receive"],
    ['otp.startLink(ctx, "ledger", null);', "startLink"],
    ['otp.stopServer(ctx, "ledger");', "stopServer"],
    ['otp.supervisor.whichChildren(ctx, "root");', "whichChildren"],
    ['otp.dynamicSupervisor.startLink(ctx, { name: "more" });', "startLink"],
    ['withSlot(ctx, "db", 1_000, () => tryCall(ctx, "ledger", 7));', "withSlot"],
  ])("%s", (body, name) =>
    expect(booked(body, top)).rejects.toThrow(`mine.ts:9: ${name}(…) does nothing without yield*`),
  );

  it("in a callback that is no generator", () =>
    expect(booked('\n\ncall(ctx, "ledger", 7);', top, "")).rejects.toThrow("mine.ts:11: call(…)"));
});

it("a blocking call in an agent's callback, which cannot use yield*, points to readMetric", async () => {
  const text = `import { defineFeature } from "mabeam-live";
import { definePlatform, readCounter } from "mabeam-live/platform";
const agents = { clerk: { count: 1, step: (ctx) => ({ sent: readCounter(ctx, "app.sent") }) } };
export default definePlatform({ features: [defineFeature({ id: "app", agents })] });`;
  const { invariants } = await runScenario(loadCode({ fileName: "mine.ts", text }), { until: "2s" });
  expect(invariants.find(({ id }) => id === "agents_run")?.violation).toMatch(
    /mine.ts:3: readCounter\(…\) would wait, .* use readMetric/,
  );
});

describe("no error for blocking code that is run later, or may be", () => {
  it.each([
    ["yield* book(ctx);", 7],
    ["yield* ask(ctx);", 7],
    ["yield* ctx.node === 0 ? ask(ctx) : book(ctx);", 7],
    ["yield* (ctx.node === 0 ? ask(ctx) : book(ctx));", 7],
    ["const later = ask(ctx); yield* otp.work(5); yield* later;", 7],
    ["const later = ask(ctx); if (ctx.node === 9) yield* later;", 0],
    ["let later; later = book(ctx); yield* otp.work(5); yield* later;", 7],
    ["const all = [1, 2, 4].map((n) => ask(ctx, n)); for (const one of all) yield* one;", 7],
    ["const a = ask(ctx), b = ask(ctx); for (const one of [a, b]) if (yield* one) break;", 7],
    ["const all = []; all.push(ask(ctx, 3), ask(ctx, 4)); while (all.length > 0) yield* all.pop();", 7],
    ["function* both(a, b) { yield* a; yield* b; } yield* both(ask(ctx, 3), ask(ctx, 4));", 7],
    ['yield* orLastAnswer(ctx, "total", () => tryCall(ctx, "ledger", 7));', 7],
    ["function* ids() { yield 7; } const unused = ids(); for (const n of ids()) yield* ask(ctx, n);", 7],
    ["const none = undefined; yield* ask(ctx, none?.first().second() ?? 7);", 7],
  ])("%s", async (body, total) => expect(await booked(body)).toBe(total));

  it("that a plain callback returns", async () => {
    const handler = "function* handle(ctx: any) { yield* book(ctx); return noreply(null); }";
    expect(await booked("return handle(ctx);", handler, "")).toBe(7);
  });
});
