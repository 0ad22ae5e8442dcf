/** Seeded bugs of studies. */

/** A report for a trial that has already ended is still counted. */
export const COUNTS_LATE_REPORTS = "study_counts_late_reports";

/** A restarted study server treats finished trials as failed. */
export const FORGETS_RESULTS = "study_forgets_results";

/** A finished study reports its newest trial as its best. */
export const PROPOSES_NEWEST = "study_proposes_newest";
