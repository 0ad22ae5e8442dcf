/** The labels of a figure's picture and legend, as a reader sees them in a chapter. */

import { renderToStaticMarkup } from "react-dom/server";
import type { TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PictureWidth } from "#dashboard/parts/picture/picture.tsx";

export function textsOf({ picture }: Pick<TopicParts, "picture">): readonly string[] {
  const holder = document.createElement("div");
  holder.innerHTML = renderToStaticMarkup(<PictureWidth value={720}>{picture}</PictureWidth>);
  return Array.from(holder.querySelectorAll("text"), ({ textContent }) => textContent ?? "");
}
