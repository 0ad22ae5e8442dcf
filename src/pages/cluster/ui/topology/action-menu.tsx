/** What can be done to an entity, after a right click, a long press or M. */
import { type ReactNode, useEffect, useRef, useState } from "react";
import { createPortal } from "react-dom";
import type { StageAssigns } from "../../../../host/assigns/views.ts";
import type { Action } from "../../../../host/protocol.ts";
import { lazyComponent } from "../../../../web/loading/lazy-component.tsx";
import type { Point } from "../../../../web/picture/geometry.ts";
import { actionsFor, findProcess } from "./actions.ts";

const ContextMenu = lazyComponent(
  async () => (await import("../../../../web/aria/context-menu.tsx")).ContextMenu,
  {
    subject: "The menu",
    place: "floating",
    close: ({ onClose }) => onClose(),
  },
);

interface MenuPlace {
  /** Null for the network. */
  readonly target: string | null;
  /** In the window's pixels. */
  readonly at: Point;
}

interface ActionMenuProps extends MenuPlace {
  readonly stage: StageAssigns;
  readonly act: (action: Action) => void;
  readonly onClose: () => void;
}

/** When the menu has closed, the focus returns to where it was. */
export function useMenu(): readonly [MenuPlace | null, (place: MenuPlace | null) => void] {
  const [menu, setMenu] = useState<MenuPlace | null>(null);
  const opener = useRef<Element | null>(null);
  // React Aria restores the focus only a frame later, and a key pressed meanwhile would be lost.
  useEffect(() => {
    if (menu === null && opener.current instanceof SVGElement) opener.current.focus();
  }, [menu]);
  const show = (place: MenuPlace | null): void => {
    if (place !== null) opener.current = document.activeElement;
    setMenu(place);
  };
  return [menu, show];
}

export function ActionMenu({ target, at, stage, act, onClose }: ActionMenuProps): ReactNode {
  const label = target === null ? undefined : findProcess(target, stage)?.label;
  const title = label === undefined ? (target ?? "the network") : `${label} ${target}`;
  const entries = actionsFor(target, stage).map((entry) => ({ ...entry, run: () => act(entry.action) }));
  return createPortal(
    <div className="topology-menu">
      <ContextMenu {...{ title, entries, at, onClose }} />
    </div>,
    document.body,
  );
}
