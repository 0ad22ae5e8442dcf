/** Draw a digit: the agents classify the students' drawings, and a wall shows the recent ones. */

import { memo, type ReactNode } from "react";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { SIDE } from "#ml/drawing.ts";
import { answerText, inksOf } from "../../../model/activities/digit.ts";
import { type ActivityContext, defineActivity } from "../activity.ts";
import {
  type DigitsState,
  type Drawing,
  NO_DRAWINGS,
  ownDrawing,
  parseDrawing,
  receiveDrawing,
  runDrawings,
  WALL_SIZE,
} from "./digit-state.ts";
import { StartButton, useReadiness } from "./start-button.tsx";
import "./activities.css";

const Tile = memo(function Tile({ drawing, name }: { readonly drawing: Drawing; readonly name: string }) {
  const { pixels, answer } = drawing;
  const label = `${name}: ${answer === null ? "no answer yet" : answerText(answer)}`;
  return (
    <li title={label}>
      <svg viewBox={`0 0 ${SIDE} ${SIDE}`} role="img" aria-label={label} shapeRendering="crispEdges">
        {[...inksOf(pixels).entries()]
          .filter(([, ink]) => ink > 0)
          .map(([at, ink]) => (
            <rect key={at} x={at % SIDE} y={Math.floor(at / SIDE)} width={1} height={1} fillOpacity={ink} />
          ))}
      </svg>
      <span aria-hidden="true">
        <b>{answer?.digit ?? "?"}</b> {answer?.answered ? `${answer.agreed} of ${answer.answered}` : ""}
      </span>
    </li>
  );
});

interface PanelProps {
  readonly state: DigitsState;
  readonly context: ActivityContext<DigitsState>;
}

function DigitPanel({ state, context }: PanelProps): ReactNode {
  const readiness = useReadiness(true);
  const set = (fields: Partial<DigitsState>): void => context.update((now) => ({ ...now, ...fields }));
  const names = new Map(context.students().map(({ number, nickname }) => [number, nickname]));
  const waiting = state.drawings.filter(({ answer }) => answer === null).length;
  const stop = <Button onPress={() => set({ isOpen: false, drawings: [] })}>Stop drawing</Button>;
  if (!state.isOpen || readiness !== "ready")
    return (
      <div className="activity">
        <p>Students draw digits, and every running agent classifies them with its current model.</p>
        <StartButton session={context.session} readiness={readiness} onStart={() => set({ isOpen: true })}>
          Let students draw
        </StartButton>
        {state.isOpen ? stop : null}
      </div>
    );
  return (
    <div className="activity">
      <p className="activity-title">
        {state.drawings.length === 0 ? "Waiting for drawings." : "What the agents read, and how many agree"}
      </p>
      {waiting > 0 && state.waitsFor !== null ? (
        <p className="hint">{`${waiting} waiting. ${state.waitsFor}`}</p>
      ) : null}
      {state.showsWall && state.drawings.length > 0 ? (
        <ul className="digit-wall" aria-label="Recent drawings">
          {state.drawings
            .slice(-WALL_SIZE)
            .toReversed()
            .map((one) => (
              <Tile key={one.id} drawing={one} name={names.get(one.student) || `Student ${one.student}`} />
            ))}
        </ul>
      ) : null}
      <div className="control-row activity-row">
        <Button onPress={() => set({ showsWall: !state.showsWall })}>
          {state.showsWall ? "Hide the wall" : "Show the wall"}
        </Button>
        {stop}
      </div>
    </div>
  );
}

export const digitActivity = defineActivity({
  id: "digit",
  title: "Draw",
  initial: NO_DRAWINGS,
  parse: parseDrawing,
  receive: receiveDrawing,
  remove: (state, student) => ({
    ...state,
    drawings: state.drawings.filter((one) => one.student !== student),
  }),
  shared: ({ isOpen, waitsFor }) => (isOpen ? { waitsFor } : null),
  own: ownDrawing,
  start: runDrawings,
  Panel: DigitPanel,
});
