/**
 * Rewrites the user's commands as a script that works under any random seed. A command aimed at the
 * node that was leader targets `leader` instead, because another seed elects a different node.
 */
import type { NodeId } from '../../../engine/protocol';
import type { Command, CommandTarget } from '../../../scenario/types';
import type { CommandRecord, Session } from '../../../session/types';

function findLeaderAtEvent({ leadershipPeriods }: Session, event: number): NodeId | null {
  const period = leadershipPeriods.find(
    ({ fromEvent, toEvent }) => fromEvent < event && (toEvent === null || toEvent >= event),
  );
  return period?.leader ?? null;
}

/**
 * Rewrites a partition without node IDs: one side has the leader and as many other nodes as before,
 * and the other side has the rest.
 */
function generalizeGroups(
  groups: readonly (readonly CommandTarget[])[],
  leader: NodeId,
): readonly CommandTarget[][] {
  const [own = []] = groups.filter((group) => group.includes(leader));
  return [own.map((node) => (node === leader ? 'leader' : 'any')), ['rest']];
}

function generalizeCommand(
  command: Command,
  leader: NodeId | null,
  crashedLeaders: Set<CommandTarget>,
): Command {
  if (
    command.do === 'restart' &&
    typeof command.node === 'string' &&
    crashedLeaders.has(command.node)
  ) {
    return { ...command, node: 'crashed' };
  }
  if (leader === null) return command;
  if (command.do === 'partition' && command.groups.length <= 2) {
    const isCut = command.groups.some((group) => group.includes(leader));
    return isCut ? { ...command, groups: generalizeGroups(command.groups, leader) } : command;
  }
  if (!('node' in command) || command.node !== leader) return command;
  if (command.do === 'crash') crashedLeaders.add(leader);
  return { ...command, node: 'leader' } as Command;
}

/**
 * Returns the time between pausing and resuming the leader. The two commands become one timed
 * pause, because a later command could not identify the paused node.
 */
function getPauseDurationMs(
  { command, us }: CommandRecord,
  later: readonly CommandRecord[],
): number | null {
  if (command.do !== 'pause' || command.forMs !== undefined) return null;
  const end = later.find((one) => one.command.do === 'resume' && one.command.node === command.node);
  return end === undefined ? null : (end.us - us) / 1000;
}

export function buildSeedIndependentScript(session: Session): readonly Command[] {
  const { commands } = session;
  const crashedLeaders = new Set<CommandTarget>();
  const absorbedResumes = new Set<CommandTarget>();
  return commands.flatMap((record, index): readonly Command[] => {
    const { command, outcome } = record;
    const { origin, ...plain } = command;
    if (origin !== 'hand') return [command];
    const leader = outcome === null ? null : findLeaderAtEvent(session, outcome.event);
    if (
      command.do === 'resume' &&
      typeof command.node === 'string' &&
      absorbedResumes.delete(command.node)
    ) {
      return [];
    }
    const generalized = generalizeCommand(plain, leader, crashedLeaders);
    const forMs =
      generalized === plain ? null : getPauseDurationMs(record, commands.slice(index + 1));
    if (forMs === null || command.do !== 'pause') return [generalized];
    absorbedResumes.add(command.node as CommandTarget);
    return [{ ...generalized, forMs } as Command];
  });
}
