/** Seeded bugs of studies. */

/** What is reported of a trial that has ended counts all the same. */
export const COUNTS_LATE_REPORTS = "study_counts_late_reports";

/** A study server that begins again takes trials that have ended for failed ones. */
export const FORGETS_RESULTS = "study_forgets_results";

/** A study that has ended gives its newest trial for its best. */
export const PROPOSES_NEWEST = "study_proposes_newest";
