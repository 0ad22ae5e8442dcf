/**
 * Keyboard and pointer input of the overview strip.
 *
 * Invariants
 * - A click on a mark seeks to exactly its time; a click beyond the simulated range runs forward to that time.
 * - A drag stays within the simulated range, so it cannot run the simulation by accident.
 */
import { type KeyboardEvent, type PointerEvent, useRef } from "react";
import type { TimelineAssigns } from "../../host/assigns/views.ts";
import { scrubbingStore } from "../state/scrubbing.ts";
import type { Session } from "../state/session.ts";
import type { Place, Probe, StripScene } from "./strip-scene.ts";
import type { Seeker } from "./strip-seek.ts";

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
  readonly timeline: () => TimelineAssigns | undefined;
  /** The scene exists once the strip is on the page. */
  readonly scene: () => StripScene | null;
  readonly seeker: Seeker;
}

export function useStripInput({ session, timeline, scene, seeker }: StripInput) {
  /** Where the pointer went down, whether that was within the simulated range, and whether it has moved since. */
  const drag = useRef<{ readonly x: number; readonly isKnown: boolean; isMoving: boolean } | null>(null);
  const seek = (us: number) => {
    seeker.seek(us);
    scene()?.refresh(us);
  };
  const onPress = (event: PointerEvent<HTMLElement>, probe: Probe) => {
    const { lane, mark, us, isKnown } = probe;
    if (lane !== null && event.pointerType !== "touch")
      return void session.transport({ kind: "branch", id: lane.id, us: Math.min(us, lane.toUs) });
    drag.current = { x: event.clientX, isKnown, isMoving: false };
    event.currentTarget.setPointerCapture(event.pointerId);
    seek(mark?.mark.atUs ?? us);
  };
  const onDrag = (event: PointerEvent<HTMLElement>, { us, isKnown }: Probe) => {
    if (drag.current === null) return;
    // A slip of the pointer must not cut short a seek into the future.
    if (!drag.current.isKnown && !drag.current.isMoving && !isKnown) return;
    drag.current.isMoving ||= Math.abs(event.clientX - drag.current.x) >= DRAG_PX_MIN;
    if (!drag.current.isMoving) return;
    scrubbingStore.setState(true);
    seek(Math.min(us, timeline()?.frontierUs ?? 0));
  };
  const endDrag = () => {
    drag.current = null;
  };
  return {
    onKeyDown(event: KeyboardEvent<HTMLElement>) {
      const facts = timeline();
      if (facts === undefined || event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
      const target = keyTargetUs(event.key, seeker.targetUs() ?? facts.nowUs, facts.frontierUs);
      if (target === null) return;
      event.preventDefault();
      seek(target);
    },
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
