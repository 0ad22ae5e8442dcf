/** The chapter checker's figures without a browser, for the tests of any layer. */

export {
  type FigureReading,
  type HeadlessFigure,
  openFigure,
} from "#course/chapters/checker/figure-run.ts";
