/**
 * Summarizes each node at the playhead for the stage's text alternative. It reads the world
 * directly, so that it works without a scene.
 */
import type { NodeView } from '../../../engine/protocol';
import { isWiped } from '../../../scene/nodeMarks';
import type { NodeMark } from '../../../scene/types';
import type { RunView } from '../../../session/types';
import type { Told } from './words';

export function nodesTold(run: RunView): readonly Told[] {
  return run.world.ids.map((id) => told(run, run.world.node(id)));
}

function told(run: RunView, node: NodeView): Told {
  const { world, algorithm, playhead } = run;
  const { face } = algorithm;
  const { id, up } = node;
  const seated = up && world.seats.some((seat) => seat.node === id);
  const badge = up ? (face.kinds?.[node.kind]?.badge ?? face.badge)(node.state) : null;
  const voters =
    up && !seated
      ? face.ornaments(node.state, world, id).find((one) => one.kind === 'voters')
      : undefined;
  const overdue = node.timers.some(({ dueUs }) => dueUs < playhead.us);
  return {
    id,
    up,
    wiped: isWiped(run, node),
    seated,
    belief: up ? node.belief.leader : null,
    roleWord: face.roles[node.role]?.word ?? '',
    badge: badge === null ? null : { word: badge.word, value: badge.value },
    paused: up && node.paused,
    writing: up && node.writingUntilUs !== null,
    diskStuck: up && node.diskStuck,
    clock: clockOf(node),
    heldTimer: up && !node.paused && world.holding.includes('timers') && overdue,
    votes:
      voters === undefined
        ? null
        : {
            have: voters.voters.filter(({ vote }) => vote === 'yes').length,
            need: voters.notch,
            word: voters.label ?? '',
          },
  };
}

function clockOf({ up, clock }: NodeView): NodeMark['clock'] {
  if (!up || clock.ppm === 0) return null;
  return clock.ppm > 0 ? 'fast' : 'slow';
}
