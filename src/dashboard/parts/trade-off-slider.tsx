/** A slider whose two ends are each good for something. It reports a value once the thumb rests, so a drag is one change. */

import { type ReactNode, type Ref, useEffect, useEffectEvent, useState } from "react";
import type { VariableRange } from "#mabeam/tuning/model/index.ts";
import type { VariableValue } from "#mabeam/variables/index.ts";
import { placeText, type VariableAxis } from "./picture/search/scales.ts";
import { describeRange, RangeShade } from "./range-shade.tsx";
import { sliderProps } from "./slider-props.ts";
import "./trade-off-slider.css";

interface TradeOffSliderProps {
  readonly ref?: Ref<HTMLDivElement>;
  readonly label: string;
  readonly axis: VariableAxis;
  readonly ends: readonly [low: ReactNode, high: ReactNode];
  /** The values to write below the track. */
  readonly marks?: readonly VariableValue[];
  readonly range?: VariableRange | undefined;
  readonly value: VariableValue;
  readonly isDisabled: boolean;
  /** The thumb stays where the user has put it until this resolves, and then shows `value` again. */
  readonly onChange: (value: VariableValue) => Promise<void>;
}

const REST_MS = 150;

export function TradeOffSlider({
  ref,
  label,
  axis,
  ends,
  marks = [],
  range,
  value,
  isDisabled,
  onChange,
}: TradeOffSliderProps): ReactNode {
  // An object, so that the answer to an earlier move to the same value does not end this one.
  const [draft, setDraft] = useState<{ readonly value: VariableValue } | null>(null);
  const report = useEffectEvent(onChange);
  useEffect(() => {
    if (draft === null) return undefined;
    const timer = setTimeout(async () => {
      await report(draft.value);
      setDraft((newest) => (newest === draft ? null : newest));
    }, REST_MS);
    return () => clearTimeout(timer);
  }, [draft]);
  const shown = draft?.value ?? value;
  const move = (to: VariableValue): void => {
    if (!isDisabled && to !== shown) setDraft({ value: to });
  };
  return (
    <div className="trade-off">
      <div
        ref={ref}
        className="trade-off-track"
        aria-disabled={isDisabled}
        {...sliderProps(label, axis, shown, move)}
      >
        <RangeShade range={range} shareOf={axis.shareOf} />
        {marks.map((mark) => (
          <small key={String(mark)} style={{ left: `${100 * axis.shareOf(mark)}%` }}>
            {placeText([mark])}
          </small>
        ))}
        <span style={{ left: `${100 * axis.shareOf(shown)}%` }}>{placeText([shown])}</span>
      </div>
      <span>{ends[0]}</span>
      <span>{ends[1]}</span>
      {range && <span className="hint">{describeRange(range)}</span>}
    </div>
  );
}
