/** What the economy's pages show while no consensus server runs. */

import type { ReactNode } from "react";
import { EmptyState } from "#dashboard/parts/widgets/empty-state.tsx";

export function NoEconomy(): ReactNode {
  return (
    <EmptyState
      title="No ledger is running"
      reason="The economy is kept in the Raft log, and no consensus server is up."
    />
  );
}
