/** Shows the 3-minute demo, which a feature provides and which is fetched when it is started. */

import { type ReactNode, useEffect } from "react";
import { FEATURE_PAGES } from "../../catalog/generated/pages.ts";
import { lazyComponent } from "../loading/lazy-component.tsx";
import { uiStore, useUi } from "../state/hooks.ts";

const Demo = lazyComponent(
  async () =>
    (
      await Object.values(FEATURE_PAGES)
        .find(({ demo }) => demo)
        ?.demo?.()
    )?.Demo,
  { subject: "The demo", place: "floating", close: () => uiStore.setState({ demoOpen: false }) },
);

export function DemoSlot(): ReactNode {
  const isOpen = useUi(({ demoOpen, display }) => demoOpen && display.frame === "present");
  // However the demo was left, a later presentation must not start it again.
  useEffect(() => {
    if (!isOpen) uiStore.setState({ demoOpen: false });
  }, [isOpen]);
  return isOpen ? <Demo /> : null;
}
