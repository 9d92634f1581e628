/**
 * The sequence of onboarding prompts for new users. One is shown at a time until it is completed or
 * dismissed. The choice depends only on the run and the completed steps.
 */
import type { NodeId } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';

export const LADDER = ['lesson', 'crash', 'why', 'cut', 'share'] as const;

export type InvitationId = (typeof LADDER)[number];

export interface Invitation {
  readonly id: InvitationId;
  /** The node that the prompt's text names, if any. */
  readonly node: NodeId | null;
  /** A prerequisite: restart a node, or continue until there is a leader. */
  readonly first?: { readonly do: 'restart'; readonly node: NodeId } | { readonly do: 'goOn' };
}

/**
 * True if the run's commands show that the user has done this step, through the prompt or
 * otherwise.
 */
function takenUp(id: InvitationId, run: RunView): boolean {
  const byHand = run.commands.filter(
    ({ origin, outcome }) => origin === 'hand' && outcome?.effect === 'done',
  );
  switch (id) {
    case 'crash':
      return byHand.some(({ command }) => command.do === 'crash');
    case 'cut':
      return byHand.some(({ command }) => command.do === 'partition' || command.do === 'cut');
    case 'lesson':
    case 'why':
    case 'share':
      return false;
  }
}

/** Adds the steps completed in this run. Returns the same array if there are none. */
export function doneSoFar(done: readonly InvitationId[], run: RunView): readonly InvitationId[] {
  const fresh = LADDER.filter((id) => !done.includes(id) && takenUp(id, run));
  return fresh.length === 0 ? done : [...done, ...fresh];
}

/** Returns the most recently established of the current leaders, if any. */
function newestSeat(run: RunView): { node: NodeId; sinceUs: number } | null {
  return run.world.seats.reduce<{ node: NodeId; sinceUs: number } | null>(
    (newest, seat) => (newest === null || seat.sinceUs > newest.sinceUs ? seat : newest),
    null,
  );
}

/**
 * Suggests crashing or isolating the leader if the others still form a majority, and otherwise
 * restarting a node first. Returns null while scripted commands are pending or the network is
 * partitioned.
 */
function without(id: 'crash' | 'cut', node: NodeId, run: RunView): Invitation | null {
  const { world, commands, playhead } = run;
  const isTelling = commands.some(({ origin, us }) => origin === 'script' && us > playhead.us);
  if (isTelling || world.groups.length > 1) return null;
  const others = world.candidates.filter((one) => one !== node);
  const awake = others.filter((one) => world.node(one).up && !world.node(one).paused);
  if (awake.length * 2 > world.candidates.length) return { id, node };
  const down = others.find((one) => !world.node(one).up);
  return down === undefined ? null : { id, node, first: { do: 'restart', node: down } };
}

/** Returns the prompt for the first incomplete step, or null if it does not apply now. */
export function invitationNow(done: readonly InvitationId[], run: RunView): Invitation | null {
  const id = LADDER.find((rung) => !done.includes(rung));
  const seat = newestSeat(run);
  switch (id) {
    case undefined:
      return null;
    case 'lesson':
      return { id, node: null };
    case 'crash':
      return seat === null ? null : without(id, seat.node, run);
    case 'cut':
      // The user has just stepped back to before the election.
      if (seat === null) return { id, node: null, first: { do: 'goOn' } };
      return without(id, seat.node, run);
    case 'why': {
      const crash = run.commands.findLast(
        ({ command, outcome }) => command.do === 'crash' && outcome !== null,
      );
      if (seat === null || (crash !== undefined && seat.sinceUs <= crash.us)) return null;
      return { id, node: seat.node };
    }
    case 'share':
      return { id, node: null };
  }
}
