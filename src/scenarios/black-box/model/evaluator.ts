/** A worker that asks the study for a point, evaluates the objective there and reports the value. */

import { ensure } from "#beam/base/index.ts";
import type { Module } from "#beam/kernel/index.ts";
import { defineServer, noreply, started, tryCall } from "#beam/otp/index.ts";
import { type Assignment, STUDY } from "../../studies/index.ts";
import { type Evaluation, evaluationOf, reportOf } from "./evaluation.ts";
import { problemIn, signOf } from "./problem.ts";

export const STUDY_NODE = 0;
const SERVER = { name: STUDY, node: STUDY_NODE };
const TIMEOUT_US = 500_000;
const RETRY_US = 200_000;
/** Evaluations take different times, so results arrive out of order. */
const EVALUATION_US = [200_000, 600_000] as const;

type State = {
  readonly name: string;
  /** Reported until the study answers. */
  readonly result: Evaluation | null;
};

export const evaluatorModule: Module = defineServer<State>("evaluator", {
  init(ctx, name: string) {
    ctx.send(ctx.self, "next");
    return started({ name, result: null });
  },
  *handleInfo(ctx, message, state) {
    if (message !== "next") return noreply(state);
    const { name, result } = state;
    const request = result === null ? ["ask", name] : reportOf(result);
    const answer = yield* tryCall(ctx, SERVER, request, TIMEOUT_US);
    if (!answer.ok) {
      ctx.sendAfter(RETRY_US, ctx.self, "next");
      return noreply(state);
    }
    if (result !== null) {
      ctx.send(ctx.self, "next");
      return noreply({ name, result: null });
    }
    const assignment = answer.value as Assignment;
    if (assignment === "rest") return noreply(state);
    const problem = ensure(problemIn(ctx.code), "the scenario has a problem module");
    const value = signOf(problem) * problem.value(assignment.point);
    ctx.sendAfter(ctx.drawBetween("evaluation", ...EVALUATION_US), ctx.self, "next");
    return noreply({ name, result: evaluationOf(assignment.trial, value) });
  },
});
