/** What `serve --class` adds to the static server: the relay, and the addresses at which phones find the join page. */

import type { IncomingMessage, ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { type NetworkInterfaceInfo, networkInterfaces } from "node:os";
import type { Duplex } from "node:stream";
import { Relay } from "./relay.ts";

/** As `Extension` in tools/static-server.mjs. */
export interface ServerExtension {
  listening(address: AddressInfo): string;
  answer(request: IncomingMessage, response: ServerResponse): boolean;
  upgrade(request: IncomingMessage, stream: Duplex, head: Buffer): void;
  close(): void;
}

const LOOPBACK_ONLY =
  "Phones cannot join: only this machine can connect. Add --host 0.0.0.0 to admit your network.";
const NO_NETWORK = "Phones cannot join: this machine is on no network.";
/** Interfaces of containers, virtual machines and VPNs, which phones usually cannot reach. */
const VIRTUAL =
  /^(docker|br-|bridge|veth|virbr|vmnet|vbox|vEthernet|u?tun|tap|wg|tailscale|zt)|virtual|vmware/i;

export function classSite(origins: readonly string[]): ServerExtension {
  const relay = new Relay(origins);
  let bound: AddressInfo | undefined;
  // Read anew each time: a laptop may join the lecture hall's network after the server has started.
  const currentUrls = (): readonly string[] => (bound ? joinUrls(bound, networkInterfaces()) : []);
  return {
    listening(address) {
      bound = address;
      const [first, ...others] = currentUrls();
      const none = isWildcard(address) ? NO_NETWORK : LOOPBACK_ONLY;
      const lines = [
        "To start a live class, open it and choose Tools → Teach → Live.",
        first === undefined ? none : `Phones join at ${[first, ...others].join(" or ")}`,
      ];
      return lines.map((line) => `${line}\n`).join("");
    },
    answer({ url }, response) {
      if (url === "/join") response.writeHead(302, { location: "join/" }).end();
      else if (url === "/relay.json")
        response
          .writeHead(200, { "content-type": "application/json; charset=utf-8", "cache-control": "no-store" })
          .end(JSON.stringify({ relay: "relay", join: currentUrls() }));
      else return false;
      return true;
    },
    upgrade: (request, stream, head) => relay.upgrade(request, stream, head),
    close: () => relay.close(),
  };
}

const isWildcard = ({ address }: AddressInfo): boolean => address === "0.0.0.0" || address === "::";

/** The join page on each network that the server listens on, the likeliest first. None for loopback. */
export function joinUrls(
  bound: AddressInfo,
  interfaces: Readonly<Record<string, readonly NetworkInterfaceInfo[] | undefined>>,
): readonly string[] {
  const all = Object.entries(interfaces)
    .sort(([a], [b]) => Number(VIRTUAL.test(a)) - Number(VIRTUAL.test(b)))
    .flatMap(([, addresses = []]) => addresses.filter(({ family }) => family === "IPv4"))
    .map(({ address }) => address)
    .filter((address) => !address.startsWith("169.254."));
  return (isWildcard(bound) ? all : [bound.address])
    .filter((address) => !/^(::ffff:)?127\.|^::1$/.test(address))
    .map((address) => `http://${address.includes(":") ? `[${address}]` : address}:${bound.port}/join/`);
}
