/** Selects the narration style, which also applies to the event log, causal chains and screen readers. */
import type { Level } from "#worker/assigns/views.ts";
import { uiStore, useUi } from "../../state/hooks.ts";
import "./level-switch.css";

const LEVELS: readonly (readonly [Level, string])[] = [
  ["novice", "Beginner"],
  ["operator", "Technical"],
  ["raw", "Raw"],
];

export function LevelSwitch() {
  const level = useUi((state) => state.level);
  return (
    <select
      className="level-switch"
      aria-label="Narration style"
      title="Level of detail of event descriptions"
      value={level}
      onChange={(event) => uiStore.setState({ level: event.target.value as Level })}
    >
      {LEVELS.map(([value, text]) => (
        <option key={value} value={value}>
          {text}
        </option>
      ))}
    </select>
  );
}
