/** What features' extensions add to the assigns of the platform's overview, by augmenting this interface. */

// biome-ignore lint/suspicious/noEmptyInterface: only an interface can be augmented.
export interface OverviewAdditions {}
