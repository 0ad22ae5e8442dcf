/** What the pages of the box offices show in other scenarios. */

import type { ReactNode } from "react";
import { EmptyState } from "#dashboard/parts/widgets/empty-state.tsx";

export function NoSales(): ReactNode {
  return (
    <EmptyState
      title="No seats are for sale"
      reason="This page shows the box offices of the scenario last-seats."
    />
  );
}
