/** The "What if?" switches of Chubby voting. Each removes one rule that keeps two leases from overlapping. */
import { createBugFactory, overrideConditions } from '../../../fuzz/mutation/defineBug';
import {
  castLayerState,
  wrapMessageHandler,
  wrapTimerHandler,
} from '../../../fuzz/mutation/mutationHelpers';
import { getCaptionValues } from '../presentation/rules/shared';
import { votingRules } from '../presentation/voting/rules';
import { computeLeaseEnd, hasPromisedAnother } from '../protocol/election';
import type { Params, ReplicaState } from '../protocol/types';

const defineBug = createBugFactory<ReplicaState, Params>({ table: votingRules, getCaptionValues });

const TWO_MASTERS = {
  property: 'C1',
  consequence: 'Two masters with a valid lease',
  params: { clients: 0 },
};

export const votesTwice = defineBug({
  id: 'chubby-votes-twice',
  question: 'What if a replica votes for a second candidate?',
  explanation:
    'A replica votes for any candidate with a higher ballot, although its promise to another one has not expired. Its vote then counts toward two majorities.',
  prevention:
    'A replica refuses every other candidate until its promise expires. Any two majorities share a replica, so only one candidate at a time can win.',
  ...TWO_MASTERS,
  mutate: wrapMessageHandler('VOTE_REQ', (handle) => (s, m, ctx) => {
    const isMaster = castLayerState<ReplicaState>(s).role === 'master';
    const decided = overrideConditions(ctx, 'given', {
      VR2: (holds, values) =>
        values?.['promisedTo'] === undefined || isMaster
          ? ctx.given('VR2', holds, values)
          : ctx.given('VR2', true),
    });
    handle(s, m, decided);
  }),
  changes: {
    VR1: {
      if: 'waiting, master, or b is stale',
      lines: ['if waiting, master, or b is stale:', '  reply VOTE{refused, promisedBallot}'],
    },
    VR2: {
      if: ['waitUntil = none', 'role is not master', 'b is new, or a repeated request'],
      row: { true: 'also vote[s|] for {{peers}}' },
      caption: {
        by: 'isSecond',
        true: '{{node, Node}} votes for {{from, node}}, although it is still promised to {{first, node}}.',
        other: votingRules['VR2']?.caption as string,
      },
      getValues: ({ before, step: { world, node, from } }) => ({
        isSecond: hasPromisedAnother(before, from, world.node(node ?? '').clock.localUs),
        first: before.promisedTo,
      }),
    },
  },
  texts: {
    'state.bound': '{{node, Node}} no longer renews its lease.',
    'state.voted': '{{nodes, Node}} voted for {{node, node}}.',
    'state.votedExcept': '{{nodes, Node}} voted for {{node, node}}.',
    'state.competing': '{{nodes, Node}} compete for votes.',
  },
});

const RENEWS_ALONE = '{{node, Node}} is the master, and renews its lease without counting votes.';

export const renewsAlone = defineBug({
  id: 'chubby-renews-alone',
  question: 'What if the master renews its lease without a majority?',
  explanation:
    'The master extends its lease as soon as it sends RENEW. Cut off from the others, it keeps its lease while their promises expire.',
  prevention:
    'The master extends its lease only after a majority has renewed its promises. Without them, the lease runs out before another master can be elected.',
  ...TWO_MASTERS,
  mutate: wrapTimerHandler('renew', (handle) => (state, ctx, key) => {
    handle(state, ctx, key);
    const s = castLayerState<ReplicaState>(state);
    if (s.role !== 'master') return;
    s.leaseEnd = computeLeaseEnd(ctx.now, ctx.params as Params);
    s.rounds = [];
    ctx.setTimer('lease', s.leaseEnd - ctx.now);
  }),
  changes: {
    RN1: {
      lines: ['if master: send RENEW to all', '  leaseEnd := now + leaseMs x (1 - margin)'],
      row: 'extend[s|] [its|their] lease alone',
      caption: '{{node, Node}} sends RENEW, and extends its lease without waiting for any vote.',
    },
  },
  texts: { 'state.announced': RENEWS_ALONE, 'state.renewed': RENEWS_ALONE },
});

export const noRestartWait = defineBug({
  id: 'chubby-no-restart-wait',
  question: 'What if a restarted replica votes at once?',
  explanation:
    'A promise is kept in memory, so a crash erases it. The restarted replica votes for a new candidate while the master still relies on that promise.',
  prevention:
    'A restarted replica does not vote for one whole lease. By then, any promise that it has forgotten has expired.',
  ...TWO_MASTERS,
  mutate: (layer) => ({
    ...layer,
    onRestart(_state, ctx) {
      ctx.rule('ST2');
      ctx.becomes('replica', 'restarted');
      ctx.setTimer('backoff', ctx.random.between(...(ctx.params as Params).backoffUs));
    },
  }),
  changes: {
    ST2: {
      lines: ['promises are lost: start a random backoff, and vote when asked'],
      row: 'may vote at once',
      caption: '{{node, Node}} {{restarts}} without its promises, and is free to vote at once.',
    },
  },
});

export const bugs = [votesTwice, renewsAlone, noRestartWait];
