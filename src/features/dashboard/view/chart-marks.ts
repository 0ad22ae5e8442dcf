/** What the objective's chart marks: the user's actions, and the changes of the variables that it judges. */

import { roleOf } from "../../../analysis/run/fault-effects.ts";
import type { InputNote } from "../../../analysis/run/input-note.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { fieldOf } from "../../../engine/world/faults/action.ts";
import { faultSpansOf } from "../../../host/views/fault-spans.ts";
import { readSource, readTeam } from "../../../platform/cluster/index.ts";
import { needsVote, variableOf } from "../../../platform/mabeam/variables/index.ts";

export interface ChartMark {
  readonly atS: number;
  readonly kind: "action" | "change";
  /** Empty for a change of another variable than the one in the picture. */
  readonly label: string;
}

const VERBS: Readonly<Record<string, string>> = { propose: "proposed", force: "forced" };

function actionLabel(run: Run, { record: { action, atUs } }: InputNote): string | undefined {
  const { actions } = run.world;
  const spec = actions.find(action.kind);
  if (spec === undefined) return undefined;
  if (action.kind in VERBS)
    return `you ${VERBS[action.kind]} ${String(fieldOf(action, "value")).slice(0, 12)}`;
  if (spec.retunes === "live") return `traffic ${String(fieldOf(action, spec.fields[0]?.name ?? ""))}/s`;
  if (spec.target !== "variable" && spec.retunes === undefined && roleOf(action, actions) === "order")
    return undefined;
  return faultSpansOf(run).find(({ fromUs }) => fromUs === atUs)?.label ?? spec.title;
}

export function readChartMarks(run: Run, name: string, fromUs: number): readonly ChartMark[] {
  const { nodes, scenario } = run.world;
  const isOfSameSource = (other: string): boolean => readSource(nodes, other) === readSource(nodes, name);
  const actions = run.notes
    .filter(({ number, record }) => number > (scenario.script?.length ?? 0) && record.atUs >= fromUs)
    .flatMap((note): readonly ChartMark[] => {
      const { kind, target } = note.record.action;
      const isUnrelated = run.world.actions.find(kind)?.target === "variable" && !isOfSameSource(target);
      const label = isUnrelated ? undefined : actionLabel(run, note);
      return label === undefined ? [] : [{ atS: note.record.atUs / 1_000_000, kind: "action", label }];
    });
  const changes = run.scoreboard.activations
    .filter(({ atUs }) => atUs >= fromUs)
    .flatMap(({ variable, version, atUs }): readonly ChartMark[] => {
      const { history, spec } = variableOf(readTeam(nodes), variable) ?? {};
      const entry = history?.find((one) => one.version === version);
      const isRelated = isOfSameSource(variable) && needsVote(spec ?? {});
      if (entry === undefined || version === 1 || (variable !== name && !isRelated)) return [];
      const label = `${entry.rollback ? "back" : "set"} to ${String(entry.value).slice(0, 12)}`;
      return [{ atS: atUs / 1_000_000, kind: "change", label: variable === name ? label : "" }];
    });
  return [...actions, ...changes];
}
