// @vitest-environment happy-dom
/** The duration of a glide, in either unit that the build may write. */

import { render } from "@testing-library/react";
import type { ReactNode } from "react";
import { expect, test, vi } from "vitest";
import { useGlide } from "./use-glide.ts";

function List(): ReactNode {
  return (
    <ol ref={useGlide<HTMLOListElement>()}>
      <li />
    </ol>
  );
}

test.each([
  ["120ms", 120],
  [".12s", 120],
  ["0s", 0],
])("with the CSS time %s, an entry moves for %d ms", (time, duration) => {
  const { getByRole, rerender, unmount } = render(<List />);
  const entry = Object.assign(getByRole("listitem"), { animate: vi.fn() });
  entry.style.setProperty("--motion-layout", time);
  Object.defineProperty(entry, "offsetTop", { value: 40 });
  rerender(<List />);
  unmount();
  expect(entry.animate).toHaveBeenCalledWith(expect.anything(), expect.objectContaining({ duration }));
});
