/** The kinds of session, and what a session has to do next. */

import type { Term } from "#beam/kernel/index.ts";
import type { Kind } from "../model/names.ts";
import type { Outcome, Session } from "../model/session.ts";
import type { SessionData } from "./data.ts";
import { ensemble } from "./ensemble.ts";
import { fusion } from "./fusion.ts";
import { reasoning } from "./reasoning.ts";
import { search } from "./search.ts";
import { toolWorkflow } from "./tool-workflow.ts";
import { tournament } from "./tournament.ts";
import { type Stage, type Task, TOO_FEW_AGENTS, type Workflow } from "./workflow.ts";

export const WORKFLOWS: Readonly<Record<Kind, Workflow<Term, Term>>> = {
  tool_workflow: toolWorkflow,
  hyperparameter_search: search,
  fusion,
  reasoning,
  tournament,
  ensemble,
};

export type Progress = { readonly stage: number; readonly due: readonly Task[] } | Outcome;

/** Replays the committed steps up to the first stage that is unfinished. `isHasty` is the seeded bug. */
export function progressOf(session: Session, data: SessionData, isHasty = false): Progress {
  const workflow = WORKFLOWS[session.kind];
  if (session.participants.length < workflow.participants[0]) return TOO_FEW_AGENTS;
  const stages: Stage<Term>[] = [];
  for (;;) {
    const stage = stages.length;
    const tasks = workflow.next(session, stages, data);
    if ("status" in tasks) return tasks;
    const steps = tasks.map((task) =>
      session.steps.find((step) => step.stage === stage && step.title === task.title),
    );
    const due = tasks.filter((_, index) => steps[index] === undefined);
    const mayBeMissing = isHasty && session.kind === "tool_workflow" && tasks.length > 1 ? 1 : 0;
    if (due.length > mayBeMissing) return { stage, due: due.slice(mayBeMissing) };
    stages.push(steps.flatMap((step) => (step === undefined || step.isSkipped ? [] : step)));
  }
}
