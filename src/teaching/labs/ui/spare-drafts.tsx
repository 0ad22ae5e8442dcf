/** Other code for this lab from a progress file or another tab. Switching exchanges the two drafts, each with its last Check. */

import type { ReactNode } from "react";
import { useStore } from "zustand";
import { pluralize } from "../../../engine/base/index.ts";
import { uiStore } from "../../../web/state/hooks.ts";
import { addNotice } from "../../../web/state/ui-store.ts";
import { Button } from "../../../web/widgets/button.tsx";
import type { LabLanguage } from "../model/results.ts";
import { forget, keep, keepDraft, keptStore, namesOf, recordOf } from "./storage.ts";

interface SpareDraftsProps {
  readonly id: string;
  readonly language: LabLanguage;
  readonly text: string;
}

export function SpareDrafts({ id, language, text }: SpareDraftsProps): ReactNode {
  const kept = useStore(keptStore);
  return namesOf(kept, "spare").map((name) => {
    const spare = recordOf(kept, "spare", name);
    if (spare === undefined || !name.startsWith(`${id}.${language}.`)) return null;
    const checked = recordOf(kept, "checked", `${id}.${language}`);
    const ofSpare = checked?.code === spare.text ? checked : spare.checked;
    const lines = pluralize(spare.text.trimEnd().split("\n").length, "line");
    const score = ofSpare?.code === spare.text ? ` That draft scored ${ofSpare.result.score} of 100.` : "";
    const swap = (): void => {
      keep("spare", name, { text, checked: checked === ofSpare ? undefined : checked });
      keepDraft(id, language, spare.text);
      if (ofSpare === undefined) forget("checked", `${id}.${language}`);
      else keep("checked", `${id}.${language}`, ofSpare);
    };
    const discard = (): void => {
      forget("spare", name);
      addNotice(uiStore, "info", `The other draft ${name} was discarded.`, {
        label: "Undo",
        press: () => keep("spare", name, spare),
      });
    };
    return (
      <p key={name} className="callout callout-warning control-row labs-warning">
        <span>{`A progress file or a second tab left you with another draft, of ${lines}.${score}`}</span>
        <Button onPress={swap}>Switch drafts</Button>
        <Button onPress={discard}>Discard the other</Button>
      </p>
    );
  });
}
