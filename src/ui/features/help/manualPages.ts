/** The manual's pages and images, by their paths in the repository. */
const PAGES = import.meta.glob<string>(
  ['/docs/**/*.md', '/src/{algorithms,workloads}/**/README.md'],
  { query: '?raw', import: 'default', eager: true },
);
const IMAGES = import.meta.glob<string>('/docs/images/*.{webp,svg}', {
  query: '?url',
  import: 'default',
  eager: true,
});

export interface ManualPlace {
  readonly page: string;
  /** Empty for the top of the page. */
  readonly anchor: string;
}

export const MANUAL_INDEX: ManualPlace = { page: '/docs/README.md', anchor: '' };

const resolve = (page: string, path: string): URL => new URL(path, `file://${page}`);

/** Omits the comments that mark generated tables. */
export const readManualPage = (page: string): string => PAGES[page]!.replaceAll(/^<!--.*-->/gm, '');

/** Returns null for a file outside the manual. */
export function findManualPlace(page: string, path: string): ManualPlace | null {
  const { pathname, hash } = resolve(page, path);
  return pathname in PAGES ? { page: pathname, anchor: hash.slice(1) } : null;
}

export const findManualImage = (page: string, path: string): string | undefined =>
  IMAGES[resolve(page, path).pathname];
