// @vitest-environment happy-dom

import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { EvidenceCard } from "./evidence-card.tsx";

test("a value whose bar meets the objective says what else was wrong with it", () => {
  const point = (size, mean, breaksConstraint) => ({ place: [size], mean, breaksConstraint });
  const search = {
    quantity: { name: "p95 response time", unit: "ms", isMaximized: false },
    target: 150,
    points: [point(2, 520, true), point(8, 111, true), point(16, 110, false)],
    base: { place: [2], isCurrent: false },
    candidate: { place: [16], standing: "accepted" },
  };
  const evidence = { search, status: { text: "" }, reason: null, pause: null, proposal: null };
  const holder = document.createElement("div");
  holder.innerHTML = renderToStaticMarkup(
    <EvidenceCard data={{ path: [], variable: { isLive: true } }} evidence={evidence} />,
  );
  const rows = [...holder.querySelectorAll(".tuning-bars > div")];
  expect(rows.map((row) => row.querySelector(".tuning-flaw")?.textContent)).toEqual([
    undefined,
    "but too many requests were late or failed",
    undefined,
  ]);
});
