/** The two kinds of row on the Variables tab: a metric, and a variable with the button that proposes a value for it. */

import { type ReactNode, useMemo, useRef, useState } from "react";
import { formatSeconds } from "../../../../analysis/figures/numbers.ts";
import { sentenceOf } from "../../../../analysis/tuning/vote-wording.ts";
import { figureText } from "../../../../analysis/tuning/wording.ts";
import { listed, pluralize, SECOND_US } from "../../../../engine/base/index.ts";
import type { Span } from "../../../../host/assigns/board.ts";
import type { MetricCurve, VariableTuning } from "../../../../host/assigns/platform.ts";
import type { VariablesAssigns } from "../../../../host/assigns/views.ts";
import { baselinesText, scoreText } from "../../../../web/picture/score.ts";
import { useBaselines } from "../../../../web/report/use-baselines.ts";
import { type VariableValue, valueText } from "../../../../web/variables/variable-values.ts";
import { unbroken } from "../../../../web/widgets/format.ts";
import { ProposeForm } from "../../../shared/ui/propose-form.tsx";
import { LinePlot } from "../../../shared/ui/rows/plots.tsx";
import { isOverLimit } from "../../../shared/ui/rows/readings.ts";
import { formatSetting, SCORE_ID } from "./variable-curves.ts";

export interface VariableActions {
  readonly onShow: (variable: string) => void;
  readonly onPropose: (variable: string, value: VariableValue, also: readonly string[]) => void;
}

interface LineProps {
  readonly curve: MetricCurve;
  readonly span: Span;
  /** Null while the present is read. */
  readonly cursorS: number | null;
}

const indexAt = ({ timeS }: MetricCurve, atS: number | null): number =>
  timeS.findLastIndex((one) => one <= (atS ?? Infinity));

/** The newest value of the curve's first line up to a moment. */
export function readCurve(curve: MetricCurve, atS: number | null): number | null {
  return curve.lines[0]?.values[indexAt(curve, atS)] ?? null;
}

export function MetricLine({
  curve,
  span,
  cursorS,
  judgesShown,
}: LineProps & { readonly judgesShown: boolean }): ReactNode {
  const baselines = useBaselines();
  const isScore = curve.id === SCORE_ID;
  const title =
    isScore && baselines?.metric === "r2" ? "Validation R²" : sentenceOf(curve.title).slice(0, -1);
  const value = readCurve(curve, cursorS);
  const formatFigure = (figure: number): string =>
    isScore ? scoreText(figure / 100, baselines?.metric === "r2") : figureText(figure, curve.unit);
  // The trials' measurements are drawn only for the time before the line begins.
  const row = useMemo(
    () => ({ ...curve, dots: curve.dots?.filter(({ atS }) => atS < (curve.timeS[0] ?? Infinity)) ?? [] }),
    [curve],
  );
  return (
    <figure className="board-row variable-metric" aria-label={title} data-judges={judgesShown}>
      <figcaption>
        <p>
          <strong>{title}</strong>
        </p>
        <div className="board-figures">
          <b data-trouble={isOverLimit(curve, indexAt(curve, cursorS))}>
            {value === null ? "–" : formatFigure(value)}
          </b>{" "}
          {curve.limit && <span className="board-limit-key">{curve.limit.label}</span>}
        </div>
        <p title={isScore && baselines ? baselinesText(baselines) : undefined}>{curve.hint}</p>
      </figcaption>
      <LinePlot row={row} span={span} timeS={curve.timeS} />
    </figure>
  );
}

interface VariableProps extends LineProps, VariableActions {
  readonly assigns: VariablesAssigns;
  readonly isShown: boolean;
}

export function VariableLine(props: VariableProps): ReactNode {
  const { assigns, curve, span, cursorS, isShown, onShow, onPropose } = props;
  const [isOpen, setIsOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const variable = assigns.variables[curve.id];
  if (variable === undefined) return null;
  const { name, initialValue, applied, agents } = variable;
  const close = (): void => {
    setIsOpen(false);
    button.current?.focus();
  };
  const isRead = (one: VariablesAssigns["history"][number]): boolean =>
    cursorS !== null && one.variable === name && one.atUs <= cursorS * SECOND_US;
  const { value } = assigns.history.findLast(isRead) ?? {
    value: cursorS === null ? variable.value : initialValue,
  };
  const tuning = assigns.tuning?.[name];
  return (
    <figure
      className="board-row variable-line"
      aria-label={curve.title}
      data-shown={isShown || undefined}
      data-changed={variable.value !== initialValue || undefined}
    >
      <figcaption>
        <button
          type="button"
          className="bare-button"
          aria-pressed={isShown}
          title={variable.title && `In plans and code: ${name}`}
          onClick={() => onShow(name)}
        >
          {curve.title}
        </button>{" "}
        <span className="variable-value" title={valueText(value)}>
          {value !== initialValue && `${formatSetting(initialValue, { ...variable, unit: "" })} → `}
          <b>{formatSetting(value, variable)}</b>
        </span>
        {applied < agents && <p>{`applied by ${applied} of ${pluralize(agents, "agent")}`}</p>}
        {isShown && (tuning ? <Judgement {...tuning} /> : <p>{`Allowed: ${variable.bounds}`}</p>)}
      </figcaption>
      <LinePlot row={curve} span={span} timeS={curve.timeS} labelsEachTrial={isShown} />
      <button
        ref={button}
        type="button"
        className="link-button variable-propose"
        aria-expanded={isOpen}
        onClick={() => setIsOpen(!isOpen)}
      >
        Propose<span className="visually-hidden">{` a value for ${curve.title}`}</span>
      </button>
      {isOpen && (
        <div className="board-options">
          <ProposeForm
            variable={variable}
            others={assigns.order
              .flatMap((other) => assigns.variables[other] ?? [])
              .filter((other) => other !== variable && !other.isFrozen)}
            onClose={close}
            onPropose={(wanted, also) => {
              onPropose(name, wanted, also);
              close();
            }}
          />
        </div>
      )}
    </figure>
  );
}

/** What a change is judged by, and what the last trial showed. */
function Judgement({ objectives, trial }: VariableTuning): ReactNode {
  if (objectives.length === 0 && trial === null) return null;
  const goals = objectives.map(({ name, isMaximized }) => `${isMaximized ? "higher" : "lower"} ${name}`);
  return (
    <details>
      <summary>{trial ? `Last trial, ${valueText(trial.to)}: ${trial.status}` : "No trial yet"}</summary>
      {trial && (
        <p>
          {`${[trial.from ?? [], trial.to]
            .flat()
            .map((value) => valueText(value))
            .join(" → ")} at ${unbroken(formatSeconds(trial.atUs / SECOND_US))}`}
          {trial.together.length > 0 ? `, with ${listed(trial.together)}` : ""}
        </p>
      )}
      {trial?.effects.map((effect) => (
        <p key={effect}>{effect}</p>
      ))}
      {goals.length > 0 && (
        <p
          title={objectives.map(({ description }) => description).join(" ")}
        >{`Judged by ${listed(goals)}.`}</p>
      )}
    </details>
  );
}
