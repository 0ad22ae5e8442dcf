/** The variables and their metrics as rows on one time axis, which a cursor reads and a click rewinds. */

import { type ReactNode, useMemo, useState } from "react";
import { labelVariable } from "../../../../analysis/tuning/variable-wording.ts";
import { listedUpTo, SECOND_US } from "../../../../engine/base/index.ts";
import type { Span } from "../../../../host/assigns/board.ts";
import type { MetricCurve } from "../../../../host/assigns/platform.ts";
import type { VariablesAssigns } from "../../../../host/assigns/views.ts";
import { spanOf } from "../../../../host/board/params.ts";
import { useThrottled } from "../../../../web/charts/use-throttled.ts";
import { ValueTable } from "../../../../web/charts/value-table.tsx";
import type { PageProps } from "../../../../web/page.ts";
import { useRunCommands } from "../../../../web/parts/story-actions.tsx";
import { useRun } from "../../../../web/state/hooks.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import { covers, figureText, timeText } from "../../../shared/ui/rows/readings.ts";
import { RangeSelect, TimeLayer } from "../../../shared/ui/rows/time-layer.tsx";
import {
  describeChanges,
  formatSetting,
  groupCurves,
  listIdleVariables,
  listMarks,
} from "./variable-curves.ts";
import { MetricLine, readCurve, type VariableActions, VariableLine } from "./variable-lines.tsx";

const REDRAW_MS = 500;
const TABLE = { rowsMax: 60, heightPx: 320 } as const;

interface BoardProps extends VariableActions, Pick<PageProps<"variables">, "params" | "setParams"> {
  readonly assigns: VariablesAssigns;
  /** The variable whose row is high, and whose changes are marked. */
  readonly shown: string | undefined;
}

/** The plots follow a playing run twice a second. The figures beside them are always those of the present. */
function useCurves(newest: VariablesAssigns, shown: string | undefined, range: string) {
  const isMoving = useRun((run) => run.playing || run.seekPercent !== null);
  const assigns = useThrottled(newest, REDRAW_MS, isMoving ? null : newest);
  return useMemo(() => {
    const nowS = assigns.endUs / SECOND_US;
    const span = spanOf({ range }, nowS, nowS);
    const happenings = listMarks(assigns, shown).filter(({ atS }) => covers(span, atS));
    return {
      axis: { span, nowS, latestS: nowS, timeS: [Math.min(nowS, span[1])], happenings },
      groups: groupCurves(assigns, shown, span),
      idle: listIdleVariables(assigns, shown),
    };
  }, [assigns, shown, range]);
}

export function VariableBoard({ assigns, shown, params, setParams, ...actions }: BoardProps): ReactNode {
  const commands = useRunCommands();
  const range = String(params["range"] ?? "all");
  const { axis, groups, idle } = useCurves(assigns, shown, range);
  const [readS, setReadS] = useState<number | null>(null);
  const [asTable, setAsTable] = useState(false);
  const { span } = axis;
  const allCurves = groups.flatMap(({ metric, curves }) => [metric ?? [], ...curves].flat());
  const cursorS = readS !== null && covers(span, readS) ? readS : null;
  const setRange = (wanted: string): void => setParams({ ...params, range: wanted });
  const go = (atS: number): void => {
    setReadS(null);
    commands?.().transport({ kind: "seek", us: Math.round(atS * SECOND_US) });
  };
  const valueText =
    cursorS === null
      ? "The newest moment"
      : `At ${timeText(cursorS)}: ${allCurves
          .map((curve) => `${curve.title} ${figureText(curve, readCurve(curve, cursorS))}`)
          .join(", ")}.`;
  return (
    <section className="card board variable-board" aria-label="Variables over time">
      <header>
        <h2>{describeChanges(assigns)}</h2>
        <div className="control-row">
          <Button onPress={() => setAsTable(!asTable)}>{asTable ? "Show as chart" : "Show as table"}</Button>
          <RangeSelect {...{ span, range, setRange }} />
        </div>
      </header>
      {asTable && <CurveTable curves={allCurves} span={[span[0], Math.min(span[1], axis.nowS)]} />}
      <div className="board-rows" hidden={asTable}>
        <p className="board-range variable-key">
          <span data-mark="line">value in force</span> {assigns.tuning && <span data-mark="dot">trial</span>}
        </p>
        <TimeLayer board={axis} {...{ cursorS, valueText }} onRead={setReadS} onGo={go} onRange={setRange} />
        {groups.flatMap(({ metric, curves }) => [
          metric ? (
            <MetricLine
              key={`metric ${metric.id}`}
              curve={metric}
              judgesShown={curves.some(({ id }) => id === shown)}
              {...{ span, cursorS }}
            />
          ) : (
            groups.length > 1 && (
              <p key="unmeasured" className="variable-unmeasured">
                Without a metric
              </p>
            )
          ),
          ...curves.map((curve) => (
            <VariableLine
              key={`variable ${curve.id}`}
              isShown={curve.id === shown}
              {...{ assigns, curve, span, cursorS }}
              {...actions}
            />
          )),
        ])}
      </div>
      {idle.length > 0 && !asTable && <IdleVariables {...{ assigns, idle }} onShow={actions.onShow} />}
    </section>
  );
}

/** The newest moment, and then whole seconds backwards. A cell also lists the trials that ended since the row below it. */
function CurveTable({
  curves,
  span: [fromS, toS],
}: {
  readonly curves: readonly MetricCurve[];
  readonly span: Span;
}): ReactNode {
  const stepS = Math.max(1, Math.ceil((toS - fromS) / TABLE.rowsMax));
  const times = [toS];
  for (let atS = stepS * (Math.ceil(toS / stepS - 0.1) - 1); atS >= fromS; atS -= stepS) times.push(atS);
  const cellOf = (curve: MetricCurve, atS: number, sinceS = -Infinity): string => {
    const trials = curve.variable?.trials.map(({ span, value }) => ({ atS: span[1], value })) ?? [];
    const tried = [...trials, ...(curve.dots ?? [])]
      .filter((one) => one.atS > sinceS && one.atS <= atS)
      .map(({ value }) => figureText(curve, value));
    const inForce = figureText(curve, readCurve(curve, atS));
    return tried.length === 0 ? inForce : `${inForce} (trial: ${listedUpTo(3, [...new Set(tried)])})`;
  };
  return (
    <ValueTable
      title="Variables over time"
      columns={["time", ...curves.map(({ title }) => title)]}
      rows={times.map((atS, at) => [
        timeText(atS),
        ...curves.map((curve) => cellOf(curve, atS, times[at + 1])),
      ])}
      height={TABLE.heightPx}
    />
  );
}

interface IdleProps extends Pick<BoardProps, "assigns" | "onShow"> {
  readonly idle: readonly string[];
}

function IdleVariables({ assigns, idle, onShow }: IdleProps): ReactNode {
  const choose = (name: string, button: HTMLElement): void => {
    // The button gives way to a row, which takes over the focus.
    const board = button.closest(".variable-board");
    onShow(name);
    requestAnimationFrame(() => board?.querySelector<HTMLElement>("[data-shown] button")?.focus());
  };
  return (
    <footer className="control-row">
      Unchanged:
      {idle
        .flatMap((name) => assigns.variables[name] ?? [])
        .map((variable) => (
          <button
            key={variable.name}
            type="button"
            className="button"
            onClick={({ currentTarget }) => choose(variable.name, currentTarget)}
          >
            {labelVariable(variable)} <b>{formatSetting(variable.value, variable)}</b>
          </button>
        ))}
    </footer>
  );
}
