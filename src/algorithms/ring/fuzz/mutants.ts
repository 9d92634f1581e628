/**
 * Mutants of the ring elections. Each has one bug that is easy to introduce when implementing the
 * algorithms from the papers.
 */
import type { MessageContext } from '../../../engine/protocol';
import type { Mutant } from '../../../fuzz/mutation/types';
import { disguised, onMessage } from '../../../fuzz/mutation/wrap';
import { createMutantFactory } from '../../../fuzz/mutation/define';

const CHANG_ROBERTS = ['chang-roberts', 'passive'];

/** Reads a field from a message whose type is not known statically. */
function field(message: object, name: string): unknown {
  return (message as { readonly [name: string]: unknown })[name];
}

const mutant = createMutantFactory('ring', { variants: CHANG_ROBERTS });

/** The node never considers an incoming ID to be worse than its own. */
const passesAll = onMessage('ELECTION', (handle) => (s, m, ctx) => {
  const isOwn = field(m, 'id') === ctx.rank(ctx.self);
  handle(s, m, isOwn ? ctx : disguised<MessageContext>(ctx, { rank: () => 0 }));
});

const swallowsBetter = onMessage('ELECTION', (handle) => (s, m, ctx) => {
  const isBetter = Number(field(m, 'id')) > ctx.rank(ctx.self);
  if (!isBetter) handle(s, m, ctx);
});

/** The node treats every incoming ID as its own. */
const winsAtOnce = onMessage('ELECTION', (handle) => (s, m, ctx) => {
  handle(s, { ...m, id: ctx.rank(ctx.self) }, ctx);
});

const winsInSilence = onMessage('ELECTION', (handle) => (s, m, ctx) => {
  handle(
    s,
    m,
    disguised<MessageContext>(ctx, {
      send: (to, message) => {
        if (message.type !== 'ELECTED') ctx.send(to, message);
      },
    }),
  );
});

const keepsTheNews = onMessage('ELECTED', (handle) => (s, m, ctx) => {
  handle(s, m, disguised<MessageContext>(ctx, { send: () => undefined }));
});

const doubles = onMessage('ELECTION', (handle) => (s, m, ctx) => {
  handle(
    s,
    m,
    disguised<MessageContext>(ctx, {
      send: (to, message) => {
        ctx.send(to, message);
        ctx.send(to, { ...message });
      },
    }),
  );
});

const namesItself = onMessage('ELECTION', (handle) => (s, m, ctx) => {
  handle(
    s,
    m,
    disguised<MessageContext>(ctx, {
      send: (to, message) => {
        const isNews = message.type === 'COORDINATOR';
        ctx.send(to, isNews ? Object.assign({ ...message }, { leader: ctx.self }) : message);
      },
    }),
  );
});

const forgetsList = onMessage('ELECTION', (handle) => (s, m, ctx) => {
  const initiator = String(field(m, 'initiator'));
  handle(s, initiator === ctx.self ? { ...m, list: [initiator] } : m, ctx);
});

const probesAll = onMessage('PROBE', (handle) => (s, m, ctx) => {
  const isOwn = field(m, 'id') === ctx.rank(ctx.self);
  handle(s, m, isOwn ? ctx : disguised<MessageContext>(ctx, { rank: () => 0 }));
});

/** Reverses the ID comparison for the second message of a phase. */
const comparesWrongly = onMessage('ELECTION', (handle) => (s, m, ctx) => {
  const winner = 'winner' in ctx.params && ctx.params.winner === 'min' ? 'max' : 'min';
  const params = field(m, 'second') === true ? { ...ctx.params, winner } : ctx.params;
  handle(s, m, disguised<MessageContext>(ctx, { params }));
});

export const mutants: readonly Mutant[] = [
  mutant('passes-all', 'A node forwards an ID that its own ID outranks.', ['G5'], passesAll),
  mutant(
    'swallows-better',
    'A node discards an ID that outranks its own.',
    ['G2', 'G3'],
    swallowsBetter,
  ),
  mutant('wins-at-once', 'A node treats every ID it receives as its own.', ['G1'], winsAtOnce),
  mutant('wins-in-silence', 'The winner does not send ELECTED.', ['G2', 'G3'], winsInSilence),
  mutant('keeps-the-news', 'A node does not forward ELECTED.', ['G2', 'G3'], keepsTheNews),
  mutant('doubles', 'A node forwards every ELECTION message twice.', ['G5'], doubles),
  mutant(
    'names-itself',
    'The initiator always announces itself as coordinator.',
    ['G1'],
    namesItself,
    ['list'],
  ),
  mutant(
    'forgets-list',
    'The initiator ignores the other nodes on the list when it returns.',
    ['G2'],
    forgetsList,
    ['list'],
  ),
  mutant('lets-worse-go-on', 'A node forwards a PROBE that it should discard.', ['G5'], probesAll, [
    'hirschberg-sinclair',
  ]),
  mutant(
    'compares-wrongly',
    'A node keeps the lower ID when the higher ID should win.',
    ['G2', 'G3'],
    comparesWrongly,
    ['peterson'],
  ),
];
