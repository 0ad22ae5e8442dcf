/** The state of a platform agent: a learner's, plus the control model and what it needs of the Foundation services. */

import type { Ref, Term } from "#beam/kernel/index.ts";
import type { ConfigClient } from "#foundation/config/index.ts";
import type { EventBuffer } from "#foundation/event-store/index.ts";
import type { BatchCursor, Comparison, PackedModel } from "#ml/learning/index.ts";
import type { CommsClient } from "../comms/index.ts";
import type { Hyperparameters } from "../platform/model/hyperparameters.ts";
import type { Participant } from "../protocols/index.ts";
import type { Proposal, VariableMetric, VariableValue } from "../variables/index.ts";
import type { AgentSpec, LearnerState, Plain, SavedAgent } from "./core/index.ts";

/** See `settings.ts`. */
export type AgentSettings = {
  readonly taskEveryMs: number;
  readonly trialEveryTasks: number;
  readonly replicateEveryTasks: number;
  readonly validateEveryMs: number;
  readonly isValidationAdaptive: boolean;
};

export type PlatformAgentSpec = AgentSpec & {
  readonly index: number;
  /** Number of agents at the start. */
  readonly teamSize: number;
  /** The training budget of one task, whatever the batch size. */
  readonly examplesPerTask: number;
  readonly initial: Hyperparameters;
  /** The fallback for when neither the config server nor the cache has any. */
  readonly settings: AgentSettings;
  /** The kind of a user's own agent, which never trains. A learning agent has none. */
  readonly kind?: string;
};

/** A model, and where it stands in its training data. */
export type Track = {
  readonly model: Plain<PackedModel>;
  readonly cursor: Plain<BatchCursor>;
  /** Examples trained on so far. */
  readonly examples: number;
};

/** What is saved and replicated. */
export type Checkpoint = SavedAgent & {
  readonly examples: number;
  /** The control copy of the agent's model that keeps the initial hyperparameters. */
  readonly control: Track;
  readonly controlAccuracy: number | null;
  readonly validationLoss: number | null;
  /** How often the agent has been started from a checkpoint: after a crash or a stop, but not a migration. */
  readonly restarts: number;
  /** In the final checkpoint of an agent that was shut down in order: its node. */
  readonly stoppedOn: number | null;
  /** Counts the replicated changes of a user's behaviour, which need no task. Absent before the first. */
  readonly revision?: number;
  /** What the agent's role keeps across restarts; see `role.ts`. */
  readonly role?: Term;
};

/**
 * What an agent measured for its vote: mean validation loss in nats after training with each value. For a feature's variable
 * it is the mean of its `metric`, negated if that is maximized, so that a lower loss is always better.
 */
export type Evaluation = {
  readonly proposal: string;
  /** Under a protocol, which may amend the proposal: the values that were measured. */
  readonly values?: string;
  readonly currentLoss: number;
  readonly proposedLoss: number;
  /** Half-width of the 95% confidence interval of the difference. */
  readonly margin: number;
  readonly metric?: VariableMetric;
};

/** A comparison by a feature's measure also has the measurements in their own unit. */
export type MeasuredComparison = Comparison & {
  readonly measured?: Omit<Evaluation, "proposal" | "values">;
  /** For the vote, where the usual one would be wrong. */
  readonly reason?: string;
};

export type Candidate = {
  readonly variable: string;
  readonly value: VariableValue;
  readonly baseVersion: number;
};

export type TrialResult = {
  readonly kind: "trial";
  readonly candidate: Candidate;
  readonly comparison: Comparison;
  readonly raisesLearningRate: boolean;
  /** How many proposals had been opened when the trial began. */
  readonly opened: number;
};

/** What takes effect when a job is over; see `jobs.ts`. */
export type JobResult =
  | { readonly kind: "task" }
  | { readonly kind: "validation"; readonly report: { readonly [field: string]: Term } }
  | { readonly kind: "vote"; readonly proposal: Proposal; readonly comparison: MeasuredComparison | string }
  | TrialResult
  | { readonly kind: "role" | "tuning"; readonly message: Term }
  | { readonly kind: "turn"; readonly holder: Term };

/** A computation that a role has asked for, and the message that it gets afterwards. */
export type RoleWork = { readonly flops: number; readonly message: Term };

export type Job = {
  readonly leftUs: number;
  readonly result: JobResult;
  /** Present while the job waits to be admitted. */
  readonly held?: RoleWork;
};

export type AgentState = LearnerState & {
  readonly spec: PlatformAgentSpec;
  readonly learnt: Checkpoint;
  /** The checkpoint this process started from; null when it had none. */
  readonly origin: Pick<Checkpoint, "incarnation" | "tasks" | "revision"> | null;
  /** The rest of the running task's outcome, beside `training`. */
  readonly pending: { readonly examples: number; readonly control: Track } | null;
  /** The running job first, and the held ones last. */
  readonly jobs: readonly Job[];
  readonly validatedUs: number;
  /** Which validation rows it last had, and since when. Absent until the data have drifted. */
  readonly validationRows?: { readonly isDrifted: boolean; readonly sinceUs: number };
  /** The class or standardised value predicted for each validation row at the last validation. */
  readonly predictions: Uint8Array | Float32Array | null;
  /** Newest last. */
  readonly evaluations: readonly Evaluation[];
  /** Measurements whose votes a role holds back; absent until one has. */
  readonly deferredVotes?: readonly (JobResult & { readonly kind: "vote" })[];
  /** As last read. */
  readonly settings: AgentSettings;
  /** Once a pushed interval has replaced the timer of the next task: the only one that counts. */
  readonly taskTimer?: Ref;
  readonly client: ConfigClient;
  readonly events: EventBuffer;
  readonly comms: CommsClient;
  /** Absent until the agent has taken part in a protocol session. */
  readonly participant?: Participant;
  /** What the agent's role keeps while this process lives. */
  readonly role?: Term;
  readonly data: {
    /** For how many tasks examples are loaded. The last task's are kept until more arrive. */
    readonly tasks: number;
    /** Set when the next task repeats the examples of the last: the seed that shuffled them. */
    readonly echoSeed: number | null;
  };
};
