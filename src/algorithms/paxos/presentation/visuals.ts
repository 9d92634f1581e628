/** The message styles, badge and reply ring that the variants share. */
import type { AnyMessage, MessageStyle, NodeDecoration, NodeId } from '../../../engine/protocol';
import type { Badge, StyleOptions } from '../../../sdk/styles';
import { getMajoritySize } from '../../shared/quorum';
import type { MultiState } from '../protocol/multi/types';
import type { SingleState } from '../protocol/single/types';

export const GRANT = { shape: 'grant', color: 'yes' } as const;
export const REFUSAL = { shape: 'refusal', color: 'no' } as const;
export const ANNOUNCEMENT = { shape: 'announce', color: 'lead' } as const;

/** Returns a function that styles a message and labels it with its ballot. */
export const withBallot =
  (style: Partial<MessageStyle>) =>
  ({ b }: AnyMessage): Partial<MessageStyle> => ({ ...style, carries: Number(b) });

/** Styles the messages of the two phases. `reportsValue` is true for a Promise with an accepted value. */
export function styleMessages(
  reportsValue: (promise: AnyMessage) => boolean,
): NonNullable<StyleOptions['messages']> {
  return {
    Prepare: withBallot({ word: 'word.prepare', initial: 'PRE' }),
    Promise: (promise) => {
      const word = reportsValue(promise) ? 'word.promiseBound' : 'word.promise';
      return withBallot({ word, initial: 'PRO', ...GRANT })(promise);
    },
    Accept: withBallot({ word: 'word.accept', initial: 'A' }),
    Accepted: withBallot({ word: 'word.accepted', initial: 'AD', ...GRANT }),
    Nack: withBallot({ word: 'word.nack', initial: 'N', ...REFUSAL }),
    Chosen: withBallot({ word: 'word.chosen', initial: 'C', ...ANNOUNCEMENT }),
  };
}

export function getBallotBadge({ stable: { maxBal } }: SingleState | MultiState): Badge {
  return maxBal === 0 ? null : { word: 'badge.ballot', value: maxBal };
}

/** Builds the ring drawn around a proposer. Each segment shows one acceptor's reply. */
export function createReplyRing(
  all: readonly NodeId[],
  yes: readonly NodeId[],
  no: readonly NodeId[],
  label: string,
): NodeDecoration {
  return {
    kind: 'voters',
    notch: getMajoritySize(all.length),
    voters: all.map((node) => ({
      node,
      vote: yes.includes(node) ? 'yes' : no.includes(node) ? 'no' : 'pending',
    })),
    label,
  };
}
