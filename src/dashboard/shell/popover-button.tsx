/**
 * A button that opens a popover or a menu. The button is part of the first load; what it opens is built on React Aria
 * (menus/), and is fetched after the first live event or at the first press.
 */

import { type KeyboardEvent, type ReactNode, useRef, useState } from "react";
import { lazyComponent } from "../parts/loading/lazy-component.tsx";
import { uiStore, useRunState, useUi } from "../state/hooks.ts";
import type { OverlayName } from "../state/ui-store.ts";

const Overlay = lazyComponent(async () => (await import("./menus/index.tsx")).Overlay, {
  subject: "The menu",
  place: "floating",
  close: ({ onOpenChange }) => onOpenChange(false),
  isNeeded: ({ isOpen }) => isOpen,
});

interface PopoverButtonProps {
  /** Accessible name of the button and of what it opens. */
  readonly label: string;
  readonly hint?: string;
  readonly className?: string;
  readonly overlay: OverlayName;
  readonly isMenu?: boolean;
  /** Whether the popovers that a menu or Search opens hang from this button. */
  readonly isAnchor?: boolean;
  readonly children: ReactNode;
}

export function PopoverButton(props: PopoverButtonProps): ReactNode {
  const { label, hint, className = "button", overlay, isMenu = false, isAnchor = false, children } = props;
  const [isOpen, setIsOpen] = useState(false);
  const isLive = useRunState((state) => state.hasBeenLive);
  const chosen = useUi((state) => (isAnchor ? state.popover : null));
  const button = useRef<HTMLButtonElement>(null);
  const onKeyDown = (event: KeyboardEvent): void => {
    // Escape arrives here only while the overlay is still being fetched.
    const cancels = event.key === "Escape" && isOpen;
    const opensMenu = event.key === "ArrowDown" && isMenu;
    if (!cancels && !opensMenu) return;
    event.preventDefault();
    setIsOpen(opensMenu);
  };
  return (
    <>
      <button
        ref={button}
        type="button"
        className={className}
        aria-label={label}
        title={hint ?? label}
        aria-haspopup={isMenu ? "menu" : "dialog"}
        aria-expanded={isOpen}
        onClick={() => setIsOpen(true)}
        onKeyDown={onKeyDown}
      >
        {children}
      </button>
      {isLive || isOpen ? (
        <Overlay name={overlay} label={label} triggerRef={button} isOpen={isOpen} onOpenChange={setIsOpen} />
      ) : null}
      {chosen === null ? null : (
        <Overlay
          {...chosen}
          triggerRef={button}
          isOpen
          onOpenChange={() => uiStore.setState({ popover: null })}
        />
      )}
    </>
  );
}
