/** The HTML that embeds a link in another page. */

/** It is used where the host strips the script. The figure then scales to fit. */
const HEIGHT_PX = 520;

const RESIZE =
  'addEventListener("message",e=>{if(e.data?.type==="mabeam:height")for(const f of document.querySelectorAll("iframe"))if(f.contentWindow===e.source)f.height=e.data.height})';

function attribute(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll('"', "&quot;").replaceAll("<", "&lt;");
}

export function embedCode(link: string, title: string): string {
  const style = "width:100%;max-width:1200px;border:0";
  const frame = `<iframe src="${attribute(link)}" title="${attribute(title)}" height="${HEIGHT_PX}" style="${style}" loading="lazy"></iframe>`;
  return `${frame}\n<script>${RESIZE}</script>`;
}
