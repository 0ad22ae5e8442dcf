/** The timeline and the button for its key events. The timeline is fetched after the first frame, into a reserved box. */

import type { ReactNode } from "react";
import { lazyComponent } from "../parts/loading/lazy-component.tsx";
import { Icon } from "../parts/widgets/icon.tsx";
import { useAssigns } from "../state/hooks.ts";
import { EventsButton } from "./events-button.tsx";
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
    <EventsButton list="keyEvents" label={`Key events: ${count}`} className="icon-button">
      <Icon name="flag" />
    </EventsButton>
  );
}
