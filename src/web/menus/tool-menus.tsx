/** The menus of the top bar. A narrow window has all their entries in one. */
import type { ReactNode } from "react";
import { Menu } from "../aria/menu.tsx";
import type { OverlayProps } from "../aria/popover.tsx";
import { useSession } from "../shell/session-context.tsx";
import { useUi } from "../state/hooks.ts";
import { shareGroups } from "./share-entries.ts";
import { COURSE, DASHBOARD, galleryEntries, TEACH, toolGroups } from "./tool-entries.ts";

export function ToolsMenu(overlay: OverlayProps): ReactNode {
  return <Menu {...overlay} groups={[...toolGroups(useSession()), TEACH]} />;
}

export function ShareMenu(overlay: OverlayProps): ReactNode {
  return <Menu {...overlay} groups={shareGroups(useSession())} />;
}

export function AllToolsMenu(overlay: OverlayProps): ReactNode {
  const session = useSession();
  const isInCourse = useUi((state) => state.course !== null);
  const course = {
    ...COURSE,
    entries: [...(isInCourse ? [DASHBOARD] : []), ...galleryEntries(), ...COURSE.entries],
  };
  // The first group has Copy link, which a phone must show without scrolling.
  const share = shareGroups(session);
  const groups = [course, ...share.slice(0, 1), ...toolGroups(session), ...share.slice(1)];
  return <Menu {...overlay} groups={groups} />;
}
