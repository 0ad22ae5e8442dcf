/** The protocol engine's hot call: starting a session, and asking for its status. */

import type { Module } from "#beam/kernel/index.ts";
import { createCoordinationMonitor, type SessionStatus, sessionStatus } from "../../coordination/index.ts";
import { createProtocolModules } from "../../protocols/index.ts";
import { awaitedTrial } from "../../tuning/processes/node/view.ts";
import { variableOf } from "../../variables/index.ts";
import { MAX_LEARNING_RATE } from "../model/hyperparameters.ts";
import { hotCall, type Operation, waitUnlessCured } from "./hot-call.ts";

export const SESSION_STATUS: Operation<number, SessionStatus | undefined> = {
  id: "async_protocols",
  run: sessionStatus,
};

export const coordinationMonitorModule: Module = createCoordinationMonitor(function* (ctx, proposalNumber) {
  const status = yield* hotCall(ctx, SESSION_STATUS, proposalNumber);
  return status.ok ? status.value : undefined;
}, awaitedTrial);

export const PROTOCOL_MODULES: readonly Module[] = createProtocolModules({
  afterStart: (ctx, wait) => waitUnlessCured(ctx, "async_protocols", wait),
  ceilingOf: (view, variable) =>
    variable === "learning_rate"
      ? (variableOf(view, MAX_LEARNING_RATE)?.value as number | undefined)
      : undefined,
});
