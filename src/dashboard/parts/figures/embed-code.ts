/** The HTML that embeds a link in another page. */

/** It is used where the host strips the script. The figure then scales to fit. */
const HEIGHT_PX = 520;

const RESIZE =
  'addEventListener("message",e=>{if(e.data?.type==="mabeam:height")for(const f of document.querySelectorAll("iframe"))if(f.contentWindow===e.source)f.height=e.data.height})';

/** In reveal.js, each press of the clicker shows one of the empty fragments after the frame. The figure is told how many are shown. */
const COUNT_PRESSES =
  '{const tell=()=>{for(const p of document.querySelectorAll(".present iframe+.mabeam-presses"))p.previousElementSibling.contentWindow.postMessage({type:"mabeam:presses",count:p.querySelectorAll(".visible").length},"*")};for(const t of["ready","slidechanged","fragmentshown","fragmenthidden"])addEventListener(t,tell);addEventListener("message",e=>{if(e.data?.type==="mabeam:ready")tell()})}';

function attribute(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll('"', "&quot;").replaceAll("<", "&lt;");
}

/** `presses` is how many presses of a clicker the figure takes before the next slide comes. */
export function embedCode(link: string, title: string, presses = 0): string {
  const style = "width:100%;max-width:1200px;border:0";
  const frame = `<iframe src="${attribute(link)}" title="${attribute(title)}" height="${HEIGHT_PX}" style="${style}" loading="lazy"></iframe>`;
  if (presses === 0) return `${frame}\n<script>${RESIZE}</script>`;
  const fragments = '<span class="fragment"></span>'.repeat(presses);
  return `${frame}<span class="mabeam-presses">${fragments}</span>\n<script>${RESIZE};${COUNT_PRESSES}</script>`;
}
