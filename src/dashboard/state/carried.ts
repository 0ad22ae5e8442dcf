/**
 * URL parameters that lazily loaded modules parse, kept here as text: a teacher's questions (`ask`), a `slide` of
 * the Roadmap, and the progress of an `incident`.
 *
 * They come last in a link, so truncation damages them first, and their parsers detect that.
 */

export const CARRIED_KEYS = ["ask", "slide", "incident"] as const;

export type Carried = Readonly<Partial<Record<(typeof CARRIED_KEYS)[number], string>>>;

export const NOTHING_CARRIED: Carried = {};

export function writeCarried(carried: Carried): readonly string[] {
  return CARRIED_KEYS.flatMap((key) => (carried[key] === undefined ? [] : `${key}=${carried[key]}`));
}

export function parseCarried(fields: ReadonlyMap<string, string>): { readonly carried?: Carried } {
  const found = CARRIED_KEYS.flatMap((key) => (fields.get(key) ? [[key, fields.get(key)]] : []));
  return found.length === 0 ? {} : { carried: Object.fromEntries(found) };
}

/** Released links to the Roadmap name a slide of its former tour. */
export function namesTourSlide(carried: Carried | undefined): carried is Carried {
  return carried?.slide !== undefined;
}
