/** Builds the `<iframe>` HTML that embeds a run in another page. */

/** Tall enough for the cluster view, caption, leader bar and buttons at any width. */
const HEIGHT_PX = 560;

const HTML_ESCAPES: Readonly<Record<string, string>> = { '&': '&amp;', '"': '&quot;', '<': '&lt;' };

export const escapeAttribute = (text: string): string =>
  text.replaceAll(/[&"<]/g, (character) => HTML_ESCAPES[character] ?? character);

/** `title` is the iframe's accessible name. */
export function buildEmbedCode(url: string, title: string): string {
  const attributes = [
    `src="${escapeAttribute(url)}"`,
    `title="${escapeAttribute(title)}"`,
    `width="100%" height="${HEIGHT_PX}" style="border: 0" loading="lazy"`,
  ];
  return `<iframe ${attributes.join(' ')}></iframe>`;
}
