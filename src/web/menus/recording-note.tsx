/** Reports the memory and disk space of checkpoints, and whether checkpoints were thinned or disabled. */

import { pluralize } from "../../engine/base/index.ts";
import type { RecordingFacts } from "../../host/assigns/views.ts";
import { useAssigns } from "../state/hooks.ts";
import { Icon } from "../widgets/icon.tsx";

const BYTES_PER_MB = 1_048_576;
const NO_DISK = {
  refused: "the browser refuses storage",
  full: "storage is full",
  damaged: "their files were cleared or damaged",
  yielded: "your saved work needed the space",
};

export function RecordingNote() {
  const recording = useAssigns("timeline", (timeline) => timeline.recording);
  if (recording === null) return null;
  const isWorthALook = recording.off !== null || recording.thinned > 0;
  return (
    <p className="recording-note">
      {isWorthALook ? <Icon name="alert" size={14} /> : null}
      <span className="number">{recordingWords(recording)}</span>
    </p>
  );
}

/** "12 checkpoints, 3.2 MB of 64 MB; 4 thinned: going back there takes longer." */
export function recordingWords(facts: RecordingFacts): string {
  return facts.off ?? memoryWords(facts) + diskWords(facts);
}

function diskWords({ disk }: RecordingFacts): string {
  if (disk?.problem) return ` None are on disk, because ${NO_DISK[disk.problem]}.`;
  if (!disk?.checkpoints) return "";
  return ` ${disk.checkpoints} more on disk, ${(disk.bytes / BYTES_PER_MB).toFixed(1)}\u00a0MB.`;
}

function memoryWords({ checkpoints, bytes, budgetBytes, thinned }: RecordingFacts): string {
  const size = `${(bytes / BYTES_PER_MB).toFixed(1)}\u00a0MB of ${Math.round(budgetBytes / BYTES_PER_MB)}\u00a0MB`;
  const kept = `${pluralize(checkpoints, "checkpoint")}, ${size}`;
  return thinned === 0 ? `${kept}.` : `${kept}; ${thinned} thinned out, so seeking to those times is slower.`;
}
