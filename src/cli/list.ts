/** `list`: the IDs of the built-in scenarios and lessons. */
import { shelf } from '../lessons/index';
import { library } from '../scenario/library';
import { meant } from '../scenario/nearest';
import type { Args } from './args';
import { formatUnknown } from './args';
import type { ExitCode } from './exit';
import { EXIT, usage } from './exit';
import type { Io } from './io';
import { printOutput } from './output';
import { formatSection } from './text';

interface Item {
  readonly id: string;
  readonly title: string;
}

const getGroup = ({ id }: Item): string => id.replace(/\/.*/, '');

export async function list(args: Args, io: Io): Promise<ExitCode> {
  const [typed] = args.given;
  const all = { scenarios: await library(), lessons: await shelf() };
  const groups = [...new Set([...all.scenarios, ...all.lessons].map(getGroup))];
  const group = typed === undefined ? undefined : meant(typed, groups);
  if (group === null) throw usage(formatUnknown('group', typed ?? '', groups));
  const select = (items: readonly Item[]): Item[] =>
    items
      .filter((item) => group === undefined || getGroup(item) === group)
      .map(({ id, title }) => ({ id, title }));
  const json = { scenarios: select(all.scenarios), lessons: select(all.lessons) };
  const toRow = ({ id, title }: Item): string[] => [id, title];
  printOutput(args, io, {
    json,
    summarize: (width) =>
      [
        ...formatSection('Scenarios', json.scenarios.map(toRow), width),
        ...formatSection('Lessons', json.lessons.map(toRow), width),
      ].slice(1),
  });
  return EXIT.fine;
}
