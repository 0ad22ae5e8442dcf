/**
 * The space-time diagram: a line per node or process, the messages between them, the causal past and future of the selected
 * event, and the happens-before relation of two events.
 *
 * The worker reads the traces and computes the vector clocks. The page draws that data under the current camera.
 */

import { useCallback, useEffect, useRef, useState } from "react";
import { isEventId } from "../../../../engine/base/index.ts";
import { useWidth } from "../../../../web/charts/use-width.ts";
import type { PageProps } from "../../../../web/page.ts";
import { useSession } from "../../../../web/shell/session-context.tsx";
import type { Params } from "../../../../web/state/ui-store.ts";
import { usePush } from "../../../../web/widgets/use-push.ts";
import type { Axis } from "./camera.ts";
import { CanvasController } from "./canvas-controller.ts";
import { FocusPanel } from "./focus-panel.tsx";
import { SpacetimeCanvas } from "./spacetime-canvas.tsx";
import { SpacetimeTable } from "./spacetime-table.tsx";
import { SpacetimeToolbar } from "./spacetime-toolbar.tsx";
import "./spacetime.css";
import "./spacetime-parts.css";

const NARROW_PX = 720;

export function PageComponent(props: PageProps<"spacetime">) {
  const { assigns, params, select, selection } = props;
  const session = useSession();
  const push = usePush(props);
  const axis = params["axis"] === "order" ? "order" : "time";
  const { canvasController, isFollowing } = useCanvasController(props, push, axis);
  const { ref, width } = useWidth<HTMLElement>();
  const { answers } = assigns;
  useSelection(props, canvasController, push);
  const pick = (id: string, isSecond: boolean) => {
    if (isSecond && answers.focus !== null) push({ other: id });
    else {
      push({ other: "" });
      select(id);
    }
  };
  const isNarrow = width > 0 && width < NARROW_PX;
  const isTable = params["table"] === true;
  const onWindow = useCallback(
    (from: number, count: number) => push({ tableFrom: from, tableCount: count }),
    [push],
  );
  return (
    <section className="card page-card spacetime-page" aria-label="Space-time" ref={ref}>
      <SpacetimeToolbar
        assigns={assigns}
        canvasController={canvasController}
        axis={axis}
        isFolded={params["fold"] !== false}
        isTable={isTable}
        isFollowing={isFollowing}
        push={push}
      />
      <SpacetimeCanvas
        canvasController={canvasController}
        assigns={assigns}
        theme={props.theme}
        onPick={pick}
        onName={select}
        onEscape={() => {
          if (answers.other === null) return false;
          push({ other: "" });
          return true;
        }}
      />
      {isTable ? (
        <SpacetimeTable
          assigns={assigns}
          isNarrow={isNarrow}
          onWindow={onWindow}
          onRead={() => canvasController.stay()}
          onPick={(id) => pick(id, false)}
        />
      ) : null}
      <FocusPanel
        assigns={assigns}
        isNarrow={isNarrow}
        onLine={select}
        onShow={(ordinal) => canvasController.showOrdinal(ordinal)}
        onGo={(event) => void session.transport({ kind: "seek_event", event })}
        onClear={() => {
          push({ other: "" });
          if (isEventId(selection)) select(null);
        }}
      />
    </section>
  );
}

/** Creates the page's canvas controller, which enters follow mode when the run starts playing. */
function useCanvasController(props: PageProps<"spacetime">, push: (change: Params) => void, axis: Axis) {
  const [canvasController] = useState(() => new CanvasController(props.assigns, push));
  const [isFollowing, setFollowing] = useState(true);
  useEffect(() => {
    canvasController.onFollowing = setFollowing;
    push({ hold: false, other: "", point: "" });
  }, [canvasController, push]);
  useEffect(() => {
    canvasController.isPlaying = props.playing;
    if (props.playing && !canvasController.isFollowing) canvasController.follow();
  }, [canvasController, props.playing]);
  useEffect(() => canvasController.setAxis(axis), [canvasController, axis]);
  return { canvasController, isFollowing };
}

/** Sends the selection to the worker, and scrolls a selected event into view once the worker has found it. */
function useSelection(
  { selection, assigns }: PageProps<"spacetime">,
  canvasController: CanvasController,
  push: (params: Params) => void,
) {
  const shown = useRef<string | null>(null);
  const isEvent = isEventId(selection);
  useEffect(() => {
    canvasController.select(selection);
    push({ select: isEvent ? selection : "", with: selection?.startsWith("<") === true ? selection : "" });
    if (!isEvent) {
      shown.current = null;
      push({ other: "" });
    }
  }, [canvasController, push, selection, isEvent]);
  const { focus } = assigns.answers;
  useEffect(() => {
    if (focus === null || focus.id !== selection || shown.current === focus.id) return;
    shown.current = focus.id;
    canvasController.showOrdinal(focus.at);
  }, [canvasController, focus, selection]);
}
