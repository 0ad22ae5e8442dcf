/** Addresses that only this machine can open, and the warning for a link that is meant for others. */

export function isLoopback(url: string): boolean {
  return /^((.+\.)?localhost|127\..+|0\.0\.0\.0|\[::1?\])$/.test(new URL(url).hostname);
}

/** A sentence to append to a notice; empty if the page is hosted. */
export function loopbackNote(): string {
  return isLoopback(location.href) ? " It works only on your computer; for others, host the page." : "";
}
