/** The timeline and the button for its list of moments. The timeline is fetched after the first frame, into a reserved box. */

import type { ReactNode } from "react";
import { lazyComponent } from "../loading/lazy-component.tsx";
import { useAssigns } from "../state/hooks.ts";
import { Icon } from "../widgets/icon.tsx";
import { PopoverButton } from "./popover-button.tsx";
import "./overview-strip.css";

const StripSlider = lazyComponent(async () => (await import("./strip-slider.tsx")).StripSlider, {
  subject: "The timeline",
  placeholder: () => <div className="strip" />,
});

export function OverviewStrip(): ReactNode {
  return <StripSlider />;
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
