/** Formats a command in the imperative, regardless of its outcome: "Crash the leader". */
import type { TFunction } from 'i18next';
import type { Command, Targets } from '../../../scenario/types';

const ROLES: readonly string[] = ['leader', 'store-leader', 'follower', 'any', 'crashed', 'rest'];

export function deedWords(t: TFunction, command: Command): string {
  const whom = (targets: Targets): string =>
    [targets]
      .flat()
      .map((one) => (ROLES.includes(one) ? t(`whom.${one}`) : one))
      .join(', ');
  const values: { [name: string]: string } = {};
  if ('node' in command) values['nodes'] = whom(command.node);
  if ('groups' in command) values['groups'] = command.groups.map(whom).join(' | ');
  if ('types' in command) values['types'] = command.types.join(', ');
  if ('action' in command) values['action'] = command.action;
  if (command.do === 'cut' || command.do === 'join') {
    Object.assign(values, { from: whom(command.from), to: whom(command.to) });
  }
  if ('message' in command) {
    // A message ID starts with its link: `n1>n2#14`.
    const [from = '', to = ''] = command.message.split(/[>#]/);
    Object.assign(values, { from, to });
  }
  return t(`did.${command.do}`, values);
}
