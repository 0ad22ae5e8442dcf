/**
 * All live processes as a zoomable heat map. A process keeps its position for life; colour shows the chosen metric, and intensity
 * the number of processes.
 *
 * The worker aggregates at the viewport's resolution, and the page draws the last raster under the current camera.
 */
import { useCallback, useEffect, useId, useState } from "react";
import {
  DENSITY_MEASURES,
  type DensityAssigns,
  type DensityMeasure,
  type DensityProbe,
} from "../../../../host/assigns/views.ts";
import type { PageProps } from "../../../../web/page.ts";
import { useRun } from "../../../../web/state/hooks.ts";
import type { Params } from "../../../../web/state/ui-store.ts";
import { Button, IconButton } from "../../../../web/widgets/button.tsx";
import { formatCount } from "../../../../web/widgets/format.ts";
import { Icon } from "../../../../web/widgets/icon.tsx";
import { usePush } from "../../../../web/widgets/use-push.ts";
import { CanvasController } from "./canvas-controller.ts";
import { DensityCanvas } from "./density-canvas.tsx";
import { DensityFigures } from "./density-figures.tsx";
import { DensityLegend } from "./density-legend.tsx";
import { MEASURE_HINT, MEASURE_TITLE } from "./density-messages.ts";
import { DensityTable } from "./density-table.tsx";
import "./density.css";
import "./density-parts.css";

/** The size of a cell on screen after jumping to it from the table. */
const GO_PX = 120;

export function PageComponent(props: PageProps<"density">) {
  const { assigns, params, selection } = props;
  const push = usePush(props);
  const [canvasController] = useState(() => new CanvasController(assigns, push));
  useEffect(() => push({ follow: selection ?? "" }), [push, selection]);
  const isTable = params["table"] === true;
  const onGo = ({ x, y, cell }: DensityProbe) => {
    canvasController.goTo({ x: x + cell / 2, y: y + cell / 2 }, GO_PX / cell);
  };
  const select = useCallback((pid: string) => props.select(pid), [props.select]);
  return (
    <section className="card page-card density-page" aria-label="Process map">
      <Toolbar
        density={assigns}
        canvasController={canvasController}
        isTable={isTable}
        push={push}
        act={props.act}
      />
      <div className="density-container" data-table={isTable || undefined}>
        <DensityCanvas
          canvasController={canvasController}
          density={assigns}
          theme={props.theme}
          select={select}
        />
        {isTable ? <DensityTable density={assigns} onGo={onGo} /> : null}
      </div>
      <footer className="control-row card-footer density-footer">
        <DensityLegend density={assigns} />
        <DensityFigures total={assigns.total} cell={assigns.raster.cell} />
      </footer>
    </section>
  );
}

interface ToolbarProps {
  readonly density: DensityAssigns;
  readonly canvasController: CanvasController;
  readonly isTable: boolean;
  readonly push: (params: Params) => void;
  readonly act: PageProps<"density">["act"];
}

function Toolbar({ density, canvasController, isTable, push, act }: ToolbarProps) {
  const id = useId();
  const hintId = useId();
  return (
    <header className="control-row card-bar">
      <span className="density-measure">
        <label htmlFor={id}>Colour by</label>
        <select
          id={id}
          value={density.measure}
          aria-describedby={hintId}
          title={MEASURE_HINT[density.measure]}
          onChange={({ currentTarget: { value } }) => push({ measure: value as DensityMeasure })}
        >
          {DENSITY_MEASURES.map((measure) => (
            <option key={measure} value={measure}>
              {MEASURE_TITLE[measure]}
            </option>
          ))}
        </select>
        <span id={hintId} className="visually-hidden">
          {MEASURE_HINT[density.measure]}
        </span>
      </span>
      <span className="density-zoom">
        <IconButton
          label="Zoom in"
          shortcut="+"
          icon={<Icon name="plus" />}
          onPress={() => canvasController.zoom(2)}
        />
        <IconButton
          label="Zoom out"
          shortcut="-"
          icon={<Icon name="minus" />}
          onPress={() => canvasController.zoom(0.5)}
        />
        <Button onPress={() => canvasController.fit()} shortcut="Home">
          Fit
        </Button>
        <Button pressed={isTable} onPress={() => push({ table: !isTable })}>
          Table
        </Button>
      </span>
      <InvitationButton act={act} />
      <p className="hint density-count">
        <strong className="number">{formatCount(density.total)}</strong> processes alive
      </p>
    </header>
  );
}

/** A button for the one-off action that the scenario suggests. */
function InvitationButton({ act }: Pick<ToolbarProps, "act">) {
  const invitation = useRun((run) => run.invitation);
  if (invitation === null) return null;
  return (
    <Button variant="primary" onPress={() => act(invitation.action)}>
      {invitation.label}
    </Button>
  );
}
