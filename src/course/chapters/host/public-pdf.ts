/**
 * A PDF as students may see it: its pages, with their links, forms and whatever is drawn on them. It loses its metadata,
 * comments, speaker notes and attachments, and the earlier versions of its pages that editors leave in the file.
 */

import {
  decodePDFRawStream,
  PDFArray,
  PDFDict,
  PDFDocument,
  PDFName,
  PDFNumber,
  type PDFObject,
  PDFRawStream,
  PDFRef,
  PDFStream,
} from "@cantoo/pdf-lib";
import { strFromU8 } from "fflate";
import { err, ok, type Result } from "#beam/base/index.ts";
import { writePublicPicture } from "../model/public-picture.ts";

/** XMP, an editor's own document, attachments, and the paths and metadata of the figures that TeX has included. */
const PRIVATE_KEYS = ["Metadata", "PieceInfo", "EmbeddedFiles", "AF", "PTEX.FileName", "PTEX.InfoDict"];
/** A highlight or a drawing stays, because it may cover something, but without its comment and author. */
const COMMENT_KEYS = ["Contents", "RC", "T", "Subj", "M", "CreationDate", "Popup", "FS", "Sound"];
const NOTE = /^\/(Text|Popup|FileAttachment|Sound)$/;
const INTERACTIVE = /^\/(Link|Widget|Screen|Movie|RichMedia|3D)$/;
/** The flags Hidden and NoView of an annotation. */
const HIDDEN_FLAGS = 2 | 32;

const readName = (dict: PDFDict, key: string): string => String(dict.lookup(PDFName.of(key)));

function isShown(annotation: PDFObject | undefined): boolean {
  if (!(annotation instanceof PDFDict)) return false;
  const type = readName(annotation, "Subtype");
  const flags = annotation.lookupMaybe(PDFName.of("F"), PDFNumber)?.asNumber() ?? 0;
  return INTERACTIVE.test(type) || (!NOTE.test(type) && (flags & HIDDEN_FLAGS) === 0);
}

function cleanDictionary(dict: PDFDict): void {
  const type = readName(dict, "Subtype");
  const isComment = dict.has(PDFName.of("Rect")) && type.startsWith("/") && !INTERACTIVE.test(type);
  // A text box shows its contents.
  const keys = isComment ? COMMENT_KEYS.slice(type === "/FreeText" && isShown(dict) ? 2 : 0) : [];
  for (const key of [...PRIVATE_KEYS, ...keys]) dict.delete(PDFName.of(key));
  const annotations = dict.lookup(PDFName.of("Annots"));
  if (!(annotations instanceof PDFArray)) return;
  for (let index = annotations.size() - 1; index >= 0; index--)
    if (!isShown(annotations.lookup(index))) annotations.remove(index);
}

/** The cause, if the dictionary hides a layer or embeds a file, such as a movie with its tags. */
function whyRefused(dict: PDFDict): string | undefined {
  const hidden = dict.lookup(PDFName.of("OFF"));
  const hasHiddenLayer =
    (hidden instanceof PDFArray && hidden.size() > 0) ||
    ["BaseState", "ViewState"].some((key) => readName(dict, key) === "/OFF") ||
    // A membership dictionary can hide content while its layers are shown.
    (readName(dict, "Type") === "/OCMD" &&
      (dict.has(PDFName.of("VE")) || readName(dict, "P").endsWith("Off")));
  if (hasHiddenLayer) return "this PDF has hidden layers; delete them and export it again";
  return dict.has(PDFName.of("EF"))
    ? "this PDF embeds a recording or another file; link to that file instead"
    : undefined;
}

/** A JPEG 2000 picture keeps EXIF and XMP in boxes of these types. */
function hasTaggedPhoto({ dict, contents }: PDFRawStream): boolean {
  return readName(dict, "Filter").includes("/JPXDecode") && /uuid|xml /.test(strFromU8(contents, true));
}

/** TeX embeds a photo's file whole, and ReportLab wraps it in a further filter. */
function cleanPhoto({ dict, contents }: PDFRawStream): PDFRawStream {
  const wrapping = dict.context.obj({});
  for (const key of [PDFName.of("Filter"), PDFName.of("DecodeParms")]) {
    const values = dict.lookup(key);
    if (!(values instanceof PDFArray)) continue;
    wrapping.set(key, dict.context.obj(values.asArray().slice(0, -1)));
    dict.set(key, dict.context.obj(values.asArray().slice(-1)));
  }
  const photo = decodePDFRawStream(PDFRawStream.of(wrapping, contents)).decode();
  return PDFRawStream.of(dict, writePublicPicture(photo) ?? photo);
}

/** Cleans every object that the catalog leads to, and deletes the others. It returns the cause of a refusal. */
function cleanDocument({ context }: PDFDocument): string | undefined {
  const reached = new Set([context.trailerInfo.Root]);
  for (const object of reached) {
    if (object instanceof PDFRef) reached.add(context.lookup(object));
    if (object instanceof PDFStream) reached.add(object.dict);
    if (object instanceof PDFDict) cleanDictionary(object);
    const cause = object instanceof PDFDict && whyRefused(object);
    if (cause) return cause;
    if (object instanceof PDFRawStream && hasTaggedPhoto(object))
      return "this PDF has a JPEG 2000 picture with metadata; export it with JPEG pictures";
    const inner =
      object instanceof PDFDict ? object.values() : object instanceof PDFArray ? object.asArray() : [];
    for (const one of inner) reached.add(one);
  }
  delete context.trailerInfo.Info;
  for (const [reference, object] of context.enumerateIndirectObjects()) {
    if (!reached.has(reference)) context.delete(reference);
    else if (object instanceof PDFRawStream && readName(object.dict, "Filter").includes("/DCTDecode"))
      context.assign(reference, cleanPhoto(object));
  }
  return undefined;
}

export async function writePublicPdf(bytes: Uint8Array): Promise<Result<Uint8Array>> {
  try {
    const pdf = await PDFDocument.load(bytes, { updateMetadata: false, throwOnInvalidObject: true });
    const cause = cleanDocument(pdf);
    return cause ? err(cause) : ok(await pdf.save({ updateFieldAppearances: false }));
  } catch {
    return err("this PDF is encrypted or damaged, so its comments cannot be removed; export it again");
  }
}
