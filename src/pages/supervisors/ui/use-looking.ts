/**
 * Holds the previewed row and the exit reason, and sends them to the worker as view parameters.
 *
 * Invariant: until the user moves to a row, the selected process is previewed, or else the first child with siblings.
 */
import { useEffect, useState } from "react";
import type { PageProps } from "../../../web/page.ts";

type Looking = Pick<PageProps<"supervision">, "assigns" | "selection" | "params" | "setParams">;

export function useLooking({ assigns, selection, params, setParams }: Looking) {
  const [moved, setMoved] = useState<string | null>(null);
  const [reason, setReason] = useState("killed");
  const [selected, setSelected] = useState(selection);
  // A selection made elsewhere moves the preview, but only once, so that the keyboard can move away from it.
  if (selection !== selected) {
    setSelected(selection);
    const row = rowOf(assigns, selection);
    if (row !== null) setMoved(row);
  }
  const isThere = moved !== null && assigns.rows[moved] !== undefined;
  const at = isThere ? moved : (rowOf(assigns, selection) ?? firstChild(assigns));
  useEffect(() => {
    if (params["at"] === at && params["reason"] === reason) return;
    setParams({ at, reason });
  }, [params, setParams, at, reason]);
  return { at, isChosen: moved !== null || selection !== null, setMoved, reason, setReason };
}

function rowOf({ order, rows }: Looking["assigns"], selection: string | null): string | null {
  if (selection === null) return null;
  return order.find((id) => rows[id]?.pid === selection || id === selection) ?? null;
}

function firstChild({ order, rows }: Looking["assigns"]): string | null {
  const isChild = (id: string) => rows[id]?.kind !== "node" && rows[id]?.kind !== "supervisor";
  return order.find(isChild) ?? order[0] ?? null;
}
