/** A picture in which nothing moves, drawn in the pixels of its container. */
import type { ReactNode } from "react";
import { Picture, type PictureProps } from "../picture/picture.tsx";

const atStart = (): number => 0;

export function StillPicture(props: Pick<PictureProps, "label" | "description" | "children">): ReactNode {
  return <Picture {...props} playing={false} drawTimeUs={atStart} isFluid />;
}
