/** Gives one of the Playground's four panes the whole page, until its button or Escape brings the others back. */

import { type KeyboardEvent, type ReactNode, useEffect } from "react";
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import { IconButton } from "../../parts/widgets/button.tsx";
import { Icon } from "../../parts/widgets/icon.tsx";
import { uiStore, useRunState, useUi } from "../../state/hooks.ts";

type Pane = "code" | "console" | "processes" | "messages";

const ARROWS = {
  outwards: "M12 4h4v4M16 4l-4.5 4.5M8 16H4v-4M4 16l4.5-4.5",
  inwards: "M15.5 8.5h-4v-4M11.5 8.5L16 4M4.5 11.5h4v4M8.5 11.5L4 16",
} as const;

const enlargedStore = createStore<{ readonly pane?: Pane }>(() => ({}));

const showAll = (): void => enlargedStore.setState({}, true);

export function EnlargeButton({ pane }: { readonly pane: Pane }): ReactNode {
  const isEnlarged = useStore(enlargedStore, (state) => state.pane === pane);
  return (
    <span className="playground-enlarge">
      <IconButton
        label={isEnlarged ? "Show all panes" : `Enlarge the ${pane}`}
        shortcut={isEnlarged ? "Escape" : null}
        icon={<Icon path={isEnlarged ? ARROWS.inwards : ARROWS.outwards} size={18} />}
        onPress={isEnlarged ? showAll : () => enlargedStore.setState({ pane })}
      />
    </span>
  );
}

/** Returns the attributes of the element that holds the panes, and `hidesPage`: whether the page, which is the main landmark, is hidden. */
export function useEnlarged() {
  const pane = useStore(enlargedStore, (state) => state.pane);
  const opened = useRunState((state) => state.opened);
  const page = useUi((state) => state.lens);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new run or another page must not stay out of sight.
  useEffect(() => showAll, [opened, page]);
  // The console's shortcut focuses the prompt, so the console must be visible by then.
  useEffect(() => uiStore.subscribe(({ consoleOpen }) => consoleOpen && showAll()), []);
  const onKeyDown = (event: KeyboardEvent): void => {
    const isInside = event.currentTarget.contains(event.target as Node);
    if (event.key !== "Escape" || event.defaultPrevented || pane === undefined || !isInside) return;
    event.stopPropagation();
    showAll();
  };
  return { "data-enlarged": pane, onKeyDown, hidesPage: pane === "code" || pane === "console" };
}
