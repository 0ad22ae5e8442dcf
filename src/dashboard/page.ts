/**
 * The contract of a dashboard page. A page renders its assigns and reports user actions. It has no
 * domain logic and keeps no copy of the run.
 *
 * Invariants
 * - Changing page never changes time, speed or selection.
 * - Every drawn entity can be selected by pointer and by keyboard; every action has a keyboard path.
 * - `params` are part of the view's mount request (sort, filter, window): changing them re-renders in the worker.
 */

import type { ComponentType } from "react";
import type { AssignsByView, RunAssigns, ViewName } from "#worker/assigns/views.ts";
import type { Action } from "#worker/protocol.ts";
import type { TopicOf } from "./parts/picture/contract.ts";

export interface PageProps<V extends ViewName> {
  readonly assigns: AssignsByView[V];
  /** Id of the selected entity ("n3", "<n3.17>", "n1-n2", "learning_rate", "n1#2041") or null. */
  readonly selection: string | null;
  readonly select: (target: string | null) => void;
  readonly act: (action: Action) => void;
  readonly params: Readonly<Record<string, unknown>>;
  readonly setParams: (params: Readonly<Record<string, unknown>>) => void;
  /** Virtual time to draw now, extrapolated between frames while playing; call it inside an animation frame. */
  readonly drawTimeUs: () => number;
  readonly playing: boolean;
  readonly theme: "light" | "dark";
}

/** What a scenario folder's extension of a page gets: the page's props, and the page itself to wrap or replace. */
export interface ExtensionProps<V extends ViewName> extends PageProps<V> {
  readonly Base: ComponentType<PageProps<V>>;
}

/** A page or an extension with a picture exports it as `topicOf`, so that figures and embeds can show it too. */
interface WithTopic<V extends ViewName> {
  readonly topicOf?: TopicOf<V>;
}

export type TopicRun = Pick<RunAssigns, "seed" | "parameters">;

/** In place of `topicOf`, for a picture that needs more than its view gives. Without a run, it only loads the styles. */
interface WithLoadedTopic<V extends ViewName> {
  readonly loadTopicOf?: (run: Partial<TopicRun>) => Promise<TopicOf<V>>;
}

export type PageLoaders = {
  readonly [V in ViewName]?: () => Promise<
    WithTopic<V> & WithLoadedTopic<V> & { readonly PageComponent: ComponentType<PageProps<V>> }
  >;
};

/** What a scenario folder's or a page's `ui/index.ts` exports. It is part of the first load, so it holds only loaders. */
export interface FolderPages {
  /** The pages that its manifest declares. */
  readonly pages?: PageLoaders;
  /** What the top bar's “3-minute demo” shows. One folder provides it. */
  readonly demo?: () => Promise<{ readonly Demo: ComponentType }>;
  /** Its extensions apply also to runs that do not use this folder. */
  readonly extendsEveryRun?: boolean;
  /** Wrappers for other folders' pages. They apply in this folder's scenarios and wherever its platform feature is on. */
  readonly extensions?: {
    readonly [V in ViewName]?: () => Promise<
      WithTopic<V> & { readonly Extension: ComponentType<ExtensionProps<V>> }
    >;
  };
}
