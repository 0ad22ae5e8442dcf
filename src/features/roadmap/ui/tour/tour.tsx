/** The tour: five slides of one cluster before and after, and the measured result. It covers the page and leaves the open run alone. */
import { type ReactNode, useEffect, useMemo, useRef } from "react";
import { Spotlight } from "../../../../teaching/class/ui/teach/spotlight.tsx";
import { NOTHING_CARRIED } from "../../../../web/state/carried.ts";
import { uiStore, useUi } from "../../../../web/state/hooks.ts";
import { IconButton } from "../../../../web/widgets/button.tsx";
import { Icon } from "../../../../web/widgets/icon.tsx";
import { useCloseOnBack } from "../../../../web/widgets/use-close-on-back.ts";
import type { CriterionRow, Measurement } from "../../view/assigns.ts";
import { CriteriaChart } from "../criteria-chart.tsx";
import { StagePair } from "../replay/stage-pair.tsx";
import { useClock } from "../replay/use-clock.ts";
import { useRecordings } from "../replay/use-recordings.ts";
import { CLUSTER_SLIDES, tourOrder } from "./slides.ts";
import "./tour.css";

const COUNT = CLUSTER_SLIDES.length + 1;
const STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 };

/** From 1; null without a tour. It is the link's `slide`, unless that belongs to a talk. */
export function useTourSlide(): number | null {
  return useUi(({ carried: { deck, slide } }) =>
    deck !== undefined || slide === undefined ? null : within(Number(slide)),
  );
}

const within = (slide: number): number => Math.min(COUNT, Math.max(1, Math.round(slide) || 1));

export function showTourSlide(slide: number): void {
  const { deck: _, ...carried } = uiStore.getState().carried;
  uiStore.setState({ carried: { ...carried, slide: String(within(slide)) } });
}

function endTour(): void {
  const { slide: _, ...carried } = uiStore.getState().carried;
  uiStore.setState({ carried: Object.keys(carried).length === 0 ? NOTHING_CARRIED : carried });
}

/** The dashboard behind the tour hears no keys. */
function onKey(event: KeyboardEvent): void {
  event.stopPropagation();
  const isSliding = event.target instanceof HTMLInputElement && event.key.startsWith("Arrow");
  const by = isSliding || event.ctrlKey || event.metaKey || event.altKey ? undefined : STEPS[event.key];
  if (event.key === "Escape") endTour();
  if (by === undefined) return;
  event.preventDefault();
  if (!event.repeat) showTourSlide(within(Number(uiStore.getState().carried.slide)) + by);
}

interface TourProps {
  readonly slide: number;
  readonly seed: number;
  readonly rows: readonly CriterionRow[];
  readonly measurement: Omit<Measurement, "results">;
}

function resultCaption({ rows, measurement }: TourProps): string {
  const shown = rows.filter(({ headline }) => headline !== null);
  const measured = shown.filter(({ before, after }) => before !== null && after !== null);
  const [before, after] = (["before", "after"] as const).map(
    (side) => `${measurement[side]} meets ${measured.filter((row) => row[side]?.met).length}`,
  );
  const which =
    measured.length === shown.length
      ? `these ${shown.length} criteria`
      : `the ${measured.length} criteria measured so far`;
  return measured.length === 0
    ? "The criteria are being measured…"
    : `Of ${which}, stage ${before} and stage ${after}.`;
}

export function Tour(props: TourProps): ReactNode {
  const { slide, seed, rows, measurement } = props;
  const dialog = useRef<HTMLDialogElement>(null);
  useCloseOnBack(endTour);
  useEffect(() => {
    const [element, opener] = [dialog.current, document.activeElement];
    element?.showModal();
    window.addEventListener("keydown", onKey, true);
    return () => {
      window.removeEventListener("keydown", onKey, true);
      element?.close();
      if (opener instanceof HTMLElement) opener.focus();
    };
  }, []);
  const order = tourOrder(seed);
  const { pair, problem } = useRecordings(order);
  const entry = CLUSTER_SLIDES[slide - 1];
  const shown = useMemo(() => (pair && entry?.of(pair)) ?? null, [pair, entry]);
  const scene = shown?.scene ?? null;
  const clock = useClock(scene);
  const waiting =
    problem === null ? "Running the cluster at both stages…" : `The runs could not be recorded: ${problem}`;
  const spots = entry === undefined ? [".criteria-phase"] : shown?.spots;
  const turn = (by: number) => ({
    disabled: within(slide + by) === slide,
    onPress: () => showTourSlide(slide + by),
  });
  return (
    <dialog ref={dialog} className="tour" aria-label="Tour" onCancel={endTour}>
      <header>
        <div aria-live="polite">
          <h2>{entry?.title ?? "The result, measured"}</h2>
          <p>{entry === undefined ? resultCaption(props) : (shown?.caption ?? waiting)}</p>
        </div>
        <nav aria-label="Slides">
          <IconButton label="Previous slide" shortcut="←" icon={<Icon name="chevronLeft" />} {...turn(-1)} />
          <span className="number">{`${slide} / ${COUNT}`}</span>
          <IconButton label="Next slide" shortcut="→" icon={<Icon name="chevronRight" />} {...turn(1)} />
          <IconButton label="End the tour" shortcut="Esc" icon={<Icon name="close" />} onPress={endTour} />
        </nav>
      </header>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard. */}
      <div className="tour-slide" tabIndex={0}>
        {entry === undefined ? (
          <CriteriaChart {...{ rows, measurement }} />
        ) : (
          <StagePair stages={order.stages} {...{ pair, scene, clock }} />
        )}
      </div>
      {spots === undefined ? null : <Spotlight target={`.tour :is(${spots.join(", ")})`} />}
    </dialog>
  );
}
