/** The menus of the top bar. A narrow window has all their entries in one. */
import type { ReactNode } from "react";
import { Menu } from "../aria/menu.tsx";
import type { OverlayProps } from "../aria/popover.tsx";
import { useSession } from "../shell/session-context.tsx";
import { shareGroups } from "./share-entries.ts";
import { COURSE, TEACH, toolGroups } from "./tool-entries.ts";

export function ToolsMenu(overlay: OverlayProps): ReactNode {
  return <Menu {...overlay} groups={[...toolGroups(useSession()), TEACH]} />;
}

export function ShareMenu(overlay: OverlayProps): ReactNode {
  return <Menu {...overlay} groups={shareGroups(useSession())} />;
}

export function AllToolsMenu(overlay: OverlayProps): ReactNode {
  const session = useSession();
  const groups = [COURSE, ...toolGroups(session), ...shareGroups(session)];
  return <Menu {...overlay} groups={groups} />;
}
