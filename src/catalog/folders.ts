/** Which folders of `scenarios/` a run is made of. Workers use this instead of the manifests, which they do not load. */

import { CODE_PARAMETER } from "#beam/world/attachments.ts";
import { PAGE_FOLDERS, PLATFORM_FEATURE_FOLDERS, SCENARIO_FOLDERS } from "./generated/folders.ts";

export interface RunOutline {
  readonly scenario: string;
  /** Its platform features; undefined unless it is built on the platform. */
  readonly features?:
    | readonly {
        readonly id: string;
        readonly ownTeam?: unknown;
        readonly isOwn?: unknown;
        readonly isSystem?: unknown;
        readonly hasVariables?: unknown;
        readonly hasServices?: unknown;
        readonly isBesideService?: unknown;
      }[]
    | undefined;
  /** It runs a solution of a lab. */
  readonly isLab?: boolean;
  readonly parameters?: Readonly<Record<string, unknown>> | undefined;
}

/** Whether a user's own agents replace the learning ones. */
export function hasOwnTeam(run: Pick<RunOutline, "features"> | undefined): boolean {
  return run?.features?.some(({ ownTeam }) => ownTeam) === true;
}

/** The built-in scenarios that run a user's code. */
export const HOSTS_OF_CODE: readonly string[] = [
  "platform",
  "objective",
  "python-policy",
  "python-objective",
];

/** The id under which the catalog may list the run's scenario. A user's own has none, even if a built-in one has its id. */
export function findCatalogId({ scenario, parameters }: RunOutline): string | undefined {
  return !parameters?.[CODE_PARAMETER] || HOSTS_OF_CODE.includes(scenario) ? scenario : undefined;
}

/** The folder that has this scenario. */
export function folderOf(scenario: string | undefined): string | undefined {
  return SCENARIO_FOLDERS.get(scenario ?? "");
}

/** The platform first and the scenario's own folder last. A user's scenario or feature has none. */
export function foldersOf(run: RunOutline): readonly string[] {
  const builtIn = run.features?.filter(({ isOwn }) => !isOwn);
  const ofPlatform = builtIn && ["platform", ...builtIn.map(({ id }) => PLATFORM_FEATURE_FOLDERS.get(id))];
  return [...new Set([...(ofPlatform ?? []), folderOf(findCatalogId(run))])].filter((id) => id !== undefined);
}

/** The folders whose extensions apply to a run, innermost first. Those of the pages apply to every run of the platform. */
export function listExtenders(run: RunOutline): readonly string[] {
  const folders = foldersOf(run);
  return folders.includes("platform") ? [...PAGE_FOLDERS, ...folders] : folders;
}
