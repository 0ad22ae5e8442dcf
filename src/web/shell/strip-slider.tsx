/**
 * The overview strip: a timeline of the whole run, as a slider for pointer, keyboard and screen reader. The same
 * moments are available as a list beside it.
 *
 * Invariant: React renders it only for a new branch or theme; per-frame updates bypass React (strip-scene.ts).
 */
import { useEffect, useMemo, useRef } from "react";
import { runStore, uiStore, useAssigns, useUi } from "../state/hooks.ts";
import { themeOf } from "../state/ui-store.ts";
import { PHONE, useMedia } from "../widgets/use-media.ts";
import { MarkKey } from "./mark-key.tsx";
import { Scrubber } from "./scrubber.ts";
import { useSession } from "./session-context.tsx";
import { useStripInput } from "./strip-input.ts";
import { createStripScene, type StripScene } from "./strip-scene.ts";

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
