/** Nodes, processes and links can be selected. To a screen reader they are a flat tree, with processes at level two. */
import type { SVGProps } from "react";

export interface EntityState {
  readonly selection: string | null;
  /** The one entity that Tab reaches. */
  readonly tabStop: string | null;
}

export function entityProps(
  id: string,
  words: string,
  { selection, tabStop }: EntityState,
  level = 1,
): SVGProps<SVGGElement> & { readonly "data-entity": string } {
  return {
    "data-entity": id,
    role: "treeitem",
    "aria-level": level,
    "aria-label": words,
    "aria-selected": selection === id,
    tabIndex: tabStop === id ? 0 : -1,
  };
}

export function entityOf(target: EventTarget | null): string | null {
  return target instanceof Element
    ? (target.closest("[data-entity]")?.getAttribute("data-entity") ?? null)
    : null;
}
