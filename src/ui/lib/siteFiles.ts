/** Reads the files that this page is made of, to pass them on. */

export async function fetchSiteFile(path: string): Promise<Uint8Array> {
  const response = await fetch(path, { cache: 'no-cache' }).catch((cause: unknown) => {
    throw new Error(`${path} could not be loaded. Check your connection`, { cause });
  });
  // Some hosts answer with a page for a missing file.
  const isErrorPage =
    !path.endsWith('.html') && response.headers.get('content-type')?.includes('html');
  if (!response.ok || isErrorPage) throw new Error(`${path} was not found`);
  return new Uint8Array(await response.arrayBuffer());
}

/** A page on disk cannot fetch itself, but the single-file build has its code in its head, and its licenses in a comment. */
export function readSingleFile(): string {
  const head = [...document.head.querySelectorAll('meta, link, style, script')].map(
    // oxlint-disable-next-line conclave/no-restricted-syntax -- only reads the page's own markup
    (one) => one.outerHTML,
  );
  const comments = [...document.childNodes]
    .filter((node) => node instanceof Comment)
    .map(({ data }) => `<!--${data}-->`);
  return `<!doctype html>\n<html lang="en"><head>${head.join('')}<title>Conclave</title></head><body><div id="root"></div></body></html>\n${comments.join('')}`;
}
