/** Whether this program runs from a checkout, with sources and development tools, or from the installed package. */

import { existsSync } from "node:fs";

/** How the usage texts are written. */
export const CHECKOUT_COMMAND = "npm run -s cli --";

/** The command line turns it into exit code 2. */
export class NeedsCheckout extends Error {}

/** The launcher makes the top folder of the checkout or package the working directory. */
export function isCheckout(): boolean {
  return existsSync("src/cli/main.ts");
}

/** What the user types before a subcommand. */
export function commandName(): string {
  return isCheckout() ? CHECKOUT_COMMAND : "npx mabeam";
}

export function requireCheckoutForBrowser(): void {
  if (isCheckout()) return;
  throw new NeedsCheckout(
    `running in a browser needs a checkout of the repository, because the code is built for it first. Clone it and use "${CHECKOUT_COMMAND}" there, or choose Node with the options in --help`,
  );
}
