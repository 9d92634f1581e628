/** Checks the ZooKeeper recipe's captions by their keys and values, against the queue, sessions and messages. */
import {
  getEmbeddedLayerWorldView,
  projectStepOntoEmbeddedLayer,
} from '../../../../engine/embeddedView';
import type {
  CaptionCheckContext,
  PhraseChecks,
} from '../../../../narration/testing/captionClaimHelpers';
import {
  haveSameMembers,
  mergePhraseChecks,
} from '../../../../narration/testing/captionClaimHelpers';
import type { ClusterSnapshot } from '../../../../narration/testing/independentRunRecord';
import type { StepEvidence } from '../../../shared/testing/createStepClaims';
import {
  createStepPhraseChecks,
  holdsForListedNodes,
  toUs,
} from '../../../shared/testing/createStepClaims';
import { phraseChecks as electionChecks } from '../../../zookeeper-fle/tests/captions/claims';
import { fle } from '../../protocol/layers';
import type { ClientState, Params, ServerState } from '../../protocol/types';

/** The znodes in the received message, in the order of the queue. */
const listZnodes = ({ message }: StepEvidence<ClientState>) =>
  ((message['children'] ?? []) as readonly { node: number; owner: string }[]).toSorted(
    (a, b) => a.node - b.node,
  );

const clientChecks = createStepPhraseChecks<ClientState, Params>({
  CC0: ({ kind, sendsTo }, { server }) =>
    ['start', 'restart'].includes(kind) && sendsTo(server, 'Connect', { session: null }),
  CC1: ({ sendsTo }, { server }) => sendsTo(server, 'Connect'),
  CC3: ({ before, after }) => after.session !== null && after.session === before.session,
  'CC3 CC8': ({ after }) => after.link === 'connected',
  'CC3 VO2 EL3 EL4': ({ countRecipients }) => countRecipients('GetChildren') === 1,
  CC4: ({ before, after, message }) =>
    before.session !== null && message['session'] === null && after.node === null,
  'CC5.silence CC5.no*answer CC5.gone EL5': ({ after }) => after.link === 'apart',
  'CC5.silence': ({ timer, params }, { silentMs }) =>
    timer === 'silence' && params.silenceUs === toUs(silentMs),
  'CC5.by*hand CC9.true': ({ step }) => step.byHand,
  'CC5.no*answer': ({ before }) => before.asked.length > 0,
  'CC5.closed': ({ message }) => message['type'] === 'Closed',
  'CC5.gone': ({ message, before, from }) => message['type'] === 'Gone' && before.server === from,
  'CC5.gap': ({ message, before }) => message['at'] !== before.inAt + 1,
  'CC6.refused*': ({ message, before }) =>
    ['Closed', 'Gone'].includes(String(message['type'])) && before.link === 'connecting',
  'CC6.silent*': ({ timer }) => timer === 'connectWait',
  CC7: ({ sendsTo }, { server }) => sendsTo(server, 'Ping'),
  'CC9.true': ({ after }) => after.session === null,
  'CC9.false': ({ timer, params, before, after, countRecipients }, { expiryMs }) =>
    timer === 'expiry' &&
    params.expiryUs === toUs(expiryMs) &&
    before.session !== null &&
    !after.leads &&
    countRecipients('Connect', { session: null }) === 1,
  LI2: ({ sendsTo }, { server }) => sendsTo(server, 'GetChildren'),
  'LI3.self EL1': (at) => listZnodes(at)[0]?.owner === at.node,
  'LI3.nobody': (at) => listZnodes(at).length === 0,
  'LI3.other': (at, { first }) => listZnodes(at)[0]?.owner === String(first),
  VO1: ({ after }) => after.session !== null,
  'VO1 VO4 RS2': ({ countRecipients }) => countRecipients('Create') === 1,
  VO2: ({ after, message }) => after.node !== null && message['node'] === after.node,
  VO3: (at) =>
    at.before.node === null &&
    listZnodes(at).some(({ node, owner }) => node === at.after.node && owner === at.node),
  VO4: ({ message }) => message['type'] === 'GetChildrenReply',
  EL1: ({ isLeader, after }, { znode }) => isLeader && Number(znode) === after.node,
  'VO2 EL4 EL6': ({ message }, { znode }) => Number(znode) === message['node'],
  'EL2.true': ({ step }, { other }) => other === step.node,
  'EL2.*': (at, { other, znode }) =>
    listZnodes(at).some(
      ({ node, owner }) =>
        owner === other &&
        node === Number(znode) &&
        node < (at.after.node ?? 0) &&
        at.countRecipients('Exists', { node }) === 1,
    ),
  EL3: ({ message }) => message['exists'] === false,
  EL4: ({ message, after }) => message['type'] === 'NodeDeleted' && !after.leads,
  EL5: ({ before, now }) => before.leads && now.leader === null,
  EL6: ({ after, message }) => after.watching !== null && after.watching === message['node'],
  RS1: ({ before, countRecipients }) => countRecipients('Delete', { node: before.node }) === 1,
  RS2: ({ message }) => message['type'] === 'DeleteReply',
});

/** True if a session of the client has timed out on the server, and is closed or closing. */
function hasSessionExpired(
  { step, node, params, before, after }: StepEvidence<ServerState, Params>,
  client: string,
): boolean {
  const { localUs, wallUs } = step.world.node(node).clock;
  return before.tracked.some(
    ({ session, expireUs }) =>
      expireUs <= (params.wallClock ? wallUs : localUs) &&
      before.tree.sessions.some((one) => one.session === session && one.client === client) &&
      (after.closing.includes(session) || after.tracked.every((one) => one.session !== session)),
  );
}

const serverChecks = createStepPhraseChecks<ServerState, Params>({
  'ST1.* ST2.*': ({ kind, after }) =>
    ['start', 'restart'].includes(kind) && ['serving', 'looking'].includes(after.role),
  CN1: ({ after, from }) => after.conns.some((one) => one.client === from && one.session === null),
  'CN2.*': ({ after, from }) => after.conns.some((one) => one.client === from && !one.ready),
  'CN2.true': ({ countRecipients }) => countRecipients('Revalidate') === 1,
  'CN2.false': ({ countRecipients }) => countRecipients('Revalidate') === 0,
  'CN3 CX1': ({ sendsTo, from }) => sendsTo(from, 'Closed'),
  CN4: ({ sendsTo }, { client }) =>
    sendsTo(client, 'ConnectReply', ({ session }) => session !== null),
  'CN4 EX1.* LE1': ({ params }, { timeoutMs }) => params.sessionTimeoutUs === toUs(timeoutMs),
  CN5: ({ sendsTo }, { client }) => sendsTo(client, 'ConnectReply', { session: null }),
  CX2: ({ message, after, from }) =>
    message['type'] === 'Gone' && after.conns.every((one) => one.client !== from),
  RV1: ({ message, after, from }, { action, client }) =>
    message['client'] === client &&
    (action === 'revalidates') ===
      after.tracked.some((one) => one.session === message['session'] && one.via === from),
  'PG1.*': ({ message }) => message['type'] === 'Ping',
  'PG1.other LE2': ({ after, node }, { leader }) => after.leader === leader && leader !== node,
  RD1: ({ sendsTo, from }) => sendsTo(from, 'GetChildrenReply'),
  RD2: ({ after, message, from }) =>
    after.watches.some((one) => one.client === from && one.node === message['node']),
  RD3: ({ sendsTo, from }) => sendsTo(from, 'ExistsReply', { exists: false }),
  'WR1.*': ({ sendsTo, from }, { server }) => sendsTo(server, 'Request', { client: from }),
  WR3: ({ before, after }) => after.tree === before.tree,
  'TX2.node': ({ sendsTo }, { client }) => sendsTo(client, 'CreateReply'),
  NT1: ({ getRecipients }, { clients }) =>
    haveSameMembers(String(clients).split(', '), getRecipients('NodeDeleted')),
  OP1: ({ kind, message }) => kind === 'act' || message['type'] === 'Remove',
  OP2: ({ sendsTo }, { leader }) => sendsTo(leader, 'Remove'),
  OP3: ({ before, after }) => after.tree.zxid > before.tree.zxid,
  TO1: ({ after, sendsTo }, { server }) => after.leader === server && sendsTo(server, 'Touch'),
  TO2: ({ message }) => message['type'] === 'Touch',
  'EX1.*': (at, { clients }) => holdsForListedNodes(clients, (id) => hasSessionExpired(at, id)),
  LE1: ({ after }) =>
    after.role === 'leading' && after.tracked.length === after.tree.sessions.length,
  LE2: ({ after }) => after.role === 'following',
  LE3: ({ after }) => after.leader === null && after.conns.length === 0,
  'quiet.wait.tick': ({ timer, before, after }) =>
    timer === 'tick' && after.closing.length === before.closing.length,
  'quiet.wait.touch': ({ before }) => before.touched.length === 0,
});

/**
 * Returns a copy of the cluster snapshot in which each server names the servers' own leader, rather
 * than the leader elected among the clients.
 */
function withEnsembleBeliefs(
  snapshot: ClusterSnapshot,
  context: CaptionCheckContext,
  isNow: boolean,
): ClusterSnapshot {
  const { step } = context;
  if (step === null) return snapshot;
  const world = getEmbeddedLayerWorldView(step.world, fle.spec);
  const nodes = new Map(snapshot.nodes);
  for (const id of world.candidates) {
    const nodeState = nodes.get(id);
    if (nodeState === undefined) continue;
    const own = step.within?.before?.[fle.spec.place];
    const isOwn = id === step.node && !isNow && own !== undefined;
    const belief = isOwn ? fle.spec.beliefOf(own) : world.node(id).belief;
    nodes.set(id, { ...nodeState, ...belief });
  }
  return { ...snapshot, nodes };
}

/** The checks of standalone Fast Leader Election, applied to the servers. */
const ensembleChecks: PhraseChecks = Object.fromEntries(
  Object.entries(electionChecks).map(([key, check]): [string, PhraseChecks[string]] => [
    `fle.${key}`,
    (values, _world, outerStep, context) => {
      if (outerStep === null) return false;
      const step = projectStepOntoEmbeddedLayer(outerStep, fle.spec);
      return check(values, step.world, step, {
        ...context,
        step,
        ids: step.world.candidates,
        was: withEnsembleBeliefs(context.was, context, false),
        now: withEnsembleBeliefs(context.now, context, true),
      });
    },
  ]),
);

/** Tells the test runner to also check the captions of the election among the servers. */
export const ofParts = true;

export const phraseChecks = mergePhraseChecks(clientChecks, serverChecks, ensembleChecks, {
  'state.polling': ({ node }, world) =>
    !(world.params as Params).watchOnly && world.leaderships.some((one) => one.node === node),
});
