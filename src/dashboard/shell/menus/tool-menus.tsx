/** The menus of the top bar. A narrow window has all their entries in one. */
import type { ReactNode } from "react";
import { Menu, type MenuGroup } from "../../parts/aria/menu.tsx";
import type { OverlayProps } from "../../parts/aria/popover.tsx";
import { useUi } from "../../state/hooks.ts";
import { useSession } from "../../state/session-context.tsx";
import { shareGroups } from "./share-entries.ts";
import { COURSE, DASHBOARD, galleryEntries, TEACH, toolGroups } from "./tool-entries.ts";

/** The keys of the dashboard's tools do not act in the course. */
function useToolGroups(): readonly MenuGroup[] {
  const groups = toolGroups(useSession());
  if (!useUi((state) => state.course !== null)) return groups;
  return groups.map((group) => ({
    ...group,
    entries: group.entries.map(({ shortcut: _key, ...entry }) => entry),
  }));
}

export function ToolsMenu(overlay: OverlayProps): ReactNode {
  return <Menu {...overlay} isDense groups={[TEACH, ...useToolGroups()]} />;
}

export function ShareMenu(overlay: OverlayProps): ReactNode {
  return <Menu {...overlay} isDense groups={shareGroups(useSession())} />;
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
  const groups = [course, ...share.slice(0, 1), ...useToolGroups(), ...share.slice(1)];
  return <Menu {...overlay} groups={groups} />;
}
