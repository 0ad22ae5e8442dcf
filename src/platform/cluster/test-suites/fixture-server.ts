/** The server that the fixture and leak tests start. */

import type { Module } from "../../../engine/kernel/index.ts";
import { defineServer, noreply, started } from "../../../engine/otp/index.ts";
import { subscribe } from "../../foundation/consensus/index.ts";
import { FIXTURE_TESTS } from "./names.ts";

export const FIXTURE = "test_fixture";
const TICK_US = 250_000;

/** Seeded bug: each server starts a process without a link or a name, which never ends. */
const LEAKS_PROCESS = "fixture_leaks_process";

/** Holds what a typical server holds: a timer and a subscription. */
export const fixtureServer: Module = defineServer<null>(FIXTURE, {
  init(ctx) {
    subscribe(ctx, [FIXTURE]);
    if (ctx.hasDefect(LEAKS_PROCESS)) ctx.spawn([FIXTURE_TESTS, "idle", []]);
    ctx.sendAfter(TICK_US, ctx.self, "tick");
    return started(null);
  },
  handleInfo(ctx, message, state) {
    if (message === "tick") ctx.sendAfter(TICK_US, ctx.self, "tick");
    return noreply(state);
  },
});
