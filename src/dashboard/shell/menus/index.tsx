/** Every popover and menu of the frame, by name. They are fetched together, with React Aria. */
import type { ReactNode } from "react";
import { type OverlayProps, Popover } from "../../parts/aria/popover.tsx";
import { KeyEventList, NarrationList } from "../../parts/event-lists.tsx";
import type { OverlayName } from "../../state/ui-store.ts";
import { BranchPanel } from "./branch-panel.tsx";
import { DetailsPopover } from "./details-popover.tsx";
import { InvariantList } from "./invariant-list.tsx";
import { PagesMenu } from "./pages-menu.tsx";
import { ParametersPopover } from "./parameters-popover.tsx";
import { ScenarioGallery } from "./scenario-gallery.tsx";
import { AllToolsMenu, ShareMenu, ToolsMenu } from "./tool-menus.tsx";
import { VariantsMenu } from "./variants-menu.tsx";

const OVERLAYS = {
  scenarios: (overlay) => (
    <Popover {...overlay} placement="bottom start">
      <ScenarioGallery close={() => overlay.onOpenChange(false)} />
    </Popover>
  ),
  pages: PagesMenu,
  variants: VariantsMenu,
  features: (overlay) => <ParametersPopover {...overlay} showsFeatures />,
  parameters: ParametersPopover,
  tools: ToolsMenu,
  share: ShareMenu,
  allTools: AllToolsMenu,
  narration: (overlay) => (
    <Popover {...overlay} placement="top end">
      <NarrationList />
    </Popover>
  ),
  keyEvents: (overlay) => (
    <Popover {...overlay} placement="top end">
      <KeyEventList />
    </Popover>
  ),
  branches: (overlay) => (
    <Popover {...overlay} placement="top end">
      <BranchPanel />
    </Popover>
  ),
  invariants: (overlay) => (
    <Popover {...overlay} placement="top end">
      <InvariantList close={() => overlay.onOpenChange(false)} />
    </Popover>
  ),
  details: DetailsPopover,
} satisfies Record<OverlayName, (overlay: OverlayProps) => ReactNode>;

export function Overlay({ name, ...overlay }: OverlayProps & { readonly name: OverlayName }): ReactNode {
  const Named = OVERLAYS[name];
  return <Named {...overlay} />;
}
