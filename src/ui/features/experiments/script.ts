/**
 * Rewrites a run's manual commands as a script that means the same under any seed. A node that led
 * at the time becomes `leader`, because another seed elects a different node.
 */
import type { NodeId } from '../../../engine/protocol';
import type { Command, Target } from '../../../scenario/types';
import type { CommandRecord, Session } from '../../../session/types';

function leaderAt({ reigns }: Session, event: number): NodeId | null {
  const reign = reigns.find(
    ({ fromEvent, toEvent }) => fromEvent < event && (toEvent === null || toEvent >= event),
  );
  return reign?.leader ?? null;
}

/** Describes a partition as the leader with the same number of other nodes, and the rest. */
function groupsOf(groups: readonly (readonly Target[])[], leader: NodeId): readonly Target[][] {
  const [own = []] = groups.filter((group) => group.includes(leader));
  return [own.map((node) => (node === leader ? 'leader' : 'any')), ['rest']];
}

function retold(command: Command, leader: NodeId | null, fallen: Set<Target>): Command {
  if (command.do === 'restart' && typeof command.node === 'string' && fallen.has(command.node)) {
    return { ...command, node: 'crashed' };
  }
  if (leader === null) return command;
  if (command.do === 'partition' && command.groups.length <= 2) {
    const isCut = command.groups.some((group) => group.includes(leader));
    return isCut ? { ...command, groups: groupsOf(command.groups, leader) } : command;
  }
  if (!('node' in command) || command.node !== leader) return command;
  if (command.do === 'crash') fallen.add(leader);
  return { ...command, node: 'leader' } as Command;
}

/**
 * A leader's pause and its resume become one timed pause, because the paused node cannot be
 * identified later.
 */
function pauseMs({ command, us }: CommandRecord, later: readonly CommandRecord[]): number | null {
  if (command.do !== 'pause' || command.forMs !== undefined) return null;
  const end = later.find((one) => one.command.do === 'resume' && one.command.node === command.node);
  return end === undefined ? null : (end.us - us) / 1000;
}

export function scriptOf(session: Session): readonly Command[] {
  const { commands } = session;
  const fallen = new Set<Target>();
  const ended = new Set<Target>();
  return commands.flatMap((record, index): readonly Command[] => {
    const { command, outcome } = record;
    const { origin, ...plain } = command;
    if (origin !== 'hand') return [command];
    const leader = outcome === null ? null : leaderAt(session, outcome.event);
    if (command.do === 'resume' && typeof command.node === 'string' && ended.delete(command.node)) {
      return [];
    }
    const told = retold(plain, leader, fallen);
    const forMs = told === plain ? null : pauseMs(record, commands.slice(index + 1));
    if (forMs === null || command.do !== 'pause') return [told];
    ended.add(command.node as Target);
    return [{ ...told, forMs } as Command];
  });
}
