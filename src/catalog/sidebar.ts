/** The standard entries of the sidebar. A scenario folder's own page follows them. */

/** Their titles and icons, in the order of every scenario. Cluster is listed only in a run without agents. */
export const STANDARD_PAGES: ReadonlyMap<string, string> = new Map([
  ["Overview", "M3 3h6v8H3zM12 3h5v4h-5zM12 10h5v7h-5zM3 14h6v3H3z"],
  ["Tuning", "M2.5 13.5h4v-8h6v5h5"],
  ["Telemetry", "M2.5 10.5h3.5l2-5.5 3.5 10 2-4.5h4"],
  ["Decisions", "M3.5 3.5h13v13h-13zM6.5 10.2l2.4 2.4 4.6-5.2"],
  ["Roadmap", "M5 17V3M5 4h10l-2.5 3L15 10H5"],
  ["Agents", "M10 2.5l6.5 3.75v7.5L10 17.5l-6.5-3.75v-7.5zM10 10v0"],
  ["Cluster", "M10 3.2l6.5 4.7-2.5 7.6H6L3.5 7.9zM10 3.2v0M16.5 7.9v0M14 15.5v0M6 15.5v0M3.5 7.9v0"],
  ["Supervisors", "M7.5 3h5v3.5h-5zM3 13.5h4V17H3zM13 13.5h4V17h-4zM10 6.5V10M5 13.5V10h10v3.5"],
  ["Registry", "M3 4h7l7 7-6 6-8-7zM6.5 7.5v0"],
  ["Consensus", "M3 5h9M3 10h13M3 15h11M15 4v13"],
  ["Events", "M6 3v14M6 5.5h10M6 10h7M6 14.5h9M4.5 5.5h3M4.5 10h3M4.5 14.5h3"],
]);
