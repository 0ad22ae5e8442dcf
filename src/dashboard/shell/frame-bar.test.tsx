// @vitest-environment happy-dom
import { fireEvent, render, screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { uiStore } from "../state/hooks.ts";
import { Presenter } from "./frame-bar.tsx";

vi.mock("../state/session-context.tsx", () => ({ useSession: () => undefined }));

test.each([
  ["ignores it", () => undefined, "page"],
  ["prevents its default", (event) => event.preventDefault(), "present"],
  ["stops it", (event) => event.stopPropagation(), "present"],
])("Escape on a control that %s", (_what, onKeyDown, frame) => {
  uiStore.setState(({ display }) => ({ display: { ...display, frame: "present" } }));
  const { unmount } = render(
    <>
      <Presenter />
      <button type="button" onKeyDown={onKeyDown}>
        Chart
      </button>
    </>,
  );
  fireEvent.keyDown(screen.getByText("Chart"), { key: "Escape" });
  expect(uiStore.getState().display.frame).toBe(frame);
  unmount();
});
