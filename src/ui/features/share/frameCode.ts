/** Builds the `<iframe>` HTML that embeds a run in another page. */

/** Tall enough for the cluster view, caption, leader bar and buttons at any width. */
const HEIGHT_PX = 560;

const MARKS: Readonly<Record<string, string>> = { '&': '&amp;', '"': '&quot;', '<': '&lt;' };

const inQuotes = (text: string): string => text.replaceAll(/[&"<]/g, (mark) => MARKS[mark] ?? mark);

/** `title` is the iframe's accessible name. */
export function frameCode(address: string, title: string): string {
  const attributes = [
    `src="${inQuotes(address)}"`,
    `title="${inQuotes(title)}"`,
    `width="100%" height="${HEIGHT_PX}" style="border: 0" loading="lazy"`,
  ];
  return `<iframe ${attributes.join(' ')}></iframe>`;
}
