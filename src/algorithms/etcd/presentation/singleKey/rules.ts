/** The rules of the variant `single-key`. Those about leases, connections and servers are the queue's. */
import type { NodeId, Step } from '../../../../engine/protocol';
import { toMs } from '../../../../lib/milliseconds';
import type { TypedRuleTable } from '../../../../sdk/ruleTable';
import { listStoreServers } from '../../../shared/storePanel';
import { findLeaderKey } from '../../protocol/database';
import type { Params, SingleKeyClientState, SingleKeyServerState } from '../../protocol/types';
import { rules as queue } from '../rules';

const TXN = 'etcd API: Txn';
const GET = 'etcd API: Range';

const listRecipients = ({ effects }: Step, type: string): readonly NodeId[] =>
  effects.flatMap((one) => (one.do === 'send' && one.message.type === type ? [one.to] : []));

const onTxnReply = { group: 'On TxnReply', source: TXN };

const clientRules = {
  SE1: {
    ...queue.SE1,
    caption: {
      by: 'event',
      restart: '{{node, Node}} {{restarts}} and asks etcd for a new lease.',
      other: '{{node, Node}} starts and asks etcd for a lease.',
    },
  },
  SE2: {
    ...queue.SE2,
    importance: 'main',
    row: 'get[s|] a lease and [tries|try] to create the key',
    reason: 'which succeeds only if the key does not exist',
    caption:
      '{{node, Node}} has a lease, and asks etcd to create the key “leader” unless it exists.',
  },
  TX1: {
    group: 'To campaign',
    source: TXN,
    do: 'send Txn: if "leader" does not exist, create it with my name and lease; else read it',
  },
  TX2: { ...onTxnReply, if: 'the reply has a key', do: 'compare its lease with mine' },
  TX3: {
    ...onTxnReply,
    if: 'the key’s lease = my lease',
    do: 'become the leader',
    importance: 'main',
    row: 'hold[s|] the key and lead[s|]',
    caption: '{{node, Node}} reads its own name and lease in the reply, and becomes the leader.',
  },
  TX4: {
    ...onTxnReply,
    do: 'else: follow the node that the key names; watch the key',
    importance: 'detail',
    row: {
      false: 'find[s|] {{holder, node}} in the key, and watch[es|] the key',
      true: 'wait[s|] for [its|their] old lease',
      other: 'find[s|] {{holder, node}} in the key and watch[es|] it',
    },
    action: { false: 'watchKey', other: 'watchKey' },
    reason: { false: 'to learn when it is deleted' },
    caption: {
      by: 'isOwnName',
      false: '{{node, Node}} reads the name {{holder, node}} in the key, and watches the key.',
      true: 'The key holds {{node, node}}’s name, but with an earlier lease. {{node, Node}} watches the key like the others.',
    },
    getValues: ({ message, step }) => ({
      holder: String(message['value']),
      isOwnName: message['value'] === step.node,
    }),
  },
  TX5: {
    group: 'On Deleted',
    source: 'etcd API: Watch',
    if: 'I am watching that key',
    do: 'campaign again',
    importance: 'main',
    row: '[tries|try] again to create the key',
    reason: 'because the key was deleted',
    caption: '{{node, Node}}’s watch fires, so it tries again to create the key.',
  },
  RE1: {
    group: 'To resign',
    source: 'etcd API: LeaseRevoke',
    do: 'step down; then revoke my lease',
    row: 'resign[s|]',
    caption: '{{node, Node}} steps down and asks etcd to revoke its lease, which deletes the key.',
  },
  DO3: {
    ...queue.DO3,
    do: 'if Txn found no lease, or I revoked it: start a new session',
    caption: '{{node, Node}}’s lease is gone, so it asks for a new one.',
  },
  SE3: queue.SE3,
  SE4: queue.SE4,
  SE5: queue.SE5,
  SE6: queue.SE6,
  DO1: {
    ...queue.DO1,
    do: 'step down; start a new session',
    row: {
      leader: 'notice[s|] that [its|their] lease has ended, and step[s|] down',
      other: 'see[s|] [its|their] lease end',
    },
    action: { leader: 'resignForLease' },
    caption: {
      by: 'role',
      leader:
        '{{node, Node}} notices that its lease has ended. It steps down and asks for a new one.',
      other: '{{node, Node}} notices that its lease has ended, and asks for a new one.',
    },
  },
  DO2: queue.DO2,
  CN1: queue.CN1,
  CN2: queue.CN2,
  CN3: queue.CN3,
  GT1: {
    group: 'To ask who leads',
    source: GET,
    do: 'send Get to every server',
    row: 'ask[s|] every server for the key',
    caption: '{{node, Node}} asks every server for the value of the key “leader”.',
  },
  GT4: {
    group: 'On GetReply',
    source: GET,
    do: 'note the server’s reply',
    importance: 'main',
    row: { true: 'hear[s|] {{holder, node}} from {{peers}}', other: 'hear[s|] of no key' },
    caption: {
      by: 'exists',
      true: '{{from, Node}} tells {{node, node}} that the key holds the name {{holder, node}}.',
      false: '{{from, Node}} tells {{node, node}} that the key does not exist.',
    },
    getValues: ({ message }) => ({
      holder: String(message['value']),
      exists: message['value'] !== '',
    }),
  },
  GT5: {
    group: 'On read timeout',
    source: GET,
    do: 'stop waiting for the other servers',
    importance: 'main',
    row: 'get[s|] no answer from {{silent, node}}',
    caption: '{{node, Node}} gets no answer from {{silent, node}} in time.',
    getValues: ({ step: { world }, after }) => ({
      silent: listStoreServers(world)
        .filter((id) => !after.read?.replies.some(({ server }) => server === id))
        .join(', '),
    }),
  },
} satisfies TypedRuleTable<SingleKeyClientState, Params>;

const KEY_EXPIRED =
  '{{holder, Node}}’s {{lease}} has expired, so {{node, node}} deletes the key and tells the watchers.';
const DELETES_KEY = 'delete[s|] {{holder, node}}’s key: lease ended';
const DELETES_KEY_OF_LEASE = 'delete[s|] {{holder, node}}’s key: <{{lease}}|lease> ended';

/** The key's lease is an old one if its owner has restarted, and has been granted another. */
function nameLease({ database }: SingleKeyServerState): string {
  const key = findLeaderKey(database);
  const isOld = database.leases.some(
    ({ owner, lease }) => owner === key?.owner && lease > key.lease,
  );
  return isOld ? 'old lease' : 'lease';
}

const onTxn = { group: 'When a Txn is applied', source: TXN };

const serverRules = {
  KY1: {
    ...onTxn,
    if: 'the key does not exist, and the lease does',
    do: 'create the key with the candidate’s name and lease',
    priority: 1,
    importance: 'main',
    row: 'create[s|] the key for {{client, node}}',
    caption:
      '{{client, Node}}’s request comes first. {{node, Node}} creates the key with {{client, node}}’s name and lease.',
  },
  KY2: {
    ...onTxn,
    do: 'else: change nothing; return the key if it exists',
    importance: 'detail',
    row: { true: 'will not create the key: it exists', other: 'find[s|] no such lease' },
    reason: { true: 'because it already holds the name <{{holder, node}}|of a candidate>' },
    caption: {
      by: 'exists',
      true: 'The key already exists, so {{client, node}}’s request changes nothing. {{node, Node}} returns the name {{holder, node}}.',
      false: '{{node, Node}} cannot create the key, because {{client, node}}’s lease is gone.',
    },
  },
  KY3: {
    group: 'When the key’s lease is revoked',
    source: queue.LE2.source,
    do: 'delete the key',
    priority: 2,
    importance: 'main',
    row: { expire: DELETES_KEY_OF_LEASE, other: DELETES_KEY },
    action: 'deleteKey',
    caption: {
      by: 'cause',
      expire: KEY_EXPIRED,
      close:
        '{{holder, Node}} gave up its lease, so {{node, node}} deletes the key and tells the watchers.',
    },
    getValues: ({ before }) => ({ lease: nameLease(before) }),
  },
  GT2: {
    group: 'On Get',
    source: GET,
    do: 'propose the read to Raft, or forward it to the Raft leader',
    row: { true: 'ask[s|] a majority before answering', other: 'cannot confirm a read' },
    caption: {
      by: 'knowsLeader',
      true: '{{node, Node}}’s copy could be out of date, so it answers only after a majority confirms the read.',
      false:
        '{{node, Node}} knows no Raft leader, so it cannot confirm that its copy is up to date.',
    },
    getValues: ({ before }) => ({ knowsLeader: before.leader !== null }),
  },
  GT6: {
    group: 'On ForwardedGet',
    source: GET,
    if: 'this server is the Raft leader',
    do: 'propose the read to Raft',
    row: 'append[s|] <a read|reads>',
    caption: '{{node, Node}} appends the read that {{from, node}} forwarded to its Raft log.',
  },
  GT3: {
    group: 'When a read that this server received is applied',
    source: GET,
    do: 'reply with the key’s value',
    row: 'answer[s|] {{client, node}}’s read',
    caption: 'A majority has confirmed the read, so {{node, node}} answers {{client, node}}.',
  },
  SV0: queue.SV0,
  SV1: queue.SV1,
  SV2: queue.SV2,
  SV3: queue.SV3,
  SV4: queue.SV4,
  SV5: queue.SV5,
  AP1: {
    ...queue.AP1,
    row: 'grant[s|] <a lease|leases>',
    reason: 'valid <for {{ttlMs, duration}}|for a while> unless renewed',
    caption: {
      by: 'grants',
      true: '{{node, Node}} grants {{client, node}} a lease, which expires unless it is renewed within {{ttlMs, duration}}.',
    },
    getValues: ({ step, after }) => {
      const client = listRecipients(step, 'LeaseGrantReply').at(-1) ?? null;
      const lease = after.database.leases.findLast(({ owner }) => owner === client);
      return { client, grants: lease !== undefined, ttlMs: toMs(lease?.ttlUs ?? 0) };
    },
  },
  OP1: queue.OP1,
  OP2: queue.OP2,
  OP3: queue.OP3,
  LK1: queue.LK1,
  LK2: queue.LK2,
  LK3: queue.LK3,
  // A sole server deletes the key in this same step, and a timer's step is told by its first rule.
  LE1: {
    ...queue.LE1,
    priority: 3,
    importance: { key: 'main' },
    row: { key: DELETES_KEY_OF_LEASE, other: queue.LE1.row },
    action: { key: 'deleteKey' },
    caption: { ...queue.LE1.caption, key: KEY_EXPIRED },
    getValues: ({ before, after }) => {
      const holder = findLeaderKey(before.database)?.value ?? null;
      const isDeleted = holder !== null && findLeaderKey(after.database) === null;
      return { what: isDeleted ? 'key' : 'leases', holder, lease: nameLease(before) };
    },
  },
  LE2: queue.LE2,
  WA1: queue.WA1,
  WA2: queue.WA2,
} satisfies TypedRuleTable<SingleKeyServerState, Params>;

export const rules = { ...clientRules, ...serverRules };
