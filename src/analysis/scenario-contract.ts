/**
 * The members of `Scenario` that concern the layers above `beam`, which may not know them. `beam/world/scenario.ts` has
 * the other members. No other file adds any.
 *
 * A scenario supplies these functions itself, so that a run which does not need their code does not load it.
 */

import type { Result } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import type { EventTotalsByNode } from "#beam/world/telemetry-totals.ts";
import type { World } from "#beam/world/world.ts";
import type { ElectionView } from "#foundation/election/index.ts";
import type { PlatformFeature } from "#mabeam/platform/index.ts";
import type { ReadTrainedModel } from "#ml/learning/index.ts";
import type { TableBaselines } from "#ml/scoring/index.ts";
import type { OwnSystem, PlainApplication } from "./application/own-system.ts";
import type { Scrape } from "./exports/scrape.ts";
import type { TrialRecord } from "./exports/trials.ts";
import type { TEAM_READER } from "./incident/team-series.ts";
import type { Invite } from "./run/invitations.ts";
import type { Run } from "./run/run.ts";
import type { Losses } from "./run/samples.ts";

declare module "#beam/world/scenario.ts" {
  interface Scenario {
    // Platform features

    /** The platform features that it runs, in their order. */
    readonly features?: readonly PlatformFeature[];
    /** Those of them that it has without the parameter `with`. */
    readonly presetFeatures?: readonly PlatformFeature[];
    /** Ids of built-in features that its host has to load and add, whatever the parameter `with` says. */
    readonly requiredFeatures?: readonly string[];
    /** The same scenario with these features besides its own, or why they cannot run together. */
    readonly withFeatures?: (added: readonly PlatformFeature[]) => Result<Scenario>;

    // A user's system and team

    /** Present if the platform runs a user's service or application. */
    readonly ownSystem?: OwnSystem;
    /** Present if the nodes run an Elixir application without the platform. */
    readonly readApplication?: (run: Run) => PlainApplication;
    /** Present with a user's own team. It reads the team's part in incidents. */
    readonly teamReader?: typeof TEAM_READER;
    /** Whether a user's own team runs beside a service, which has `requests` or a setting that is a variable. */
    readonly hasTeamBesideService?: boolean;
    /** Present if a user's own team tunes a service that the built-in agents could tune too. It is the scenario in which they do. */
    readonly withBuiltInTuner?: () => Scenario;

    // Machine learning

    /** The model that `export --format onnx` writes, or why there is none now. Must not touch the nodes. */
    readonly trainedModel?: ReadTrainedModel;
    /** What the scores of a run on a user's table are, and what they have to beat. Must not touch the nodes. */
    readonly baselines?: (nodes: readonly Node[]) => TableBaselines | undefined;
    /** The trials of its study, where it has one. Must not touch the nodes. */
    readonly trials?: (nodes: readonly Node[]) => readonly TrialRecord[];
    /** Whether a variable of this name affects training, so that a new value can lower the model's score. */
    readonly affectsTraining?: (nodes: readonly Node[], variable: string) => boolean;

    // Samples of each whole second

    /** Its metrics, for Prometheus rules; kept in `Sample.scrape`. Must not touch the world. */
    readonly scrape?: (world: World) => Scrape;
    /** Its `:telemetry` events so far; kept in `Sample.eventTotals`, which no export holds. */
    readonly eventTotals?: (world: World) => EventTotalsByNode;
    /** What its service has lost so far; kept in `Sample.losses`, which no export holds. */
    readonly losses?: (world: World) => Losses | undefined;

    // The page

    /** The first action that the page suggests. */
    readonly invitation?: Invite;
    /** Where an election service, not the log, chooses the leader shown on the page: its state on a node. */
    readonly election?: (node: Node) => ElectionView | undefined;
  }
}
