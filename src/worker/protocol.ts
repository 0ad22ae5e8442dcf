/**
 * The protocol between the page and the simulation worker.
 *
 * Requests go through Comlink as the methods of `WorkerApi`. Live data returns as `FrameMessage`s on a plain message port, at
 * most one per animation frame, so that large fields can be transferred instead of copied.
 *
 * Invariants
 * - Every type here is plain, structured-cloneable data.
 * - A reply is a `Reply`: bad input is a value with a sentence that says what to do, never a rejected promise.
 * - `protocolVersion` is checked in `hello`; a mismatch is refused before anything runs.
 */

import type { InputInContext } from "#analysis/console/input-context.ts";
import type { ExportFile } from "#analysis/exports/export-format.ts";
import type { BranchPlan } from "#analysis/timeline/regrow.ts";
import type { Completions } from "#beam/world/console.ts";
import type { EventPattern } from "#beam/world/domain-log.ts";
import type { Action, InputRecord } from "#beam/world/input.ts";
import type { Journal } from "#beam/world/journal.ts";
import type { DeclaredParameters } from "#beam/world/migration.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import type { ViewName } from "./assigns/views.ts";
import type { Patch } from "./diff.ts";

export type { Action, BranchPlan, Completions, ExportFile, InputRecord, Journal, Parameters };

export const PROTOCOL_VERSION = 1;

export type Reply<T = null> =
  | { readonly ok: true; readonly value: T }
  | {
      readonly ok: false;
      readonly error: string;
      /** The worker has not answered in time. */
      readonly isTimeout?: true;
      /** The dependencies that a user's code lacks, if it has not compiled. */
      readonly missingPackages?: readonly string[] | undefined;
    };

export interface RepeatedInput {
  readonly atUs: number;
  /** Present if the run could not take the input. */
  readonly whyMissed?: string;
}

export interface Hello {
  readonly protocolVersion: number;
}

/** Optional settings of a run. The default is the scenario's parameters and no seeded bugs. */
export interface RunSettings {
  /** Parameters that differ from the scenario's defaults. */
  readonly parameters?: Parameters;
  /** Seeded bugs to switch on, by their names in the catalogue. */
  readonly defects?: readonly string[];
}

/** What the page needs to migrate its own record of the request. */
export interface Opened {
  readonly specs: DeclaredParameters;
  /** Set if the request or the user's code asks for a behaviour that is gone. */
  readonly note?: string | undefined;
  /** Set if the run opens before its `seekUs`, because of `replayMaxUs`. */
  readonly isEarlier?: true;
}

/** What run to open. `inputs` replays interventions; `seekUs` runs (at full speed, in slices) up to that moment. */
export interface OpenRequest extends RunSettings {
  readonly scenario: string;
  readonly seed: number;
  readonly inputs: readonly InputRecord[];
  readonly seekUs: number;
  /** If this much would have to be replayed, the run opens at its latest saved checkpoint instead, or at its start. */
  readonly replayMaxUs?: number;
  /** Until the run is at `seekUs`, frames have its progress and nothing of the moments on the way. */
  readonly showsOnlyProgress?: boolean;
  /** Pause by itself when this virtual time is reached. */
  readonly untilUs?: number;
  readonly speed?: number;
  readonly playing: boolean;
  /** Branches to rebuild before seeking to `seekUs`. `inputs` and `seekUs` then refer to the open branch. */
  readonly branches?: BranchesRequest;
  /** The page's name for this run and its branches. It comes back as the timeline's `runId`. */
  readonly id?: string;
}

/** The branches of a reopened run, parents before children, and which one to open. */
export interface BranchesRequest {
  readonly open: string;
  readonly plans: readonly BranchPlan[];
}

/** Playback commands. Speed is in virtual seconds per wall second; `Infinity` means as fast as possible. */
export type Transport =
  | { readonly kind: "play" }
  | { readonly kind: "pause" }
  | { readonly kind: "step_event" }
  /** Steps back over the last traced event. */
  | { readonly kind: "step_event_back" }
  /** `us` below 0 goes back. */
  | { readonly kind: "step_time"; readonly us: number }
  /**
   * Seeks to a time on the open branch and pauses. Beyond the frontier, the run is simulated at full speed. `id` comes back
   * as the run's `seekId`.
   */
  | { readonly kind: "seek"; readonly us: number; readonly id?: number }
  /** To just after an event ("n1#2041") of the open branch, paused. */
  | { readonly kind: "seek_event"; readonly event: string }
  /** To just after this many events of the open branch, paused. That can be in the middle of an instant. */
  | { readonly kind: "seek_count"; readonly events: number }
  /** To the previous or next mark of the timeline that is at least this important. */
  | { readonly kind: "seek_mark"; readonly direction: -1 | 1; readonly importance: 1 | 2 | 3 }
  /** Opens another branch where it was left, or at `us`. */
  | { readonly kind: "branch"; readonly id: string; readonly us?: number }
  /** Opens a new branch at the moment shown, without an intervention. */
  | { readonly kind: "fork"; readonly name?: string }
  | { readonly kind: "rename_branch"; readonly id: string; readonly name: string }
  /** Takes back the last intervention before now: a branch without it, at the moment before it. */
  | { readonly kind: "undo" }
  | { readonly kind: "redo" }
  | { readonly kind: "run_until"; readonly us: number }
  /** While on, a playing run pauses at each `nextHoldUs` of its scenario. Opening a run switches it off. */
  | { readonly kind: "holds"; readonly isOn: boolean }
  /** While on, a playing run is hashed at each whole second. Opening a run switches it off. */
  | { readonly kind: "hash_seconds"; readonly isOn: boolean }
  /** It also ends slow motion. */
  | { readonly kind: "speed"; readonly speed: number }
  /** Plays no faster than this, without changing the chosen speed; null ends it. With `from` it begins at the next such event. */
  | { readonly kind: "slow_motion"; readonly speed: number | null; readonly from?: EventPattern };

export interface FeatureChange extends Pick<RunSettings, "parameters"> {
  readonly scenario: string;
  /** The ids of all features to add to the scenario, in place of those in `parameters`. */
  readonly features: readonly string[];
}

export interface CarriedParameters {
  readonly parameters: Parameters;
  /** For each value that the new features do not allow, why it is back at its default. */
  readonly resets: readonly string[];
}

/** A page mounts its view with parameters (filters, sort, selection …). */
export interface MountRequest {
  readonly view: ViewName;
  readonly params: Readonly<Record<string, unknown>>;
}

export interface WorkerApi {
  hello(protocolVersion: number): Promise<Reply<Hello>>;
  /** Opens a run and, unless it is refused, mounts these views of it. */
  open(request: OpenRequest, views?: readonly MountRequest[]): Promise<Reply<Opened>>;
  transport(command: Transport): Promise<Reply>;
  /** With `forUs`, a lasting action ends automatically after that time. */
  act(action: Action, forUs?: number): Promise<Reply<InputRecord>>;
  /** Replaces the scheduled future inputs. All must be later than now. */
  plan(coming: readonly InputRecord[]): Promise<Reply>;
  mount(request: MountRequest): Promise<Reply>;
  unmount(view: ViewName): Promise<Reply>;
  /** The journal of the run so far: enough to replay it elsewhere to the same hash. */
  journal(): Promise<Reply<Journal>>;
  /** The run so far as a file for another program; `format` is an id of the catalogue of exports. */
  exportRun(format: string, includesPrivate?: boolean): Promise<Reply<ExportFile>>;
  /** The parameters that still apply with other features. It opens no run. */
  changeFeatures(change: FeatureChange): Promise<Reply<CarriedParameters>>;
  /** The names that can end a console entry. It fetches Elixir first. */
  completeEntry(node: string, text: string): Promise<Reply<Completions>>;
  /** Moves a paused run on a little, for the answer of a console. True if the run must play for it. */
  stepToAnswer(node: string): Promise<Reply<boolean>>;
  /** Gives a paused session the inputs of an earlier run, as many as one slice allows. */
  repeatInputs(inputs: readonly InputInContext[], delayUs: number): Promise<Reply<readonly RepeatedInput[]>>;
  /** The port on which frames are posted and acknowledged (`{ack: frameId}`). */
  connect(port: MessagePort): Promise<Reply>;
  ping(): Promise<Reply<number>>;
}

/** One frame: for each view that changed, the patch against what the page holds. Buffers travel as transferables. */
export interface FrameMessage {
  readonly kind: "frame";
  readonly frameId: number;
  readonly patches: readonly { readonly view: ViewName; readonly patch: Patch }[];
}

/** The run stopped by a programmer error (assert) inside the worker; the worker itself still answers. */
export interface HaltMessage {
  readonly kind: "halt";
  readonly message: string;
  readonly seed: number;
  readonly atUs: number;
  readonly lastEvents: readonly string[];
}

export type PortMessage = FrameMessage | HaltMessage;
