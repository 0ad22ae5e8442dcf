/** What another feature adds to the platform to make a scenario of its own; `extendPlatform` builds that scenario. */

import type { Module, Node, Term } from "../../../engine/kernel/index.ts";
import type { ChildSpec } from "../../../engine/otp/index.ts";
import type { Checker } from "../../../engine/world/checkers/checker.ts";
import type { ActionSpec } from "../../../engine/world/faults/action-spec.ts";
import type { EventMessages } from "../../../engine/world/messages.ts";
import type { ParameterSpec, Parameters, Resources } from "../../../engine/world/scenario.ts";
import type { ScenarioSummary } from "../../../engine/world/scenario-summary.ts";
import type { StateMachine } from "../../../platform/foundation/consensus/index.ts";
import type { ServiceSpec } from "../../../platform/foundation/service/index.ts";
import type { ReadTrainedModel } from "../../../platform/mabeam/learning/index.ts";
import type { Operation } from "../calls/hot-call.ts";
import type { AgentRole } from "../model/role.ts";
import type { LearningTask } from "./task.ts";

/** What the code of a run is built from. Datasets may be closed over by modules, but never enter a process's state. */
export interface PlatformSetup {
  readonly parameters: Parameters;
  readonly resources: Resources;
  /** The digits or the user's table. */
  readonly task: LearningTask;
}

export interface ClusterExtension {
  readonly modules?: readonly Module[];
  /** Started by the root supervisor of a node, after the platform's own children. */
  readonly children?: (node: number) => readonly ChildSpec[];
  /** Those children that run on every node under their module's name, to be registered and health-checked. */
  readonly services?: readonly ServiceSpec[];
  /** Further state machines on the platform's Raft log. One gets the commands `[name, …]` and keeps its state under `name`. */
  readonly machines?: readonly StateMachine<Term>[];
  /** Of the hot calls of its servers. */
  readonly operations?: readonly Operation<never, unknown>[];
  readonly role?: AgentRole;
}

export interface PlatformExtension {
  readonly summary: ScenarioSummary;
  readonly parameters?: readonly ParameterSpec[];
  /** Other initial values for the platform's parameters. */
  readonly defaults?: Parameters;
  /** On top of the platform's. */
  readonly campaignParameters?: Parameters;
  readonly cluster: (setup: PlatformSetup) => ClusterExtension;
  readonly checkers?: readonly Checker[];
  readonly actions?: readonly ActionSpec[];
  readonly messages?: EventMessages;
  /** Kept for every second in `Sample.custom.extension`. */
  readonly sample?: (nodes: readonly Node[]) => unknown;
  /** Fields for `run --summary`, in front of the platform's. */
  readonly summarize?: (nodes: readonly Node[], parameters: Parameters) => object;
  /** The model that exports write, where it is not the best agent's. */
  readonly trainedModel?: ReadTrainedModel;
}
