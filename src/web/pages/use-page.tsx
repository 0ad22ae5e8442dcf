/**
 * The code of a page, fetched when it is first wanted, with what the open run's features add to it.
 *
 * Why not `lazy` and `Suspense`: once they have shown a fallback, they hold back the result for up to 300 ms, which
 * is most of the time that opening a page takes.
 */
import { type ComponentType, useLayoutEffect, useState } from "react";
import { foldersOf, type RunOutline } from "../../catalog/folders.ts";
import { FEATURE_PAGES } from "../../catalog/generated/pages.ts";
import type { ExtensionProps, PageLoaders, PageProps } from "../page.ts";
import { useRun } from "../state/hooks.ts";
import type { PageId } from "./index.ts";

export type AnyPage = ComponentType<PageProps<PageId>>;

const GENERIC_PAGES: PageLoaders = {
  stage: () => import("./topology/stage-page.tsx"),
  supervision: () => import("./supervision/supervision-page.tsx"),
  processes: () => import("./processes/processes-page.tsx"),
  variables: () => import("./variables/variables-page.tsx"),
  telemetry: () => import("./telemetry/telemetry-page.tsx"),
  events: () => import("./events/events-page.tsx"),
  density: () => import("./density/density-page.tsx"),
  spacetime: () => import("./spacetime/spacetime-page.tsx"),
  lab: () => import("../../teaching/labs/ui/history/lab-page.tsx"),
};

const LOADERS: PageLoaders = Object.assign(
  {},
  GENERIC_PAGES,
  ...Object.values(FEATURE_PAGES).map(({ pages }) => pages),
);

const fetched = new Map<string, AnyPage>();

/** The features that extend this page in this run, innermost first. It is one string, so that hooks can compare it. */
function extendersOf(id: PageId, run: RunOutline): string {
  const always = Object.keys(FEATURE_PAGES).filter((folder) => FEATURE_PAGES[folder]?.extendsEveryRun);
  return [...new Set([...foldersOf(run), ...always])]
    .filter((folder) => FEATURE_PAGES[folder]?.extensions?.[id] !== undefined)
    .join();
}

async function fetchPage(id: PageId, extenders: string): Promise<void> {
  const [page, ...extensions] = await Promise.all([
    LOADERS[id]?.(),
    ...extenders.split(",").map((folder) => FEATURE_PAGES[folder]?.extensions?.[id]?.()),
  ]);
  const key = `${id} ${extenders}`;
  if (fetched.has(key)) return;
  const extended = extensions.reduce((Base: AnyPage, extension): AnyPage => {
    const Extension = extension?.Extension as ComponentType<ExtensionProps<PageId>> | undefined;
    return Extension === undefined ? Base : (props) => <Extension {...props} Base={Base} />;
  }, page?.PageComponent as AnyPage);
  fetched.set(key, extended);
}

/** Fetches a page before it is opened; a failure is left to the opening itself, which can report it. */
export function prefetchPage(id: PageId): void {
  fetchPage(id, "").catch(() => undefined);
}

/** Undefined while it is loading. Throws when it cannot be loaded; the error boundary around it offers a retry. */
export function usePage(id: PageId): AnyPage | undefined {
  const extenders = useRun((run) => extendersOf(id, run)) ?? "";
  const key = `${id} ${extenders}`;
  const [state, setState] = useState<{ readonly key: string; readonly error?: unknown } | null>(null);
  useLayoutEffect(() => {
    if (fetched.has(key)) return undefined;
    let isWanted = true;
    fetchPage(id, extenders).then(
      () => isWanted && setState({ key }),
      (error: unknown) => isWanted && setState({ key, error }),
    );
    return () => {
      isWanted = false;
    };
  }, [id, extenders, key]);
  if (state?.key === key && "error" in state) throw state.error;
  return fetched.get(key);
}
