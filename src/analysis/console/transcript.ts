/** Reads what a node's console has been given and has answered. It is rewound with the run, and outlasts a crash of the node. */

import type { Node, ObservationLog } from "#beam/kernel/index.ts";
import {
  CELL_LOG,
  type CellDependencies,
  CONSOLE_SERVER,
  CONSOLE_TABLE,
  type ConsoleFact,
  type ConsoleFigure,
  consoleSessionOf,
  ENTRY_COUNT_ROW,
  ENTRY_LOG,
  type EntryLints,
  LINT_LOG,
  OUTPUT_LOG,
  REMARK_LOG,
  type SourceWarning,
  warningText,
} from "#beam/world/console.ts";

export interface TranscriptLine {
  /** Unique in a transcript, and the same on each reading. */
  readonly id: string;
  readonly atUs: number;
  /** Output can come from another node than the console's. */
  readonly node: string;
  readonly kind: ConsoleFact["kind"];
  /** Of the entry; 0 for output and notices. */
  readonly number: number;
  /** Output is as it was written, with its line ends. */
  readonly text: string;
  readonly figure?: ConsoleFigure;
  /** Of a notebook's cell that has compiled. */
  readonly dependencies?: CellDependencies;
  /** Of a line that is a compiler's warning and no part of the run. */
  readonly lint?: SourceWarning;
  /** Of an entry. `lost`: its console or node ended first. */
  readonly status?: "queued" | "running" | "done" | "lost";
}

export interface Transcript {
  /** The newest ones, oldest first. */
  readonly lines: readonly TranscriptLine[];
  /** How many entries run or wait for their turn. */
  readonly unfinished: number;
}

const LINES_MAX = 1_000;
const REMARK_ORDER = Number.MAX_SAFE_INTEGER;

interface Placed {
  readonly atUs: number;
  readonly node: Node;
  readonly fact: ConsoleFact;
}

/** The newest `count` of a log. */
function factsOf(node: Node, log: ObservationLog, count: number): Placed[] {
  const placed: Placed[] = [];
  for (const [atUs, facts] of [...(node.observations.read()[log.name] ?? [])].reverse()) {
    if (placed.length >= count) break;
    for (const fact of facts.slice(-count) as ConsoleFact[]) placed.push({ atUs, node, fact });
  }
  return placed;
}

type ListNotes = (nodes: readonly Node[], own: Node) => readonly (readonly [atUs: number, text: string])[];

let listNotes: ListNotes = () => [];

/** Adds remarks that are read from all nodes. Their code comes with the console, so that the first download lacks it. */
export function installNotes(list: ListNotes): void {
  listNotes = list;
}

/** The node's remarks from that time on, as notices. Each instant has at most one, after its other facts. */
export function remarksSince(nodes: readonly Node[], node: Node, sinceUs: number): Placed[] {
  const notice = { kind: "notice", number: 0, writer: 0, order: REMARK_ORDER } as const;
  const remarks = new Map(node.observations.read()[REMARK_LOG.name]);
  for (const [atUs, text] of listNotes(nodes, node)) remarks.set(atUs, [...(remarks.get(atUs) ?? []), text]);
  return [...remarks].flatMap(([atUs, texts]) =>
    atUs < sinceUs ? [] : { atUs, node, fact: { ...notice, text: [...new Set(texts)].join("\n") } },
  );
}

/** The compiler's lints for the node's entry with this number, if it was compiled in that time. */
export function lintsOfEntry(
  node: Node,
  number: number,
  sinceUs: number,
  untilUs = Infinity,
): readonly SourceWarning[] {
  for (const [atUs, all] of node.observations.read()[LINT_LOG.name] ?? []) {
    const found = (all as readonly EntryLints[]).find((one) => one.number === number);
    if (found !== undefined && atUs >= sinceUs && atUs < untilUs) return found.lints;
  }
  return [];
}

/** Puts the lints of a session's source first, and those of each entry below it. */
function withLints(lines: readonly TranscriptLine[], node: Node): TranscriptLine[] {
  const linesOf = (lints: readonly SourceWarning[], id: string, atUs: number): TranscriptLine[] =>
    lints.map((lint, index) => ({
      id: `${id} lint ${index}`,
      atUs,
      node: node.name,
      kind: "stderr" as const,
      number: 0,
      text: warningText(lint),
      lint,
    }));
  // Numbers begin again when the node restarts, so an entry has only what was noted before the next with its number.
  const nextUs = new Map<number, number>();
  const groups = lines.toReversed().map((line) => {
    const { kind, number, id, atUs } = line;
    if (kind !== "entry") return [line];
    const lints = lintsOfEntry(node, number, atUs, nextUs.get(number));
    nextUs.set(number, atUs);
    return [line, ...linesOf(lints, id, atUs)];
  });
  return [...linesOf(consoleSessionOf(node)?.lints ?? [], node.name, 0), ...groups.reverse().flat()];
}

/** A remark from before the first entry is about a script. */
function allFactsOf(nodes: readonly Node[], node: Node): Placed[] {
  const entries = factsOf(node, ENTRY_LOG, LINES_MAX);
  const firstUs = entries.at(-1)?.atUs ?? Number.POSITIVE_INFINITY;
  return [...entries, ...factsOf(node, OUTPUT_LOG, LINES_MAX), ...remarksSince(nodes, node, firstUs)];
}

const inOrder = (a: Placed, b: Placed): number =>
  a.atUs - b.atUs || a.node.index - b.node.index || a.fact.order - b.fact.order;

/** Output appears in the console of its own node, and in the console that was used last. */
function factsFor(nodes: readonly Node[], own: Node): Placed[] {
  let usedLast: Node | undefined;
  let isOpen = consoleSessionOf(own) !== undefined;
  const remarks = new Set<string>();
  return nodes
    .flatMap((node) => allFactsOf(nodes, node))
    .sort(inOrder)
    .filter(({ node, fact: { kind, order, text } }) => {
      if (kind === "entry") usedLast = node;
      if (kind === "entry" && node === own) remarks.clear();
      // A loop may cause the same remark again and again.
      if (order === REMARK_ORDER && node === own && remarks.size === remarks.add(text).size) return false;
      if (kind !== "stdio" && kind !== "stderr") {
        isOpen ||= node === own;
        return node === own;
      }
      return isOpen && (node === own || usedLast === own);
    });
}

const keyOf = ({ writer, number }: Pick<ConsoleFact, "writer" | "number">): string => `${writer} ${number}`;
const isAnswer = ({ kind }: ConsoleFact): boolean => kind === "result" || kind === "error";

/** The entry that each node's console was evaluating at that time. One that never ended counts until its node's next entry. */
export function listRunningEntries(
  nodes: readonly Node[],
  atUs: number,
): readonly Pick<TranscriptLine, "atUs" | "node" | "text">[] {
  return nodes.flatMap((node) => {
    const facts = factsOf(node, ENTRY_LOG, LINES_MAX).sort(inOrder);
    const ended = new Set(
      facts.flatMap((one) => (isAnswer(one.fact) && one.atUs < atUs ? keyOf(one.fact) : [])),
    );
    const entries = facts.filter((one) => one.fact.kind === "entry" && one.atUs <= atUs);
    const server = entries.at(-1)?.fact.writer;
    const running = entries.find(({ fact }) => fact.writer === server && !ended.has(keyOf(fact)));
    return running === undefined ? [] : { atUs: running.atUs, node: node.name, text: running.fact.text };
  });
}

/** Moves an entry that had to wait below the answer to the one before it, where its own output begins. */
function inTurn(placed: readonly Placed[], isLost: (entry: ConsoleFact) => boolean): Placed[] {
  const [ordered, waiting]: [Placed[], Placed[]] = [[], []];
  let running: string | undefined;
  for (const one of placed) {
    (one.fact.kind === "entry" ? waiting : ordered).push(one);
    if (isAnswer(one.fact) && keyOf(one.fact) === running) running = undefined;
    while (running === undefined && waiting.length > 0) {
      const next = waiting.shift() as Placed;
      ordered.push(next);
      if (!isLost(next.fact)) running = keyOf(next.fact);
    }
  }
  return [...ordered, ...waiting];
}

/** Limits the output and the other lines separately, so that a talkative process does not evict the entries and their answers. */
export function newestOfEachKind<Line extends TranscriptLine>(
  lines: readonly Line[],
  newest: (some: readonly Line[]) => readonly Line[],
): readonly Line[] {
  const isOutput = ({ kind, figure, lint }: Line): boolean =>
    (kind === "stdio" || kind === "stderr") && !figure && !lint;
  const kept = new Set([
    ...newest(lines.filter(isOutput)),
    ...newest(lines.filter((line) => !isOutput(line))),
  ]);
  return lines.filter((line) => kept.has(line));
}

/** For a prompt. */
export function nextEntryNumber(node: Node): number {
  const count = node.up ? node.tables.get(CONSOLE_TABLE)?.get(ENTRY_COUNT_ROW) : 0;
  return Number(count ?? 0) + 1;
}

type CellFact = { readonly writer: number; readonly number: number; readonly dependencies: CellDependencies };

export function readTranscript(nodes: readonly Node[], own: Node): Transcript {
  const placed = factsFor(nodes, own);
  const ended = new Set(placed.flatMap(({ fact }) => (isAnswer(fact) ? keyOf(fact) : [])));
  const server = own.names.get(CONSOLE_SERVER)?.serial;
  const isLost = (fact: ConsoleFact): boolean => !ended.has(keyOf(fact)) && fact.writer !== server;
  const cellFacts = [...(own.observations.read()[CELL_LOG.name]?.values() ?? [])].flat() as CellFact[];
  const cells = new Map(cellFacts.map((fact) => [keyOf(fact), { dependencies: fact.dependencies }]));
  let unfinished = 0;
  const statusOf = (fact: ConsoleFact): NonNullable<TranscriptLine["status"]> => {
    if (ended.has(keyOf(fact))) return "done";
    if (isLost(fact)) return "lost";
    return unfinished++ === 0 ? "running" : "queued";
  };
  const lines = inTurn(placed, isLost)
    .filter(({ fact }) => fact.kind !== "result" || fact.text !== "")
    .map(({ atUs, node, fact }): TranscriptLine => {
      const { kind, number, order, figure, text } = fact;
      const line = { id: `${node.name} ${atUs} ${order}`, atUs, node: node.name, kind, number, text };
      if (figure !== undefined) return { ...line, figure };
      return kind === "entry" ? { ...line, status: statusOf(fact), ...cells.get(keyOf(fact)) } : line;
    });
  return { lines: newestOfEachKind(withLints(lines, own), (some) => some.slice(-LINES_MAX)), unfinished };
}
