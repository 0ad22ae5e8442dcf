/** Controls that lessons and quizzes have on a phone only, where their panel shares the height with the picture and replaces the transport bar. */

import type { Language } from "../../../analysis/narration/language.ts";
import { PlayControls, VirtualTime } from "../../../web/shell/transport-bar.tsx";
import { IconButton } from "../../../web/widgets/button.tsx";
import { Icon } from "../../../web/widgets/icon.tsx";
import { MESSAGES } from "./messages.ts";

interface CollapseProps {
  readonly language: Language;
  readonly isCollapsed: boolean;
  readonly onChange: (isCollapsed: boolean) => void;
}

export function CollapseButton({ language, isCollapsed, onChange }: CollapseProps) {
  return (
    <div className="lesson-phone-controls">
      <IconButton
        label={MESSAGES[language][isCollapsed ? "expand" : "collapse"]}
        icon={<Icon name={isCollapsed ? "chevronUp" : "chevronDown"} />}
        onPress={() => onChange(!isCollapsed)}
      />
    </div>
  );
}

export function PhoneTransport() {
  return (
    <div className="lesson-phone-controls">
      <PlayControls />
      <VirtualTime />
    </div>
  );
}
