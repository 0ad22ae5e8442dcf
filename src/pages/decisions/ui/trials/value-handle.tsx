/** The slider below the search's plot, with which the user picks a value: by pointer, by touch or by keys. */
import type { KeyboardEvent, ReactNode, Ref } from "react";
import type { VariableValue } from "../../../../platform/mabeam/variables/index.ts";
import type { VariableRange } from "../../../../platform/tuning/model/index.ts";
import { RangeShade } from "../../../../web/parts/range-shade.tsx";
import { sliderProps } from "../../../../web/parts/slider-props.ts";
import { MARGIN } from "../../../../web/picture/search/figure-grid.tsx";
import { placeText, type VariableAxis } from "../../../../web/picture/search/scales.ts";

interface ValueHandleProps {
  readonly ref: Ref<HTMLDivElement>;
  readonly name: string;
  readonly axis: VariableAxis;
  readonly range: VariableRange | undefined;
  readonly value: VariableValue;
  readonly isMoved: boolean;
  readonly onChange: (value: VariableValue) => void;
  readonly onEnter: () => void;
  /** The user has given up a value of their own. */
  readonly onRelease: () => void;
}

export function ValueHandle({
  ref,
  name,
  axis,
  range,
  value,
  isMoved,
  onChange,
  onEnter,
  onRelease,
}: ValueHandleProps): ReactNode {
  const share = axis.shareOf(value);
  const slider = sliderProps(`Your value of ${name}`, axis, value, onChange);
  const onKeyDown = (event: KeyboardEvent): void => {
    slider.onKeyDown(event);
    if (event.key === "Enter") onEnter();
    else if (event.key === "Escape") onRelease();
    else return;
    event.preventDefault();
  };
  return (
    <div
      ref={ref}
      className="value-handle"
      style={{ marginInline: `${MARGIN.left}px ${MARGIN.right}px` }}
      {...slider}
      {...{ onKeyDown, onLostPointerCapture: () => isMoved || onRelease() }}
    >
      <RangeShade range={range} shareOf={axis.shareOf} />
      {/* At the right end it moves inwards, to stay within the card. */}
      <span
        className="value-handle-thumb"
        style={{ left: `${100 * share}%`, translate: `${-50 - 300 * Math.max(0, share - 0.9)}%` }}
      >
        {`‹ ${placeText([value])} ›`}
      </span>
      {/* The hint would cover a part of a range. */}
      {isMoved || range ? null : (
        <span className="value-handle-hint" data-side={share > 0.45 ? "left" : "right"}>
          {/* Beside a handle near the middle there is room only for the short form. */}
          {Math.abs(share - 0.5) < 0.25 ? "drag to try" : "drag to try your own"}
        </span>
      )}
    </div>
  );
}
