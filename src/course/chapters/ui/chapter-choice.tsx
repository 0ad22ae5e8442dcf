/** In Teach: which of the user's chapters gets the next figure, and the way to it. */

import { type ReactNode, useEffect } from "react";
import { useStore } from "zustand";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { openCourse } from "#dashboard/state/open-course.ts";
import { migrateStoredTalk } from "../../migrations/ui/migrate-talks.ts";
import { assembleCourse } from "./chapter-library.ts";
import { useChapters } from "./course-chapters.ts";
import { chooseTarget, targetStore } from "./my-chapter.ts";

export function ChapterChoice(): ReactNode {
  useEffect(() => {
    migrateStoredTalk();
    assembleCourse();
  }, []);
  const chapters = useChapters().filter(({ isAdded }) => isAdded);
  const targetId = useStore(targetStore);
  const target = chapters.find(({ id }) => id === targetId)?.id;
  if (chapters.length === 0) return null;
  return (
    <div className="bench-row">
      <label className="bench-field">
        My chapter
        <select value={target ?? ""} onChange={({ currentTarget }) => chooseTarget(currentTarget.value)}>
          {chapters.map(({ id, number, title }) => (
            <option key={id} value={id}>{`${number} ${title}`}</option>
          ))}
          <option value="">A new chapter</option>
        </select>
      </label>
      <Button disabled={target === undefined} onPress={() => openCourse({ chapter: target })}>
        Open
      </Button>
    </div>
  );
}
