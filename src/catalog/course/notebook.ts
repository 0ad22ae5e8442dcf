/** A Livebook file in the Playground, whose text is drawn as a chapter's is. It uses the editor, which loads from `tools.ts`. */

export const loadNotebook = () => import("#course/notebook/ui/notebook.tsx");
