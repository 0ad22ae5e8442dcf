/**
 * The menu of things that can be done to an entity: the keyboard's equal of right click, long press and drag. It is
 * built on React Aria, which is fetched after the first live event or when the menu is first opened.
 */
import { lazy, type ReactNode, Suspense, useEffect } from "react";
import type { Action } from "../../../host/protocol.ts";
import type { ContextMenuProps } from "../../aria/context-menu.tsx";
import { uiStore, useRunState } from "../../state/hooks.ts";
import { addNotice } from "../../state/ui-store.ts";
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

const LazyMenu = lazy(async () => {
  const Menu = await import("../../aria/context-menu.tsx").then(
    ({ ContextMenu }) => ContextMenu,
    () => Unavailable,
  );
  return { default: ({ menu }: { readonly menu: ContextMenuProps | null }) => menu && <Menu {...menu} /> };
});

export function ActionMenu({ at, title, actions, onAct, onClose }: ActionMenuProps): ReactNode {
  const isLive = useRunState((state) => state.hasBeenLive);
  const entries = actions.map((entry) => ({ ...entry, run: () => onAct(entry.action) }));
  const menu = at && { at, title, entries, onClose };
  return <Suspense fallback={null}>{isLive || menu !== null ? <LazyMenu menu={menu} /> : null}</Suspense>;
}

function Unavailable({ onClose }: ContextMenuProps): ReactNode {
  useEffect(() => {
    addNotice(uiStore, "problem", "The menu could not be loaded. Check the connection and reload the page.");
    onClose();
  }, [onClose]);
  return null;
}
