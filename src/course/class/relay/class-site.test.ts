import type { NetworkInterfaceInfo } from "node:os";
import { expect, it } from "vitest";
import { joinUrls } from "./class-site.ts";

const on = (address: string) =>
  ({ address, family: address.includes(":") ? "IPv6" : "IPv4" }) as NetworkInterfaceInfo;
const LAPTOP = {
  lo: [on("127.0.0.1"), on("::1")],
  docker0: [on("172.17.0.1")],
  eth0: [on("169.254.7.7")],
  wlan0: [on("fe80::1"), on("192.168.1.20")],
};

it.each([
  ["127.0.0.1", []],
  ["::1", []],
  ["0.0.0.0", ["http://192.168.1.20:4173/join/", "http://172.17.0.1:4173/join/"]],
  ["192.168.1.20", ["http://192.168.1.20:4173/join/"]],
  ["fd00::5", ["http://[fd00::5]:4173/join/"]],
])("a server on %s offers phones %j", (address, urls) => {
  expect(joinUrls({ address, family: "", port: 4173 }, LAPTOP)).toEqual(urls);
});
