/** Controls that lessons and quizzes have on a phone only, where their panel shares the height with the picture and replaces the transport bar. */
import type { Language } from "../../analysis/lessons/lesson.ts";
import { PlayControls, VirtualTime } from "../shell/transport-bar.tsx";
import { IconButton } from "../widgets/button.tsx";
import { Icon } from "../widgets/icon.tsx";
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
