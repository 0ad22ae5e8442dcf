// @vitest-environment happy-dom
import { expect, test } from "vitest";
import { createAddressBar } from "./address-bar.ts";

test("an address that was just pasted is not written over; once it is heard of, the page writes again", () => {
  const events = new EventTarget();
  const bar = createAddressBar({ location, history, addEventListener: events.addEventListener.bind(events) });
  const heard: [string, boolean][] = [];
  bar.onChange((isOwn) => heard.push([bar.read(), isOwn]));
  bar.write("#/first", false);
  expect(bar.read()).toBe("#/first");

  history.pushState(null, "", "#/pasted");
  bar.write("#/first?t=3", false);
  events.dispatchEvent(new Event("hashchange"));
  expect(heard).toEqual([["#/pasted", false]]);

  bar.write("#/pasted?t=1", false);
  expect(bar.read()).toBe("#/pasted?t=1");
});
