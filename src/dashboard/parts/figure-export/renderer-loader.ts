/**
 * How an export gets its renderer. A renderer loads pages, and pages offer exports, so importing it would be a cycle. The
 * composition root supplies it instead.
 */
import { ensure } from "#beam/base/index.ts";
import type { FrameRenderer } from "../figures/handle.ts";
import type { FigureSpec } from "../figures/spec.ts";

type LoadRenderer = () => Promise<(spec: FigureSpec, widthPx: number) => FrameRenderer>;

let load: LoadRenderer | undefined;

export function setRendererLoader(given: LoadRenderer): void {
  load = given;
}

export const loadRenderer: LoadRenderer = () =>
  ensure(load, "the page sets the renderer's loader at its start")();
