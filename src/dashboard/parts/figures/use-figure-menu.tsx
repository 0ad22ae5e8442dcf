/** The menu "Use this figure". */
import type { ReactNode } from "react";
import { withCode } from "../../state/retry.ts";
import { Menu, type MenuEntry } from "../aria/menu.tsx";
import type { OverlayProps } from "../aria/popover.tsx";
import { EMBED_ENTRY, figureFileEntries } from "../figure-export/entries.ts";
import type { FigureSource } from "./handle.ts";
import { dashboardLink, embedLink, openInNewTab } from "./links.ts";

interface UseFigureMenuProps extends OverlayProps {
  readonly source: FigureSource;
  readonly isOnDashboard: boolean;
}

export function UseFigureMenu({ source, isOnDashboard, ...overlay }: UseFigureMenuProps): ReactNode {
  const openDashboard: MenuEntry = {
    title: "Open in dashboard",
    description: "This moment with all tools, in a new tab",
    run() {
      const moment = source.moment();
      if (moment !== null) openInNewTab(dashboardLink(moment));
    },
  };
  const embed: MenuEntry = {
    ...EMBED_ENTRY,
    run() {
      const moment = source.moment();
      if (moment === null) return undefined;
      const goalLink = source.goalLink?.();
      const links = { link: goalLink ?? embedLink(moment, false), loopLink: embedLink(moment, true) };
      return withCode(
        "The embed code",
        () => import("./embed-dialog.tsx"),
        ({ showEmbedCode }) =>
          showEmbedCode({ title: source.title, ...links, hasGoal: goalLink !== undefined }),
      );
    },
  };
  const groups = [
    { title: "Live", entries: isOnDashboard ? [embed] : [openDashboard, embed] },
    { title: "Files", entries: figureFileEntries(source, isOnDashboard) },
  ];
  return <Menu {...overlay} groups={groups} />;
}
