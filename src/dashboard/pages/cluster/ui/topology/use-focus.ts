/**
 * One tab stop for the whole picture, which the arrow keys move.
 *
 * Invariants
 * - Exactly one drawn entity has the tab stop: the one last focused, else the selected one, else the first node.
 * - When the focused process dies, its node gets the focus.
 */
import { type RefObject, useLayoutEffect, useRef, useState } from "react";
import { isMoveKey, moveFrom, type Neighbourhood, type Spot, spotOf } from "./neighbourhood.ts";

export interface Focus {
  readonly spot: Spot | null;
  /** False if the key leads nowhere. */
  readonly move: (key: string) => boolean;
  /** Records where the browser has put the focus: on an entity, or outside the picture. */
  readonly notice: (id: string | null) => void;
}

export function useFocus(
  tree: RefObject<Element | null>,
  map: Neighbourhood,
  selection: string | null,
): Focus {
  const [wanted, setWanted] = useState<Spot | null>(null);
  const holdsFocus = useRef(false);
  const isDrawn = wanted !== null && spotOf(wanted.id, map) !== null;
  const spot = isDrawn
    ? wanted
    : (spotOf(wanted?.home ?? selection, map) ?? spotOf(map.order[0] ?? null, map));
  const id = spot?.id;
  // In a large cluster, a link has an element only once it has the tab stop.
  useLayoutEffect(() => {
    if (holdsFocus.current && id !== undefined)
      tree.current?.querySelector<SVGElement>("[tabindex='0']")?.focus();
  }, [tree, id]);
  return {
    spot,
    move(key) {
      const to = spot !== null && isMoveKey(key) ? moveFrom(spot, key, map) : null;
      if (to === null) return false;
      holdsFocus.current = true;
      setWanted(to);
      return true;
    },
    notice(focused) {
      holdsFocus.current = focused !== null;
      if (focused !== null) setWanted(focused === id ? spot : spotOf(focused, map));
    },
  };
}
