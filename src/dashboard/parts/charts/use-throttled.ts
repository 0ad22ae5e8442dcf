/**
 * Throttles a record of the past, such as a time series or a log, which is costly to draw or must stay still to be read. The
 * last value is never lost: it is shown when the interval ends. Never use it for the present state, which would then
 * contradict the rest of the frame.
 */
import { useEffect, useRef, useState } from "react";
import { useRunState } from "../../state/hooks.ts";

export const CHART_INTERVAL_MS = 250;

/** A change of `urgent` bypasses the throttle, so that user actions show at once. So does a drag of the timeline. */
export function useThrottled<T>(value: T, intervalMs: number = CHART_INTERVAL_MS, urgent: unknown = null): T {
  const isScrubbing = useRunState(({ scrub }) => scrub !== undefined);
  const [shown, setShown] = useState<{ readonly value: T; readonly urgent: unknown } | null>({
    value,
    urgent,
  });
  const shownAt = useRef(Number.NEGATIVE_INFINITY);
  useEffect(() => {
    if (isScrubbing) return setShown(null);
    const wait = shownAt.current + intervalMs - performance.now();
    const show = () => {
      shownAt.current = performance.now();
      setShown({ value, urgent });
    };
    if (wait <= 0) {
      show();
      return undefined;
    }
    const timer = setTimeout(show, wait);
    return () => clearTimeout(timer);
  }, [value, urgent, intervalMs, isScrubbing]);
  return !isScrubbing && shown !== null && Object.is(shown.urgent, urgent) ? shown.value : value;
}
