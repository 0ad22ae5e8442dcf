// @vitest-environment happy-dom
// A number question shows its scale. A value outside it does not count as a prediction, but stays in the field.
import { cleanup, fireEvent, render, screen } from "@testing-library/react";
import { useState } from "react";
import { afterEach, expect, test } from "vitest";
import { LESSONS } from "../../../catalog/lessons.ts";
import type { LessonPlace } from "../../../web/state/lesson-place.ts";
import type { Lesson } from "../model/lesson.ts";
import { GateField } from "./gate-field.tsx";
import { readGuesses } from "./guess.ts";
import { LessonContext } from "./lesson-context.ts";
import { MESSAGES } from "./messages.ts";

afterEach(cleanup);

const lesson = LESSONS.find(({ id }) => id === "unused-setting") as Lesson;
const gate = lesson.gates.find(({ figure }) => figure === "reached") as Lesson["gates"][number];

function Question({ language }: { readonly language: "en" | "de" }) {
  const [place, setPlace] = useState<LessonPlace>({ id: lesson.id, step: "predict", guesses: {} });
  const go = (change: Partial<LessonPlace>): void => setPlace({ ...place, ...change });
  return (
    <LessonContext value={{ lesson, language, messages: MESSAGES[language], place, go }}>
      <GateField gate={gate} />
      <output>{JSON.stringify(readGuesses(lesson, place.guesses))}</output>
    </LessonContext>
  );
}

test.each([
  ["en", "Scale: 0 to 10,000", "Enter a value from 0 to 10,000."],
  ["de", "Skala: 0 bis 10.000", "Das liegt nicht auf der Skala, die von 0 bis 10.000 geht."],
] as const)("a prediction outside the scale stays to be corrected (%s)", (language, scale, outside) => {
  render(<Question language={language} />);
  const field = screen.getByRole<HTMLInputElement>("spinbutton");
  const prediction = screen.getByRole("status");
  expect(screen.getByText(scale)).toBeDefined();
  fireEvent.change(field, { target: { value: "25000" } });
  expect(screen.getByText(outside)).toBeDefined();
  expect([field.value, field.getAttribute("aria-invalid"), prediction.textContent]).toEqual([
    "25000",
    "true",
    "{}",
  ]);
  fireEvent.change(field, { target: { value: "2500" } });
  expect(screen.getByText(scale)).toBeDefined();
  expect(prediction.textContent).toBe('{"reached":2500}');
});
