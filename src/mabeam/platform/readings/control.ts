/** Pre-approved ranges, and what the controller does within them. */

import type { Node } from "#beam/kernel/index.ts";
import {
  type Control,
  controlledValues,
  findApprovedRange,
  findRangeStart,
  LOOP,
  type LoopView,
  type MoveRecord,
  NO_TUNING,
  parseBoundName,
  type Range,
  TUNING,
  type Values,
} from "../../tuning/model/index.ts";
import { MOVE_LOG, readFacts } from "../../tuning/processes/evidence-log.ts";
import { type Change, variableOf, variablesOf } from "../../variables/index.ts";
import { readTeam } from "./team.ts";

/** What a proposal does to a pre-approved range. A withdrawal's `bound` is the one that it ends. */
export interface RangeChange extends Range {
  readonly kind: "approve" | "widen" | "narrow" | "withdraw";
}

/** The variable and the direction that this variable is the bound of. Undefined for an ordinary variable. */
export function readRangeName([node]: readonly Node[], name: string): Omit<Range, "bound"> | undefined {
  const loop = node && LOOP.valuesIn(node)[0];
  const named = loop && parseBoundName(loop, name);
  return named && { variable: named.variable, sign: named.sign };
}

/** Undefined for a change of an ordinary variable. */
export function readRangeChange(
  nodes: readonly Node[],
  { variable, value, baseValue }: Pick<Change, "variable" | "value" | "baseValue">,
): RangeChange | undefined {
  const named = readRangeName(nodes, variable);
  if (named === undefined) return undefined;
  const none = variableOf(readTeam(nodes), variable)?.spec.initial;
  if (value === none) return { ...named, kind: "withdraw", bound: Number(baseValue) };
  const isWider = named.sign * (Number(value) - Number(baseValue)) > 0;
  const kind = baseValue === none ? "approve" : isWider ? "widen" : "narrow";
  return { ...named, kind, bound: Number(value) };
}

/** The ranges that are approved now. `start` is the end with the least capacity. */
export function readApprovedRanges(nodes: readonly Node[]): readonly (Range & { readonly start: number })[] {
  const team = readTeam(nodes);
  const loop = nodes[0] && LOOP.valuesIn(nodes[0])[0];
  return (loop?.studies ?? []).flatMap((study) => {
    const range = findApprovedRange(team, study);
    return range === undefined ? [] : { ...range, start: findRangeStart(team, range) };
  });
}

/** The controller's moves, oldest first. One that only hands over to the trials can have `value` equal to `from`. */
export function readMoves(nodes: readonly Node[]): readonly MoveRecord[] {
  return readFacts<MoveRecord>(nodes, MOVE_LOG).map(([atUs, move]) => ({ ...move, atUs }));
}

/** Present while the controller holds this variable at another value than the agreed one. */
export function readControl(nodes: readonly Node[], name: string): Control | undefined {
  const { studies = {} } = (readTeam(nodes) as Partial<LoopView>)[TUNING] ?? {};
  const controls = Object.values(studies).map(({ control }) => control);
  return controls.find((control) => control?.variable === name && control.value !== null);
}

/** The value of each variable on the nodes outside a trial: the controller's, or else the agreed one. The bounds of ranges are left out. */
export function readValuesInForce(nodes: readonly Node[]): Values {
  const team = readTeam(nodes);
  const ordinary = variablesOf(team).filter(({ spec }) => readRangeName(nodes, spec.name) === undefined);
  return {
    ...Object.fromEntries(ordinary.map(({ spec, value }) => [spec.name, value])),
    ...controlledValues((team as Partial<LoopView>)[TUNING] ?? NO_TUNING),
  };
}

/** A new version of a bound, and the range that its study had from then on. */
export interface RangeVersion {
  readonly boundName: string;
  readonly version: number;
  readonly proposal: string | null;
  readonly range: Range | undefined;
}

/** Every change of a range in the study of this variable, oldest first. */
export function readRangeVersions(nodes: readonly Node[], name: string): readonly RangeVersion[] {
  const loop = nodes[0] && LOOP.valuesIn(nodes[0])[0];
  const study = loop?.studies.find(({ variables }) => variables.some(({ spec }) => spec.name === name));
  if (loop === undefined || study === undefined) return [];
  const bounds = variablesOf(readTeam(nodes)).filter(
    ({ spec }) => parseBoundName(loop, spec.name)?.study === study,
  );
  const findRangeAt = (index: number): Range | undefined => {
    const then = bounds.map((bound) => {
      const record = bound.history.findLast((one) => one.index <= index);
      return [
        bound.spec.name,
        { ...bound, value: record?.value ?? bound.spec.initial, token: record?.index ?? 0 },
      ];
    });
    return findApprovedRange({ variables: Object.fromEntries(then) }, study);
  };
  return bounds
    .flatMap(({ spec, history }) => history.map((record) => ({ ...record, boundName: spec.name })))
    .filter(({ version }) => version > 1)
    .toSorted((a, b) => a.index - b.index)
    .map(({ boundName, version, proposal, index }) => ({
      boundName,
      version,
      proposal,
      range: findRangeAt(index),
    }));
}
