/** Mutants of the ZooKeeper recipe. Each injects one bug into the candidates or the servers. */
import type { Algorithm, MessageContext } from '../../../engine/protocol';
import { createMutantFactory } from '../../../fuzz/mutation/mutantFactories';
import {
  castLayerState,
  overrideHandlerContext,
  wrapMessageHandler,
  wrapTimerHandler,
} from '../../../fuzz/mutation/mutationHelpers';
import type { LayerMutation } from '../../../fuzz/mutation/mutationHelpers';
import type { Mutant } from '../../../fuzz/mutation/types';
import type { ClientState, ServerState } from '../protocol/types';
import * as bugs from '../fuzz/bugs';

const createClientMutant = createMutantFactory('zookeeper');

/** Creates a mutant that changes the server layer, in both standalone and ensemble servers. */
function createServerMutant(
  id: string,
  breaks: string,
  noticedBy: readonly string[],
  change: LayerMutation,
): Mutant {
  return {
    ...{ id, of: 'zookeeper', breaks, detectedBy: noticedBy },
    runWithBug: (algorithm, play) => play(withMutatedServers(algorithm, change)),
  };
}

function withMutatedServers(algorithm: Algorithm, change: LayerMutation): Algorithm {
  const kinds = { ...algorithm.kinds };
  for (const kind of ['server', 'replica']) {
    const was = kinds[kind];
    const part = was?.parts['zookeeper'];
    if (was === undefined || part === undefined)
      throw new Error('The server node kind was not found');
    kinds[kind] = { ...was, parts: { ...was.parts, zookeeper: change(part) } };
  }
  return { ...algorithm, kinds };
}

/**
 * After a lost reply, the candidate creates another znode without checking whether it already has
 * one.
 */
const createsAgain = wrapMessageHandler('ConnectReply', (handle) => (state, m, ctx) => {
  const s = castLayerState<ClientState>(state);
  const isCreateReplyLost = s.session !== null && s.guid !== null && s.node === null;
  handle(state, m, ctx);
  if (!isCreateReplyLost || s.link !== 'connected' || s.session === null) return;
  s.outAt += 1;
  s.asked = [...s.asked, 'create'];
  const to = ctx.of('server')[0] ?? ctx.of('replica')[s.at] ?? '';
  ctx.send(to, { type: 'Create', ...{ guid: 1, conn: s.conn, at: s.outAt } });
});

const watchesFirstZnode = wrapMessageHandler('GetChildrenReply', (handle) => (s, m, ctx) => {
  const params = { ...ctx.params, variant: 'herd' };
  handle(s, m, overrideHandlerContext<MessageContext>(ctx, { params }));
});

const ignoresCarefulSetting: LayerMutation = (part) => {
  const disableCareful = (params: object): object => ({ ...params, careful: false });
  const timers = ['silence', 'reply'].map((name) =>
    wrapTimerHandler(name, (handle) => (s, ctx, key) => {
      handle(s, overrideHandlerContext(ctx, { params: disableCareful(ctx.params) }), key);
    }),
  );
  return timers.reduce((changed, change) => change(changed), part);
};

const pollsAnyway = wrapTimerHandler('idle', (handle) => (s, ctx, key) => {
  handle(s, overrideHandlerContext(ctx, { params: { ...ctx.params, watchOnly: false } }), key);
});

const expiresAtOnce = wrapTimerHandler('tick', (handle) => (state, ctx, key) => {
  const s = castLayerState<ServerState>(state);
  s.tracked = s.tracked.map((one, place) => (place === 0 ? { ...one, expireUs: ctx.now } : one));
  handle(state, ctx, key);
});

/** The server keeps an ephemeral znode after its session expires. */
const keepsEphemeralZnodes: LayerMutation = (part) => {
  const keep = (state: object, before: ServerState['tree']): void => {
    const s = state as ServerState;
    const lost = before.nodes.filter(({ node }) => !s.tree.nodes.some((one) => one.node === node));
    if (lost.length === 0) return;
    s.tree = { ...s.tree, nodes: [...lost, ...s.tree.nodes] };
  };
  const tick = wrapTimerHandler('tick', (handle) => (state, ctx, key) => {
    const { tree } = castLayerState<ServerState>(state);
    handle(state, ctx, key);
    keep(state, tree);
  });
  return tick(part);
};

const reusesSequenceNumbers = wrapMessageHandler('Create', (handle) => (state, m, ctx) => {
  const s = castLayerState<ServerState>(state);
  s.tree = { ...s.tree, counter: Math.max(0, s.tree.counter - 1) };
  handle(state, m, ctx);
});

const neverExpires = wrapTimerHandler('tick', () => () => undefined);

/**
 * The number of random seeds to try per mutant. It is lower than usual, because simulating a server
 * ensemble and its clients is slow.
 */
export const seeds = 60;

export const mutants: readonly Mutant[] = [
  createClientMutant(
    'zookeeper-no-recheck-after-watch',
    'A candidate assumes leadership as soon as its watch fires.',
    ['Z2', 'Z8'],
    bugs.noRecheckAfterWatch.mutate,
  ),
  createClientMutant(
    'zookeeper-no-guid',
    'A candidate creates a second znode after a lost reply.',
    ['Z5'],
    createsAgain,
  ),
  createClientMutant(
    'zookeeper-ignores-disconnect',
    'A leader keeps acting after its server stops responding.',
    ['Z3'],
    bugs.ignoresDisconnect.mutate,
  ),
  createClientMutant(
    'zookeeper-ignores-careful-setting',
    'A leader ignores the “careful” setting.',
    ['Z3'],
    ignoresCarefulSetting,
  ),
  createClientMutant(
    'zookeeper-herd-effect',
    'Every candidate watches the first znode.',
    ['Z4'],
    watchesFirstZnode,
  ),
  createClientMutant(
    'zookeeper-polls-anyway',
    'A waiting candidate polls although “watchOnly” is on.',
    ['Z9'],
    pollsAnyway,
  ),
  createServerMutant(
    'zookeeper-expires-early',
    'The server expires an active session.',
    ['Z8', 'liveness'],
    expiresAtOnce,
  ),
  createServerMutant(
    'zookeeper-keeps-ephemeral-znodes',
    'An ephemeral znode outlives its session.',
    ['Z1', 'liveness'],
    keepsEphemeralZnodes,
  ),
  createServerMutant(
    'zookeeper-reuses-sequence-number',
    'A new znode reuses the previous sequence number.',
    ['Z1'],
    reusesSequenceNumbers,
  ),
  createServerMutant(
    'zookeeper-never-expires',
    'The sessions of crashed candidates never expire.',
    ['Z7', 'liveness'],
    neverExpires,
  ),
];
