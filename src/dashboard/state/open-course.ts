/** Opens the course in the place of the dashboard, unless the link has locked the tools. */

import type { CoursePlace } from "./course-place.ts";
import { uiStore } from "./hooks.ts";
import { isLocked } from "./ui-store.ts";

export function openCourse(course: CoursePlace = {}): void {
  if (isLocked(uiStore, "tools")) return;
  const closed = {
    breakOpen: false,
    teachOpen: false,
    editorOpen: false,
    consoleOpen: false,
    demoOpen: false,
  };
  uiStore.setState({ course, labs: null, ...closed });
}
