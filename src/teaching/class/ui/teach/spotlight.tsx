/** Dims the screen except for the elements that a caption names. It takes no clicks, so the page below stays usable. */
import { type ReactNode, useEffect, useId, useState } from "react";
import "./spotlight.css";

interface Hole {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

const MARGIN_PX = 12;
/** Targets appear late and move with the layout, and no one event tells of both. */
const FOLLOW_MS = 100;

/** `target` is a CSS selector. While nothing visible matches it, nothing is dimmed. A caption needs a z-index above 40. */
export function Spotlight({ target }: { readonly target: string }): ReactNode {
  const mask = useId();
  const [holes, setHoles] = useState<readonly Hole[]>([]);
  useEffect(() => {
    let isRevealed = false;
    const follow = (): void => {
      const elements = [...document.querySelectorAll(target)];
      if (!isRevealed) elements[0]?.scrollIntoView({ block: "nearest" });
      isRevealed ||= elements.length > 0;
      const next = elements.flatMap(holeAround);
      setHoles((last) => (JSON.stringify(last) === JSON.stringify(next) ? last : next));
    };
    follow();
    const timer = setInterval(follow, FOLLOW_MS);
    return () => clearInterval(timer);
  }, [target]);
  if (holes.length === 0) return null;
  const rectangles = holes.map((hole) => <rect key={JSON.stringify(hole)} {...hole} rx={10} />);
  return (
    <svg className="spotlight" aria-hidden="true">
      <mask id={mask}>
        <rect width="100%" height="100%" fill="white" />
        <g fill="black">{rectangles}</g>
      </mask>
      {/* The mask also hides the rims where two holes overlap. */}
      <g mask={`url(#${mask})`}>
        <rect className="spotlight-shade" width="100%" height="100%" />
        <g className="spotlight-rims">{rectangles}</g>
      </g>
    </svg>
  );
}

function holeAround(element: Element): readonly Hole[] {
  const { x, y, width, height } = element.getBoundingClientRect();
  if (width === 0 || height === 0) return [];
  return [
    { x: x - MARGIN_PX, y: y - MARGIN_PX, width: width + 2 * MARGIN_PX, height: height + 2 * MARGIN_PX },
  ];
}
