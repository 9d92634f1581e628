/** The HTML that shows a run in a page. */

/** High enough for the picture with its sentence, the strip and the buttons at any width. */
const HEIGHT_PX = 560;

const MARKS: Readonly<Record<string, string>> = { '&': '&amp;', '"': '&quot;', '<': '&lt;' };

const inQuotes = (text: string): string => text.replaceAll(/[&"<]/g, (mark) => MARKS[mark] ?? mark);

/** `title`: what a screen reader calls it. */
export function frameCode(address: string, title: string): string {
  const attributes = [
    `src="${inQuotes(address)}"`,
    `title="${inQuotes(title)}"`,
    `width="100%" height="${HEIGHT_PX}" style="border: 0" loading="lazy"`,
  ];
  return `<iframe ${attributes.join(' ')}></iframe>`;
}
