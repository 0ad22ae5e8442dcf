/** Turns the page's steps, which are a parameter of its view: by keys, and for links that name a slide. */

import { useEffect, useLayoutEffect } from "react";
import { NOTHING_CARRIED, namesTourSlide } from "#dashboard/state/carried.ts";
import { uiStore, useUi } from "#dashboard/state/hooks.ts";
import { type Params, setParams } from "#dashboard/state/ui-store.ts";
import { shortcutFor } from "#dashboard/tools/shortcuts/shortcuts.ts";
import { mayRun } from "#dashboard/tools/shortcuts/use-shortcuts.ts";
import { findStepOfSlide, STEP_IDS, type StepId } from "../view/steps.ts";

const TURNS: Readonly<Record<string, number>> = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 };

/** Changes some parameters of the open page's view, and keeps the others. */
export function changeParams(changes: Params): void {
  const { lens, params } = uiStore.getState();
  setParams(uiStore, lens, { ...params[lens], ...changes });
}

/** The arrows turn steps wherever they would otherwise step the run. A presenter's remote sends Page Up and Page Down. */
function isTurn(event: KeyboardEvent): boolean {
  const { display, demoOpen } = uiStore.getState();
  const hasModifier = event.shiftKey || event.ctrlKey || event.metaKey || event.altKey;
  if (hasModifier || event.defaultPrevented || demoOpen) return false;
  if (event.key.startsWith("Page")) return display.frame === "present";
  const isCovered = event.target instanceof Element && event.target.closest(".popover, dialog") !== null;
  const shortcut = shortcutFor(event);
  return !isCovered && shortcut !== undefined && mayRun(shortcut, event.target);
}

export function useStepKeys(step: StepId): void {
  // A layout effect, so that a key pressed right after a step appears turns from that step.
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      const by = TURNS[event.key];
      if (by === undefined || !isTurn(event)) return;
      // The dashboard's own keys listen on the window, after this.
      event.preventDefault();
      event.stopPropagation();
      const next = STEP_IDS[STEP_IDS.indexOf(step) + by];
      if (next !== undefined) changeParams({ step: next });
    };
    document.addEventListener("keydown", onKeyDown);
    return () => document.removeEventListener("keydown", onKeyDown);
  }, [step]);
}

/** Replaces a link's `slide` by its step. */
export function useSlideAsStep(): void {
  const slide = useUi(({ carried }) => (namesTourSlide(carried) ? carried.slide : undefined));
  useEffect(() => {
    if (slide === undefined) return;
    const { slide: _, ...others } = uiStore.getState().carried;
    uiStore.setState({ carried: Object.keys(others).length === 0 ? NOTHING_CARRIED : others });
    changeParams({ step: findStepOfSlide(slide) });
  }, [slide]);
}
