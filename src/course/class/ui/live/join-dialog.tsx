/** The class code and its QR code, as large as the window allows. */
import { useEffect, useRef, useState } from "react";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { QrCode } from "#dashboard/parts/widgets/qr-code.tsx";
import { useCloseOnBack } from "#dashboard/parts/widgets/use-close-on-back.ts";
import { isLoopback } from "#dashboard/state/loopback.ts";
import { spacedCode } from "../../model/protocol.ts";
import type { SiteRelay } from "../../model/site.ts";

interface Props {
  readonly relay: SiteRelay;
  readonly code: string;
  readonly online: number;
  readonly onClose: () => void;
}

export function JoinDialog({ relay, code, online, onClose }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  useCloseOnBack(onClose);
  const addresses = joinAddresses(location.href, relay.joinUrls);
  const [address, setAddress] = useState(addresses[0]);
  const shown = address ?? new URL("join/", location.href).href;
  useEffect(() => {
    dialog.current?.showModal();
    dialog.current?.querySelector("button")?.focus();
  }, []);
  return (
    <dialog
      ref={dialog}
      className="live-join"
      aria-label="Join the class"
      onClose={onClose}
      // Escape is for this dialog, not for the page's shortcuts.
      onKeyDown={(event) => event.stopPropagation()}
    >
      {address === undefined ? null : <QrCode text={`${address}#${code}`} label="The class’s address" />}
      <div>
        {address === undefined ? (
          <p className="live-trouble">
            Phones cannot join: only this machine can reach the server. Restart it with{" "}
            <code>mabeam serve --class --host 0.0.0.0</code>, then reload this page.
          </p>
        ) : null}
        <p>{address === undefined ? "To try it in another tab, open" : "Scan, or open"}</p>
        <a className="live-address" href={`${shown}#${code}`} target="_blank" rel="noreferrer">
          {shown.replace(/^http:\/\/|\/$/g, "")}
        </a>
        <p>and enter</p>
        <p className="live-code">{spacedCode(code)}</p>
        <p>{`${online} online`}</p>
        {addresses.length > 1 ? (
          <label className="bench-field">
            If phones cannot connect, try another network
            <select value={address} onChange={(event) => setAddress(event.currentTarget.value)}>
              {addresses.map((one) => (
                <option key={one}>{one}</option>
              ))}
            </select>
          </label>
        ) : null}
        <Button variant="primary" onPress={() => dialog.current?.close()}>
          Go to the run
        </Button>
      </div>
    </dialog>
  );
}

// Chooses the address that the QR code gives to phones.

/** The likeliest first; none if only this machine can reach the page. The presenter's own address is known to work. */
export function joinAddresses(pageUrl: string, offered: readonly string[]): readonly string[] {
  return [...new Set([new URL("join/", pageUrl).href, ...offered])].filter((url) => !isLoopback(url));
}
