/** Charts inside one group share their time cursor: pointing at a moment in one shows it in all. */
import { createContext, type ReactNode, useContext, useId, useState } from "react";
import { type ChartCursorStore, createChartCursor } from "./cursor.ts";

const ChartCursorContext = createContext<ChartCursorStore | null>(null);

export function ChartGroup({ children }: { readonly children: ReactNode }) {
  const store = useOwnCursor();
  return <ChartCursorContext value={store}>{children}</ChartCursorContext>;
}

/** The enclosing group's cursor, or a private one for a chart outside a group. */
export function useChartCursor(): ChartCursorStore {
  const shared = useContext(ChartCursorContext);
  const own = useOwnCursor();
  return shared ?? own;
}

function useOwnCursor(): ChartCursorStore {
  const id = useId();
  return useState(() => createChartCursor(id))[0];
}
