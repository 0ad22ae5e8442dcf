/** The input for a question: a number, a single choice, multiple choices or a curve. All work by keyboard. */

import { type KeyboardEvent, type PointerEvent, type ReactNode, useEffect, useId, useRef } from "react";
import { formatNumber, unbroken } from "#dashboard/parts/widgets/format.ts";
import { uiStore, useUi } from "#dashboard/state/hooks.ts";
import { select } from "#dashboard/state/ui-store.ts";
import { readGuess, writeGuess } from "../model/guess.ts";
import {
  type ChoiceQuestion,
  type CurveQuestion,
  listOptions,
  NONE_OF_THEM,
  type NumberQuestion,
  type Question,
} from "../model/question.ts";
import { CURVE, CurveFrame, curvePoints, heightAt } from "./curve-frame.tsx";
import "./question.css";

interface FieldProps<Kind extends Question = Question> {
  readonly question: Kind;
  /** Undefined until the field is touched. */
  readonly guess: string | undefined;
  readonly onGuess: (guess: string) => void;
  /** A chapter typesets the formulas in its questions and options. */
  readonly renderText?: (text: string) => ReactNode;
  /** Whether a click on a node or process of the run's picture picks the option of that name. */
  readonly picksInPicture?: boolean;
}

export function QuestionField({ question, ...props }: FieldProps): ReactNode {
  const { renderText = String } = props;
  return (
    <fieldset className="slab question-field">
      <legend>{renderText(unbroken(question.text))}</legend>
      {question.kind === "number" && <NumberField question={question} {...props} />}
      {question.kind === "one" && <ChoiceField question={question} {...props} />}
      {question.kind === "some" && <PickField question={question} {...props} />}
      {question.kind === "curve" && <CurveField question={question} {...props} />}
    </fieldset>
  );
}

/** Shows the scale's limits below it. A value out of range is not an answer, but stays in the field to be corrected. */
function NumberField({ question, guess, onGuess }: FieldProps<NumberQuestion>): ReactNode {
  const scale = useId();
  const { min, max, step, unit } = question;
  const label = unbroken(question.text);
  const isOutside = Boolean(guess) && readGuess(question, guess) === null;
  const shared = {
    ...{ min, max, step, "aria-label": unit === "" ? label : `${label} (${unit})` },
    ...{ "aria-describedby": scale, "aria-invalid": isOutside },
  };
  const range = `${min.toLocaleString("en")} to ${max.toLocaleString("en")}\u00a0${unit}`.trim();
  return (
    <div className="question-field-number">
      <input
        type="range"
        {...shared}
        data-empty={guess === undefined}
        value={guess ?? min + (max - min) / 2}
        onChange={(event) => onGuess(event.currentTarget.value)}
      />
      <input
        type="number"
        {...shared}
        value={guess ?? ""}
        placeholder="–"
        onChange={(event) => onGuess(event.currentTarget.value)}
      />
      <span>{unit}</span>
      <p id={scale} className="hint" aria-live="polite" data-outside={isOutside}>
        {isOutside ? `Enter a value from ${range}.` : `Scale: ${range}`}
      </p>
    </div>
  );
}

function ChoiceField({
  question,
  guess,
  onGuess,
  renderText = String,
}: FieldProps<ChoiceQuestion>): ReactNode {
  const name = useId();
  return (
    <div className="question-field-options">
      {listOptions(question).map(({ index, text }) => (
        <label key={index}>
          <input
            type="radio"
            name={name}
            checked={readGuess(question, guess) === index}
            onChange={() => onGuess(writeGuess(question, index))}
          />
          {renderText(unbroken(text))}
        </label>
      ))}
    </div>
  );
}

function PickField(props: FieldProps<ChoiceQuestion>): ReactNode {
  const { question, guess, onGuess, renderText = String, picksInPicture = false } = props;
  const picked = [readGuess(question, guess) ?? []].flat();
  const toggle = (toggled: number): void => {
    const isIn = (index: number): boolean => picked.includes(index) !== (index === toggled);
    onGuess(writeGuess(question, [...question.options.keys()].filter(isIn)));
  };
  usePicture(picksInPicture ? question.options : [], toggle);
  return (
    <div className="question-field-options control-row question-field-pick">
      {listOptions(question).map(({ index, text }) => (
        <label key={index}>
          <input type="checkbox" checked={picked.includes(index)} onChange={() => toggle(index)} />
          {renderText(unbroken(text))}
        </label>
      ))}
      <label>
        <input type="checkbox" checked={guess === ""} onChange={() => onGuess("")} />
        {NONE_OF_THEM}
      </label>
      {picksInPicture && <span className="hint">or click them in the diagram</span>}
    </div>
  );
}

/** Toggles the option clicked in the picture, then clears the selection so that the next click registers too. */
function usePicture(options: readonly string[], toggle: (index: number) => void): void {
  const selection = useUi((state) => state.selection);
  const index = selection === null ? -1 : options.indexOf(selection);
  useEffect(() => {
    if (index < 0) return;
    select(uiStore, null);
    toggle(index);
  });
}

interface CurveFieldProps {
  readonly question: CurveQuestion;
  readonly guess: string | undefined;
  readonly onGuess: (guess: string) => void;
}

/**
 * The input for drawing a predicted curve, with one point per x value, moved by pointer or arrow keys. Each point is a
 * slider, so the curve also works with a screen reader.
 */
function CurveField({ question, guess, onGuess }: CurveFieldProps) {
  const picture = useRef<SVGSVGElement>(null);
  const { min, max, step, unit, x } = question;
  const drawn = readGuess(question, guess) as readonly number[] | null;
  const heights = drawn ?? x.values.map(() => min + (max - min) / 2);
  const put = (index: number, height: number): void => {
    const inside = Math.min(max, Math.max(min, Math.round(height / step) * step));
    onGuess(
      writeGuess(
        question,
        heights.map((one, i) => (i === index ? inside : one)),
      ),
    );
  };
  const draw = (event: PointerEvent<SVGSVGElement>): void => {
    const box = picture.current?.getBoundingClientRect();
    if (box === undefined || event.buttons === 0) return;
    const [px, py] = [
      ((event.clientX - box.left) / box.width) * CURVE.width,
      ((event.clientY - box.top) / box.height) * CURVE.height,
    ];
    const distances = curvePoints(question, heights).map(([at]) => Math.abs(at - px));
    put(distances.indexOf(Math.min(...distances)), heightAt(question, py));
  };
  const onKeyDown = (event: KeyboardEvent, index: number): void => {
    const by = { ArrowUp: step, ArrowDown: -step, PageUp: 5 * step, PageDown: -5 * step }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    put(index, (heights[index] ?? min) + by);
  };
  return (
    <div className="question-field-curve">
      <CurveFrame
        question={question}
        title={question.text}
        ref={picture}
        onPointerDown={draw}
        onPointerMove={draw}
      >
        <polyline
          className="question-curve-you"
          data-empty={drawn === null}
          points={curvePoints(question, heights).join(" ")}
        />
        {curvePoints(question, heights).map(([cx, cy], i) => (
          <circle
            key={x.values[i]}
            className="question-curve-point"
            cx={cx}
            cy={cy}
            r="9"
            role="slider"
            tabIndex={0}
            aria-orientation="vertical"
            aria-label={`${x.title} ${x.values[i]}`}
            aria-valuemin={min}
            aria-valuemax={max}
            aria-valuenow={heights[i]}
            aria-valuetext={drawn === null ? "–" : formatNumber(heights[i] ?? 0, unit)}
            onKeyDown={(event) => onKeyDown(event, i)}
          />
        ))}
      </CurveFrame>
      <p className="hint">Draw the line: drag, or use the arrow keys on a point.</p>
    </div>
  );
}
