/** The contract between the command line and the subcommands of a scenario folder. */

import type { JobOrder, JobOutcome } from "#analysis/experiments/order.ts";
import type { ExportFormat } from "#analysis/exports/export-format.ts";
import type { Outcome } from "#analysis/run/input-outcomes.ts";
import type { Run, RunOptions } from "#analysis/run/run.ts";
import type { Result } from "#beam/base/index.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import type { NatsServer } from "./nats-options.ts";
import type { Configured, RunPlan } from "./run-options.ts";
import type { OptionSpec, ParsedOptions, Subcommand } from "./subcommand.ts";

export interface FolderCommand extends Subcommand<FolderCommandBody> {
  /** The subcommand that it follows in the overview. Without it, it begins the last group for users. */
  readonly listedAfter?: string;
}

export interface FolderCommandBody {
  readonly usage: string;
  /** Exit code: 0 success, 1 the run failed, 2 the command was wrong. */
  readonly run: (args: readonly string[], cli: CommandContext) => Promise<number>;
}

/** What a subcommand cannot import, because it needs the whole catalog or users' code. The command line passes it in. */
export interface CommandContext {
  findScenario(id: string): Result<Scenario>;
  /** The scenario that an option such as `--with` stands for. */
  impliedScenario(values: ParsedOptions["values"]): string | undefined;
  /** Applies `--set`, `--with` and the options that name files. */
  configure(scenario: Scenario, options: ParsedOptions): Promise<Result<Configured>>;
  /** The options that `planOf` reads, together with the subcommand's own. */
  planOptions(own: Pick<OptionSpec, "values" | "flags">): OptionSpec;
  planOf(options: ParsedOptions): Promise<Result<RunPlan>>;
  openPlan(plan: RunPlan, how: Pick<RunOptions, "checks" | "isLean">): Run;
  runPlan(run: Run, plan: RunPlan): void;
  /** The ways in which a finished run differs from its plan. */
  notesOf(plan: RunPlan, outcomes: readonly (InputRecord & Outcome)[], run: Run): readonly string[];
  /** Whether a finished run has failed. If so, it prints the verdict, and the command must exit with 1. */
  reportFailure(run: Run, plan: RunPlan): boolean;
  loadFolderFormat(id: string): Promise<ExportFormat | undefined>;
  /** `where` is a number of threads or a server. Rejects with the first job that fails. */
  runJobs<Job>(batch: JobBatch<Job>, where: number | NatsServer): Promise<void>;
}

export interface JobBatch<Job> {
  readonly jobs: readonly Job[];
  readonly orderOf: (job: Job) => JobOrder;
  /** Names a job in an error message. */
  readonly describe: (job: Job) => string;
  readonly onOutcome: (outcome: JobOutcome, job: Job) => void;
}
