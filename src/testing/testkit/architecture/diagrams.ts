/**
 * The two diagrams of docs/ARCHITECTURE.md, as data and as SVG. `architecture.test.ts` checks the data against the table of
 * layers and the workers' entry files, and `npx vitest run src/architecture.test.ts -u` redraws the files.
 */

import type { Architecture } from "./layers.ts";

interface Caption {
  readonly title: string;
  readonly text: string;
}

interface LayerBox extends Caption {
  /** Names in the table of layers. The first decides whether the box is drawn as deterministic. */
  readonly layers: readonly [string, ...string[]];
}

const group = (title: string, text: string, ...layers: [string, ...string[]]): LayerBox => ({
  title,
  text,
  layers,
});

/** From the top down. A layer imports only from its own row and those below, and from the catalog. */
export const LAYER_ROWS: readonly (readonly LayerBox[])[] = [
  [
    group("cli/", "the command line", "cli"),
    group("catalog/", "lists all; any folder imports it", "catalog", "command catalog"),
    group("testing/", "test kits and benchmarks", "testing commands", "testing"),
  ],
  [
    group("scenarios/", "models and checkers", "scenario", "lab", "lab solution"),
    group(
      "their ui/ and view/",
      "pictures, pages and commands",
      "scenario ui",
      "scenario view",
      "scenario commands",
    ),
  ],
  [
    group(
      "course/",
      "chapters, labs and the live class",
      "course",
      "course host",
      "class",
      "phone",
      "relay",
      "chapter checker",
      "questions",
      "course model",
      "course testkit",
      "chapter",
    ),
  ],
  [
    group(
      "dashboard/",
      "shell, parts, tools and pages",
      "dashboard",
      "storage",
      "page ui",
      "page view",
      "page manifest",
      "shared ui",
      "shared view",
    ),
  ],
  [group("api/", "the public API, and the loading of users' code", "api", "user code", "node host")],
  [group("worker/", "protocol, run host, shared views and sandbox", "worker")],
  [
    group(
      "elixir/",
      "compiler, standard library, and bridges to the BEAM and the platform",
      "elixir",
      "elixir loader",
      "elixir files",
      "elixir platform",
      "platform console",
    ),
  ],
  [
    group(
      "analysis/",
      "runs, time travel, incidents, experiments and exports",
      "analysis",
      "promql",
      "lab model",
    ),
  ],
  [
    group(
      "mabeam/",
      "agents, variables, coordination, tuning and the running platform",
      "platform",
      "mabeam",
      "tuning model",
      "tuning core",
      "tuning log",
      "tuning rules",
    ),
  ],
  [
    group(
      "foundation/",
      "registry, consensus, telemetry, configuration, health and security",
      "foundation",
      "security",
    ),
  ],
  [group("ml/", "networks, trees, samplers, tables and scoring", "ml", "tables", "drawing", "simd")],
  [group("beam/", "processes, OTP behaviours and the network", "world", "otp", "kernel", "numeric", "base")],
];

interface Thread extends Caption {
  /** What crosses between it and the main thread. */
  readonly link: string;
  /** Matches its entry files, unless it shares them with another or has none in `src/`. */
  readonly entries?: RegExp;
  readonly isSimulating?: true;
}

interface Program {
  readonly title: string;
  readonly lines: readonly string[];
  readonly isSimulating?: true;
  readonly threads: readonly Thread[];
}

export const PROGRAMS: readonly Program[] = [
  {
    title: "The page",
    lines: ["main thread", "React and stores"],
    threads: [
      {
        title: "Simulation worker",
        text: "the run on screen, its timeline and views",
        link: "commands, frames",
        entries: /\/sim\.worker\.ts$/,
        isSimulating: true,
      },
      {
        title: "More workers of the same script",
        text: "figures, comparisons, experiments",
        link: "jobs, results",
        isSimulating: true,
      },
      {
        title: "Sandbox, without network or storage",
        text: "any of the above with a user's code; labs",
        link: "validated messages",
        entries: /\/sandbox\.worker\.ts$/,
        isSimulating: true,
      },
      {
        title: "Workers for one task",
        text: "tables, predictions, Elixir trees, type service",
        link: "files, results",
        entries: /\/(table|predict|tree|type-service)\.worker\.ts$/,
      },
      { title: "Service worker", text: "the offline cache", link: "downloads" },
    ],
  },
  {
    title: "mabeam",
    lines: ["Node's main thread", "a single run"],
    isSimulating: true,
    threads: [
      {
        title: "Pools of threads",
        text: "campaigns, experiments, tests, chapters, NATS",
        link: "jobs, results",
        entries: /\/(block|experiment|test|chapter|job)\.node-worker\.ts$/,
        isSimulating: true,
      },
      {
        title: "Confined process",
        text: "checks one student's solution",
        link: "files, results",
        entries: /\/check\.node-worker\.ts$/,
        isSimulating: true,
      },
      {
        title: "Python thread",
        text: "the interpreter for a user's function",
        link: "blocking calls",
        entries: /\/python\.node-worker\.ts$/,
      },
    ],
  },
];

const WIDTH = 720;
const MARGIN = 16;
const GAP = 8;
const BOX_HEIGHT = 54;
const ROW_HEIGHT = BOX_HEIGHT + GAP;
const LEGEND_HEIGHT = 32;

/** A diagram paints its own background, so it is legible also where the viewer's theme does not reach into an image. */
const STYLE = `
text { font-family: system-ui, sans-serif; font-size: 13px; text-anchor: middle; fill: #111827 }
.title { font-size: 15px; font-weight: 600 }
.legend { text-anchor: start }
rect { fill: #f6f7f9; stroke: #7d8590 }
path { fill: none; stroke: #7d8590; stroke-width: 1.5 }
.marked { fill: #cfe2ff }
.page { fill: #fff; stroke: none }
@media (prefers-color-scheme: dark) {
  text { fill: #f3f4f6 }
  rect { fill: #23272f }
  .marked { fill: #1c3a66 }
  .page { fill: #14171c }
}
`;

type Frame = readonly [x: number, y: number, width: number, height: number];

function rectangle([x, y, width, height]: Frame, isMarked: boolean): string {
  const style = isMarked ? ' class="marked"' : "";
  return `<rect x="${x}" y="${y}" width="${width}" height="${height}" rx="4"${style}/>`;
}

function box(frame: Frame, title: string, lines: readonly string[], isMarked: boolean): string[] {
  const [x, y, width, height] = frame;
  const [middle, top] = [x + width / 2, y + height / 2 + 5 - lines.length * 9];
  return [
    rectangle(frame, isMarked),
    `<text x="${middle}" y="${top}" class="title">${title}</text>`,
    ...lines.map((line, index) => `<text x="${middle}" y="${top + 19 * (index + 1)}">${line}</text>`),
  ];
}

function svg(title: string, bottom: number, legend: string, parts: readonly string[]): string {
  const [size, legendY] = [bottom + LEGEND_HEIGHT + MARGIN, bottom + 12];
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${size}" viewBox="0 0 ${WIDTH} ${size}">`,
    `<title>${title}</title>`,
    `<style>${STYLE}</style>`,
    `<rect width="${WIDTH}" height="${size}" class="page"/>`,
    ...parts,
    rectangle([MARGIN, legendY, 24, 16], true),
    `<text x="${MARGIN + 32}" y="${legendY + 13}" class="legend">${legend}</text>`,
    "</svg>\n",
  ].join("\n");
}

export function drawLayers({ layers }: Architecture): string {
  const left = MARGIN + 40;
  const bottom = MARGIN + LAYER_ROWS.length * ROW_HEIGHT - GAP;
  const boxes = LAYER_ROWS.flatMap((row, rowIndex) => {
    const step = (WIDTH - MARGIN - left + GAP) / row.length;
    return row.flatMap(({ title, text, layers: [main] }, index) => {
      const [x, width] = [Math.round(left + index * step), Math.round(step - GAP)];
      const frame: Frame = [x, MARGIN + rowIndex * ROW_HEIGHT, width, BOX_HEIGHT];
      return box(frame, title, [text], layers[main]?.isPure === true);
    });
  });
  return svg("The layers of src/", bottom, "deterministic code", [
    `<path d="M${left - 16} ${MARGIN}V${bottom}m-5 -9l5 9l5 -9"/>`,
    `<text transform="translate(${MARGIN + 12} ${bottom / 2}) rotate(-90)">imports point down, or to the catalog</text>`,
    ...boxes,
  ]);
}

export function drawThreads(): string {
  const [mainWidth, linkWidth] = [160, 170];
  const [from, to] = [MARGIN + mainWidth, MARGIN + mainWidth + linkWidth];
  const parts: string[] = [];
  let y = MARGIN;
  for (const { title, lines, isSimulating = false, threads } of PROGRAMS) {
    parts.push(...box([MARGIN, y, mainWidth, threads.length * ROW_HEIGHT - GAP], title, lines, isSimulating));
    for (const thread of threads) {
      const [frame, linkY]: [Frame, number] = [[to, y, WIDTH - MARGIN - to, BOX_HEIGHT], y + 34];
      parts.push(
        `<path d="M${from + 13} ${linkY - 5}l-9 5l9 5m-9 -5H${to - 4}m-9 -5l9 5l-9 5"/>`,
        `<text x="${from + linkWidth / 2}" y="${linkY - 9}">${thread.link}</text>`,
        ...box(frame, thread.title, [thread.text], thread.isSimulating === true),
      );
      y += ROW_HEIGHT;
    }
    y += MARGIN;
  }
  return svg("Threads and workers", y - MARGIN - GAP, "runs a simulation", parts);
}
