// Renders one Markdown file of the repository as HTML, with the heading anchors that GitHub gives it.
import Slugger from "github-slugger";
import { Marked, Renderer } from "marked";

/**
 * @typedef {{ id: string, depth: number, text: string }} Heading
 * @typedef {{ html: string, headings: Heading[] }} Article
 */

/** @param {string} text */
export function escapeHtml(text) {
  return text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}

/**
 * @param {string} markdown
 * @param {(href: string) => string} addressOf maps the target of a link or image to its address on the site
 * @returns {Article}
 */
export function renderMarkdown(markdown, addressOf) {
  const slugger = new Slugger();
  /** @type {Heading[]} */
  const headings = [];
  const marked = new Marked({
    walkTokens(token) {
      if (token.type === "link" || token.type === "image") token.href = addressOf(token.href);
    },
    renderer: {
      heading({ tokens, depth }) {
        const text = this.parser.parseInline(tokens, this.parser.textRenderer);
        const id = slugger.slug(text);
        headings.push({ id, depth, text });
        return `<h${depth} id="${id}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
      },
      // The docs use no HTML, so angle brackets are placeholders such as <id>.
      html: ({ text }) => escapeHtml(text.replace(/<!--.*?-->/gs, "")),
      code: ({ text }) => codeBlock(text),
      // On a phone, a tap opens the picture in its full size.
      image(token) {
        return `<a class="picture" href="${escapeHtml(token.href)}">${Renderer.prototype.image.call(this, token)}</a>`;
      },
      table(token) {
        return `<div class="table" tabindex="0">${Renderer.prototype.table.call(this, token)}</div>\n`;
      },
    },
  });
  return { html: marked.parse(markdown, { async: false }), headings };
}

/**
 * The block takes the focus, so that it can be scrolled with the keyboard.
 *
 * @param {string} code
 */
export function codeBlock(code) {
  return `<pre tabindex="0"><code>${escapeHtml(code)}</code></pre>\n`;
}
