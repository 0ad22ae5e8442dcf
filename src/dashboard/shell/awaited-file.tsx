/** Stands in for the page while the link's run waits for a file, so that no figure of another run is taken for its own. */
import type { ReactNode } from "react";
import { Button } from "../parts/widgets/button.tsx";
import { uiStore } from "../state/hooks.ts";
import { useSession } from "../state/session-context.tsx";
import { dismissNotice, type Notice } from "../state/ui-store.ts";
import "../parts/widgets/empty-state.css";

export function AwaitedFile({ notice: { id, text, action } }: { readonly notice: Notice }): ReactNode {
  const session = useSession();
  const giveUp = (): void => {
    dismissNotice(uiStore, id);
    void session.transport({ kind: "play" });
  };
  return (
    <div className="empty-state">
      <p className="empty-state-title" role="alert">
        {text}
      </p>
      {action === undefined ? null : (
        <Button variant="primary" onPress={action.press}>
          {action.label}
        </Button>
      )}
      <Button onPress={giveUp}>Run without the file</Button>
    </div>
  );
}
