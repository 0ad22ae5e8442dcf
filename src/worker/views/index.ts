/**
 * The live views by name: those of the host, the pages and the scenario folders. Each is fetched when it is first mounted.
 * A folder may also add assigns to another's view, in the runs that it is part of.
 */

import { listExtenders, type RunOutline } from "#catalog/folders.ts";
import { FOLDER_VIEWS } from "#catalog/generated/views.ts";
import type { ViewName } from "../assigns/views.ts";
import type { LiveView, ViewExtension, ViewLoaders } from "../live-view.ts";
import { loadCode } from "../load-code.ts";
import type { DeclareTelemetry } from "../telemetry-rows.ts";
import { createRunView } from "./run-view.ts";
import { createTimelineView } from "./timeline-view.ts";

type Create = () => LiveView<ViewName>;

const HOST_VIEWS: ViewLoaders = {
  output: async () => (await import("./output-view.ts")).createOutputView,
  facts: async () => (await import("./facts-view.ts")).createFactsView,
  advice: async () => (await import("./advice-view.ts")).createAdviceView,
  sweep: async () => (await import("./sweep-view.ts")).createSweepView,
  lab: async () => (await import("./lab-view.ts")).createLabView,
  inspector: async () => (await import("./inspector-view.ts")).createInspectorView,
  console: async () => (await import("../console/console-view.ts")).createConsoleView,
  exchanges: async () => (await import("../console/exchanges-view.ts")).createExchangesView,
};

const LOADERS: ViewLoaders = Object.assign(
  {},
  HOST_VIEWS,
  ...Object.values(FOLDER_VIEWS).map(({ views }) => views),
);

const loaded = new Map<ViewName, Create>([
  ["run", createRunView],
  ["timeline", createTimelineView],
]);

/** The views that are loaded or being fetched. */
const wantedViews = new Set<ViewName>(loaded.keys());

/** By folder of any run so far, then by view. An extension is fetched once both its folder and its view are wanted. */
const extensions = new Map<string, Map<string, () => ViewExtension<ViewName>>>();

/** Each folder's declaration of its telemetry, which is fetched with the extensions of the views that use it. */
const declarations = new Map<string, DeclareTelemetry>();

const TELEMETRY_VIEWS: readonly ViewName[] = ["telemetry", "inspector"];

/** A new view; undefined while its code has not been fetched. */
export function createView(name: ViewName): LiveView<ViewName> | undefined {
  const view = loaded.get(name)?.();
  if (view === undefined) return undefined;
  let extenders: readonly ViewExtension<ViewName>[] | undefined;
  return {
    name,
    isSmooth: view.isSmooth,
    background: view.background,
    render(run, driving, params, timeline) {
      const assigns = view.render(run, driving, params, timeline);
      if (driving.openingAtUs !== undefined) return assigns;
      const { scenario, parameters } = run.world;
      const outline = { scenario: scenario.id, features: scenario.features, parameters };
      extenders ??= listExtenders(outline).flatMap((folder) => extensions.get(folder)?.get(name)?.() ?? []);
      if (extenders.length === 0) return assigns;
      const telemetry = listExtenders(outline).flatMap((folder) => declarations.get(folder) ?? []);
      const added = extenders.map((extend) => extend(run, params, { driving, timeline, telemetry, assigns }));
      return Object.assign({}, assigns, ...added);
    },
  };
}

/** Fetches the code of a view, with what folders add to it; undefined when it is there already. */
export function loadView(name: ViewName): Promise<void> | undefined {
  const load = LOADERS[name];
  if (loaded.has(name) || load === undefined) return undefined;
  wantedViews.add(name);
  const loading = Promise.all([loadCode<Create>(load), loadExtensions([...extensions.keys()], [name])]);
  return loading.then(
    ([create]) => void loaded.set(name, create),
    (error: unknown) => {
      // Otherwise every later run would fail to open on this view's extensions.
      wantedViews.delete(name);
      throw error;
    },
  );
}

/** Fetches what the folders of a run add to the views in use. Called before it is opened. */
export async function loadViewExtensions(run: RunOutline): Promise<void> {
  const folders = listExtenders(run);
  for (const folder of folders) if (!extensions.has(folder)) extensions.set(folder, new Map());
  await loadExtensions(folders, [...wantedViews]);
}

async function loadExtensions(folders: readonly string[], views: readonly ViewName[]): Promise<void> {
  const loading = folders.flatMap((folder) =>
    views.map(async (name) => {
      const declare = TELEMETRY_VIEWS.includes(name) && FOLDER_VIEWS[folder]?.telemetry;
      if (declare) declarations.set(folder, await loadCode(declare));
      const load = FOLDER_VIEWS[folder]?.extensions?.[name];
      if (load !== undefined)
        extensions
          .get(folder)
          ?.set(name, await loadCode(load as () => Promise<() => ViewExtension<ViewName>>));
    }),
  );
  await Promise.all(loading);
}
