/** Controls that a quiz has on a phone only, where its panel shares the height with the picture and replaces the transport bar. */

import { IconButton } from "#dashboard/parts/widgets/button.tsx";
import { Icon } from "#dashboard/parts/widgets/icon.tsx";
import { PlayControls, VirtualTime } from "#dashboard/shell/transport-bar.tsx";

interface CollapseProps {
  readonly isCollapsed: boolean;
  readonly onChange: (isCollapsed: boolean) => void;
}

export function CollapseButton({ isCollapsed, onChange }: CollapseProps) {
  return (
    <div className="teach-phone-controls">
      <IconButton
        label={isCollapsed ? "Expand" : "Collapse"}
        icon={<Icon name={isCollapsed ? "chevronUp" : "chevronDown"} />}
        onPress={() => onChange(!isCollapsed)}
      />
    </div>
  );
}

export function PhoneTransport() {
  return (
    <div className="teach-phone-controls">
      <PlayControls />
      <VirtualTime />
    </div>
  );
}
