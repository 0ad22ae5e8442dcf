/** The contract between a scenario folder and the catalog: what is known of the folder before its code is loaded. */

import { ensure } from "#beam/base/index.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import type { ScenarioSummary } from "#beam/world/scenario-summary.ts";
import type { FeatureSummary } from "#mabeam/platform/index.ts";

/** The gallery's sections, in order: the ten chapters of the course, then the user's own work. */
export const GALLERY_SECTIONS = {
  processes: "Processes and messages",
  supervision: "Supervision",
  overload: "Overload",
  time: "Time and failure detection",
  replication: "Replication",
  raft: "Raft",
  agents: "Agents that agree",
  tuning: "Tuning a live system",
  training: "Training and serving",
  "finding-bugs": "Finding bugs",
  own: "Bring your own",
} as const;

export type GallerySectionId = keyof typeof GALLERY_SECTIONS;

/** A scenario is an entry of the gallery, under a chapter, or a variant inside the entry of the scenario that it names. */
type GalleryPlace =
  | { readonly chapter: GallerySectionId; readonly variantOf?: undefined; readonly listedOnlyIn?: undefined }
  | {
      readonly variantOf: string;
      /** Where a near-duplicate is listed, in place of the gallery's chapters. Searches find it either way. */
      readonly listedOnlyIn?: "variants-menu" | "search";
      readonly chapter?: undefined;
    };

/** A scenario as menus list it. */
export type ScenarioEntry = ListedScenario & GalleryPlace;

export interface ListedScenario extends ScenarioSummary {
  /** Menus are sorted by it, across all scenario folders. The lowest is the default scenario. */
  readonly position: number;
  /** What it has for pages to show, besides what its manifest provides. A preset provides "platform". */
  readonly provides?: readonly string[];
  /** Parameters that it gets from the gallery and from `--preset`. */
  readonly preset?: Parameters;
  /** The names of the few parameters with which its form begins. Without it, the form shows all that have no group. */
  readonly mainParameters?: readonly string[];
}

/** One of the ten standard pages, a tab of one, or the page that a scenario folder adds. */
export interface PageEntry {
  /** Also the name of its view, and the value of `lens` in a link. */
  readonly id: string;
  readonly title: string;
  /** It is listed in every run that provides all of these. Without it, a scenario folder's page needs the id of its manifest. */
  readonly needs?: readonly string[];
  /** One line, shown in the help and as a tooltip. */
  readonly hint: string;
  /** Search terms and synonyms, the most defining first. */
  readonly keywords?: readonly string[];
  /** The key that opens it. */
  readonly key?: string;
  /** SVG path of a 20 × 20 outline, for the page that a scenario folder adds. */
  readonly icon?: string;
  /** The title of the page that has it as a tab, such as "Telemetry". Without it, it is a page of its own. */
  readonly page?: string;
  /** The tabs of a page are sorted by it. */
  readonly position?: number;
  /** The parameters of its view that the address bar and shared links keep. */
  readonly linkedParams?: readonly string[];
  /** It is listed only while it is open. With a `page`, it opens over the first tab of that, or in its place. */
  readonly isDialog?: boolean;
  /** A dialog that stays listed once it has results for the open scenario. */
  readonly keepsResults?: boolean;
  /** The scenarios whose sidebar lists it only while it is open. Links and Search still lead to it. */
  readonly unlistedIn?: readonly string[];
  /** It has no tab in a run that lists this other page. */
  readonly replacedBy?: string;
}

/** Plain data only: the catalog loads every manifest, and the first load holds their outlines. */
export interface FolderManifest {
  /** The name of the folder. */
  readonly id: string;
  readonly title: string;
  readonly scenarios: readonly ScenarioEntry[];
  /** Ids of scenarios that can be run by name, for benchmarks and campaigns, but are in no menu. */
  readonly unlistedScenarios?: readonly string[];
  readonly pages?: readonly PageEntry[];
  /** The npm packages that its files may import besides those of their layer. The architecture test reads it. */
  readonly npm?: readonly string[];
  /**
   * What its scenarios and its platform feature have for pages to show, such as "raft". They also provide the manifest's
   * id, and whatever provides that id inherits this list.
   */
  readonly provides?: readonly string[];
  /** What `--with` offers of it; `feature.ts` exports the code as `FEATURE`. */
  readonly platformFeature?: FeatureSummary;
}

/** The manifest's entry for a scenario, to spread into its definition. */
export function summaryIn<M extends FolderManifest>(
  manifest: M,
  id: M["scenarios"][number]["id"],
): ScenarioSummary {
  return ensure(
    manifest.scenarios.find((entry) => entry.id === id),
    `the manifest of ${manifest.id} does not list the scenario ${id}`,
  );
}

/** Whether it was made from a manifest's entry. Of users' scenarios, only those of `defineObjective` and `definePlatform` are. */
export function isBuiltOnListed(scenario: ScenarioSummary): boolean {
  return "position" in scenario;
}
