/**
 * The live views by name: those of the host and those of the features. Each is fetched when it is first mounted. A
 * feature may also add assigns to another's view, for runs of its own scenarios.
 */

import { FEATURE_VIEWS } from "../../catalog/generated/views.ts";
import { extendersOf } from "../../catalog/summaries.ts";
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
  events: async () => (await import("./events-view.ts")).createEventsView,
  spacetime: async () => (await import("./spacetime-view.ts")).createSpacetimeView,
  inspector: async () => (await import("./inspector-view.ts")).createInspectorView,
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

/** By scenario id, then by view. */
const extensions = new Map<string, ReadonlyMap<string, () => ViewExtension<ViewName>>>();

/** A new view; undefined while its code has not been fetched. */
export function createView(name: ViewName): LiveView<ViewName> | undefined {
  const view = loaded.get(name)?.();
  if (view === undefined) return undefined;
  let extend: ViewExtension<ViewName> | undefined;
  return {
    name,
    render(run, driving, params, timeline) {
      const assigns = view.render(run, driving, params, timeline);
      extend ??= extensions.get(run.world.scenario.id)?.get(name)?.();
      return extend === undefined
        ? assigns
        : Object.assign({}, assigns, extend(run, params, { driving, timeline }));
    },
  };
}

/** Fetches the code of a view; undefined when it is there already. */
export function loadView(name: ViewName): Promise<void> | undefined {
  if (loaded.has(name)) return undefined;
  return LOADERS[name]?.().then((create) => void loaded.set(name, create));
}

/** Fetches what the scenario's feature adds to views. Called before a run of it is opened. */
export async function loadViewExtensions(scenario: string): Promise<void> {
  const loaders = extendersOf(scenario)
    .toReversed()
    .flatMap((feature) => Object.entries(FEATURE_VIEWS[feature]?.extensions ?? {}));
  const entries = await Promise.all(loaders.map(async ([name, load]) => [name, await load()] as const));
  extensions.set(scenario, new Map(entries));
}
