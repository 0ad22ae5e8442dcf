/** Leads to the key events or the narration on the Events page. */

import type { ReactNode } from "react";
import { openEvents } from "../parts/event-link.tsx";
import { partsOff } from "../state/display.ts";
import { useUi } from "../state/hooks.ts";
import { PopoverButton } from "./popover-button.tsx";

/** False where a link hides the navigation or locks the page. */
export function useHasNavigation(): boolean {
  return useUi(({ display }) => !partsOff(display).some((part) => part === "rail" || part === "lock-lens"));
}

interface EventsButtonProps {
  readonly list: "keyEvents" | "narration";
  readonly label: string;
  readonly className: string;
  readonly children: ReactNode;
}

/** Without the navigation there would be no way back, so the list then opens over the page. */
export function EventsButton({ list, ...button }: EventsButtonProps): ReactNode {
  const { label, ...look } = button;
  if (!useHasNavigation()) return <PopoverButton overlay={list} {...button} />;
  return (
    <button
      type="button"
      aria-label={label}
      title={label}
      onClick={() => openEvents({ tab: list })}
      {...look}
    />
  );
}
