/** The bar above the topology: a one-sentence summary and the view's toggles. */

import type { StageAssigns } from "../../../host/assigns/views.ts";
import type { Action } from "../../../host/protocol.ts";
import { Button } from "../../widgets/button.tsx";
import { actionsFor } from "./stage-actions.ts";
import { stageSummary } from "./stage-messages.ts";

export interface StageBarProps {
  readonly stage: StageAssigns;
  readonly isList: boolean;
  readonly isKeyOpen: boolean;
  readonly toggleList: () => void;
  readonly toggleKey: () => void;
  readonly act: (action: Action) => void;
}

export function StageBar({ stage, isList, isKeyOpen, toggleList, toggleKey, act }: StageBarProps) {
  const healAll = actionsFor(null, stage, null)[0];
  return (
    <header className="stage-bar">
      <p className="stage-summary">{stageSummary(stage)}</p>
      {healAll === undefined ? null : <Button onPress={() => act(healAll.action)}>{healAll.label}</Button>}
      {isList ? null : (
        <Button pressed={isKeyOpen} onPress={toggleKey}>
          Legend
        </Button>
      )}
      <Button pressed={isList} onPress={toggleList}>
        List
      </Button>
    </header>
  );
}
