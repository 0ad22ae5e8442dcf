/** The run details popover: seed, stop time, hash and rates, branches, narration style and theme. */
import type { ReactNode } from "react";
import { type OverlayProps, Popover } from "../aria/popover.tsx";
import { partsOff } from "../state/display.ts";
import { uiStore, useUi } from "../state/hooks.ts";
import type { ThemeChoice } from "../state/ui-store.ts";
import { LevelSwitch } from "../widgets/level-switch.tsx";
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
        <div className="control-row menu-panel-row">
          <div className="control-row menu-field">
            <span aria-hidden="true">Narration style</span>
            <LevelSwitch />
          </div>
          <ThemeSwitch />
        </div>
      </div>
    </Popover>
  );
}

function ThemeSwitch(): ReactNode {
  const choice = useUi((state) => state.themeChoice);
  return (
    <label className="control-row menu-field">
      Theme
      <select
        value={choice}
        aria-keyshortcuts="T"
        onChange={(event) => uiStore.setState({ themeChoice: event.target.value as ThemeChoice })}
      >
        <option value="system">System</option>
        <option value="light">Light</option>
        <option value="dark">Dark</option>
      </select>
    </label>
  );
}
