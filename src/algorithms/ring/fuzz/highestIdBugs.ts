/** The "What if?" switches of the `highest-id` variant. */
import {
  applyUnconditionally,
  createBugFactory,
  overrideConditions,
} from '../../../fuzz/mutation/defineBug';
import {
  castLayerState,
  wrapHandlerContexts,
  wrapMessageHandler,
  wrapTimerHandler,
} from '../../../fuzz/mutation/mutationHelpers';
import { getCaptionValues } from '../presentation/captionValues';
import { highestIdRules } from '../presentation/rules';
import { formatTag } from '../protocol/forwarding';
import type { Params, State } from '../protocol/types';

const defineBug = createBugFactory<State, Params>({
  table: highestIdRules,
  getCaptionValues,
  variants: ['highest-id'],
});

const NEVER_REACHED = { lines: ['(never reached)'] };

export const alwaysReplacesId = defineBug({
  id: 'always-replaces-id',
  question: 'What if every node puts its own ID in the message?',
  explanation:
    'A node replaces the ID in the message without comparing it with its own. The last node before the initiator wins, whatever its ID.',
  prevention:
    'A node replaces the ID only if its own is better. The message therefore returns with the best ID of all the nodes that it has visited.',
  property: 'G2',
  consequence: 'A node wins without having the best ID',
  mutate: wrapMessageHandler('ELECTION', (handle) => (s, m, ctx) => {
    handle(s, m, overrideConditions(ctx, 'when', { HI2: applyUnconditionally(ctx, 'HI2') }));
  }),
  changes: {
    HI2: {
      lines: ['else: forward ELECTION(id)'],
      row: { outranked: 'replace[s|] <ID {{id}}|IDs> unchecked' },
      action: 'replaceIdUnchecked(id)',
      caption: {
        by: 'how',
        outranked:
          '{{node, Node}} replaces ID {{id}} with its own ID, {{own}}, without comparing them.',
        unaffected: '{{node, Node}} replaces ID {{id}} with its own ID, {{own}}.',
      },
      getValues: ({ values: { id, own }, params }) => ({
        how: Number(own) < Number(id) === (params.winner === 'max') ? 'outranked' : 'unaffected',
      }),
    },
    HI3: NEVER_REACHED,
  },
  present: () => ({ electedBy: () => null }),
});

export const deadNodeNotSkipped = defineBug({
  id: 'dead-node-not-skipped',
  question: 'What if a crashed node is not skipped?',
  explanation:
    'A node that gets no ACK drops the message. Every election then ends at the crashed node, however often it is retried.',
  prevention:
    'A node that gets no ACK sends the message to the next node on the ring, so the message gets past any crashed node.',
  property: 'G6',
  consequence: 'No leader is elected while a node is down',
  mutate: wrapTimerHandler('ackWait', () => (state, ctx, key) => {
    const s = castLayerState<State>(state);
    const unanswered = s.unacked.find(({ token }) => formatTag(token) === key);
    if (unanswered === undefined) return;
    ctx.rule('PA3', { silent: unanswered.to });
    s.unacked = s.unacked.filter((pending) => pending !== unanswered);
  }),
  changes: {
    PA3: {
      lines: ['when ackWait expires: drop the message'],
      row: 'get[s|] no ACK and give[s|] up',
      caption:
        '{{node, Node}} gets no ACK from {{silent, node}}, and drops the message instead of skipping that node.',
    },
    PA5: NEVER_REACHED,
  },
  present: () => ({
    needsIntactRing: () => true,
    ring: {
      next: (_, { candidates }, node) =>
        candidates[(candidates.indexOf(node) + 1) % candidates.length] ?? null,
    },
  }),
});

export const noElectionRetry = defineBug({
  id: 'no-election-retry',
  question: 'What if a node never retries an election?',
  explanation:
    'A node keeps waiting for the announcement. Only the initiator announces the winner, so if it crashes, the others wait forever.',
  prevention:
    'Every node without a leader runs a timer. If no announcement arrives in time, the node starts an election of its own.',
  property: 'G6',
  consequence: 'A node waits forever for an announcement',
  mutate: wrapTimerHandler('restart', () => (state, ctx) => {
    const { leader } = castLayerState<State>(state);
    ctx.when('HI7', leader === null, { leader });
  }),
  changes: {
    HI7: {
      lines: ['when the restart timer expires with no leader: keep waiting'],
      row: 'time[s|] out and [does|do] nothing',
      caption: '{{node, Node}} gets no announcement in time, but does not start an election.',
    },
  },
});

export const noDuplicateCheck = defineBug({
  id: 'no-duplicate-check',
  question: 'What if a node forwards a message that it has already seen?',
  explanation:
    'Only the initiator takes its message off the ring. While the initiator is down, the message keeps circulating.',
  prevention:
    'Each message names its initiator and attempt. A node remembers them, and discards a message that reaches it a second time.',
  property: 'G7',
  consequence: 'A node forwards the same message again',
  mutate: wrapHandlerContexts(['ELECTION', 'ELECTED'], (ctx) =>
    overrideConditions(ctx, 'when', {
      PA6: (isDuplicate, values) => {
        ctx.when('PA6', isDuplicate, values);
        return false;
      },
    }),
  ),
  changes: {
    PA6: {
      priority: 1,
      lines: ['on a message that i has already seen: handle it again'],
      row: 'handle[s|] <a duplicate|duplicates>',
      caption:
        '{{node, Node}} has already seen this {{type}} message, started by {{origin, node}}, but handles it again.',
    },
  },
});

export const highestIdBugs = [
  alwaysReplacesId,
  deadNodeNotSkipped,
  noElectionRetry,
  noDuplicateCheck,
];
