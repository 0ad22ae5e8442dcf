/** The button "Use this figure". Its menu is fetched at the first press. */
import { type ReactNode, useRef, useState } from "react";
import { lazyComponent } from "../loading/lazy-component.tsx";
import { Icon } from "../widgets/icon.tsx";
import type { FigureSource } from "./handle.ts";

const UseFigureMenu = lazyComponent(async () => (await import("./use-figure-menu.tsx")).UseFigureMenu, {
  subject: "The menu",
  place: "floating",
  close: ({ onOpenChange }) => onOpenChange(false),
  isNeeded: ({ isOpen }) => isOpen,
});

interface UseFigureButtonProps {
  readonly source: FigureSource;
  readonly isDisabled?: boolean;
  readonly isOnDashboard?: boolean;
}

export function UseFigureButton({
  source,
  isDisabled,
  isOnDashboard = false,
}: UseFigureButtonProps): ReactNode {
  // Undefined until the first press. The menu then stays mounted, because its entries open dialogs.
  const [isOpen, onOpenChange] = useState<boolean>();
  const triggerRef = useRef<HTMLButtonElement>(null);
  return (
    <>
      <button
        ref={triggerRef}
        type="button"
        className="button button-quiet"
        aria-haspopup="menu"
        aria-expanded={isOpen === true}
        disabled={isDisabled}
        onClick={() => onOpenChange(true)}
      >
        Use this figure <Icon name="chevronDown" size={16} />
      </button>
      {isOpen === undefined ? null : (
        <UseFigureMenu
          label="Use this figure"
          {...{ source, isOnDashboard, triggerRef, isOpen, onOpenChange }}
        />
      )}
    </>
  );
}
