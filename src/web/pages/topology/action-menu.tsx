/** What can be done to an entity, after a right click, a long press or M. */
import { type ReactNode, useEffect, useState } from "react";
import { createPortal } from "react-dom";
import type { StageAssigns } from "../../../host/assigns/views.ts";
import type { Action } from "../../../host/protocol.ts";
import { lazyComponent } from "../../loading/lazy-component.tsx";
import type { Point } from "../../picture/geometry.ts";
import { actionsFor, findProcess } from "./actions.ts";

const ContextMenu = lazyComponent(async () => (await import("../../aria/context-menu.tsx")).ContextMenu, {
  subject: "The menu",
  place: "floating",
  close: ({ onClose }) => onClose(),
});

export interface MenuPlace {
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

export function ActionMenu({ target, at, stage, act, onClose }: ActionMenuProps): ReactNode {
  const [opener] = useState(() => document.activeElement);
  // React Aria restores the focus only a frame later, and a key pressed meanwhile would be lost.
  useEffect(() => () => void (opener instanceof SVGElement && opener.focus()), [opener]);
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
