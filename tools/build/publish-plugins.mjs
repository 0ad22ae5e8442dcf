// Vite plugins for teachers' material: the template from which `mabeam chapter publish` makes a site without a build, and
// the publishing of a course in public/.
import { cpSync, globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { LIST_FILE } from "../../src/analysis/chapter-file.ts";
import { ATTACHMENT_BYTES_MAX, decodeText } from "../../src/beam/base/index.ts";
import { readInFolder } from "../../src/cli/chapter/course-folder.ts";
import { createPrivateFileTest } from "../../src/cli/private-paths.ts";
import { collectCourse } from "../../src/course/chapters/host/collect-course.ts";
import { entryOf } from "../../src/course/chapters/model/contents.ts";
import { TEMPLATE_FILE } from "../../src/course/chapters/model/published-site.ts";
import { readChapters } from "../generate/chapters.mjs";
import { projectPath, root } from "../project.mjs";
import { relayOfBuild, serviceWorkerSource, withPolicy } from "./page-plugins.mjs";

/** The app's own files in public/, where a teacher may keep others. */
const PUBLIC_FILES = [
  ...["dump_tree.exs", "fonts/geist.woff2", "licenses/geist.txt", "manifest.webmanifest", "sandbox.html"],
  ...["icon.svg", "icon-192.png", "icon-512.png"],
];

/** The optional parts (chunks.mjs) of every published site, and those of one with code. The others would exceed its size limit. */
const PARTS = ["maths", "gif"];
const PARTS_FOR_CODE = ["sandbox", "sandbox_elixir", "editor", "playground", "console", "labs", "zip"];

/** `#/` is the dashboard, so only an address without a fragment opens the author's material. */
const OPEN_AT_START =
  'if (location.hash === "") history.replaceState(history.state, "", document.documentElement.dataset.start);';

/** A published site has neither the gallery's thumbnails nor the manual, and it has only the labs of its chapters. */
const HIDE_LEFT_OUT =
  '.scenario-thumbnail,.course-overview img,.course-more>a,:not(p)>a[href^="./manual/"]{display:none!important}';

/**
 * The page of a published site, with `{{NAME}}` for its values.
 *
 * @param {string} html the built index.html, without the landing page's first screen
 * @returns {string}
 */
export function pageTemplate(html) {
  const head = [
    "<title>{{title}}</title>",
    '<meta name="description" content="{{summary}}" />',
    '<meta property="og:title" content="{{title}}" />',
    '<meta property="og:description" content="{{summary}}" />',
    `<script>${OPEN_AT_START}</script><style>${HIDE_LEFT_OUT}</style>`,
  ];
  /** @type {[RegExp, string][]} */
  const changes = [
    [
      /<meta (name="(description|twitter:\w+)"|property="og:\w+")[^>]*>|<link rel="(canonical|contents)"[^>]*>/g,
      "",
    ],
    [
      /<html /,
      '<html data-published="{{version}}" data-start="{{start}}" data-has-code="{{hasCode}}" data-trusted="{{trusted}}" ',
    ],
    [/<title>.*?<\/title>/, head.join("")],
    [/(?<=<p class="still-summary">)[^<]*/, "{{title}}"],
    [/(?<=<p id="still-sentence"[^>]*>)[^<]*/, "Loading…"],
    [/<p class="still-links">.*?<\/p>/s, ""],
  ];
  const page = changes.reduce((text, [pattern, replacement]) => {
    if (text.search(pattern) < 0)
      throw new Error(`index.html must match ${pattern}: a published site changes it`);
    return text.replace(pattern, replacement);
  }, html);
  return withPolicy(page, relayOfBuild());
}

/**
 * Whether a module holds the figures that were drawn for printing a built-in chapter.
 *
 * @param {string} id
 */
export function isStills(id) {
  return projectPath(id).startsWith("src/course/chapters/content/stills/");
}

/** @returns {import("vite").Plugin} */
export function siteTemplate() {
  return {
    name: "site-template",
    apply: "build",
    // It must come before the plugin that adds the first screen to index.html.
    writeBundle: {
      order: "pre",
      sequential: true,
      handler({ dir }, bundle) {
        if (dir === undefined || !("index.html" in bundle)) return;
        const built = Object.values(bundle)
          // A published site draws its figures for printing when it is asked to.
          .filter((one) => one.type !== "chunk" || !isStills(one.facadeModuleId ?? ""))
          .map(({ fileName }) => fileName)
          .filter((file) => /^(assets\/|licenses\/|join\/|relay\.json$)/.test(file))
          .sort();
        const partOf = (/** @type {string} */ file) => /^assets\/optional\.(\w+)\./.exec(file)?.[1] ?? "";
        /** @type {import("../../src/course/chapters/model/published-site.ts").SiteTemplate} */
        const template = {
          page: pageTemplate(readFileSync(join(dir, "index.html"), "utf8")),
          worker: serviceWorkerSource(),
          files: [...PUBLIC_FILES, ...built.filter((file) => ["", ...PARTS].includes(partOf(file)))],
          filesForCode: built.filter((file) => PARTS_FOR_CODE.includes(partOf(file))),
        };
        writeFileSync(join(dir, TEMPLATE_FILE), JSON.stringify(template));
      },
    },
  };
}

/**
 * Writes the app's own files of `source` into `dist`, and what `mabeam chapter publish` would take of the course there.
 *
 * @param {string} source
 * @param {string} dist
 * @param {{ withNotes: boolean, includesPrivate: boolean }} options
 * @returns {Promise<readonly string[]>} the warnings
 */
export async function writePublicFolder(source, dist, options) {
  for (const file of globSync([...PUBLIC_FILES, "thumbnails/*.webp"], { cwd: source }))
    cpSync(join(source, file), join(dist, file));
  const listFile = join(source, LIST_FILE);
  const bytes = readInFolder(source, LIST_FILE, ATTACHMENT_BYTES_MAX);
  const text = bytes?.ok ? decodeText(bytes.value) : bytes;
  if (text === undefined) return [];
  if (!text.ok) throw new Error(`${listFile}: ${text.error}`);
  if (text.value.replace(/#.*/g, "").trim() === "") {
    // The comments of an empty list explain how to write one.
    cpSync(listFile, join(dist, LIST_FILE));
    return [];
  }
  const { files, mistakes, warnings } = await collectCourse({
    ...options,
    list: { file: listFile, text: text.value },
    builtIn: readChapters().chapters.map((chapter) => ({
      ...entryOf(chapter),
      text: async () => readFileSync(join(root, chapter.file), "utf8"),
    })),
    open: async (path) => readInFolder(source, path, ATTACHMENT_BYTES_MAX),
    isPrivate: createPrivateFileTest(source),
    command: "npm run build --",
    // The whole product has every part, and a figure with a mistake says so itself.
    review: async () => [],
  });
  if (mistakes.length > 0) throw new Error(`The course in public/ has mistakes:\n${mistakes.join("\n")}`);
  for (const [path, file] of files) {
    mkdirSync(dirname(join(dist, path)), { recursive: true });
    writeFileSync(join(dist, path), file.bytes);
  }
  return warnings;
}

/** @returns {import("vite").Plugin} */
export function publicFolder() {
  let source = "";
  return {
    name: "public-folder",
    apply: "build",
    config: () => ({ build: { copyPublicDir: false } }),
    configResolved({ publicDir }) {
      source = publicDir;
    },
    // The service worker's version must cover the result.
    writeBundle: {
      order: "pre",
      sequential: true,
      async handler({ dir }, bundle) {
        if (dir === undefined || !("index.html" in bundle)) return;
        const asked = process.env["MABEAM_COURSE_OPTIONS"] ?? "";
        const options = {
          withNotes: asked.includes("--with-notes"),
          includesPrivate: asked.includes("--include-private"),
        };
        for (const warning of await writePublicFolder(source, dir, options)) this.warn(warning);
      },
    },
  };
}
