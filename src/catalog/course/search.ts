/** The chapters that the dashboard's search offers: the built-in ones and those that the browser has stored. */

export { useStoredChapters } from "#course/chapters/ui/stored-course.ts";
