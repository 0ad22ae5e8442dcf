/**
 * Groups parameters that share a condition, to be sampled together. A branch is sampled before its dependent parameters, which
 * are modelled only from trials that took that branch.
 */

import type { UniformSource } from "#beam/numeric/index.ts";
import { anywhere } from "./simple-samplers.ts";
import { appliesAt, type Parameter, pointAt, type Space } from "./space.ts";
import type { Place, Trial } from "./trial.ts";

/** The axes of a group, and the trials in which its parameters existed. */
export interface Group {
  readonly axes: readonly number[];
  readonly parameters: readonly Parameter[];
  readonly trials: readonly Trial[];
}

/** Builds a point group by group. `suggest` returns a coordinate for each axis of a group, or none to sample it at random. */
export function suggestByGroups(
  space: Space,
  trials: readonly Trial[],
  source: UniformSource,
  suggest: (group: Group) => Place,
): Place {
  const place = [...anywhere(space.length, source)];
  for (const axes of groupsOf(space)) {
    const parameters = axes.map((axis) => space[axis] as Parameter);
    const leader = parameters[0] as Parameter;
    if (!appliesAt(space, leader, pointAt(space, place))) continue;
    const known =
      leader.when === undefined
        ? trials
        : trials.filter((trial) => appliesAt(space, leader, pointAt(space, trial.place)));
    const found = suggest({ axes, parameters, trials: known });
    for (const [i, axis] of axes.entries()) place[axis] = found[i] ?? (place[axis] as number);
  }
  return place;
}

function groupsOf(space: Space): readonly (readonly number[])[] {
  const groups = new Map<string, number[]>();
  for (const [i, { when }] of space.entries()) {
    const condition = JSON.stringify(when ?? {});
    const group = groups.get(condition);
    if (group === undefined) groups.set(condition, [i]);
    else group.push(i);
  }
  return [...groups.values()];
}
