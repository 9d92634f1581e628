/** The `assignment` subcommand: prints an assignment's file, description or starter. */
import {
  ASSIGNMENT_IDS,
  findAssignment,
  findAssignmentDocument,
} from '../assignments/assignmentCatalog';
import { readAssignmentText } from '../assignments/readAssignment';
import type { Assignment } from '../assignments/types';
import {
  EXIT_CODES,
  createInvalidInputError,
  createUsageError,
  formatValidationProblem,
} from './exitCodesAndErrors';
import type { ExitCode } from './exitCodesAndErrors';
import { readFileIfExists } from './loadInput';
import { formatDidYouMean } from './optionParsing';
import type { CliArgs } from './optionParsing';
import { printSubcommandOutput } from './printOutput';
import type { CliIo } from './stdioAndFileAccess';
import { formatTable, formatTableSection, wrapText } from './terminalFormatting';

/** An ID takes precedence, because a folder of submissions is often named after its assignment. */
export async function loadAssignmentInput(source: string, io: CliIo): Promise<Assignment> {
  const builtIn = findAssignment(source);
  if (builtIn !== null) return builtIn;
  const text = await readFileIfExists(source, io);
  if (text === null) {
    throw createUsageError(
      `There is no assignment or file named '${source}'.${formatDidYouMean(source, ASSIGNMENT_IDS)} The built-in assignments are ${ASSIGNMENT_IDS.join(', ')}.`,
    );
  }
  const read = readAssignmentText(text);
  if (!read.ok) throw createInvalidInputError(source, read.problems);
  for (const note of read.notes ?? []) io.log(`Warning: ${formatValidationProblem(note)}`);
  return read.value;
}

function summarize({ title, description, tests }: Assignment, width: number): string[] {
  const lines = description.trimEnd().split('\n');
  return [
    `# ${title}`,
    '',
    ...lines.flatMap((line) => {
      const [marker = ''] = /^\s*(- |\d+\. )?/.exec(line) ?? [];
      return wrapText(line.slice(marker.length), width, marker);
    }),
    ...formatTableSection(
      'Tests',
      tests.map(({ name, about = '' }) => [name, about]),
      width,
    ),
  ];
}

/** `assignment [ID|FILE] [--starter]` */
export async function runAssignmentCommand(args: CliArgs, io: CliIo): Promise<ExitCode> {
  const [source] = args.given;
  if (source === undefined) {
    if (args.flags.has('starter'))
      throw createUsageError(
        `--starter requires an assignment: ${ASSIGNMENT_IDS.join(', ')}, or a file.`,
      );
    const assignments = ASSIGNMENT_IDS.map((id) => ({
      id,
      title: findAssignment(id)?.title ?? '',
    }));
    printSubcommandOutput(args, io, {
      json: { assignments },
      summarize: (width) =>
        formatTable(
          assignments.map(({ id, title }) => [id, title]),
          width,
        ),
    });
    return EXIT_CODES.fine;
  }
  const assignment = await loadAssignmentInput(source, io);
  if (args.flags.has('starter')) io.out(assignment.starter);
  else {
    const json = findAssignmentDocument(source) ?? assignment;
    printSubcommandOutput(args, io, { json, summarize: (width) => summarize(assignment, width) });
  }
  return EXIT_CODES.fine;
}
