/**
 * The catalogue of domain events: each name with its description, measurements and metadata.
 *
 * A misspelt event name fails silently, so each module declares its events once, in `events.ts`. The compiler checks what it
 * emits, and a test checks that no name in the sources is undeclared.
 *
 * Invariants
 * - A name belongs to one module: `module.something_happened`, lower case, past tense.
 * - A measurement's name ends in its unit: `latencyMs`, `waitedUs`, `sizeBytes`; without one it is a plain number.
 * - Importance: 1 background, 2 notable, 3 a person should see it.
 */

import { assert } from "#beam/base/index.ts";

/** One event: what it means, and the fields of its data. Measurements are numbers, metadata is the rest. */
export interface EventSpec {
  readonly description: string;
  readonly importance: 1 | 2 | 3;
  readonly measurements: readonly string[];
  readonly metadata?: readonly string[];
}

/** Events by name. Plain data, so that it can be handed to a process. */
export type Catalogue = Readonly<Record<string, EventSpec>>;

const NAME = /^[a-z][a-z0-9_]*(\.[a-z][a-z0-9_]*)+$/;

/** Merges catalogues. Throws if two modules declare the same name, or a name is malformed. */
export function composeCatalogue(...parts: readonly Catalogue[]): Catalogue {
  const all: Record<string, EventSpec> = {};
  for (const part of parts) {
    for (const [name, spec] of Object.entries(part)) {
      assert(NAME.test(name), `event "${name}": name it namespace.something_happened`);
      assert(all[name] === undefined || all[name] === spec, `two modules declare the event "${name}"`);
      all[name] = spec;
    }
  }
  return all;
}
