/** A whole page of the dashboard as an embed, for a figure whose page has no picture. It is the host in `embed-host.ts`. */

import { type ReactNode, use, useEffect, useRef } from "react";
import { WHOLE_PAGE } from "../../state/display.ts";
import { type Address, writeAddress } from "../../state/url-state.ts";
import { forwardRemoteKey } from "../presenter/use-remote-keys.ts";
import { OnSlide, Presses } from "./clicker.ts";

export function PageFrame({
  address,
  title,
}: {
  readonly address: Address;
  readonly title: string;
}): ReactNode {
  const frame = useRef<HTMLIFrameElement>(null);
  const [count, isOnSlide] = [use(Presses), use(OnSlide) !== null];
  useEffect(() => {
    const tell = (): void =>
      frame.current?.contentWindow?.postMessage({ type: "mabeam:presses", count }, location.origin);
    const onMessage = ({ source, data }: MessageEvent): void => {
      if (source !== frame.current?.contentWindow) return;
      if (data?.type === "mabeam:ready") tell();
      // The frame has the focus after a click in it, and the clicker must still turn the slides.
      if (data?.type === "mabeam:key" && isOnSlide)
        dispatchEvent(new KeyboardEvent("keydown", { key: data.key }));
    };
    tell();
    addEventListener("message", onMessage);
    return () => removeEventListener("message", onMessage);
  }, [count, isOnSlide]);
  // Some browsers refuse a frame whose address differs from its page's only in the fragment.
  const source = `./?figure${writeAddress({ ...address, display: { ...WHOLE_PAGE, frame: "embed" } })}`;
  return (
    // biome-ignore lint/a11y/noNoninteractiveElementInteractions: a load is no interaction
    <iframe
      ref={frame}
      className="figure-page"
      src={source}
      title={title}
      onLoad={({ currentTarget: { contentWindow } }) =>
        isOnSlide && contentWindow?.addEventListener("keydown", forwardRemoteKey, true)
      }
      loading={isOnSlide ? "eager" : "lazy"}
    />
  );
}
