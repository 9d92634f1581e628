/** Formats a command in the imperative, regardless of its outcome: "Crash the leader". */
import type { TFunction } from 'i18next';
import type { Command, CommandTargets } from '../../../engine/protocol';

const ROLES: readonly string[] = ['leader', 'store-leader', 'follower', 'any', 'crashed', 'rest'];

export function formatCommand(t: TFunction, command: Command): string {
  const formatTargets = (targets: CommandTargets): string =>
    [targets]
      .flat()
      .map((one) => {
        const [role, rank] = one.split(':');
        if (rank !== undefined) return t(`whom.ranked.${role}`, { rank });
        return ROLES.includes(one) ? t(`whom.${one}`) : one;
      })
      .join(', ');
  const values: { [name: string]: string } = {};
  if ('node' in command) values['nodes'] = formatTargets(command.node);
  if ('groups' in command) values['groups'] = command.groups.map(formatTargets).join(' | ');
  if ('types' in command) values['types'] = command.types.join(', ');
  if ('action' in command) values['action'] = command.action;
  if (command.do === 'cut' || command.do === 'join') {
    Object.assign(values, { from: formatTargets(command.from), to: formatTargets(command.to) });
  }
  if ('message' in command) {
    // A message ID starts with its link: `n1>n2#14`.
    const [from = '', to = ''] = command.message.split(/[>#]/);
    Object.assign(values, { from, to });
  }
  return t(`did.${command.do}`, values);
}
