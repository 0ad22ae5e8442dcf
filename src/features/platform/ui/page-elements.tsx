/** What the platform's pages share: formats, the status label, navigation, and the notice for other scenarios. */

import type { ReactNode } from "react";
import { percentText } from "../../../engine/base/index.ts";
import type { LensId } from "../../../web/pages/index.ts";
import type { Stat } from "../../../web/parts/stat-cards.tsx";
import type { Column } from "../../../web/parts/table.tsx";
import { uiStore } from "../../../web/state/hooks.ts";
import { type Params, setLens, setParams } from "../../../web/state/ui-store.ts";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import "./page-elements.css";

export function seconds(us: number): string {
  return `${(us / 1_000_000).toFixed(2)}\u00a0s`;
}

export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

export function timeColumn<Row>(title: string, atUs: (row: Row) => number): Column<Row> {
  return { title, value: atUs, render: (row) => seconds(atUs(row)), numeric: true, widthPx: 104 };
}

export function healthStat(health: number | null): Stat {
  return {
    label: "System health",
    // Rounded down, so that one unhealthy service in a large cluster does not read as 100%.
    value: percentText(health === null ? null : Math.floor(100 * health) / 100),
    hint: "The health monitors' roll-up over all services and nodes",
    tone: health === null || health === 1 ? undefined : health < 0.5 ? "bad" : "warning",
  };
}

export function Status(props: { readonly tone: Stat["tone"]; readonly children: string }): ReactNode {
  return (
    <span className="platform-status" data-tone={props.tone} title={props.children}>
      {props.children}
    </span>
  );
}

export function openPage(page: LensId, params: Params = {}): void {
  setParams(uiStore, page, { ...uiStore.getState().params[page], ...params });
  setLens(uiStore, page);
}

export function NoPlatform(): ReactNode {
  return (
    <EmptyState
      title="This scenario does not run the platform"
      reason="Open the scenario “Multi-agent platform” to use this page."
    />
  );
}
