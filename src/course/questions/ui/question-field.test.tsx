// @vitest-environment happy-dom
// A number question shows its scale. A value outside it does not count as an answer, but stays in the field.
import { cleanup, fireEvent, render, screen } from "@testing-library/react";
import { useState } from "react";
import { afterEach, expect, test } from "vitest";
import { readGuess } from "../model/guess.ts";
import { QuestionField } from "./question-field.tsx";

afterEach(cleanup);

const question = { kind: "number", text: "How many?", min: 0, max: 10_000, step: 100, unit: "", right: null };

function Asking() {
  const [guess, onGuess] = useState();
  return (
    <>
      <QuestionField {...{ question, guess, onGuess }} />
      <output>{String(readGuess(question, guess))}</output>
    </>
  );
}

test("a value outside the scale stays to be corrected", () => {
  render(<Asking />);
  const [field, answer] = [screen.getByRole("spinbutton"), screen.getByRole("status")];
  fireEvent.change(field, { target: { value: "25000" } });
  expect(screen.getByText("Enter a value from 0 to 10,000.")).toBeDefined();
  expect([field.value, field.getAttribute("aria-invalid"), answer.textContent]).toEqual([
    "25000",
    "true",
    "null",
  ]);
  fireEvent.change(field, { target: { value: "2500" } });
  expect(screen.getByText("Scale: 0 to 10,000")).toBeDefined();
  expect(answer.textContent).toBe("2500");
});
