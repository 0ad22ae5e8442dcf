// The few WebDriver commands that the tasks need. Playwright drives only its own patched Firefox and WebKit.
import { setTimeout as sleep } from "node:timers/promises";

const ELEMENT = "element-6066-11e4-a52e-4f735466cecf";
const WAIT_MS = 180_000;

/** WebDriver's codes for keys. */
export const KEYS = { control: "\uE009", pageDown: "\uE00F" };

/**
 * Repeats `attempt` until it no longer throws. After the time limit it rejects with the last error.
 *
 * @template T
 * @param {() => Promise<T>} attempt
 * @returns {Promise<T>}
 */
export async function eventually(attempt) {
  const deadlineMs = Date.now() + WAIT_MS;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (Date.now() > deadlineMs) throw error;
      await sleep(500);
    }
  }
}

/** @type {(method: string, url: string, body?: object) => Promise<any>} */
export async function request(method, url, body) {
  const response = await fetch(url, {
    method,
    headers: { "content-type": "application/json" },
    body: body === undefined ? null : JSON.stringify(body),
  });
  const { value } = await response.json();
  if (!response.ok) throw new Error(`${value.error}: ${value.message} ${JSON.stringify(body)}`);
  return value;
}

export class Tab {
  /**
   * @param {string} sessionUrl
   * @param {string} siteUrl
   */
  constructor(sessionUrl, siteUrl) {
    this.sessionUrl = sessionUrl;
    this.siteUrl = siteUrl;
  }

  /** @type {(command: string, body?: object) => Promise<any>} */
  send(command, body = {}) {
    return request("POST", `${this.sessionUrl}/${command}`, body);
  }

  /** @type {(hash: string) => Promise<void>} */
  async open(hash) {
    // A change of the hash alone would not load the page again.
    await this.send("url", { url: "about:blank" });
    await this.send("url", { url: this.siteUrl + hash });
  }

  /** @type {(expression: string, ...args: unknown[]) => Promise<any>} */
  evaluate(expression, ...args) {
    return this.send("execute/sync", { script: `return ${expression}`, args });
  }

  /** @type {(expression: string, pattern: RegExp) => Promise<void>} */
  waitFor(expression, pattern) {
    return eventually(async () => {
      const value = String(await this.evaluate(expression));
      if (!pattern.test(value)) throw new Error(`${expression} does not match ${pattern}: ${value}`);
    });
  }

  /** @type {(selector: string, pattern: RegExp) => Promise<void>} */
  waitForText(selector, pattern) {
    return this.waitFor(`document.querySelector(${JSON.stringify(selector)})?.textContent`, pattern);
  }

  /** @type {(xpath: string) => Promise<void>} */
  click(xpath) {
    return eventually(async () => {
      const element = await this.send("element", { using: "xpath", value: xpath });
      await this.send(`element/${element[ELEMENT]}/click`);
    });
  }

  /**
   * Clicks the middle of a part of a picture, once it has stopped moving. WebKit's driver takes an SVG group for "not interactable".
   *
   * @type {(xpath: string) => Promise<void>}
   */
  async clickInPicture(xpath) {
    let before = "";
    const box = await eventually(async () => {
      const element = await this.send("element", { using: "xpath", value: xpath });
      const now = await this.evaluate("arguments[0].getBoundingClientRect().toJSON()", element);
      if (JSON.stringify(now) === before) return now;
      before = JSON.stringify(now);
      throw new Error(`${xpath} keeps moving`);
    });
    const actions = [
      { type: "pointerMove", x: Math.round(box.x + box.width / 2), y: Math.round(box.y + box.height / 2) },
      ...["pointerDown", "pointerUp"].map((type) => ({ type, button: 0 })),
    ];
    await this.send("actions", { actions: [{ type: "pointer", id: "mouse", actions }] });
  }

  /** @type {(name: string) => Promise<void>} */
  clickButton(name) {
    return this.click(`//button[@aria-label="${name}" or normalize-space()="${name}" or text()="${name}"]`);
  }

  /** @type {(...chord: string[]) => Promise<void>} */
  async press(...chord) {
    const actions = [
      ...chord.map((value) => ({ type: "keyDown", value })),
      ...chord.toReversed().map((value) => ({ type: "keyUp", value })),
    ];
    await this.send("actions", { actions: [{ type: "key", id: "keyboard", actions }] });
  }

  /** @type {() => Promise<Buffer>} */
  async screenshot() {
    return Buffer.from(await request("GET", `${this.sessionUrl}/screenshot`), "base64");
  }
}
