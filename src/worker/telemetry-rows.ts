/**
 * What a feature declares for the platform's Telemetry page: its rows, its columns in the table of nodes, and plain names for its
 * variables and actions. It gives numbers and units, and the page writes the words. From the same samples, it explains to Why?
 * what an action did to it.
 */

import type { FIGURES } from "#analysis/figures/named-figures.ts";
import type { Incident } from "#analysis/incident/incident.ts";
import type { Run } from "#analysis/run/run.ts";
import type { Sample } from "#analysis/run/samples.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import type { Action } from "#beam/world/input.ts";

/** A whole second, or the present. Of the present, a feature finds only `atUs` and `telemetry` newer than the last whole second. */
export interface Moment extends Sample {
  /** The sample of the second before, for rates. */
  readonly previous: Sample | undefined;
}

export interface RowHeading {
  /** Links name the row by it. */
  readonly id: string;
  readonly title: string;
  /** A few words below the title. */
  readonly hint: string;
  /** "share" is from 0 to 1 and shown in per cent, "count" is written in full, and "latency" is a client's wait in ms. */
  readonly unit: string;
  /** The named figure that it shows, which then gives it its definition and formatter. */
  readonly figure?: keyof typeof FIGURES;
  /** The first line is in trouble above `value`, or below a minimum. A `clause` puts that into words; `{}` stands for its figure: "{} of requests failed". */
  readonly limit?: {
    readonly value: number;
    readonly clause?: string;
    readonly label?: string;
    readonly isMinimum?: true;
  };
}

/** A row's values at one moment, by the name of the line. The first is the row's main figure. */
export type RowReading = Readonly<Record<string, number | null | undefined>>;

export interface RowSpec extends RowHeading {
  readonly read: (moment: Moment) => RowReading;
  /** Lets the user split the row into one line for each node. */
  readonly readByNode?: (moment: Moment) => RowReading;
  /** How full each node is, from 0 to 1. With it, the row is a heat map of the nodes that `read` names. */
  readonly readFullness?: (moment: Moment) => RowReading;
  /** Whether the row is in trouble, where its figure and its limit cannot tell. */
  readonly isMissed?: ((moment: Moment) => boolean) | undefined;
}

export interface ColumnSpec extends Pick<RowHeading, "title" | "hint" | "unit"> {
  readonly troubleAbove?: number;
  /** Above 0 for each node that is in trouble, where its figure cannot tell. */
  readonly readTrouble?: (moment: Moment) => RowReading;
  /** By the name of the node. */
  readonly read: (moment: Moment) => RowReading;
}

/** An action, and the whole seconds around it. */
export interface Aftermath {
  readonly action: Action;
  readonly incident: Incident;
  /** The last sample that the action had no part in. */
  readonly before: Sample;
  /** Up to the next action that Why? does not name, the present, or shortly after the incident's end, oldest first. */
  readonly after: readonly Sample[];
  /** Of the same time. */
  readonly events: readonly DomainEvent[];
}

/** Why? tells all causes first, then the effects and the system's responses. It ends with the incident's result. */
export type Mechanism = Readonly<Partial<Record<"cause" | "effect" | "response", string | undefined>>>;

export interface TelemetryDeclaration {
  /** The page opens on them. */
  readonly rows: readonly RowSpec[];
  /** Rows that the user can add. One with the id of a metric replaces that metric's row. */
  readonly offers?: readonly RowSpec[];
  /** The ids of the platform's own rows that the page opens on too. */
  readonly opensOn?: readonly string[];
  /** The events that the page lists beside its rows. */
  readonly events?: readonly DomainEvent["name"][];
  /** Changes that nobody has made, but that move the rows. They are marked, and never named as a cause or a cure. */
  readonly context?: readonly { readonly atS: number; readonly label: string; readonly text: string }[];
  readonly explain?: (aftermath: Aftermath) => readonly Mechanism[];
  readonly columns?: readonly ColumnSpec[];
  /** Plain titles by name. The page opens on the first. */
  readonly variables?: Readonly<Record<string, string>>;
  /** Two or three words for the mark of one of the feature's actions. */
  readonly labelOf?: (action: Action) => string | undefined;
}

export type DeclareTelemetry = (run: Run) => TelemetryDeclaration;

/** The growth of a count in the last second. A count falls when a node loses its share, which leaves a gap. */
export function growthOf(moment: Moment, count: (sample: Sample) => number): number | null {
  const growth = moment.previous === undefined ? -1 : count(moment) - count(moment.previous);
  return growth < 0 ? null : growth;
}
