/** Finds students' names in the text around their codes, without the time stamps and wording that chat programs add. */

const NAME_LENGTH_MAX = 80;
/** Only this much text next to a code is searched for a name. */
const SEARCHED_LENGTH = 300;
const TIME = /(?<![\d:])\d{1,2}(?::\d{2}){1,2}(?:\s?(?:[ap]\.?\s?m\b\.?|Uhr\b))?/i;
const DATE = String.raw`(?:\d{1,4}[./-]\d{1,2}(?:[./-]\d{1,4}|\.)?|today|yesterday|heute|gestern)`;
const STAMP = new RegExp(
  String.raw`[[(]?(?:${DATE}[, T]*(?:at |um )?)?${TIME.source}(?:,? ${DATE})?[\])]?`,
  "gi",
);
/** Zoom and Webex: "From Ana to Everyone:". */
const SENDER = /^(?:from|von)\s+(.+?)(?:\s+(?:to|an)\s+[^:]+)?\s*(?::|$)/i;
const LABEL = /^(?:name|code|my code(?: is)?|mein code(?: ist)?)$/i;
const REMARK =
  /^(?:hi|hello|hallo|hey|thanks?|thx|danke|done|fertig|ok|okay|here|hier|sorry|please|bitte|my|mein)(?!\p{L})/iu;
const PARTICLE = /^(?:van|von|de|der|den|da|di|del|la|le|al|bin|zu|dos|y)$/;
const SEPARATORS = /^[\s:;,|/&>~•·–—]+|[\s:;,|=>→~•·–—\-(["“„'`*]+$/gu;

/** Whether a chat program wrote this text as the header of a message. */
export function hasTimeStamp(text: string): boolean {
  return TIME.test(text.slice(0, SEARCHED_LENGTH));
}

/** The name in the text before a code: "[10:31] Ana: my code is" gives "Ana". Empty if there is none. */
export function nameBefore(text: string): string {
  const near = text.slice(-SEARCHED_LENGTH);
  const unstamped = tidy(near.replace(STAMP, " "));
  const plain = hasTimeStamp(near) ? unstamped.replace(SENDER, "$1: ") : unstamped;
  const [sender = "", ...message] = plain
    .split(/:\s/)
    .map((part) => tidy(part.replace(/[,;]\s*code$/i, "")))
    .filter((part) => /[\p{L}\p{N}\p{Extended_Pictographic}]/u.test(part) && !LABEL.test(part));
  // A student may send a code under another name, or for a neighbour.
  const names = new Set([sender, ...message.filter((part) => isCapitalised(part) && looksLikeName(part))]);
  return [...names].join(": ").slice(0, NAME_LENGTH_MAX);
}

/** The name in text that may as well be a remark: after a code, or on a line of its own. Empty for a remark. */
export function nameAlone(text: string): string {
  const name = nameBefore(text.slice(0, SEARCHED_LENGTH).replace(/^[\s([=-]+|[)\].,;\s]+$/g, ""));
  return looksLikeName(name) ? name : "";
}

export function looksLikeName(text: string): boolean {
  return (
    /\p{L}/u.test(text) &&
    !/[?!]/.test(text) &&
    !REMARK.test(text) &&
    (text.split(" ").length <= 2 || isCapitalised(text))
  );
}

function isCapitalised(text: string): boolean {
  const words = text.split(" ");
  return words.length <= 6 && words.every((word) => !/^\p{Ll}/u.test(word) || PARTICLE.test(word));
}

function tidy(text: string): string {
  return text
    .replace(/\s+/g, " ")
    .replace(/^[\s"”'`*)\].]+/, "")
    .replace(SEPARATORS, "")
    .replace(/^(?:- |\d{1,3}[.)] |and |und |")+/, "")
    .trim();
}
