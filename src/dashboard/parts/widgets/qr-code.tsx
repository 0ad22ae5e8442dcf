/** A text as a QR code: dark on light in every theme, because that is what cameras read. */
import encodeQr from "qr";
import { useEffect, useMemo } from "react";
import "./qr-code.css";

/** The quiet zone around the code, in modules. The standard requires four. */
const QUIET = 4;
/** Bytes that fit into the largest code there is. */
const BYTES_MAX = 2_900;

interface Props {
  readonly text: string;
  readonly label: string;
  readonly onShown?: () => void;
}

export function QrCode({ text, label, onShown }: Props) {
  const rows = useMemo(
    () => (text.length > BYTES_MAX ? null : encodeQr(text, "raw", { ecc: "low", border: QUIET })),
    [text],
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: the callback fires once per text.
  useEffect(() => onShown?.(), [text]);
  if (rows === null) return <p>This link is too long for a QR code.</p>;
  const size = rows.length;
  const path = rows.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : [])));
  return (
    <svg
      className="qr-code"
      role="img"
      aria-label={`${label}, as a QR code`}
      viewBox={`0 0 ${size} ${size}`}
      shapeRendering="crispEdges"
    >
      <rect width={size} height={size} fill="#fff" />
      <path d={path.join("")} fill="#000" />
    </svg>
  );
}
