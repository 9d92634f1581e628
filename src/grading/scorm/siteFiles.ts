/** Chooses the files of the built site that an activity can load. */

/** The contents of `scorm.json`, which the build writes. */
export interface SiteFiles {
  /** The text of `index.html`. A cache could serve that file from another build. */
  readonly page: string;
  /** The scripts of the page and of its worker. */
  readonly entries: readonly string[];
  /** By path, the compressed size of each file that the build generates. */
  readonly packedBytes: Readonly<Record<string, number>>;
  readonly chunks: {
    readonly [path: string]: {
      /** A lazy import of this chunk is followed if one of these applies. */
      readonly conditions: readonly string[];
      readonly imports: readonly string[];
      readonly lazyImports: readonly string[];
    };
  };
}

/** `uses` has the IDs of algorithms and programming languages, and `program` or `assignment`. */
export function listNeededFiles({ entries, chunks }: SiteFiles, uses: readonly string[]): string[] {
  const isNeeded = (path: string): boolean =>
    chunks[path]?.conditions.some((one) => one === 'always' || uses.includes(one)) === true;
  const paths = new Set(['favicon.svg', 'THIRD-PARTY-LICENSES.txt', ...entries.filter(isNeeded)]);
  for (const path of paths) {
    const { imports = [], lazyImports = [] } = chunks[path] ?? {};
    for (const next of [...imports, ...lazyImports.filter(isNeeded)]) paths.add(next);
  }
  return [...paths];
}
