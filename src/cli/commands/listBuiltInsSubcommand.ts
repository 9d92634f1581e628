/** The `list` subcommand: prints the IDs of the built-in scenarios and lessons. */
import { loadLessonCatalog } from '../../lessons/index';
import { loadScenarioLibrary } from '../../scenario/library/scenarioLibrary';
import type { CliArgs } from '../options/optionParsing';
import { parseName } from '../options/optionParsing';
import type { ExitCode } from '../exitCodesAndErrors';
import { EXIT_CODES } from '../exitCodesAndErrors';
import type { CliIo } from '../stdioAndFileAccess';
import { printSubcommandOutput } from '../output/printOutput';
import { formatTableSection } from '../output/terminalFormatting';

interface Item {
  readonly id: string;
  readonly title: string;
}

const getGroup = ({ id }: Item): string => id.replace(/\/.*/, '');

export async function runListBuiltInsCommand(args: CliArgs, io: CliIo): Promise<ExitCode> {
  const [typed] = args.given;
  const all = { scenarios: await loadScenarioLibrary(), lessons: await loadLessonCatalog() };
  const groups = [...new Set([...all.scenarios, ...all.lessons].map(getGroup))];
  const group = typed === undefined ? undefined : parseName('group', typed, groups);
  const select = (items: readonly Item[]): Item[] =>
    items
      .filter((item) => group === undefined || getGroup(item) === group)
      .map(({ id, title }) => ({ id, title }));
  const json = { scenarios: select(all.scenarios), lessons: select(all.lessons) };
  const toRow = ({ id, title }: Item): string[] => [id, title];
  printSubcommandOutput(args, io, {
    json,
    summarize: (width) =>
      [
        ...formatTableSection('Scenarios', json.scenarios.map(toRow), width),
        ...formatTableSection('Lessons', json.lessons.map(toRow), width),
      ].slice(1),
  });
  return EXIT_CODES.fine;
}
