/** What the pages of single protocols show before the first customer, and in other scenarios. */

import type { ReactNode } from "react";
import { EmptyState } from "../../../../web/widgets/empty-state.tsx";

export function NoSales(): ReactNode {
  return (
    <EmptyState
      title="No seats have been asked for"
      reason="This page shows the box offices of the scenario last-seats, from their first customer on."
    />
  );
}
