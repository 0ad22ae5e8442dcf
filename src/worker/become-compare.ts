/** Turns a worker into a comparison host, exposed through Comlink. */

import { expose } from "comlink";
import { CompareHost } from "./compare-host.ts";
import { loadResource } from "./resources.ts";

export function begin(): void {
  expose(new CompareHost({ clock: () => performance.now(), loadResource }));
}
