/** The open action menu of the stage: where it is, what it acts on, and where the focus goes back to. */
import { type RefObject, useCallback, useEffect, useRef, useState } from "react";
import type { Point } from "./plane.ts";

export interface OpenMenu {
  readonly target: string | null;
  readonly at: Point;
}

export interface StageMenu {
  readonly menu: OpenMenu | null;
  readonly openMenu: (target: string | null, at: Point) => void;
  /** Opens it under the element that was pressed. */
  readonly openMenuAt: (target: string, trigger: HTMLElement) => void;
  readonly closeMenu: () => void;
}

export function useStageMenu(container: RefObject<HTMLElement | null>): StageMenu {
  const [menu, setMenu] = useState<OpenMenu | null>(null);
  const returnTo = useRef<Element | null>(null);
  const openMenu = useCallback((target: string | null, at: Point) => {
    returnTo.current = document.activeElement;
    setMenu({ target, at });
  }, []);
  const closeMenu = useCallback(() => setMenu(null), []);
  // React Aria restores the focus only a frame later, and a key pressed meanwhile would be lost.
  useEffect(() => {
    const element = returnTo.current;
    if (menu === null && (element instanceof HTMLElement || element instanceof SVGElement)) element.focus();
  }, [menu]);
  const openMenuAt = (target: string, trigger: HTMLElement) => {
    const outer = container.current?.getBoundingClientRect();
    const inner = trigger.getBoundingClientRect();
    openMenu(target, {
      x: inner.left - (outer?.left ?? 0),
      y: inner.bottom - (outer?.top ?? 0),
    });
  };
  return { menu, openMenu, openMenuAt, closeMenu };
}
