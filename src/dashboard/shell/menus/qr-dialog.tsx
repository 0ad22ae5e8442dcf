/** A link as a QR code, large enough to scan from a projector. */

import { createDialog } from "../../parts/figure-export/export-dialog.tsx";
import { QrCode } from "../../parts/widgets/qr-code.tsx";
import { isLoopback } from "../../state/loopback.ts";
import "./qr-dialog.css";

export function showQrDialog(link: string): void {
  createDialog("QR code").show(
    <>
      <QrCode text={link} label="Link to this page" />
      {isLoopback(link) ? <p>This link works only on your computer. For others, host the page.</p> : null}
    </>,
    "Close",
  );
}
