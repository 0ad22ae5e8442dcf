/**
 * The overview strip: a timeline of the whole run, as a slider for pointer, keyboard and screen reader. The same
 * moments are available as a list beside it.
 *
 * Invariant: React renders it only for a new branch or theme; per-frame updates bypass React (strip-scene.ts).
 */
import { type KeyboardEvent, type PointerEvent, useEffect, useMemo, useRef } from "react";
import { MarkKey } from "../parts/mark-key.tsx";
import { PHONE, useMedia } from "../parts/widgets/use-media.ts";
import { runStore, uiStore, useAssigns, useUi } from "../state/hooks.ts";
import type { Session } from "../state/session.ts";
import { useSession } from "../state/session-context.tsx";
import { themeOf } from "../state/ui-store.ts";
import { Scrubber } from "./scrubber.ts";
import { createStripScene, type Place, type Probe, type StripScene } from "./strip-scene.ts";

const LANES_MAX = 2;
const LANES_MAX_PHONE = 1;

export function StripSlider() {
  const session = useSession();
  const theme = useUi(themeOf);
  const lanesMax = useMedia(PHONE) ? LANES_MAX_PHONE : LANES_MAX;
  const others = useAssigns("timeline", ({ branchOrder }) => branchOrder.length - 1);
  const lanes = Math.min(lanesMax, others ?? 0);
  const slider = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const now = useRef<HTMLDivElement>(null);
  const tip = useRef<HTMLDivElement>(null);
  const scene = useRef<StripScene>(null);
  const scrubber = useMemo(() => new Scrubber({ session, runStore, uiStore }), [session]);
  useEffect(() => scrubber.start(), [scrubber]);
  useEffect(() => {
    if (!slider.current || !canvas.current || !now.current || !tip.current) return;
    const elements = { slider: slider.current, canvas: canvas.current, now: now.current, tip: tip.current };
    const made = createStripScene(elements, runStore, lanesMax);
    scene.current = made;
    const refresh = () => made.refresh(runStore.getState().scrub?.us ?? null);
    const resize = new ResizeObserver(() => {
      made.repaint();
      refresh();
    });
    resize.observe(slider.current);
    refresh();
    const stop = runStore.subscribe((state, before) => {
      if (state.assigns.timeline !== before.assigns.timeline || state.scrub?.us !== before.scrub?.us)
        refresh();
    });
    return () => {
      stop();
      resize.disconnect();
      scene.current = null;
    };
  }, [lanesMax]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another theme means other colours under the same names.
  useEffect(() => scene.current?.repaint(), [theme]);
  const input = useStripInput({ session, scene: () => scene.current, scrubber });
  return (
    <div
      ref={slider}
      className="strip"
      data-lanes={lanes}
      role="slider"
      tabIndex={0}
      aria-label="Timeline position"
      aria-disabled={others === null}
      aria-valuemin={0}
      aria-valuemax={0}
      aria-valuenow={0}
      {...input}
    >
      <canvas ref={canvas} className="strip-canvas" />
      <div ref={now} className="strip-now" hidden={others === null} />
      <div ref={tip} className="strip-tip number" hidden />
      <MarkKey className="strip-key" />
    </div>
  );
}

// Keyboard and pointer input of the overview strip.
//
// Invariants
// - A click on a mark seeks to exactly its time; a click beyond the simulated range runs forward to that time.
// - A drag stays within the simulated range, so it cannot run the simulation by accident.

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

interface StripInput {
  readonly session: Session;
  /** The scene exists once the strip is on the page. */
  readonly scene: () => StripScene | null;
  readonly scrubber: Scrubber;
}

function useStripInput({ session, scene, scrubber }: StripInput) {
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
