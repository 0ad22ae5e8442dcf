/** Pointer and keyboard input of the topology. The handlers sit on the whole picture, and find their entity by `data-entity`. */
import { type DOMAttributes, type KeyboardEvent, type RefObject, useState } from "react";
import type { StageAssigns } from "#worker/assigns/views.ts";
import type { PageProps } from "../../../../page.ts";
import type { Point } from "../../../../parts/picture/geometry.ts";
import type { Segment } from "../../../../parts/picture/segments.ts";
import { localPoint, useCutDrag } from "../../../../parts/picture/use-cut-drag.ts";
import { actionsFor } from "./actions.ts";
import { entityOf } from "./entity.ts";
import type { Focus } from "./use-focus.ts";

interface InputOptions extends Pick<PageProps<"stage">, "selection" | "select" | "act"> {
  readonly stage: StageAssigns;
  /** It covers the picture. */
  readonly ground: RefObject<Element | null>;
  readonly focus: Focus;
  readonly onCut: (stroke: Segment) => void;
  /** For an entity, or for the network (null). `at` is in the window's pixels. */
  readonly openMenu: (target: string | null, at: Point) => void;
}

interface Input {
  /** The stroke that is being dragged. */
  readonly stroke: Segment | null;
  /** The entity under the pointer or with the keyboard's focus, and where to say what it is. */
  readonly pointed: { readonly id: string; readonly at: Point } | null;
  readonly handlers: DOMAttributes<SVGGElement>;
}

export function useInput(options: InputOptions): Input {
  const { ground, focus, select, onCut, openMenu } = options;
  const [pointed, setPointed] = useState<Input["pointed"]>(null);
  const drag = useCutDrag({
    picture: ground,
    onCut,
    onLongPress(target, { x, y }) {
      const { left = 0, top = 0 } = ground.current?.getBoundingClientRect() ?? {};
      openMenu(entityOf(target), { x: left + x, y: top + y });
    },
  });
  const pointAt = (target: EventTarget, client: { clientX: number; clientY: number }): void => {
    const id = entityOf(target);
    setPointed(id === null ? null : { id, at: localPoint(ground.current, client) });
  };
  const handlers: Input["handlers"] = {
    ...drag.handlers,
    onPointerOver: (event) => event.pointerType !== "touch" && pointAt(event.target, event),
    onPointerLeave: () => setPointed(null),
    onClick: ({ target }) => drag.takeClick() || select(entityOf(target)),
    onContextMenu(event) {
      event.preventDefault();
      openMenu(entityOf(event.target), { x: event.clientX, y: event.clientY });
    },
    onKeyDown(event) {
      if (!handleKey(event, options)) return;
      event.preventDefault();
      event.stopPropagation();
    },
    onFocus({ target }) {
      focus.notice(entityOf(target));
      const { left, top, width } = target.getBoundingClientRect();
      if (target.matches(":focus-visible")) pointAt(target, { clientX: left + width / 2, clientY: top });
    },
    onBlur() {
      focus.notice(null);
      setPointed(null);
    },
  };
  return { stroke: drag.line, pointed, handlers };
}

/** Arrows, Enter, Escape, M and the keys of the entity's own actions. False if the key is for the shell. */
function handleKey(event: KeyboardEvent, options: InputOptions): boolean {
  const { stage, focus, selection, select, act, openMenu } = options;
  const [id, key] = [entityOf(event.target), event.key];
  if (id === null || event.ctrlKey || event.metaKey || event.altKey) return false;
  if (focus.move(key)) return true;
  const named = actionsFor(id, stage).find((entry) => entry.key === key.toUpperCase());
  if (key === "Enter") select(id);
  else if (key === "Escape" && selection !== null) select(null);
  else if (key.toUpperCase() === "M") {
    const { left, top, width, height } = (event.target as Element).getBoundingClientRect();
    openMenu(id, { x: left + width / 2, y: top + height / 2 });
  } else if (named !== undefined) act(named.action);
  else return false;
  return true;
}
