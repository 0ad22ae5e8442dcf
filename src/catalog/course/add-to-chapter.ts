/** Share → Add to my chapter. It uses the dashboard's tools, so it cannot be listed with what those load. */

export const loadAddToChapter = () => import("#course/chapters/ui/add-open-run.ts");
