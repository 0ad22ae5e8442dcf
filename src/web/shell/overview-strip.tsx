/** The timeline and the button for its list of moments. The timeline is fetched after the first frame, into a reserved box. */
import { lazy, type ReactNode, Suspense } from "react";
import { useAssigns } from "../state/hooks.ts";
import { Icon } from "../widgets/icon.tsx";
import { PopoverButton } from "./popover-button.tsx";
import "./overview-strip.css";

const StripSlider = lazy(async () => ({ default: (await import("./strip-slider.tsx")).StripSlider }));

export function OverviewStrip(): ReactNode {
  return (
    <Suspense fallback={<div className="strip" />}>
      <StripSlider />
    </Suspense>
  );
}

export function Moments(): ReactNode {
  const count = useAssigns("timeline", ({ marks }) => marks.length) ?? 0;
  return (
    <PopoverButton
      label={`Key events: ${count}`}
      hint="List the timeline’s key events"
      overlay="moments"
      className="icon-button"
    >
      <Icon name="flag" />
    </PopoverButton>
  );
}
