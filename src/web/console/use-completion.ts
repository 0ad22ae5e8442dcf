/** The names that can end the text before the caret. They are asked for as the user types, because a phone has no Tab key. */
import { useCallback, useEffect, useState } from "react";
import type { Completions } from "../../engine/world/console.ts";
import { useSession } from "../shell/session-context.tsx";

const NONE: Completions = { prefix: "", choices: [] };
const TYPING_PAUSE_MS = 120;

const endsInName = (text: string): boolean => /[\w.?!]$|(?<![\w"]):$/.test(text);

/** What all choices have in common beyond the prefix. */
export function commonRest({ prefix, choices }: Completions): string {
  const [first = "", last = ""] = [choices[0], choices.at(-1)];
  let length = prefix.length;
  while (length < first.length && first[length] === last[length]) length++;
  return first.slice(prefix.length, length);
}

interface Completion {
  /** Undefined until the worker has answered for this very text. */
  readonly known: Completions | undefined;
  /** The latest answer, which is drawn meanwhile so that the list does not flicker. */
  readonly shown: Completions;
  readonly ask: () => Promise<Completions>;
}

export function useCompletion(node: string, before: string): Completion {
  const session = useSession();
  const [answer, setAnswer] = useState({ before: "", completions: NONE });
  const ask = useCallback(async () => {
    const reply = await session.console.completeEntry(node, before);
    const completions = reply.ok ? reply.value : NONE;
    setAnswer({ before, completions });
    return completions;
  }, [session, node, before]);
  const isWanted = endsInName(before);
  useEffect(() => {
    if (!isWanted) return setAnswer({ before: "", completions: NONE });
    const timer = setTimeout(ask, TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [ask, isWanted]);
  if (!isWanted) return { known: NONE, shown: NONE, ask };
  return { known: answer.before === before ? answer.completions : undefined, shown: answer.completions, ask };
}
