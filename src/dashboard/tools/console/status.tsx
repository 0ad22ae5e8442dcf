/** Says why no answer has come yet, and reads an answer aloud. */

import { type ReactNode, type RefObject, useEffect, useMemo, useState } from "react";
import type { ConsoleAssigns } from "#worker/assigns/console.ts";
import { keepParts } from "#worker/keep-offline.ts";
import { isLoadFailure, NOT_LOADED } from "#worker/load-code.ts";
import type { Reply } from "#worker/protocol.ts";
import { LoadFailure } from "../../parts/loading/load-failure.tsx";
import { Button } from "../../parts/widgets/button.tsx";
import { runStore, useRun, useRunState } from "../../state/hooks.ts";
import { awaitRetry } from "../../state/retry.ts";
import { useSession } from "../../state/session-context.tsx";
import { interrupt } from "./give-input.ts";

/** An entry that answers sooner does not make the status flash. */
const WAITING_SHOWN_AFTER_MS = 200;
const SPOKEN_LENGTH_MAX = 500;

const LOADING = "Loading Elixir…";

/** Has the worker of the open run fetch Elixir, which completing an empty entry does. */
export function useElixir(node: string): { readonly note: string; readonly settled: Promise<unknown> } {
  const session = useSession();
  const opened = useRunState((state) => state.opened);
  const [note, setNote] = useState(LOADING);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another run may have another worker.
  const settled = useMemo(() => session.console.completeEntry(node, ""), [session, node, opened]);
  useEffect(() => {
    let isWanted = true;
    let isLoaded = false;
    const show = (reply: Reply<unknown>): void => {
      isLoaded = reply.ok;
      if (reply.ok && runStore.getState().code === undefined) keepParts("elixir");
      const failure = reply.ok || reply.isTimeout ? NOT_LOADED : reply.error;
      if (isWanted) setNote(!reply.ok && isLoadFailure(failure) ? failure : "");
    };
    void settled.then(show);
    const stop = awaitRetry(() => isLoaded || session.console.completeEntry(node, "").then(show));
    return () => {
      isWanted = false;
      stop();
    };
  }, [session, node, settled]);
  return { note, settled };
}

interface StatusProps {
  readonly assigns: ConsoleAssigns;
  readonly elixirNote: string;
  readonly field: RefObject<HTMLTextAreaElement | null>;
}

export function Status({ assigns, elixirNote, field }: StatusProps): ReactNode {
  const { node, nodes, isWaiting, isIdle, hasDeadlock } = assigns;
  const session = useSession();
  const isPaused = useRun((run) => !run.playing) ?? false;
  const isSlow = useDelayed(isWaiting);
  const status = nodes.find(({ name }) => name === node)?.status;
  const stopped = `${node} is ${status}. ${status === "down" ? "Restart" : "Resume"} it, or choose another node.`;
  const isStuck = hasDeadlock === true && isIdle === true;
  const busy = isPaused ? "The entry is waiting, and the run is paused." : "The entry is running…";
  const waiting = isStuck ? "The entry cannot end, because no process can go on." : busy;
  const text = status !== "up" ? stopped : isSlow ? waiting : elixirNote;
  const hasButtons = text === waiting;
  const pressing = (command: () => unknown) => (): void => {
    field.current?.closest("aside")?.focus();
    command();
  };
  if (isLoadFailure(text)) return <LoadFailure subject="Elixir" failure={text} />;
  return (
    <div className="console-bar console-status" data-empty={text === ""}>
      <p role="status">{text}</p>
      {hasButtons && isPaused && !isStuck ? (
        <Button onPress={pressing(() => session.transport({ kind: "play" }))}>Play on</Button>
      ) : null}
      {hasButtons ? (
        <Button hint="Stop this entry (Ctrl+C)" onPress={pressing(() => interrupt(session, node))}>
          Interrupt
        </Button>
      ) : null}
    </div>
  );
}

function useDelayed(isOn: boolean): boolean {
  const [hasLasted, setHasLasted] = useState(false);
  useEffect(() => {
    if (!isOn) return setHasLasted(false);
    const timer = setTimeout(() => setHasLasted(true), WAITING_SHOWN_AFTER_MS);
    return () => clearTimeout(timer);
  }, [isOn]);
  return isOn && hasLasted;
}

/**
 * The answer to the user's own entry, or to the last of several. What playback or a rewind shows is not spoken.
 * `listen` is called before the entries are given, unless they are a repetition.
 */
export function useSpokenAnswer(
  { lines, isWaiting }: ConsoleAssigns,
  isMoreToCome = false,
  isRepeating = false,
) {
  const at = lines.findLastIndex(({ kind }) => kind === "entry");
  const entry = lines[at]?.id ?? "";
  const [state, setState] = useState<{ readonly after?: string; readonly spoken: string }>({ spoken: "" });
  if (isRepeating && state.after === undefined) setState({ after: "", spoken: "" });
  if (!isRepeating && state.after !== undefined && state.after !== entry && !isWaiting && !isMoreToCome) {
    const answer = lines.slice(at + 1).map(({ text }) => text);
    setState({ spoken: answer.join("\n").slice(0, SPOKEN_LENGTH_MAX) || "Done" });
  }
  return { spoken: state.spoken, listen: () => setState({ after: entry, spoken: "" }) };
}
