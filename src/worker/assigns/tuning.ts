/** What a scenario adds to the assigns of the Tuning page, to show a search of its own in the page's place. */

// biome-ignore lint/suspicious/noEmptyInterface: scenarios add their fields by declaration merging.
export interface TuningAdditions {}
