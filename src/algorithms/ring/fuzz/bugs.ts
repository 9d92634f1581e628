/** The "What if?" switches of the Chang-Roberts election, and the list of all ring switches. */
import type { Presentation } from '../../../engine/protocol';
import {
  applyUnconditionally,
  createBugFactory,
  overrideConditions,
} from '../../../fuzz/mutation/defineBug';
import { castLayerState, wrapMessageHandler } from '../../../fuzz/mutation/mutationHelpers';
import { getCaptionValues } from '../presentation/captionValues';
import { changRobertsRules } from '../presentation/rules';
import { acknowledgeAndDeduplicate } from '../protocol/forwarding';
import { adoptLeaderById } from '../protocol/roles';
import { getOwnId } from '../protocol/ids';
import type { ChangRobertsMessages, RingMessageContext, State, Params } from '../protocol/types';
import { highestIdBugs } from './highestIdBugs';

const defineBug = createBugFactory<State, Params>({
  table: changRobertsRules,
  getCaptionValues,
  variants: ['chang-roberts'],
});

const WRONG_WINNER = { property: 'G2', consequence: 'A node wins without having the best ID' };
const NEVER_REACHED = { lines: ['(never reached)'] };

/** With these bugs, the winner's ID is not the reason that it won. */
const omitWinReason = (): Partial<Presentation> => ({ electedBy: () => null });

export const forwardsEveryId = defineBug({
  id: 'forwards-every-id',
  question: 'What if a node forwards every ID?',
  explanation:
    'A node forwards an ID without comparing it with its own. Every ID then returns to its sender, so every node that starts an election declares itself the winner.',
  prevention:
    'A node forwards only IDs that beat its own, and replaces or discards the others. Only the best ID gets all the way around the ring, so only one node wins.',
  ...WRONG_WINNER,
  mutate: wrapMessageHandler('ELECTION', (handle) => (s, m, ctx) => {
    handle(s, m, overrideConditions(ctx, 'when', { CR2: applyUnconditionally(ctx, 'CR2') }));
  }),
  changes: {
    CR2: {
      lines: ['if x ≠ id: become a relay; forward ELECTION(x)'],
      row: { outranked: 'forward[s|] <ID {{id}}|IDs> unchecked' },
      action: 'forwardIdUnchecked(id)',
      caption: {
        by: 'how',
        outranked:
          '{{node, Node}} forwards ELECTION({{id}}) to {{next, node}} without comparing ID {{id}} with its own ID, {{own}}.',
        unaffected: '{{node, Node}} forwards ELECTION({{id}}) to {{next, node}}.',
      },
      getValues: ({ values: { id, own }, params }) => ({
        how: Number(id) < Number(own) === (params.winner === 'max') ? 'outranked' : 'unaffected',
      }),
    },
    CR3: NEVER_REACHED,
    CR4: NEVER_REACHED,
  },
  texts: { 'why.better': "it received another node's ID" },
  present: omitWinReason,
});

export const winsOnAnyId = defineBug({
  id: 'wins-on-any-id',
  question: 'What if a node does not wait for its own ID?',
  explanation:
    'A node treats any ELECTION message as its own ID coming back. It declares itself the winner before the other nodes have been compared.',
  prevention:
    'A node wins only when its own ID comes back. By then every other node has compared that ID with its own and let it pass, so it is the best ID in the ring.',
  ...WRONG_WINNER,
  mutate: wrapMessageHandler('ELECTION', (handle) => (s, m, ctx) => {
    handle(s, m, overrideConditions(ctx, 'when', { CR5: applyUnconditionally(ctx, 'CR5') }));
  }),
  changes: {
    CR2: NEVER_REACHED,
    CR3: NEVER_REACHED,
    CR4: NEVER_REACHED,
    CR5: {
      lines: ['for any x: leader := i; send ELECTED(id) to successor'],
      row: { foreign: 'take[s|] over on another ID' },
      caption: {
        by: 'how',
        foreign:
          '{{node, Node}} receives ELECTION({{id}}) and declares itself coordinator without checking the ID. It sends ELECTED({{own}}) to {{next, node}}.',
        unaffected:
          '{{node, Node}} receives its own ID and declares itself coordinator. It sends ELECTED({{own}}) to {{next, node}}.',
      },
      getValues: ({ values: { id, own } }) => ({ how: id === own ? 'unaffected' : 'foreign' }),
    },
  },
  texts: { 'why.ownId': 'it received an ELECTION message' },
  present: omitWinReason,
});

export const electedNotForwarded = defineBug({
  id: 'elected-not-forwarded',
  question: 'What if the result is not passed around the ring?',
  explanation:
    "A node that receives ELECTED does not forward it. Only the winner's successor learns the result.",
  prevention:
    'Each node forwards ELECTED until the message returns to the winner, so every node in the ring learns the result.',
  property: 'G2',
  consequence: 'Some nodes never learn who won',
  mutate: wrapMessageHandler('ELECTED', () => (state, message, context) => {
    const s = castLayerState<State>(state);
    const m = message as ChangRobertsMessages['ELECTED'];
    const ctx = context as unknown as RingMessageContext;
    if (!acknowledgeAndDeduplicate(s, m, ctx)) return;
    const own = getOwnId(ctx);
    if (ctx.when('CR8', m.id === own, { id: m.id, own })) return;
    ctx.rule('CR7');
    adoptLeaderById(s, m.id, 'announced', ctx);
  }),
  changes: {
    CR7: {
      lines: ['on ELECTED(x), x ≠ id: leader := x; do not forward the message'],
      row: 'follow[s|] {{holder, node}} and tell[s|] no one',
      action: 'followSilently',
      caption:
        '{{node, Node}} learns that {{holder, node}} is the coordinator, but does not forward ELECTED({{id}}).',
    },
  },
  // The correct explanation blames a fault and suggests a new election, which would not help.
  present: () => ({ stranded: () => null }),
});

export const bugs = [forwardsEveryId, winsOnAnyId, electedNotForwarded, ...highestIdBugs];
