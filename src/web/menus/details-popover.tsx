/** The run details popover: seed, stop time, hash and rates, and branches. */
import type { ReactNode } from "react";
import { type OverlayProps, Popover } from "../aria/popover.tsx";
import { partsOff } from "../state/display.ts";
import { useUi } from "../state/hooks.ts";
import { BranchPanel } from "./branch-panel.tsx";
import { RunFigures } from "./run-figures.tsx";
import { RunUntil } from "./run-until.tsx";
import { SeedField } from "./seed-field.tsx";
import "./panels.css";

export function DetailsPopover(overlay: OverlayProps): ReactNode {
  const off = partsOff(useUi((state) => state.display));
  return (
    <Popover {...overlay} placement="top end">
      <div className="menu-panel">
        <div className="control-row menu-panel-row">
          <SeedField />
          <RunUntil />
        </div>
        {off.includes("figures") ? null : <RunFigures />}
        {off.includes("strip") || off.includes("lock-time") ? null : <BranchPanel />}
      </div>
    </Popover>
  );
}
