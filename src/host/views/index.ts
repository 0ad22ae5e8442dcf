/**
 * The live views by name: those of the host and those of the features. Each is fetched when it is first mounted. A
 * feature may also add assigns to another's view, in the runs that it is part of.
 */

import { foldersOf, type RunOutline } from "../../catalog/folders.ts";
import { FEATURE_VIEWS } from "../../catalog/generated/views.ts";
import type { ViewName } from "../assigns/views.ts";
import type { LiveView, ViewExtension, ViewLoaders } from "../live-view.ts";
import { createRunView } from "./run-view.ts";
import { createTimelineView } from "./timeline-view.ts";

type Create = () => LiveView<ViewName>;

const HOST_VIEWS: ViewLoaders = {
  stage: async () => (await import("./stage-view.ts")).createStageView,
  supervision: async () => (await import("./supervision-view.ts")).createSupervisionView,
  processes: async () => (await import("./processes-view.ts")).createProcessesView,
  density: async () => (await import("./density-view.ts")).createDensityView,
  variables: async () => (await import("./variables-view.ts")).createVariablesView,
  telemetry: async () => (await import("./telemetry-view.ts")).createTelemetryView,
  output: async () => (await import("./output-view.ts")).createOutputView,
  events: async () => (await import("./events-view.ts")).createEventsView,
  spacetime: async () => (await import("./spacetime-view.ts")).createSpacetimeView,
  lab: async () => (await import("./lab-view.ts")).createLabView,
  inspector: async () => (await import("./inspector-view.ts")).createInspectorView,
  console: async () => (await import("../console/console-view.ts")).createConsoleView,
};

const LOADERS: ViewLoaders = Object.assign(
  {},
  HOST_VIEWS,
  ...Object.values(FEATURE_VIEWS).map(({ views }) => views),
);

const loaded = new Map<ViewName, Create>([
  ["run", createRunView],
  ["timeline", createTimelineView],
]);

/** By feature, then by view. */
const extensions = new Map<string, ReadonlyMap<string, () => ViewExtension<ViewName>>>();

/** A new view; undefined while its code has not been fetched. */
export function createView(name: ViewName): LiveView<ViewName> | undefined {
  const view = loaded.get(name)?.();
  if (view === undefined) return undefined;
  let extenders: readonly ViewExtension<ViewName>[] | undefined;
  return {
    name,
    render(run, driving, params, timeline) {
      const assigns = view.render(run, driving, params, timeline);
      const { id, features } = run.world.scenario;
      extenders ??= foldersOf({ scenario: id, features }).flatMap(
        (folder) => extensions.get(folder)?.get(name)?.() ?? [],
      );
      if (extenders.length === 0) return assigns;
      const added = extenders.map((extend) => extend(run, params, { driving, timeline }));
      return Object.assign({}, assigns, ...added);
    },
  };
}

/** Fetches the code of a view; undefined when it is there already. */
export function loadView(name: ViewName): Promise<void> | undefined {
  if (loaded.has(name)) return undefined;
  return LOADERS[name]?.().then((create) => void loaded.set(name, create));
}

/** Fetches what the features of a run add to views. Called before it is opened. */
export async function loadViewExtensions(run: RunOutline): Promise<void> {
  const loading = foldersOf(run).map(async (folder) => {
    const loaders = Object.entries(FEATURE_VIEWS[folder]?.extensions ?? {});
    const entries = await Promise.all(loaders.map(async ([name, load]) => [name, await load()] as const));
    extensions.set(folder, new Map(entries));
  });
  await Promise.all(loading);
}
