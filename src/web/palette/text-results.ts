/** Adds what the full-text index finds to the commands that match by name. The index is fetched at the first typed word. */
import { useEffect, useMemo, useState } from "react";
import { matching } from "../../analysis/search/match.ts";
import { loadIndex } from "../search/load-index.ts";
import { type Hit, search, type TextIndex } from "../search/text-index.ts";
import type { Command } from "./command.ts";

/** So many commands stand before the passages, and the others after them. */
const COMMANDS_FIRST = 6;
/** The best section of the course explains the term, so it stands after only so many. */
const COMMANDS_BEFORE_CHAPTER = 1;
const QUERY_LENGTH_MIN = 2;

let loading: Promise<TextIndex> | undefined;

interface Results {
  readonly found: readonly Command[];
  /** Of the index. Without it, only names are searched. */
  readonly state: "ready" | "loading" | "failed";
}

export function useResults(commands: readonly Command[], text: string): Results {
  const [index, setIndex] = useState<TextIndex | "loading" | "failed">("loading");
  const isWanted = text.trim().length >= QUERY_LENGTH_MIN;
  useEffect(() => {
    if (!isWanted) return;
    loading ??= loadIndex(location.href);
    loading.then(setIndex, () => {
      loading = undefined;
      setIndex("failed");
    });
  }, [isWanted]);
  const found = useMemo(
    () => resultsFor(text, commands, isWanted && typeof index !== "string" ? index : undefined),
    [text, commands, isWanted, index],
  );
  return { found, state: isWanted && typeof index === "string" ? index : "ready" };
}

const isChapter = ({ group }: Command): boolean => group === "Chapter";

function resultsFor(text: string, commands: readonly Command[], index?: TextIndex): readonly Command[] {
  const named = matching(commands, text);
  const hits = index === undefined ? [] : search(index, text).map((hit) => commandOf(hit, commands));
  const all = [
    ...named.slice(0, COMMANDS_BEFORE_CHAPTER),
    ...hits.slice(0, COMMANDS_FIRST).filter(isChapter).slice(0, 1),
    ...named.slice(0, COMMANDS_FIRST),
    ...hits,
    ...named,
  ];
  const seen = new Set<string>();
  return all.filter(({ id }) => !seen.has(id) && seen.add(id));
}

function commandOf({ id, kind, title, excerpt, address }: Hit, commands: readonly Command[]): Command {
  const follow = (): unknown =>
    address.startsWith("#") ? location.assign(address) : window.open(address, "_blank", "noopener");
  const run = commands.find((command) => command.id === id)?.run ?? follow;
  return { id, group: kind, text: title, excerpt, run };
}
