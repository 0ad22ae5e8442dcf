/** What the platform's pages share: the status label, navigation, and the notice for other scenarios. */

import type { ReactNode } from "react";
import { formatExactSeconds } from "#analysis/figures/numbers.ts";
import type { Stat } from "../../../parts/stat-cards.tsx";
import type { Column } from "../../../parts/table.tsx";
import { EmptyState } from "../../../parts/widgets/empty-state.tsx";
import { uiStore } from "../../../state/hooks.ts";
import type { PageId } from "../../../state/navigation/index.ts";
import { type Params, setPage, setParams } from "../../../state/ui-store.ts";
import "./page-elements.css";

export function timeColumn<Row>(title: string, atUs: (row: Row) => number): Column<Row> {
  return { title, value: atUs, render: (row) => formatExactSeconds(atUs(row)), numeric: true, widthPx: 104 };
}

export function Status(props: { readonly tone: Stat["tone"]; readonly children: string }): ReactNode {
  return (
    <span className="platform-status" data-tone={props.tone} title={props.children}>
      {props.children}
    </span>
  );
}

export function openPage(page: PageId, params: Params = {}): void {
  setParams(uiStore, page, { ...uiStore.getState().params[page], ...params });
  setPage(uiStore, page);
}

export function NoPlatform(): ReactNode {
  return (
    <EmptyState
      title="This scenario does not run the platform"
      reason="Open the scenario “Multi-agent platform” to use this page."
    />
  );
}
