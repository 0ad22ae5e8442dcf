/** The process that the live picture is about: the selected one, followed across its restarts, or else one worth killing. */

import { use, useEffect, useState } from "react";
import { EVALUATOR_LABEL } from "#beam/world/console.ts";
import type { SupervisionAssigns, SupervisionRow } from "#worker/assigns/views.ts";
import type { PageProps } from "../../../page.ts";
import { uiStore } from "../../../state/hooks.ts";
import { ShowsOpenRun } from "../../incident-line.tsx";
import { labelProcess, nodeOf } from "./tree-entries.ts";

export interface Subject {
  readonly node: string;
  /** A process that is gone for good has an id and a label, but no row. */
  readonly id: string | undefined;
  readonly label: string | undefined;
  readonly row: SupervisionRow | undefined;
  readonly isSelected: boolean;
  /** Selects a row, without opening the inspector. */
  readonly choose: (id: string) => void;
}

function suggestedOn({ order, loose = [], rows }: SupervisionAssigns, node: string): string | undefined {
  const running = [...order, ...loose.toReversed()].flatMap((id) =>
    rows[id]?.pid && nodeOf(id) === node ? rows[id] : [],
  );
  const own = running.filter(({ isIncidental, isPartition }) => !isIncidental && !isPartition);
  const isWorker = ({ kind, label }: SupervisionRow): boolean =>
    kind === "worker" && label !== EVALUATOR_LABEL;
  // An agent is the exception: its own supervisor does not restart it. Beside agents, a service of a plain branch shows the rule.
  const isInPlainBranch = (row: SupervisionRow): boolean => {
    const { strategy, depth = 0 } = rows[row.parent ?? ""] ?? {};
    return isWorker(row) && row.restart === "permanent" && strategy === "one_for_one" && depth > 1;
  };
  const service = own.some(({ kind }) => kind === "agent") ? own.find(isInPlainBranch) : undefined;
  const ofUser = own.find((row) => row.isOwn && isWorker(row) && !rows[row.parent ?? ""]?.isDynamic);
  return (ofUser ?? own.find(({ isOwn }) => isOwn) ?? service ?? own.find(isWorker) ?? own[0] ?? running[0])
    ?.id;
}

function rowOfTarget({ rows, crash }: SupervisionAssigns, target: string | null): string | undefined {
  if (target === null) return undefined;
  return [...Object.values(rows), ...(crash?.exited ?? [])].find(
    ({ id, pid }) => pid === target || id === target,
  )?.id;
}

/** With a `reason`, the forecast is of an exit with that reason, also right after a kill. An empty one means `killed`. */
export function useSubject(
  { assigns, selection, select, params, setParams }: PageProps<"supervision">,
  reason?: string,
): Subject {
  const { rows, order, crash } = assigns;
  const isOpenRun = use(ShowsOpenRun);
  const entryOf = (id: string | undefined): Pick<SupervisionRow, "id" | "label" | "kind"> | undefined =>
    rows[id ?? ""] ?? crash?.exited.find((exit) => exit.id === id);
  // The row is remembered, because the selected pid may be several restarts old, or an event may be selected since.
  const [remembered, remember] = useState<string | undefined>(undefined);
  const found = selection === null ? undefined : (rowOfTarget(assigns, selection) ?? remembered);
  if (found !== remembered) remember(found);
  const selected = entryOf(found);
  const killed = crash?.isByUser ? crash.exited[0]?.id : undefined;
  const node = nodeOf(selected?.id ?? killed ?? order.find((id) => rows[id]?.pid) ?? order[0] ?? "n1");
  const isSelected = selected !== undefined && selected.kind !== "node";
  const id = isSelected
    ? selected.id
    : killed !== undefined && nodeOf(killed) === node
      ? killed
      : suggestedOn(assigns, node);
  // The result of a kill stays in view, without the forecast of a second one, until a living process is selected.
  const forecast = reason !== undefined || id !== killed || selection === rows[id ?? ""]?.pid;
  useEffect(() => {
    const wanted = { at: id, pid: selection, forecast, reason };
    if (Object.entries(wanted).some(([name, value]) => params[name] !== value)) setParams(wanted);
  }, [params, setParams, id, selection, forecast, reason]);
  const choose = (chosen: string): void => {
    const target =
      rows[chosen]?.kind === "node"
        ? chosen
        : (rows[chosen]?.pid ?? crash?.exited.find((exit) => exit.id === chosen)?.pid);
    if (target === undefined) return;
    const inspectorOpen = selection !== null && uiStore.getState().inspectorOpen;
    select(target);
    if (isOpenRun) uiStore.setState({ inspectorOpen });
  };
  const entry = entryOf(id);
  return { node, id, label: entry && labelProcess(entry), row: rows[id ?? ""], isSelected, choose };
}
