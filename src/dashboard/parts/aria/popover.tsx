/** A dialog anchored to a `PopoverButton`. React Aria places it, traps and restores the focus, and dismisses it. */
import type { ReactNode, RefObject } from "react";
import { Popover as AriaPopover, Dialog, type Placement } from "react-aria-components";
import { useCloseOnBack } from "../widgets/use-close-on-back.ts";
import "./popover.css";

/** What the button that opens a popover or a menu hands to it. */
export interface OverlayProps {
  readonly label: string;
  readonly triggerRef: RefObject<HTMLButtonElement | null>;
  readonly isOpen: boolean;
  readonly onOpenChange: (isOpen: boolean) => void;
}

interface PopoverProps extends OverlayProps {
  readonly placement: Placement;
  /** Mounted only while it is open. */
  readonly children: ReactNode;
}

export function Popover({ label, children, ...overlay }: PopoverProps): ReactNode {
  useCloseOnBack(() => overlay.onOpenChange(false), overlay.isOpen);
  return (
    <AriaPopover {...overlay} className="floating popover" offset={4} containerPadding={8}>
      <Dialog aria-label={label} className="popover-body">
        {children}
      </Dialog>
    </AriaPopover>
  );
}
