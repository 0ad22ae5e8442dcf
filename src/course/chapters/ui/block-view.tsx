/** The blocks of a chapter, each drawn by the component for its kind. */

// biome-ignore-all lint/suspicious/noArrayIndexKey: the blocks of a chapter have no other identity
import type { ReactNode } from "react";
import type { Block } from "../model/chapter.ts";
import { type Step, withholdAnswers } from "../model/contents.ts";
import { LabCard, ReadingCard } from "./cards.tsx";
import { ChapterFigure } from "./chapter-figure.tsx";
import { BlockLine } from "./maths-view.tsx";
import { Prediction } from "./prediction.tsx";
import { Exercise, ProgramView } from "./program.tsx";
import { MistakeNote, ProseView } from "./prose-view.tsx";

export function Blocks({ blocks }: { readonly blocks: readonly Block[] }): ReactNode {
  return withholdAnswers(blocks).map((step, index) => (
    <BlockLine key={index} value={"line" in step.block ? step.block.line : 0}>
      <BlockView {...step} />
    </BlockLine>
  ));
}

export function BlockView({ block, withheld }: Step): ReactNode {
  switch (block.kind) {
    case "figure":
      return <ChapterFigure block={block} />;
    case "predict":
      return <Prediction block={block} afterwards={<Blocks blocks={withheld} />} />;
    case "elixir":
      return <ProgramView program={block} />;
    case "exercise":
      return <Exercise block={block} />;
    case "reading":
      return <ReadingCard block={block} />;
    case "mistake":
      return <MistakeNote line={block.line} cause={block.cause} />;
    case "lab":
      return <LabCard block={block} />;
    default:
      return <ProseView block={block} />;
  }
}
