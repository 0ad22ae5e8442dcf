// @vitest-environment happy-dom
import { readFileSync } from "node:fs";
import { render, screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { entryOf } from "../model/contents.ts";
import { chapterOf } from "../testkit/chapters.ts";
import { chaptersStore } from "./course-chapters.ts";
import { CourseHome } from "./course-home.tsx";

vi.mock("./teach-figure.ts", () => ({ useTeachOnCourseHome: () => undefined }));

test("the course's first page names a goal by its figure, and not by its section", () => {
  const [example] = /```figure queue.*?```/s.exec(readFileSync("docs/writing-chapters.md", "utf8"));
  const figure = example.replace(/^title: .*/m, "title: Sleep long enough");
  const chapter = chapterOf(`---\ntitle: T\nsummary: S\nminutes: 1\n---\n## Flaky tests\n${figure}\n`);
  chaptersStore.setState({ chapters: [entryOf(chapter)] });
  render(<CourseHome place={{}} />);
  expect(screen.getByText("Goal to meet:").parentElement.textContent).toBe("Goal to meet: Sleep long enough");
});
