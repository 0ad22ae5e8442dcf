/** Diagnoses projects in sandboxes of their own, so that the live run goes on meanwhile, and keeps the latest results. */

import type { Diagnosis, Progress } from "#elixir/diagnosis/report.ts";
import { attach } from "../attachments/attach.ts";
import { reasonOf } from "../load-code.ts";
import type { Parameters, Reply } from "../protocol.ts";
import { connect, threadOf } from "../remote-worker.ts";
import { approveCode, isApproved } from "../sandbox/approval.ts";
import { Sandbox } from "../sandbox/sandbox.ts";
import { CODE_PARAMETER, codeIn } from "../user-code.ts";
import { projectIn } from "./projects.ts";
import type { DiagnosisAnswer, DiagnosisApi } from "./protocol.ts";

export interface DiagnosisJob {
  /** The newest answer. It keeps its identity until there is another. */
  readonly read: () => DiagnosisAnswer;
  /** The application's findings, once they are known. They outlast a failure among the tests. */
  readonly readBeforeTests: () => Diagnosis | undefined;
  /** Returns the function that ends the subscription. */
  readonly subscribe: (listener: () => void) => () => void;
  /** The last answer, which is not `running`. */
  readonly result: Promise<DiagnosisAnswer>;
}

/** Starts a diagnosis, and returns the function that stops it. */
export type Diagnoser = (
  reference: string,
  seed: number,
  hear: (answer: DiagnosisAnswer) => void,
) => () => void;

interface Job extends DiagnosisJob {
  readonly hear: (answer: DiagnosisAnswer) => void;
}

const KEPT_MAX = 8;
/** A chapter shows two projects at once. A further diagnosis stops the oldest. */
const RUNNING_MAX = 2;
const STARTING: DiagnosisAnswer = { status: "running", step: { phase: "loading Elixir", done: 0, total: 1 } };

/** Oldest first. */
const jobs = new Map<string, Job>();

export function answerOf(reply: Reply<Diagnosis>): DiagnosisAnswer {
  return reply.ok ? { status: "done", diagnosis: reply.value } : { status: "failed", error: reply.error };
}

const inSandbox: Diagnoser = (reference, seed, hear) => {
  const sandbox = connect<DiagnosisApi, Progress>(
    threadOf(new Sandbox("diagnosis", { [CODE_PARAMETER]: reference })),
  );
  sandbox
    .call<Reply<Diagnosis>>(
      (api) => api.diagnose(seed),
      (step) => hear({ status: "running", step }),
    )
    .then(
      (reply) => hear(answerOf(reply)),
      (error: unknown) => hear({ status: "failed", error: reasonOf(error) }),
    );
  return sandbox.end;
};

function startJob(reference: string, seed: number, diagnoser: Diagnoser): Job {
  const listeners = new Set<() => void>();
  let latest = STARTING;
  let beforeTests: Diagnosis | undefined;
  let settle: (answer: DiagnosisAnswer) => void = () => undefined;
  const result = new Promise<DiagnosisAnswer>((resolve) => {
    settle = resolve;
  });
  const hear = (answer: DiagnosisAnswer): void => {
    if (latest.status !== "running") return;
    latest = answer;
    if (answer.status === "running") beforeTests ??= answer.step.beforeTests;
    else settle(answer);
    for (const listener of listeners) listener();
  };
  void result.then(diagnoser(reference, seed, hear));
  const subscribe = (listener: () => void): (() => void) => {
    listeners.add(listener);
    return () => void listeners.delete(listener);
  };
  return { read: () => latest, readBeforeTests: () => beforeTests, subscribe, result, hear };
}

/** The diagnosis of a run's project, which is started unless it is known. One that has failed is started again. */
export function diagnosisOf(
  parameters: Parameters,
  seed: number,
  diagnoser: Diagnoser = inSandbox,
): DiagnosisJob | undefined {
  const project = projectIn(parameters);
  if (project === undefined || !isApproved(codeIn(parameters) ?? "")) return undefined;
  const reference = attach(project.fileName, project.text);
  const key = `${reference} ${seed}`;
  const known = jobs.get(key);
  if (known !== undefined && known.read().status !== "failed") return known;
  // It is the approved code, without the file that chooses what runs.
  approveCode(reference);
  jobs.delete(key);
  const running = [...jobs.values()].filter((job) => job.read().status === "running");
  if (running.length >= RUNNING_MAX)
    running[0]?.hear({ status: "failed", error: "Another diagnosis was started." });
  const ended = [...jobs].find(([, job]) => job.read().status !== "running");
  if (jobs.size >= KEPT_MAX && ended !== undefined) jobs.delete(ended[0]);
  const job = startJob(reference, seed, diagnoser);
  jobs.set(key, job);
  return job;
}
