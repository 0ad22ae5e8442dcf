/** The named moments, for the page; only to be fetched on demand. */
export { MOMENTS, type NamedMoment } from "../analysis/moments/moments.ts";
