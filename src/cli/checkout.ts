/** Whether this program runs from a checkout, with sources and development tools, or from the installed package. */

import { existsSync } from "node:fs";

/** The command line turns it into exit code 2. */
export class NeedsCheckout extends Error {}

/** The launcher makes the top folder of the checkout or package the working directory. */
export function isCheckout(): boolean {
  return existsSync("src/cli/main.ts");
}

export function requireCheckoutForBrowser(): void {
  if (isCheckout()) return;
  throw new NeedsCheckout(
    "running in a browser needs a checkout of the repository, because the code is built for it first. Clone it and run the command there, or choose Node with the options in --help",
  );
}
