/** Packs the site that serves this page, so that it can be published without a build. */
import { Zip, ZipDeflate, strFromU8, strToU8 } from 'fflate';
import { isSingleFileBuild } from '../../../lib/detectHosting';
import { fetchSiteFile, readSingleFile } from '../../../lib/siteFiles';

/** The contents of `site.json`, which the build writes. */
interface SiteManifest {
  readonly paths: readonly string[];
  /** The files that cannot be fetched reliably, by path. */
  readonly texts: Readonly<Record<string, string>>;
}

export async function buildSiteZip(): Promise<Blob> {
  const { paths, texts }: SiteManifest = isSingleFileBuild
    ? { paths: [], texts: { 'index.html': readSingleFile() } }
    : (JSON.parse(strFromU8(await fetchSiteFile('site.json'))) as SiteManifest);
  const parts: BlobPart[] = [];
  const zip = new Zip((error, part) => {
    if (error) throw error;
    parts.push(part);
  });
  const add = (path: string, bytes: Uint8Array): void => {
    const file = new ZipDeflate(path);
    zip.add(file);
    file.push(bytes, true);
  };
  for (const [path, text] of Object.entries(texts)) add(path, strToU8(text));
  // Compressing each file as it arrives keeps the page responsive.
  await Promise.all(paths.map(async (path) => add(path, await fetchSiteFile(path))));
  zip.end();
  return new Blob(parts, { type: 'application/zip' });
}
