/** The code of a page, fetched when it is first wanted, with what the open run's scenario folders add to it. */

import type { ComponentType } from "react";
import { listExtenders, type RunOutline } from "#catalog/folders.ts";
import { FOLDER_PAGES } from "#catalog/generated/pages.ts";
import { TOOL_PAGES } from "#catalog/tool-pages.ts";
import type { ExtensionProps, PageLoaders, PageProps, TopicRun } from "../page.ts";
import { useRun } from "../state/hooks.ts";
import type { PageId } from "../state/navigation/index.ts";
import { type Code, type Loader, preload, useCode } from "./loading/use-code.ts";
import type { TopicOf } from "./picture/contract.ts";

export type AnyPage = ComponentType<PageProps<PageId>>;

const LOADERS: PageLoaders = Object.assign(
  {},
  TOOL_PAGES,
  ...Object.values(FOLDER_PAGES).map(({ pages }) => pages),
);

const loaders = new Map<string, Loader<AnyPage>>();

/** The scenario folders that extend this page in this run, innermost first. It is one string, so that hooks can compare it. */
function extendersOf(id: PageId, run: RunOutline): string {
  const always = Object.keys(FOLDER_PAGES).filter((folder) => FOLDER_PAGES[folder]?.extendsEveryRun);
  return [...new Set([...listExtenders(run), ...always])]
    .filter((folder) => FOLDER_PAGES[folder]?.extensions?.[id] !== undefined)
    .join();
}

function fetchModules(id: PageId, extenders: string) {
  return Promise.all([
    LOADERS[id]?.(),
    ...extenders.split(",").map((folder) => FOLDER_PAGES[folder]?.extensions?.[id]?.()),
  ]);
}

/** The picture of a page in this run: that of its outermost extension with one. Call it through `loadCode`. */
export async function loadTopic(
  id: PageId,
  run: RunOutline & Partial<TopicRun>,
): Promise<TopicOf<PageId> | undefined> {
  const modules = await fetchModules(id, extendersOf(id, run));
  const [page] = modules;
  const topicOf = modules.findLast((module) => module?.topicOf)?.topicOf ?? (await page?.loadTopicOf?.(run));
  return topicOf as TopicOf<PageId> | undefined;
}

async function fetchPage(id: PageId, extenders: string): Promise<AnyPage> {
  const [page, ...extensions] = await fetchModules(id, extenders);
  return extensions.reduce((Base: AnyPage, extension): AnyPage => {
    const Extension = extension?.Extension as ComponentType<ExtensionProps<PageId>> | undefined;
    return Extension === undefined ? Base : (props) => <Extension {...props} Base={Base} />;
  }, page?.PageComponent as AnyPage);
}

function loaderOf(id: PageId, extenders: string): Loader<AnyPage> {
  const key = `${id} ${extenders}`;
  const load = loaders.get(key) ?? (() => fetchPage(id, extenders));
  loaders.set(key, load);
  return load;
}

/** Fetches a page before it is opened; a failure is left to the opening itself, which can report it. */
export function prefetchPage(id: PageId): void {
  void preload(loaderOf(id, ""));
}

export function usePage(id: PageId): Code<AnyPage> {
  return useCode(loaderOf(id, useRun((run) => extendersOf(id, run)) ?? ""));
}
