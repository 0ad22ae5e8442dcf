/** The space-time toolbar: line grouping, axis, folding, zoom, the table view, and a jump to the newest events. */

import type { SpacetimeAssigns } from "../../../../host/assigns/views.ts";
import type { Params } from "../../../../web/state/ui-store.ts";
import { Button, IconButton } from "../../../../web/widgets/button.tsx";
import { formatCount } from "../../../../web/widgets/format.ts";
import { Icon } from "../../../../web/widgets/icon.tsx";
import type { Axis } from "./camera.ts";
import type { CanvasController } from "./canvas-controller.ts";
import { keptWords } from "./spacetime-messages.ts";

export interface SpacetimeToolbarProps {
  readonly assigns: SpacetimeAssigns;
  readonly canvasController: CanvasController;
  readonly axis: Axis;
  readonly isFolded: boolean;
  readonly isTable: boolean;
  readonly isFollowing: boolean;
  readonly push: (params: Params) => void;
}

export function SpacetimeToolbar(props: SpacetimeToolbarProps) {
  const { assigns, canvasController, axis, isFolded, isTable, isFollowing, push } = props;
  return (
    <header className="control-row card-bar spacetime-toolbar">
      <fieldset className="spacetime-choice">
        <legend>Lanes</legend>
        <Button pressed={assigns.mode === "nodes"} onPress={() => push({ mode: "nodes" })}>
          Nodes
        </Button>
        <Button pressed={assigns.mode === "processes"} onPress={() => push({ mode: "processes" })}>
          Processes
        </Button>
      </fieldset>
      <fieldset className="spacetime-choice">
        <legend>Axis</legend>
        <Button pressed={axis === "time"} onPress={() => push({ axis: "time" })}>
          Time
        </Button>
        <Button
          pressed={axis === "order"}
          hint="Logical time: each event is one step after its latest cause"
          onPress={() => push({ axis: "order" })}
        >
          Causal order
        </Button>
      </fieldset>
      <Button
        pressed={isFolded}
        hint="Draw consecutive local events as one mark"
        onPress={() => push({ fold: !isFolded })}
      >
        Collapse local
      </Button>
      <span className="spacetime-zoom">
        <IconButton
          label="Zoom in"
          shortcut="+"
          icon={<Icon name="plus" />}
          onPress={() => canvasController.zoom(1.6)}
        />
        <IconButton
          label="Zoom out"
          shortcut="-"
          icon={<Icon name="minus" />}
          onPress={() => canvasController.zoom(1 / 1.6)}
        />
        <Button hint="Fit all retained events (Home)" onPress={() => canvasController.fit()}>
          Fit
        </Button>
      </span>
      <Button pressed={isTable} onPress={() => push({ table: !isTable })}>
        Table
      </Button>
      <p className="spacetime-kept">
        <span>{assigns.held ? heldWords(assigns) : keptWords(assigns)}</span>
        <Button
          pressed={isFollowing}
          hint="Keep the newest events in view (End)"
          onPress={() => (isFollowing ? canvasController.stay() : canvasController.follow())}
        >
          Follow
        </Button>
      </p>
    </header>
  );
}

function heldWords({ newer }: SpacetimeAssigns): string {
  return newer === 0 ? "Not following" : `Not following, ${formatCount(newer)} newer`;
}
