/** Hands out the trained model. While it is still being trained, it first skips to the end of the training. */

import { type ReactNode, useEffect, useState } from "react";
import { saveFile } from "../../../web/shell/save-file.ts";
import { useSession } from "../../../web/shell/session-context.tsx";
import { useRun } from "../../../web/state/hooks.ts";
import { Button } from "../../../web/widgets/button.tsx";
import type { BoostingData } from "../view/boosting-view.ts";

const HOP_US = 5_000_000;

export function ModelButton({
  data: { phase, isStalled, coordinator },
}: {
  readonly data: BoostingData;
}): ReactNode {
  const session = useSession();
  const nowUs = useRun((run) => run.nowUs) ?? 0;
  const [goalUs, setGoalUs] = useState<number | null>(null);
  const isOver = phase === "done" || isStalled || (coordinator === null && nowUs > HOP_US);
  useEffect(() => {
    if (goalUs === null || nowUs < goalUs) return;
    setGoalUs(isOver ? null : nowUs + HOP_US);
    if (!isOver) void session.transport({ kind: "seek", us: nowUs + HOP_US });
  }, [goalUs, nowUs, isOver, session]);
  const download = async (): Promise<void> => {
    const file = await session.exportRun("model");
    if (file !== null) saveFile(file.fileName, new Blob([file.text], { type: file.mime }));
  };
  if (phase === "done")
    return (
      <Button
        hint="For mabeam predict, and the Predict tab of the data dialog"
        onPress={() => void download()}
      >
        Download the model
      </Button>
    );
  return (
    <Button
      hint="The model can be downloaded when the training is done"
      disabled={isOver}
      onPress={() => setGoalUs(goalUs === null ? nowUs : null)}
    >
      {goalUs === null ? "Skip to the finished model" : "Stop skipping"}
    </Button>
  );
}
