/** The panel that describes the selection: its state, its actions and its causes. Closed while nothing is selected. */

import { lazyComponent } from "../parts/loading/lazy-component.tsx";
import { IconButton } from "../parts/widgets/button.tsx";
import { Icon } from "../parts/widgets/icon.tsx";
import { returnFocus } from "../parts/widgets/panel-focus.ts";
import { NARROW, PHONE, useMedia } from "../parts/widgets/use-media.ts";
import { uiStore, useUi } from "../state/hooks.ts";
import { select } from "../state/ui-store.ts";
import { InspectorResizer } from "./inspector-resizer.tsx";
import "./inspector.css";

/** Fetched with the first selection. */
const InspectorContent = lazyComponent(
  async () => (await import("./inspector-content.tsx")).InspectorContent,
  {
    subject: "The inspector",
    placeholder: () => <div className="inspector-body" aria-busy="true" />,
  },
);

/** The fault, Teach and question panels take the same place. */
export function Inspector() {
  const isOpen = useUi((state) => state.inspectorOpen);
  const selection = useUi((state) => state.selection);
  const width = useUi((state) => state.inspectorWidth);
  const isPhone = useMedia(PHONE);
  const isNarrow = useMedia(NARROW);
  const isTaken = useUi(
    ({ breakOpen, teachOpen, carried }) => breakOpen || teachOpen || carried.ask !== undefined,
  );
  if (!isOpen || isTaken || selection === null) return null;
  return (
    <aside
      ref={returnFocus}
      className="inspector"
      aria-label="Inspector"
      style={isPhone ? undefined : { width }}
    >
      {isPhone ? null : <InspectorResizer />}
      <div className="inspector-close">
        <IconButton
          label="Close the inspector"
          shortcut="I"
          icon={<Icon name="close" size={16} />}
          onPress={() => (isNarrow ? select(uiStore, null) : uiStore.setState({ inspectorOpen: false }))}
        />
      </div>
      <InspectorContent selection={selection} />
    </aside>
  );
}
