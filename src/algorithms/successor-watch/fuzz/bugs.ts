/** The "What if?" switches of both variants. */
import type { Context } from '../../../engine/protocol';
import {
  applyUnconditionally,
  createBugFactory,
  overrideConditions,
  withVolatileVariables,
} from '../../../fuzz/mutation/defineBug';
import { wrapMessageHandler, wrapTimerHandler } from '../../../fuzz/mutation/mutationHelpers';
import type { CaptionVariants } from '../../../sdk/ruleTable';
import { majorityRules } from '../presentation/majorityRules';
import { getCaptionValues, rules } from '../presentation/rules';

const defineBug = createBugFactory({ table: rules, getCaptionValues, variants: ['announce'] });
const defineMajorityBug = createBugFactory({
  table: majorityRules,
  getCaptionValues,
  variants: ['majority'],
});

export const withoutRule = <C extends Context>(ctx: C, rule: string): C =>
  overrideConditions(ctx, 'when', { [rule]: () => false });

export const takesOverFromAnyone = defineBug({
  id: 'watch-takes-over-from-anyone',
  question: 'What if a node takes over whenever its successor is silent?',
  explanation:
    'A node does not ask whether its silent successor was the leader. When a follower crashes, the node below it becomes a second leader.',
  prevention:
    'A node takes over only if its successor was the leader, or no higher ID is left. Otherwise it watches the next ID up.',
  property: 'oneLeader',
  consequence: 'Two leaders are active at once',
  mutate: wrapTimerHandler('reply', (handle) => (state, ctx, key) => {
    handle(state, overrideConditions(ctx, 'when', { TO1: applyUnconditionally(ctx, 'TO1') }), key);
  }),
  changes: {
    CK4: { caption: '{{node, Node}} has no reply from {{target, node}} yet.' },
    TO1: { lines: ['take over, whoever the successor was'] },
    LD1: {
      row: { leaderSilent: 'take[s|] over without checking' },
      caption: {
        ...(rules['LD1']?.caption as CaptionVariants),
        leaderSilent:
          '{{node, Node}} times out on {{target, node}}, and takes over without asking whether that was the leader.',
      },
    },
  },
  texts: {
    toWin: 'A node wins if its successor is silent.',
    'countdown.skips': 'Takes over in',
    'why.leaderSilent': 'its successor did not reply',
    'elected.noneAbove': 'its successor did not reply',
  },
});

export const forgetsSkipped = defineBug({
  id: 'watch-forgets-skipped',
  question: 'What if a node never checks the IDs that it skipped?',
  explanation:
    'A node that has taken over checks no higher ID again. If the old leader was only cut off, the two leaders never hear of each other.',
  prevention:
    'A node keeps checking every ID that it skipped. After a partition heals, the lower leader reaches the higher one and yields.',
  property: 'agreement',
  consequence: 'Two leaders remain after the network has recovered',
  mutate: wrapTimerHandler('check', (handle) => (state, ctx, key) => {
    handle(state, withoutRule(ctx, 'CK2'), key);
  }),
  changes: { CK2: { lines: ['  send nothing to the IDs that i has skipped'] } },
  present: () => ({ underLeader: () => null }),
});

export const ignoresPromise = defineMajorityBug({
  id: 'watch-ignores-promise',
  question: 'What if a node sends an ACK while it still confirms a leader?',
  explanation:
    'A node accepts any later epoch at once. A candidate can then win while the old leader still counts on the same nodes’ confirmations.',
  prevention:
    'Each confirmation is a promise to support no other candidate for one lease. The old leader’s lease therefore ends before a new leader can win.',
  property: 'oneActiveLeader',
  consequence: 'Two leaders are active at once',
  mutate: wrapMessageHandler('NEW_LEADER', (handle) => (state, message, ctx) => {
    handle(state, message, withoutRule(ctx, 'AK3'));
  }),
  changes: {
    AK3: { lines: ['ignore any promise to another node'] },
    AK4: {
      row: 'support[s|] {{peers}} unchecked',
      caption:
        '{{node, Node}} gives {{from, node}} its ACK for epoch {{epoch}}, without checking for a promise to another node.',
    },
  },
});

export const forgetsEpoch = defineMajorityBug({
  id: 'watch-forgets-epoch',
  question: 'What if a node forgets its ACKs when it restarts?',
  explanation:
    'A restarted node does not read its disk, and begins again at epoch 0. It can then send a second ACK for an epoch, which lets that epoch be committed twice.',
  prevention:
    'A node writes each ACK to disk before sending it, and reads it back after a restart. Any two majorities share a node, so an epoch has at most one COMMIT.',
  property: 'oneCommitPerEpoch',
  consequence: 'One epoch is committed twice',
  mutate: (layer) => ({
    ...layer,
    onRestart(state, ctx) {
      Object.assign(state.stable, { epoch: 0, supports: null });
      layer.onRestart(state, ctx);
    },
  }),
  changes: {
    ST1: { lines: ['epoch := 0, whatever is on disk', 'if no ID is higher than i: take over'] },
    AK4: {
      caption:
        '{{node, Node}} remembers no ACK for epoch {{epoch}}, so it gives one to {{from, node}}.',
    },
  },
  present: (correct) => withVolatileVariables(correct, ['epoch', 'supports']),
});

export const bugs = [takesOverFromAnyone, forgetsSkipped, ignoresPromise, forgetsEpoch];
