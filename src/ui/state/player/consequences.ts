/**
 * Steps through the events that an action causes immediately, so that a paused run shows its
 * effect. For example, a restarted node starts and a dropped message disappears.
 */
import type { NodeId } from '../../../engine/protocol';
import type { CommandRecord, Session } from '../../../session/types';

/** Guards against an infinite loop. No action causes this many events at one timestamp. */
const MOST_STEPS = 1000;

/** The nodes and the message that a command affected. */
interface About {
  readonly nodes: readonly NodeId[];
  readonly message: number;
}

function aboutOf({ facts }: Session, { outcome, index }: CommandRecord): About {
  const fact = facts.findLast((one) => one.fact === 'command' && one.index === index);
  const message = fact?.fact === 'command' ? (fact.message ?? -1) : -1;
  return { nodes: outcome?.targets ?? [], message };
}

/** True if the event just before the playhead was caused by the command. */
function follows({ trace, world, playhead }: Session, about: About): boolean {
  const last = playhead.event - 1;
  switch (trace.kind(last)) {
    case 'deliver':
    case 'drop':
    case 'arrive':
      return about.message < 0
        ? about.nodes.includes(world.ids[trace.actorOf(last)] ?? '')
        : trace.messageOf(last) === about.message;
    case 'restart':
    case 'request':
    case 'act':
    case 'timer':
    case 'written':
      return about.nodes.includes(world.ids[trace.actorOf(last)] ?? '');
    default:
      return false;
  }
}

/** Advances past the events that the command at `index` caused at the current timestamp. */
export function showConsequences(session: Session, index: number): void {
  const record = session.commands[index];
  if (record === undefined || record.outcome?.effect !== 'done') return;
  if (LASTING.has(record.command.do)) return;
  const about = aboutOf(session, record);
  const { us } = session.playhead;
  for (let steps = 0; steps < MOST_STEPS; steps++) {
    const { event } = session.playhead;
    if (!session.stepForward()) return;
    if (session.playhead.us === us && follows(session, about)) continue;
    // This event is unrelated to the command, so step back.
    session.seekEvent(event);
    return;
  }
}

/** Commands that only change state and cause no immediate event. */
const LASTING: ReadonlySet<string> = new Set([
  'crash',
  'wipe',
  'pause',
  'partition',
  'heal',
  'cut',
  'join',
  'block',
  'unblock',
  'set',
  'clock',
  'delay',
  'hold',
  'choose',
]);
