/** Pages of other people, each with its own storage. Left open, they would keep simulating during all later tests. */

import type { Browser, BrowserContext, Page } from "playwright/test";

const contexts: BrowserContext[] = [];

export async function anotherUser(browser: Browser): Promise<Page> {
  const context = await browser.newContext();
  contexts.push(context);
  return context.newPage();
}

export async function closeOthers(): Promise<void> {
  await Promise.all(contexts.splice(0).map((context) => context.close()));
}
