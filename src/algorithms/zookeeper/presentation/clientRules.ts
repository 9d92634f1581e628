/** Pseudocode and captions for a candidate: its session handling and the election recipe. */
import type { NodeId, RuleConditionValues, Step } from '../../../engine/protocol';
import { formatZnode } from '../../../lib/formatZnode';
import { toMs } from '../../../lib/milliseconds';
import type { RuleCaptionContext, TypedRuleTable } from '../../../sdk/ruleTable';
import { listServerNodes } from '../protocol/effectiveLeader';
import type { ClientState, GetChildrenReply, Params } from '../protocol/types';

const RECIPE = 'ZooKeeper recipes, Leader Election';
const CLIENT = 'ClientCnxn.java';

type ClientRuleStep = RuleCaptionContext<ClientState, Params>;

/** Returns the recipient of the first message of this type sent in the step, or an empty string. */
export function findMessageRecipient({ effects }: Step, type: string): NodeId {
  for (const effect of effects) {
    if (effect.do === 'send' && effect.message.type === type) return effect.to;
  }
  return '';
}

const getConnectValues = ({ step }: ClientRuleStep): RuleConditionValues => ({
  server: findMessageRecipient(step, 'Connect'),
});

function getDisconnectReason({ step, params }: ClientRuleStep): RuleConditionValues {
  const { timer } = step.event;
  const silentMs = toMs(params.silenceUs);
  if (timer !== null && step.byHand) return { how: 'by hand' };
  if (timer?.name === 'silence') return { how: 'silence', silentMs };
  if (timer?.name === 'reply') return { how: 'no answer' };
  if (step.message?.type === 'Gone') return { how: 'gone' };
  return { how: step.message?.type === 'Closed' ? 'closed' : 'gap' };
}

const onReply = { group: 'On ConnectReply', source: CLIENT };
const onDisconnect = { group: 'On disconnect' };
const onIdle = { group: 'When idle for 1/3 of the session timeout' };
const onQueue = { group: 'On GetChildrenReply', source: RECIPE };
const onExists = { group: 'On ExistsReply', source: RECIPE };

export const clientRules: TypedRuleTable<ClientState, Params> = {
  CC0: {
    group: 'On candidate start',
    source: CLIENT,
    do: 'session := none; pick a random server',
    priority: 1,
    row: 'tr[ies|y] to connect to {{server, node}}',
    action: 'tryConnect',
    caption: '{{node, Node}} starts and sends Connect to {{server, node}} to open a session.',
    getValues: getConnectValues,
  },
  CC1: {
    group: 'Connect',
    source: CLIENT,
    do: 'send Connect{session} to the server',
    row: '[is|are] disconnected, and [tries|try] to reach {{server, node}}',
    action: 'tryConnect',
    unlisted: 'repeats',
    caption: '{{node, Node}} sends Connect to {{server, node}}.',
    getValues: getConnectValues,
  },
  CC6: {
    group: 'Connect',
    source: CLIENT,
    do: 'if refused or timed out: back off briefly, then try the next server',
    row: 'fail[s|] to connect',
    reason: 'and will try again',
    caption: {
      by: 'how',
      refused:
        '{{from, Node}} is not accepting connections, so {{node, node}} will try the next server.',
      silent: '{{node, Node}}’s connection attempt times out, so it will try another server.',
      'refused, no other':
        '{{from, Node}} is not accepting connections, so {{node, node}} will try again.',
      'silent, no other': '{{node, Node}}’s connection attempt times out, so it will try again.',
    },
    getValues: ({ step: { message, world } }) => {
      const isOnly = listServerNodes(world).length === 1;
      const how = message === null ? 'silent' : 'refused';
      return { how: isOnly ? `${how}, no other` : how };
    },
  },
  CC4: {
    ...onReply,
    if: 'the reply contains no session',
    do: ['discard the expired session and its znode', 'connect with a new session'],
    priority: 1,
    row: 'learn[s|] [its|their] session expired',
    caption:
      '{{node, Node}} learns that its session has expired and its znode is gone. It requests a new session.',
  },
  CC2: { ...onReply, if: 'this is a new session', do: 'store the session ID; volunteer' },
  CC3: {
    ...onReply,
    do: 'else: resume the existing session; read the queue',
    row: 'resume[s|] [its|their] session',
    caption:
      '{{node, Node}} reconnects with its session intact and sends GetChildren to read the queue.',
  },
  CC9: {
    group: 'After 4/3 of the session timeout without a server',
    source: `${CLIENT}, since 3.9.3`,
    do: [
      'treat the session as expired without waiting for confirmation',
      'connect with a new session',
    ],
    priority: 1,
    row: 'give[s|] up [its|their] session and any leadership, and [tries|try] to open a new session',
    caption: {
      by: 'byHand',
      true: '{{node, Node}} gives up on its session early and requests a new one.',
      false:
        '{{node, Node}} has not heard from any server for {{expiryMs, duration}}. It treats its session as expired and requests a new one.',
    },
    getValues: ({ step, params }) => ({ byHand: step.byHand, expiryMs: toMs(params.expiryUs) }),
  },
  CC5: {
    ...onDisconnect,
    source: CLIENT,
    do: [
      'if the server is silent or a request is unanswered for 2/3 of the session timeout,',
      'or the connection is closed, or a packet is missing: disconnect',
    ],
    row: 'lose[s|] [its|their] connection',
    reason: { gone: 'because the server has crashed' },
    caption: {
      by: 'how',
      silence:
        '{{node, Node}} has not heard from its server for {{silentMs, duration}}, so it disconnects.',
      'by hand': '{{node, Node}} times out early and disconnects from its server.',
      'no answer': '{{node, Node}}’s request times out, so it disconnects from its server.',
      closed: '{{from, Node}} has closed its connection to {{node, node}}.',
      gone: '{{from, Node}} has crashed, and {{node, node}} has lost its connection.',
      gap: 'A message from {{from, node}} to {{node, node}} was lost, which breaks the connection.',
    },
    getValues: getDisconnectReason,
  },
  EL5: {
    ...onDisconnect,
    source: RECIPE,
    if: ['acting as leader', 'careful'],
    do: 'stop acting as leader',
    row: 'step[s|] down: disconnected',
    caption:
      '{{node, Node}} is disconnected and cannot tell whether it is still the leader, so it steps down.',
  },
  LI2: {
    ...onIdle,
    source: 'added for this simulation',
    if: 'watchOnly is off, and waiting in the queue with no request pending',
    do: 'send GetChildren to poll for the leader',
    priority: -1,
    row: 'ask[s|] who leads',
    caption:
      '{{node, Node}} polls {{server, node}} with GetChildren. In this run, that is how every candidate learns who leads.',
    getValues: ({ step }) => ({ server: findMessageRecipient(step, 'GetChildren') }),
  },
  CC7: {
    ...onIdle,
    source: CLIENT,
    do: 'else: send Ping (at least every 10 s)',
    priority: -1,
    row: 'ping[s|] {{server, node}}',
    caption: '{{node, Node}} sends Ping to {{server, node}} to keep its session alive.',
    getValues: ({ step }) => ({ server: findMessageRecipient(step, 'Ping') }),
  },
  CC8: {
    group: 'On PingReply',
    source: CLIENT,
    do: 'reset the read timer',
    priority: -1,
    row: '[is|are] still connected',
    caption:
      '{{node, Node}} receives PingReply from {{from, node}}, which confirms that it is still connected.',
  },
  VO1: {
    group: 'To volunteer',
    source: RECIPE,
    do: 'send Create(/election/guid-n_, ephemeral, sequential)',
    row: 'ask[s|] to join the queue',
    reason: 'now that [it has|they have] a session',
    caption:
      '{{node, Node}} now has a session and sends Create to add an ephemeral sequential znode to the queue.',
  },
  VO2: {
    group: 'On CreateReply',
    source: RECIPE,
    do: 'record my znode; read the queue',
    row: 'get[s|] <place {{znode}}|places> in the queue',
    action: 'getPlace(znode)',
    caption:
      '{{node, Node}} now owns znode {{znode}} and sends GetChildren to see who is first in the queue.',
    getValues: ({ message }) => ({ znode: formatZnode(Number(message['node'])) }),
  },
  LI1: { group: 'To read the queue', source: RECIPE, do: 'send GetChildren(/election)' },
  LI3: {
    ...onQueue,
    source: 'added for this simulation',
    if: 'the request was only a poll',
    do: 'follow the owner of the lowest znode',
    priority: -1,
    row: {
      self: '[is|are] first in the queue',
      nobody: 'find[s|] the queue empty',
      other: 'follow[s|] {{first, node}}',
    },
    action: { other: 'follow' },
    reason: { other: 'which is first in the queue' },
    caption: {
      by: 'who',
      self: '{{node, Node}} learns from {{from, node}} that it owns the first znode in the queue.',
      nobody: '{{node, Node}} learns from {{from, node}} that the queue is empty.',
      other:
        '{{node, Node}} learns from {{from, node}} that {{first, node}} is first in the queue, so it follows {{first, node}}.',
    },
    getValues: ({ step, message }) => {
      const { children } = message as unknown as GetChildrenReply;
      const [head] = [...children].sort((a, b) => a.node - b.node);
      const first = head?.owner ?? '';
      return { first, who: first === '' ? 'nobody' : first === step.node ? 'self' : 'other' };
    },
  },
  VO4: {
    ...onQueue,
    if: 'no znode has my GUID',
    do: 'volunteer',
    priority: 1,
    row: 'ask[s|] to join the queue again',
    action: 'askJoinQueue',
    caption: '{{node, Node}} cannot find its znode in the queue, so it sends Create.',
  },
  VO3: {
    ...onQueue,
    if: 'a znode has my GUID but no CreateReply arrived',
    do: 'adopt that znode',
    priority: 1,
    row: 'find[s|] [its|their] znode after all',
    caption:
      '{{node, Node}} finds its GUID in the queue, so its earlier Create succeeded after all.',
  },
  EL1: {
    ...onQueue,
    if: 'my znode has the lowest sequence number',
    do: 'become the leader',
    priority: 2,
    importance: 'main',
    row: '[is|are] first in the queue and lead[s|]',
    caption:
      '{{node, Node}}’s znode, {{znode}}, is the lowest, so {{node, node}} becomes the leader.',
    getValues: ({ after }) => ({ znode: formatZnode(Number(after.node)) }),
  },
  EL2: {
    ...onQueue,
    do: [
      'else: send Exists(preceding znode, watch)',
      '  herd variant: send Exists(lowest znode, watch)',
    ],
    row: {
      true: 'watch[es|] the znode of [its|their] old session',
      other: 'watch[es|] <{{other, node}}|the znodes ahead>',
    },
    action: 'watch',
    reason: 'because [it is|they are] not first in the queue',
    caption: {
      by: 'isOwn',
      true: '{{node, Node}} is behind the znode of its own old session, {{znode}}, so it sets a watch on that znode.',
      false:
        '{{node, Node}} is not first in the queue, so it sets a watch on {{other, node}}’s znode, {{znode}}.',
    },
    getValues: ({ step, message, after: { target } }) => {
      const { children } = message as unknown as GetChildrenReply;
      const other = children.find(({ node }) => node === target)?.owner ?? '';
      return { other, isOwn: other === step.node, znode: formatZnode(Number(target)) };
    },
  },
  EL6: {
    ...onExists,
    if: 'the znode exists',
    do: 'wait for the watch to fire',
    row: 'wait[s|] in the queue',
    reason: 'until the znode ahead is deleted',
    caption: '{{node, Node}}’s watch is set. It now waits for znode {{znode}} to be deleted.',
    getValues: ({ message }) => ({ znode: formatZnode(Number(message['node'])) }),
  },
  EL3: {
    ...onExists,
    do: 'else: read the queue again',
    row: 'read[s|] the queue again',
    caption:
      'The znode that {{node, node}} tried to watch is already gone, so {{node, node}} reads the queue again.',
  },
  EL4: {
    group: 'On NodeDeleted',
    source: RECIPE,
    do: 'if it is the watched znode: read the queue (do not assume leadership)',
    importance: 'main',
    row: '[is|are] notified and reread[s|] the queue',
    reason: 'because the znode ahead was deleted',
    caption:
      '{{node, Node}}’s watch on {{znode}} fires. It reads the queue again to see whether it is now first.',
    getValues: ({ message }) => ({ znode: formatZnode(Number(message['node'])) }),
  },
  RS1: {
    group: 'To resign',
    source: RECIPE,
    do: 'stop acting as leader; send Delete(my znode)',
    row: 'resign[s|]',
    caption: '{{node, Node}} resigns and sends Delete to remove its znode from the queue.',
  },
  RS2: {
    group: 'On DeleteReply',
    source: RECIPE,
    do: 'forget my znode; volunteer again',
    priority: 1,
    row: 'ask[s|] to join the queue again',
    action: 'askJoinQueue',
    caption:
      '{{node, Node}}’s znode has been deleted. It sends Create to rejoin at the back of the queue.',
  },
};
