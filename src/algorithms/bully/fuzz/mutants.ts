/**
 * Mutants of textbook Bully. Each has one bug that is easy to introduce when implementing the
 * algorithm from the textbook.
 */
import type { Context, MessageContext } from '../../../engine/protocol';
import { originalMutants } from './mutantsGarciaMolina';
import type { Mutant } from '../../../fuzz/mutation/types';
import { disguised, everywhere, onMessage, onTimer } from '../../../fuzz/mutation/wrap';
import type { Change } from '../../../fuzz/mutation/wrap';
import { createMutantFactory } from '../../../fuzz/mutation/define';

const TYPES = ['ELECTION', 'OK', 'COORDINATOR', 'PING', 'PONG'];

const mutant = createMutantFactory('bully');

function below(ctx: Context): readonly string[] {
  return ctx.peers.filter((peer) => ctx.rank(peer) < ctx.rank(ctx.self));
}

const answerIgnored = onMessage('OK', () => (_s, _m, ctx) => ctx.rule('OK2'));

const lowerAccepted = onMessage('COORDINATOR', (handle) => (s, m, ctx) => {
  handle(s, m, disguised<MessageContext>(ctx, { rank: () => 0 }));
});

const lowerIgnored = onMessage('COORDINATOR', (handle) => (s, m, ctx) => {
  if (ctx.rank(ctx.from) > ctx.rank(ctx.self)) handle(s, m, ctx);
});

/** Also sends the first ELECTION message of an election to the nodes with lower IDs. */
const asksEverybody = everywhere(TYPES, (ctx) => {
  let hasAsked = false;
  return disguised(ctx, {
    send: (to, message) => {
      ctx.send(to, message);
      if (message.type !== 'ELECTION' || hasAsked) return;
      hasAsked = true;
      for (const node of below(ctx)) ctx.send(node, message);
    },
  });
});

const answersAnnouncements = onMessage('COORDINATOR', (handle) => (s, m, ctx) => {
  handle(s, m, ctx);
  ctx.reply({ type: 'OK' });
});

const hardlyWaits = everywhere(TYPES, (ctx) =>
  disguised(ctx, {
    setTimer: (name, us, key) => {
      ctx.setTimer(name, name === 'okWait' ? Math.floor(us / 8) : us, key);
    },
  }),
);

const tellsNobody = onTimer('okWait', (handle) => (s, ctx, key) => {
  const mute = disguised(ctx, {
    send: (to, message) => {
      if (message.type !== 'COORDINATOR') ctx.send(to, message);
    },
  });
  handle(s, mute, key);
});

const answersAndSleeps = onMessage('ELECTION', () => (_s, _m, ctx) => ctx.reply({ type: 'OK' }));

const neverSuspects = everywhere(TYPES, (ctx) =>
  disguised(ctx, {
    setTimer: (name, us, key) => {
      if (name !== 'pingWait') ctx.setTimer(name, us, key);
    },
  }),
);

const waitsForEver = everywhere(TYPES, (ctx) =>
  disguised(ctx, {
    setTimer: (name, us, key) => {
      if (name !== 'coordWait') ctx.setTimer(name, us, key);
    },
  }),
);

const returnsInSilence: Change = (part) => ({
  ...part,
  onRestart: (s, ctx) => part.onRestart(s, disguised(ctx, { send: () => undefined })),
});

export const mutants: readonly Mutant[] = [
  mutant(
    'answer-ignored',
    'A node ignores OK and continues as if no higher node were alive.',
    ['B3', 'B4'],
    answerIgnored,
  ),
  mutant('lower-accepted', 'A node accepts a coordinator with a lower ID.', ['B4'], lowerAccepted),
  mutant(
    'lower-ignored',
    'A node ignores COORDINATOR from a lower node instead of starting an election.',
    ['B4'],
    lowerIgnored,
  ),
  mutant(
    'asks-everybody',
    'A node also sends ELECTION to nodes with lower IDs.',
    ['B4'],
    asksEverybody,
  ),
  mutant(
    'answers-announcements',
    'A node replies to COORDINATOR with an unsolicited OK.',
    ['B4'],
    answersAnnouncements,
  ),
  mutant(
    'hardly-waits',
    'A node waits for only an eighth of the OK timeout.',
    ['B3', 'B4'],
    hardlyWaits,
  ),
  mutant(
    'tells-nobody',
    'The winner becomes the coordinator without sending COORDINATOR.',
    ['B1', 'B2', 'liveness'],
    tellsNobody,
  ),
  mutant(
    'answers-and-sleeps',
    'A node replies OK but does not start its own election.',
    ['B1', 'B2', 'B4', 'liveness'],
    answersAndSleeps,
  ),
  mutant(
    'never-suspects',
    'Followers never detect that the coordinator has crashed.',
    ['B1', 'B2', 'B4', 'liveness'],
    neverSuspects,
  ),
  mutant(
    'waits-for-ever',
    'A node that has received an OK waits forever for COORDINATOR.',
    ['B2', 'B4', 'liveness'],
    waitsForEver,
  ),
  mutant(
    'returns-in-silence',
    'A node sends no messages when it restarts.',
    ['B1', 'B2', 'liveness'],
    returnsInSilence,
  ),
  ...originalMutants,
];
