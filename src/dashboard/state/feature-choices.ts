/** The features that the page offers to switch on or off in a run. */

import { hasOwnTeam } from "#catalog/folders.ts";
import { FEATURE_SUMMARIES } from "#catalog/summaries.ts";
import { type FeatureSummary, whyInConflict } from "#mabeam/platform/index.ts";
import type { ActiveFeature, RunAssigns } from "#worker/assigns/views.ts";

export interface FeatureChoice extends ActiveFeature {
  readonly isOn: boolean;
  /** Why it cannot be switched on beside the others. */
  readonly conflict: string | undefined;
}

/** The run's features, or undefined if it takes none. The built-in ones build on the learning agents, which a user's own team replaces. */
export function listOptionalFeatures(run: RunAssigns | undefined): readonly ActiveFeature[] | undefined {
  return hasOwnTeam(run) ? undefined : run?.features;
}

/** The ids of the features that a run has besides its scenario's own. */
export function addedFeatures(active: readonly ActiveFeature[]): readonly string[] {
  return active.filter(({ isFixed }) => !isFixed).map(({ id }) => id);
}

/** The scenario's own features come first. */
export function featureChoices(
  active: readonly ActiveFeature[],
  added: readonly string[],
  builtIn: readonly FeatureSummary[] = FEATURE_SUMMARIES,
): readonly FeatureChoice[] {
  const fixed = active.filter(({ isFixed }) => isFixed);
  const optional = builtIn
    .filter(({ id }) => fixed.every((one) => one.id !== id))
    .map((feature) => ({ ...feature, isFixed: false }))
    .sort((a, b) => a.title.localeCompare(b.title, "en"));
  const on = [...fixed, ...optional.filter(({ id }) => added.includes(id))];
  return [...fixed, ...optional].map((feature) => {
    const isOn = on.includes(feature);
    const rival = isOn ? undefined : on.find((one) => whyInConflict([one, feature]) !== undefined);
    return { ...feature, isOn, conflict: rival && conflictText(feature, rival) };
  });
}

function conflictText({ exclusive = [] }: ActiveFeature, rival: ActiveFeature): string {
  const shared = exclusive.find((what) => rival.exclusive?.includes(what));
  return `${rival.isFixed ? `Cannot run with ${rival.title}` : `Switch ${rival.title} off first`}: both decide ${shared}`;
}

export function toggled(added: readonly string[], id: string): readonly string[] {
  return added.includes(id) ? added.filter((other) => other !== id) : [...added, id];
}
