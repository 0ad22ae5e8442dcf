/** What the platform's pages share: formats, the status label, navigation, and the notice for other scenarios. */
import type { ReactNode } from "react";
import type { LensId } from "../../../web/pages/index.ts";
import { uiStore } from "../../../web/state/hooks.ts";
import { type Params, setLens, setParams } from "../../../web/state/ui-store.ts";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import "./common.css";

export function percent(share: number | null, digits = 1): string {
  return share === null ? "–" : `${(100 * share).toFixed(digits)}%`;
}

export function seconds(us: number): string {
  return `${(us / 1_000_000).toFixed(2)}\u00a0s`;
}

export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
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
