/** "Next message" on the dashboard's run. A figure has the same button in its bar. */

import { type ReactNode, useRef } from "react";
import { arriveAt } from "../../state/arrival.ts";
import { bindToRun } from "../../state/bound-session.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import { addMomentNotice } from "../../state/moment-notice.ts";
import type { RunState } from "../../state/run-store.ts";
import { useSession } from "../../state/session-context.tsx";
import { isLocked } from "../../state/ui-store.ts";
import type { Stepping } from "../picture/contract.ts";
import { Button } from "../widgets/button.tsx";
import { LOOKS_AHEAD_US, toNextMessage } from "./next-message.ts";

interface Props {
  readonly steppingIn: (assigns: RunState["assigns"]) => Stepping | undefined;
  /** How far one press looks. If no message comes, the run stays where it was. Without this, a press goes on by a second. */
  readonly looksAheadUs?: number;
  /** The time of the first message, which is offered after the last one. */
  readonly firstUs?: number | undefined;
}

export function NextMessageButton({ steppingIn, looksAheadUs, firstUs }: Props): ReactNode {
  const session = useSession();
  const presses = useRef(0);
  const step = async (): Promise<void> => {
    const { assigns } = runStore.getState();
    if (assigns.run === undefined || isLocked(uiStore, "time")) return;
    const bound = bindToRun(session);
    const [press, pressed] = [++presses.current, document.activeElement];
    const { nowUs } = assigns.run;
    const endUs = nowUs + (looksAheadUs ?? LOOKS_AHEAD_US);
    const stepping = steppingIn(assigns);
    const end = await toNextMessage({ nowUs, stepping }, endUs, async (us) => {
      // A seek into a silence would only make the timeline longer.
      if (looksAheadUs !== undefined && us === endUs) return { nowUs: us, stepping: undefined };
      const run = await arriveAt(runStore, us, bound.transport);
      const isWanted = press === presses.current && !run.playing;
      return { nowUs: run.nowUs, stepping: isWanted ? steppingIn(runStore.getState().assigns) : undefined };
    });
    if (looksAheadUs === undefined || end.nowUs < endUs) return;
    await arriveAt(runStore, nowUs, bound.transport);
    const rewind = (us: number) => ({
      label: "Go to the first message",
      takesFocus: true,
      press() {
        if (pressed instanceof HTMLElement) pressed.focus();
        void session.transport({ kind: "seek", us });
      },
    });
    const text = `No message follows in the next ${looksAheadUs / 1_000_000} s.`;
    addMomentNotice({ runStore, uiStore }, text, firstUs === undefined ? undefined : rewind(firstUs));
  };
  // A worker that fails meanwhile is reported by the connection's status.
  return <Button onPress={() => void step().catch(() => undefined)}>Next message</Button>;
}
