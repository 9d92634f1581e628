/**
 * The onboarding prompts shown after a new user injects a first fault. One prompt is shown at a
 * time, until the user follows or dismisses it.
 */
import type { NodeId } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';

export type OnboardingPrompt =
  | { readonly id: 'why'; readonly node: NodeId }
  | { readonly id: 'lesson' | 'share' };

/** Returns the leader that was established after the user's latest crash or partition, if any. */
function findLeaderAfterFault({ commands, world }: RunView): NodeId | null {
  const fault = commands.findLast(
    ({ command, origin, outcome }) =>
      origin === 'hand' &&
      outcome?.effect === 'done' &&
      (command.do === 'crash' || command.do === 'partition' || command.do === 'cut'),
  );
  if (fault === undefined) return null;
  const later = world.leaderships.filter(({ sinceUs }) => sinceUs > fault.us);
  return later.toSorted((a, b) => b.sinceUs - a.sinceUs)[0]?.node ?? null;
}

/** Returns the prompt for the first incomplete step, or null if it does not apply now. */
export function getCurrentOnboardingPrompt(
  done: readonly string[],
  run: RunView,
  hasUnfinishedLesson: boolean,
): OnboardingPrompt | null {
  if (hasUnfinishedLesson && !done.includes('lesson')) return { id: 'lesson' };
  if (done.includes('why')) return done.includes('share') ? null : { id: 'share' };
  const node = findLeaderAfterFault(run);
  return node === null ? null : { id: 'why', node };
}

/** Returns the last event before the playhead in which the node declared itself leader. */
export const findWinningEvent = ({ facts, playhead }: RunView, node: NodeId): number | undefined =>
  facts.findLast(
    (one) =>
      one.fact === 'belief' &&
      one.node === node &&
      one.leader === node &&
      one.event < playhead.event,
  )?.event;
