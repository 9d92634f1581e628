/** The opening caption of a run in which some nodes have already crashed. */
import type { TranslatablePhrase } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { createPhraseForNodes } from './commandCaptions';

/** Names the nodes of the scenario's `initial.down`, or returns null if there are none. */
export function describeInitiallyDown({ scenario }: RunView): TranslatablePhrase | null {
  const { down = [], leader = '' } = scenario.initial ?? {};
  if (down.length === 0) return null;
  return down.includes(leader)
    ? createPhraseForNodes('leaderDownFromStart', down, { leader })
    : createPhraseForNodes('downFromStart', down);
}
