/** The parameters of the events view, read from whatever the address or an older page left there. */

export interface EventParams {
  readonly filter: string;
  /** Kinds to show; none means all. */
  readonly kinds: readonly string[];
  readonly node: string;
  /** Whether routine domain events are listed too. */
  readonly routine: boolean;
  readonly limit: number;
  readonly select: string | null;
  /** The collapsed groups of the causal chain that the user has expanded. */
  readonly unfold: readonly string[];
}

/** The initial number of events requested. Scrolling to the end requests this many more. */
export const LIMIT_STEP = 500;
/** The most events that scrolling loads. Older ones are reached by filtering. */
export const LIMIT_MAX = 20_000;

export function readEventParams(params: Readonly<Record<string, unknown>>): EventParams {
  const { filter, kinds, node, limit, select, unfold } = params;
  return {
    filter: typeof filter === "string" ? filter : "",
    kinds: Array.isArray(kinds) ? kinds.filter((kind) => typeof kind === "string") : [],
    node: typeof node === "string" ? node : "",
    routine: params["routine"] === true,
    limit: typeof limit === "number" ? limit : LIMIT_STEP,
    select: typeof select === "string" ? select : null,
    unfold: Array.isArray(unfold) ? unfold.filter((fold) => typeof fold === "string") : [],
  };
}

/** The kinds shown after one chip was pressed. */
export function toggleKind(kinds: readonly string[], kind: string): readonly string[] {
  return kinds.includes(kind) ? kinds.filter((other) => other !== kind) : [...kinds, kind];
}

/** Rows left below the viewport when more are asked for. */
const ROWS_LEFT_MIN = 50;

export interface LoadedRows {
  /** The number of rows in the list, which excludes the `newer` most recent events. */
  readonly loaded: number;
  readonly newer: number;
  readonly matching: number;
  readonly limit: number;
}

/** The limit to ask for when the reader nears the end of the list; null when there is nothing more to get. */
export function nextLimit(lastVisible: number, rows: LoadedRows): number | null {
  const { loaded, newer, matching, limit } = rows;
  if (lastVisible < loaded - ROWS_LEFT_MIN || loaded + newer >= matching) return null;
  const wanted = Math.min(LIMIT_MAX, loaded + newer + LIMIT_STEP);
  return wanted > limit ? wanted : null;
}
