/** Builds a SCORM 1.2 package: a manifest, one activity, and the part of the site that plays it. */
import { strFromU8, strToU8, zipSync } from 'fflate';
import type { Activity } from '../../assignments/activity';
import { getActivityDocument, getReleasedId } from '../../assignments/activity';
import { listLanguages } from '../../assignments/assignmentLanguages';
import { omitTeacherNotes } from '../../lessons/studentsCopy';
import { findLanguage } from '../../lib/programs/programLanguage';
import { hashText } from '../../lib/rollingHash';
import type { PackagedActivity } from './packagedActivity';
import { ACTIVITY_FILE } from './packagedActivity';
import type { SiteFiles } from './siteFiles';
import { listNeededFiles } from './siteFiles';

export const LOW_STAKES_WARNING =
  'The student’s browser computes the score, so a student can forge it. Use SCORM for low-stakes work only.';

/** PHP's default, and so that of a Moodle whose administrator has not raised it. */
const DEFAULT_UPLOAD_LIMIT_BYTES = 2 * 1024 * 1024;
/** A file's two headers, and its line in the manifest. */
const ZIP_ENTRY_BYTES = 180;
const MAX_TITLE_LENGTH = 200;
/** The page starts with a run of it. */
const FIRST_ALGORITHM = 'raft';

function listUses(activity: Activity): string[] {
  if (activity.kind === 'assignment')
    return ['assignment', 'program', ...listLanguages(activity.assignment)];
  return activity.loaded.scenes
    .flatMap((scene) => [scene, ...(scene.beside ?? [])])
    .flatMap(({ scenario: { algorithm, program, language } }) =>
      program === undefined ? algorithm : ['program', language ?? findLanguage(program)],
    );
}

const toXmlText = (text: string): string =>
  text
    .replaceAll(/[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu, ' ')
    .replaceAll(/[<>&"]/g, (char) => `&#${char.charCodeAt(0)};`);

/** The item's identifier is constant, because Moodle deletes the students' work if a new package has another one. */
function formatManifest(activity: Activity, paths: readonly string[]): string {
  const title = `<title>${toXmlText(getActivityDocument(activity).title.slice(0, MAX_TITLE_LENGTH))}</title>`;
  return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="conclave-${hashText(getReleasedId(getActivityDocument(activity), activity.kind))}" version="1" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata><schema>ADL SCORM</schema><schemaversion>1.2</schemaversion></metadata>
  <organizations default="course">
    <organization identifier="course">
      ${title}
      <item identifier="activity" identifierref="page">${title}</item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="index.html">
${paths.map((path) => `      <file href="${toXmlText(path)}"/>`).join('\n')}
    </resource>
  </resources>
</manifest>
`;
}

type SiteFileReader = (path: string) => Promise<Uint8Array>;

async function selectFiles(
  activity: Activity,
  readSiteFile: SiteFileReader,
): Promise<{ site: SiteFiles; paths: string[] }> {
  const site = JSON.parse(strFromU8(await readSiteFile('scorm.json'))) as SiteFiles;
  const paths = listNeededFiles(site, [FIRST_ALGORITHM, ...listUses(activity)]);
  return { site, paths };
}

/** Reads none of the package's files. */
export async function estimatePackageBytes(
  activity: Activity,
  readSiteFile: SiteFileReader,
): Promise<number> {
  const { site, paths } = await selectFiles(activity, readSiteFile);
  return paths.reduce((sum, path) => sum + (site.packedBytes[path] ?? 0) + ZIP_ENTRY_BYTES, 0);
}

export async function buildScormPackage(
  activity: Activity,
  allowsResubmission: boolean,
  readSiteFile: SiteFileReader,
): Promise<Uint8Array<ArrayBuffer>> {
  const { site, paths } = await selectFiles(activity, readSiteFile);
  const assets = await Promise.all(
    paths.map(async (path) => [path, await readSiteFile(path)] as const),
  );
  const document =
    activity.kind === 'assignment' ? activity.assignment : omitTeacherNotes(activity.loaded.lesson);
  const packaged: PackagedActivity = {
    kind: activity.kind,
    allowsResubmission,
    text: JSON.stringify(document),
  };
  const files = {
    'index.html': strToU8(site.page.replace('<html', '<html data-scorm')),
    [ACTIVITY_FILE]: strToU8(JSON.stringify(packaged)),
    ...Object.fromEntries(assets),
  };
  return zipSync(
    { 'imsmanifest.xml': strToU8(formatManifest(activity, Object.keys(files))), ...files },
    { level: 9 },
  );
}

export function describePackageSize(bytes: number): string {
  const size = `The package is about ${(bytes / 1024 / 1024).toFixed(1)} MB.`;
  if (bytes <= DEFAULT_UPLOAD_LIMIT_BYTES) return size;
  return `${size} If your Moodle’s upload limit is lower, ask its administrator to raise it.`;
}
