/** The rules that apply without clients, worded as a vote. Their conditions are those of the lock service. */
import type { RuleConditionValues } from '../../../../engine/protocol';
import { mapValues } from '../../../../lib/collections/mapValues';
import type { RuleDefinition } from '../../../../sdk/ruleTable';
import { getMajoritySize } from '../../../shared/quorum';
import type { Params, ReplicaState } from '../../protocol/types';
import { rules } from '../rules';
import { readVotes } from '../rules/replica';
import type { ReplicaStep } from '../rules/shared';
import { ANNOUNCEMENT_ROUND, listLiveReplicas } from './replicas';

type Rule = RuleDefinition<ReplicaState, Params>;

const VOTE_COUNT = '{{node, Node}} needs {{needed}} votes and has counted {{votes}} so far.';

/** True if a vote for the candidate is in flight or lost. */
function hasUncountedVote({ after, step }: ReplicaStep): boolean {
  return listLiveReplicas(step.world).some(
    ({ id, state: { stable } }) =>
      stable.promisedBallot === after.ballot &&
      stable.acceptedMaster === step.node &&
      !after.votes.some(({ node, granted }) => granted && node === id),
  );
}

/** The handler stops at the first condition that fails, so the last one recorded is the reason. */
function readRefusal({ values }: ReplicaStep): RuleConditionValues {
  if ('promisedBallot' in values) return { reason: 'stale' };
  return { reason: 'promisedTo' in values ? 'promised' : 'waiting' };
}

const REFUSES_PROMISED = 'refuse[s|] {{peers}}: already promised';

const changes = {
  ST1: {},
  ST4: {},
  EL1: {
    reason: 'and vote[s|] for [itself|themselves]',
    caption:
      '{{node, Node}} votes for itself and asks the others for their votes. It needs a majority: {{needed}} of {{count}}.',
  },
  VR1: {
    importance: 'main',
    row: { promised: REFUSES_PROMISED, self: REFUSES_PROMISED, other: 'refuse[s|] {{peers}}' },
    action: 'refuse',
    reason: {
      promised: 'because [it is|they are] still promised to <{{promisedTo, node}}|other nodes>',
      self: 'because [it has|each has] voted for itself',
      waiting: 'because [it is|they are] still waiting after a restart',
      stale: 'because [it has|they have] promised a higher ballot',
    },
    caption: {
      by: 'reason',
      promised:
        '{{node, Node}} refuses to vote for {{from, node}}, because it is still promised to {{promisedTo, node}}.',
      self: '{{node, Node}} refuses to vote for {{from, node}}, because it has voted for itself.',
      waiting:
        '{{node, Node}} refuses to vote for {{from, node}}, because it is still waiting after its restart.',
      stale:
        '{{node, Node}} refuses to vote for {{from, node}} in ballot {{ballot}}, because it has already promised ballot {{promisedBallot}}.',
    },
    getValues: (context) =>
      context.values['promisedTo'] === context.step.node
        ? { reason: 'self' }
        : readRefusal(context),
  },
  VR2: {
    lines: [
      'else: promisedBallot, acceptedMaster := b, c; persist',
      '  promisedTo := c; promiseUntil := now + leaseMs',
      '  reply VOTE{granted}',
    ],
    caption:
      '{{node, Node}} votes for {{from, node}}, and promises to vote for no other candidate for {{leaseMs, duration}}.',
  },
  VO1: {
    lines: ['if granted: count the vote; keep the newest epoch'],
    importance: 'minor',
    caption: {
      by: 'hasUncounted',
      false: VOTE_COUNT,
      true: `${VOTE_COUNT} More votes have been cast, but a vote counts only when it arrives.`,
    },
    getValues: (context) => ({ ...readVotes(context), hasUncounted: hasUncountedVote(context) }),
  },
  VO2: { importance: 'minor' },
  VO3: {
    row: '[is|are] elected master< with {{votes}} of {{total}} votes| by a majority>',
    reason: 'and announce[s|] the result',
    caption:
      '{{node, Node}} has a majority, {{votes}} of {{total}} votes, so it becomes the master and announces this.',
  },
  RN1: {
    importance: 'main',
    row: 'ask[s|] for new promises before [its|their] lease as master ends',
    caption: '{{node, Node}}’s lease is running down, so it asks for votes again with RENEW.',
  },
  RN2: {
    importance: { true: 'main' },
    unlisted: { false: 'always' },
    caption: {
      by: 'isNews',
      true: '{{node, Node}} learns that {{from, node}} is the master, and promises to elect no other for {{leaseMs, duration}}.',
      false:
        '{{node, Node}} votes for {{from, node}} again, and renews its promise for {{leaseMs, duration}}.',
    },
    getValues: ({ before, step }) => ({ isNews: before.master !== step.from }),
  },
  RN3: {
    importance: { false: 'main' },
    row: {
      false: 'stay[s|] master: a majority promised again',
      other: 'extend[s|] [its|their] lease',
    },
    action: 'extendLease',
    unlisted: { true: 'always' },
    reason: 'because a majority has promised again',
    caption: {
      by: 'isAnnouncement',
      true: 'A majority has confirmed {{node, node}}’s announcement, which extends its lease.',
      false:
        '{{node, Node}} has won a majority again, {{needed}} of {{total}}, so its lease is renewed.',
    },
    getValues: ({ values, step: { world } }) => ({
      isAnnouncement: values['round'] === ANNOUNCEMENT_ROUND,
      needed: getMajoritySize(world.candidates.length),
      total: world.candidates.length,
    }),
  },
  RN4: {},
  WR3: {},
  PR1: {
    caption: {
      by: 'hasBackoff',
      false: '{{node, Node}}’s promise has expired without a renewal.',
      true: '{{node, Node}}’s promise has expired. It may vote again, and waits a random time before asking for votes.',
    },
    getValues: ({ step }) => ({
      hasBackoff: step.effects.some(
        (effect) => effect.do === 'setTimer' && effect.name === 'backoff',
      ),
    }),
  },
  LE1: {
    lines: ['if master and now >= leaseEnd: step down'],
    importance: 'main',
    row: 'step[s|] down: lease expired',
    caption: '{{node, Node}} steps down, because its lease has run out without a renewal.',
  },
  ST2: {},
  ST3: {},
  TK1: {
    lines: ['epoch := epoch + 1; store it on a majority'],
    importance: 'minor',
    row: 'start[s|] <epoch {{epoch}}|new epochs>',
    action: 'startEpoch(epoch)',
    caption:
      '{{node, Node}} numbers its time as the master: it sends epoch {{epoch}} to the replicas.',
  },
  TK2: { lines: ['wait until a majority has stored the epoch'] },
  TK3: {
    lines: ['the takeover is then complete'],
    importance: 'minor',
    row: 'commit[s|] <epoch {{epoch}}|new epochs>',
    action: 'commitEpoch(epoch)',
    caption: 'A majority has stored {{node, node}}’s epoch number, {{epoch}}.',
  },
  WR1: {
    group: 'To store the epoch',
    do: 'version := version + 1; persist; send WRITE{epoch} to all',
  },
  WR2: {
    importance: 'minor',
    row: 'store[s|] the epoch',
    action: 'storeEpoch',
    caption: '{{node, Node}} stores {{from, node}}’s epoch number.',
  },
  WR4: { lines: ['if a majority has stored a newer version: commit it'] },
} satisfies { readonly [id: string]: Partial<Rule> };

export const votingRules = mapValues<Partial<Rule>, Rule>(changes, (change, id) => ({
  ...(rules[id] as Rule),
  ...change,
}));
