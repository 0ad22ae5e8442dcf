/**
 * A button that opens a popover or a menu. The button is part of the first load; what it opens is built on React Aria
 * (web/menus), and is fetched after the first live event or at the first press.
 */
import { type KeyboardEvent, lazy, type ReactNode, Suspense, useEffect, useRef, useState } from "react";
import type { OverlayProps } from "../aria/popover.tsx";
import type { OverlayName } from "../menus/index.tsx";
import { uiStore, useRunState } from "../state/hooks.ts";
import { addNotice } from "../state/ui-store.ts";
import "../widgets/button.css";

const Overlay = lazy(async () => ({
  default: await import("../menus/index.tsx").then(
    (menus) => menus.Overlay,
    () => Unavailable,
  ),
}));

interface PopoverButtonProps {
  /** Accessible name of the button and of what it opens. */
  readonly label: string;
  readonly hint?: string;
  readonly className?: string;
  readonly overlay: OverlayName;
  readonly isMenu?: boolean;
  readonly children: ReactNode;
}

export function PopoverButton(props: PopoverButtonProps): ReactNode {
  const { label, hint, className = "button", overlay, isMenu = false, children } = props;
  const [isOpen, setIsOpen] = useState(false);
  const isLive = useRunState((state) => state.hasBeenLive);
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
      <Suspense fallback={null}>
        {isLive || isOpen ? (
          <Overlay
            name={overlay}
            label={label}
            triggerRef={button}
            isOpen={isOpen}
            onOpenChange={setIsOpen}
          />
        ) : null}
      </Suspense>
    </>
  );
}

/** Stands in for menus that could not be fetched, so that the run goes on without them. */
function Unavailable({ isOpen, onOpenChange }: OverlayProps): ReactNode {
  useEffect(() => {
    if (!isOpen) return;
    addNotice(uiStore, "problem", "The menu could not be loaded. Check the connection and reload the page.");
    onOpenChange(false);
  }, [isOpen, onOpenChange]);
  return null;
}
