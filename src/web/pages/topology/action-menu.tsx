/**
 * The menu of things that can be done to an entity: the keyboard's equal of right click, long press and drag. It is
 * built on React Aria, which is fetched after the first live event or when the menu is first opened.
 */

import type { ReactNode } from "react";
import type { Action } from "../../../host/protocol.ts";
import type { ContextMenuProps } from "../../aria/context-menu.tsx";
import { lazyComponent } from "../../loading/lazy-component.tsx";
import { useRunState } from "../../state/hooks.ts";
import type { Point } from "./plane.ts";
import type { StageAction } from "./stage-actions.ts";

interface ActionMenuProps {
  /** Top left corner inside the stage's container; null while the menu is closed. */
  readonly at: Point | null;
  /** What the menu acts on: "node n3". */
  readonly title: string;
  readonly actions: readonly StageAction[];
  readonly onAct: (action: Action) => void;
  readonly onClose: () => void;
}

const LazyMenu = lazyComponent(
  async () => {
    const { ContextMenu } = await import("../../aria/context-menu.tsx");
    return ({ menu }: { readonly menu: ContextMenuProps | null }) => menu && <ContextMenu {...menu} />;
  },
  {
    subject: "The menu",
    place: "floating",
    close: ({ menu }) => menu?.onClose(),
    isNeeded: ({ menu }) => menu !== null,
  },
);

export function ActionMenu({ at, title, actions, onAct, onClose }: ActionMenuProps): ReactNode {
  const isLive = useRunState((state) => state.hasBeenLive);
  const entries = actions.map((entry) => ({ ...entry, run: () => onAct(entry.action) }));
  const menu = at && { at, title, entries, onClose };
  return isLive || menu !== null ? <LazyMenu menu={menu} /> : null;
}
