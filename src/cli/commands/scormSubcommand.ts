/** The `scorm` subcommand: writes an activity as a SCORM 1.2 package. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Activity } from '../../assignments/activity';
import {
  getActivityDocument,
  readActivityText,
  toLessonActivity,
} from '../../assignments/activity';
import { ASSIGNMENT_IDS, findAssignment } from '../../assignments/assignmentCatalog';
import { loadLessonCatalog, loadPracticeCatalog } from '../../lessons/lessonCatalog';
import {
  LOW_STAKES_WARNING,
  buildScormPackage,
  describePackageSize,
} from '../../grading/scorm/buildScormPackage';
import { BUNDLE_FOLDER } from '../bundleFolder';
import type { ExitCode } from '../exitCodesAndErrors';
import {
  EXIT_CODES,
  createInvalidInputError,
  createUsageError,
  formatValidationProblem,
} from '../exitCodesAndErrors';
import { loadLessonInput, readFileIfExists } from '../input/loadInput';
import type { CliArgs } from '../options/optionParsing';
import { openOutputFile } from '../output/outputFiles';
import type { CliIo } from '../stdioAndFileAccess';

/** The built-in activities by name, such as `practice:bully`. */
async function listBuiltIns(): Promise<ReadonlyMap<string, () => Promise<Activity>>> {
  const all = new Map<string, () => Promise<Activity>>();
  for (const id of ASSIGNMENT_IDS)
    all.set(`assignment:${id}`, async () => ({
      kind: 'assignment',
      assignment: findAssignment(id)!,
    }));
  for (const { id, load } of await loadLessonCatalog())
    all.set(`lesson:${id}`, async () => toLessonActivity(await load()));
  for (const { id, load } of await loadPracticeCatalog())
    all.set(`practice:${id}`, async () => ({ kind: 'practice', loaded: await load() }));
  return all;
}

async function loadActivity(source: string, io: CliIo): Promise<Activity> {
  if (source.includes('#l=')) return toLessonActivity(await loadLessonInput(source, io));
  const builtIns = await listBuiltIns();
  const names = [...builtIns.keys()];
  const [match, ...others] = names.filter((name) => name === source || name.endsWith(`:${source}`));
  if (others.length > 0)
    throw createUsageError(
      `'${source}' is ambiguous. Use one of: ${[match, ...others].join(', ')}.`,
    );
  if (match !== undefined) return builtIns.get(match)!();
  const text = await readFileIfExists(source, io);
  if (text === null)
    throw createUsageError(
      `There is no file or built-in activity named '${source}'. The built-in ones are ${names.join(', ')}.`,
    );
  const read = await readActivityText(text);
  if (!read.ok) throw createInvalidInputError(source, read.problems);
  for (const note of read.notes ?? []) io.log(`Note: ${formatValidationProblem(note)}`);
  return read.value;
}

/** The site is installed beside the CLI's bundle. */
const readSiteFile = (path: string): Promise<Uint8Array> =>
  readFile(join(BUNDLE_FOLDER, '../dist', path)).catch(({ message }: Error) => {
    throw createUsageError(
      `Cannot read the built site: ${message}. Run 'npm run build', or install Conclave again.`,
    );
  });

/** `scorm SOURCE --out FILE [--resubmit]` */
export async function runScormCommand(
  { given: [source = ''], options: { out }, flags }: CliArgs,
  io: CliIo,
): Promise<ExitCode> {
  if (!out?.toLowerCase().endsWith('.zip'))
    throw createUsageError("'scorm' requires a ZIP file to write, as in: --out package.zip");
  const activity = await loadActivity(source, io);
  const zip = await buildScormPackage(activity, flags.has('resubmit'), readSiteFile);
  const sink = await openOutputFile(out, io);
  await sink.write(zip);
  await sink.close();
  io.log(
    `Wrote the ${activity.kind} "${getActivityDocument(activity).title}" to ${out}. ${describePackageSize(zip.length)}`,
  );
  io.log(
    flags.has('resubmit')
      ? 'Students may submit again.'
      : 'Students can submit once. In Moodle, also set "Number of attempts" to 1.',
  );
  io.log(LOW_STAKES_WARNING);
  return EXIT_CODES.fine;
}
