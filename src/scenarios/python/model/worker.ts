/** A worker that asks the study for a point, calls the Python objective there and reports the value. */

import type { Module } from "#beam/kernel/index.ts";
import { defineServer, noreply, started, tryCall } from "#beam/otp/index.ts";
import { type Evaluation, evaluationOf, reportOf } from "../../black-box/index.ts";
import { type Assignment, STUDY } from "../../studies/index.ts";
import { callFunction } from "./call.ts";
import { type State as FunctionState, PYTHON } from "./contract.ts";

export const STUDY_NODE = 0;
const SERVER = { name: STUDY, node: STUDY_NODE };
const TIMEOUT_US = 500_000;
const RETRY_US = 200_000;
const EVALUATION_US = [200_000, 600_000] as const;

export type WorkerOptions = {
  readonly name: string;
  /** Samplers minimise, so they see each value multiplied by this. */
  readonly sign: 1 | -1;
};

type State = WorkerOptions & {
  /** The objective's own state. */
  readonly python: FunctionState;
  readonly assignment: Exclude<Assignment, "rest"> | null;
  /** Reported until the study answers. */
  readonly result: Evaluation | null;
};

export const workerModule: Module = defineServer<State>("python_worker", {
  init(ctx, options: WorkerOptions) {
    ctx.send(ctx.self, "next");
    return started({ ...options, python: PYTHON.noState, assignment: null, result: null });
  },
  *handleInfo(ctx, message, state) {
    if (message !== "next") return noreply(state);
    const { name, sign, assignment, result } = state;
    // The call comes at the end of the evaluation's time, so that a failing objective does not spin.
    if (assignment !== null) {
      const answer = callFunction(ctx, name, assignment.point, state.python);
      const evaluated = evaluationOf(assignment.trial, sign * Number(answer.result));
      ctx.send(ctx.self, "next");
      return noreply({ ...state, python: answer.state, assignment: null, result: evaluated });
    }
    const request = result === null ? ["ask", name] : reportOf(result);
    const answer = yield* tryCall(ctx, SERVER, request, TIMEOUT_US);
    if (!answer.ok || result !== null) {
      ctx.sendAfter(answer.ok ? 0 : RETRY_US, ctx.self, "next");
      return noreply(answer.ok ? { ...state, result: null } : state);
    }
    const next = answer.value as Assignment;
    if (next === "rest") return noreply(state);
    ctx.sendAfter(ctx.drawBetween("evaluation", ...EVALUATION_US), ctx.self, "next");
    return noreply({ ...state, assignment: next });
  },
});
