/**
 * Keyboard and pointer input of the overview strip.
 *
 * Invariants
 * - A click on a mark seeks to exactly its time; a click beyond the simulated range runs forward to that time.
 * - A drag stays within the simulated range, so it cannot run the simulation by accident.
 */
import { type KeyboardEvent, type PointerEvent, useRef } from "react";
import { runStore } from "../state/hooks.ts";
import type { Session } from "../state/session.ts";
import type { Scrubber } from "./scrubber.ts";
import type { Place, Probe, StripScene } from "./strip-scene.ts";

const ARROW_US = 100_000;
const PAGE_US = 1_000_000;
/** Page Up and Page Down move by at least this fraction of the simulated range, so that long runs can be crossed. */
const PAGE_SHARE = 0.05;
/** A smaller movement counts as a click, and stays on the clicked mark. */
const DRAG_PX_MIN = 4;

/** Where a key leads from `atUs`; null when the key is not one of a slider. */
export function keyTargetUs(key: string, atUs: number, frontierUs: number): number | null {
  const pageUs = Math.max(PAGE_US, Math.round(frontierUs * PAGE_SHARE));
  const targets: Readonly<Record<string, number>> = {
    ArrowLeft: atUs - ARROW_US,
    ArrowDown: atUs - ARROW_US,
    ArrowRight: atUs + ARROW_US,
    ArrowUp: atUs + ARROW_US,
    PageDown: atUs - pageUs,
    PageUp: atUs + pageUs,
    Home: 0,
    End: frontierUs,
  };
  const target = targets[key];
  return target === undefined ? null : Math.min(frontierUs, Math.max(0, target));
}

export interface StripInput {
  readonly session: Session;
  /** The scene exists once the strip is on the page. */
  readonly scene: () => StripScene | null;
  readonly scrubber: Scrubber;
}

export function useStripInput({ session, scene, scrubber }: StripInput) {
  /** Where the pointer went down, whether that was within the simulated range, and whether it has moved since. */
  const drag = useRef<{ readonly x: number; readonly isKnown: boolean; isMoving: boolean } | null>(null);
  const frontierUs = () => runStore.getState().assigns.timeline?.frontierUs ?? 0;
  const onPress = (event: PointerEvent<HTMLElement>, probe: Probe) => {
    const { lane, mark, us, isKnown } = probe;
    if (lane !== null && event.pointerType !== "touch")
      return void session.transport({ kind: "branch", id: lane.id, us: Math.min(us, lane.toUs) });
    drag.current = { x: event.clientX, isKnown, isMoving: false };
    event.currentTarget.setPointerCapture(event.pointerId);
    const targetUs = mark?.mark.atUs ?? us;
    if (targetUs > frontierUs()) return void session.transport({ kind: "seek", us: targetUs });
    scrubber.jumpTo(targetUs);
  };
  const onDrag = (event: PointerEvent<HTMLElement>, { us, isKnown }: Probe) => {
    if (drag.current === null) return;
    // A slip of the pointer must not cut short a seek into the future.
    if (!drag.current.isKnown && !drag.current.isMoving && !isKnown) return;
    drag.current.isMoving ||= Math.abs(event.clientX - drag.current.x) >= DRAG_PX_MIN;
    if (!drag.current.isMoving) return;
    scrubber.moveTo(Math.min(us, frontierUs()));
  };
  const endDrag = () => {
    drag.current = null;
    scrubber.seekNow();
  };
  return {
    onKeyDown(event: KeyboardEvent<HTMLElement>) {
      const { assigns, scrub } = runStore.getState();
      const facts = assigns.timeline;
      if (facts === undefined || event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
      const target = keyTargetUs(event.key, scrub?.us ?? facts.nowUs, facts.frontierUs);
      if (target === null) return;
      event.preventDefault();
      if (event.repeat) scrubber.moveTo(target);
      else scrubber.jumpTo(target);
    },
    onKeyUp: () => scrubber.seekNow(),
    onPointerDown(event: PointerEvent<HTMLElement>) {
      const probe = scene()?.probe(placeOf(event)) ?? null;
      if (event.button === 0 && probe !== null) onPress(event, probe);
    },
    onPointerMove(event: PointerEvent<HTMLElement>) {
      const place = placeOf(event);
      const probe = scene()?.probe(place) ?? null;
      scene()?.pointAt(place);
      if (probe !== null) onDrag(event, probe);
    },
    onPointerUp: endDrag,
    onPointerCancel: endDrag,
    onPointerLeave() {
      scene()?.pointAt(null);
    },
  };
}

function placeOf(event: PointerEvent<HTMLElement>): Place {
  const box = event.currentTarget.getBoundingClientRect();
  return { x: event.clientX - box.left, y: event.clientY - box.top };
}
