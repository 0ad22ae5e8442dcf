/**
 * A live view is the worker's half of a page. It renders assigns from the run, and only their difference is sent to the UI.
 *
 * Contract
 * - `render` reads the run and changes nothing in it.
 * - It shows the run as it is now, and never an earlier reading to save time: the host spaces out whole frames instead.
 * - The same moment gives equal assigns, with the same typed arrays. Otherwise a paused page would get frames for ever.
 * - A view may keep caches between renders. It is recreated for each run, and whenever the run jumps to another time.
 * - It may be given a run of any scenario: a link can name any page, and a view stays mounted while the next run opens.
 *   `Sample.custom` and the agents' role state then belong to another feature.
 * - `params` come from the page: unknown or wrong ones are ignored, never fatal.
 */

import type { Run } from "#analysis/run/run.ts";
import type { Timeline } from "#analysis/timeline/timeline.ts";
import type { AssignsByView, ViewName } from "./assigns/views.ts";
import type { Background } from "./background.ts";
import type { InputFacts } from "./input-facts.ts";
import type { DeclareTelemetry } from "./telemetry-rows.ts";

/** Playback state: what the page shows that is not part of the world. */
export interface Driving extends InputFacts {
  readonly playing: boolean;
  readonly speed: number;
  readonly slowMotion?: number;
  /** See `RunAssigns`. */
  readonly isLagging?: true;
  /** See `RunAssigns`. */
  readonly reachedSpeed?: number;
  /** Present while the transport command `holds` is on. */
  readonly holds?: true;
  readonly untilUs: number | null;
  readonly seekPercent: number | null;
  /** See `RunAssigns`. */
  readonly openingAtUs?: number;
  /** See `RunAssigns`. */
  readonly seekId?: number;
  readonly eventsPerSecond: number;
  /** See `TimelineAssigns`. */
  readonly runId?: string;
}

export type ViewParams = Readonly<Record<string, unknown>>;

export interface LiveView<V extends ViewName> {
  readonly name: V;
  /** Set it if the page draws each message on a canvas, so that ten frames a second would stutter. */
  readonly isSmooth?: boolean | undefined;
  /** Its jobs' results arrive in a later frame. Until then it may show an earlier result, with the time of that. */
  readonly background?: Background | undefined;
  /** `timeline` is that of the run; most views need only the moment shown. */
  render(run: Run, driving: Driving, params: ViewParams, timeline?: Timeline): AssignsByView[V];
}

/** Renders assigns that are added to those of a view. Like a view, it may keep caches between renders. */
export type ViewExtension<V extends ViewName> = (
  run: Run,
  params: ViewParams,
  context: {
    readonly driving: Driving;
    readonly timeline: Timeline | undefined;
    /** What the view itself has rendered. */
    readonly assigns: AssignsByView[V];
    /** Those of the run's features, once Telemetry or the inspector has been opened. */
    readonly telemetry: readonly DeclareTelemetry[];
  },
) => Partial<AssignsByView[V]>;

export type ViewLoaders = { readonly [V in ViewName]?: () => Promise<() => LiveView<V>> };

/** What a scenario folder's or a page's `view/index.ts` exports. It is part of the first load, so it holds only loaders. */
export interface FolderViews {
  readonly views?: ViewLoaders;
  /** Applied in the folder's own scenarios and wherever its platform feature is on, in the order of `listExtenders`. A page's apply on the platform. */
  readonly extensions?: { readonly [V in ViewName]?: () => Promise<() => ViewExtension<V>> };
  /** Its rows on the platform's Telemetry page. */
  readonly telemetry?: () => Promise<DeclareTelemetry>;
}

export function textParam(params: ViewParams, name: string): string {
  const value = params[name];
  return typeof value === "string" ? value : "";
}

export function numberParam(params: ViewParams, name: string, fallback: number): number {
  const value = params[name];
  return typeof value === "number" && Number.isFinite(value) ? value : fallback;
}
