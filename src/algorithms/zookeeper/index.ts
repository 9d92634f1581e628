/**
 * ZooKeeper's leader election recipe. Candidates are clients of a standalone server or of an
 * ensemble that runs its own election (the embedded `zookeeper-fle`). Start reading at
 * `clientLayer` and `serverLayer`, then `volunteer`. README.md lists the guarantees and their
 * limits.
 */
import type { Algorithm } from '../../engine/protocol';
import { embeddedFle, embeddedGuards } from '../zookeeper-fle/embedded';
import { authority, storeLeader } from './protocol/authority';
import { EMBEDDING, face } from './presentation/visuals';
import { ELECTION_MESSAGES } from './protocol/messages';
import { otherNodes, params, resolveParams } from './protocol/params';
import { clientPart, serverPart } from './protocol/layers';
import { guardsOf } from '../../sdk/ruleTable';
import { NEVER, rules, table } from './presentation/rules';

export const algorithm: Algorithm = {
  id: 'zookeeper',
  version: 3,
  idea: 'Each candidate creates a sequential znode and watches its predecessor. The znode with the lowest sequence number wins. Based on ZooKeeper 3.9.3 and later.',
  mandate: 'granted',
  variantNames: ['successor', 'herd'],
  params,
  kinds: {
    client: { parts: { client: clientPart }, order: ['client'] },
    server: { parts: { zookeeper: serverPart }, order: ['zookeeper'] },
    replica: { parts: { zookeeper: serverPart, fle: embeddedFle }, order: ['zookeeper', 'fle'] },
  },
  candidates: 'client',
  otherNodes,
  resolveParams,
  authority,
  storeLeader,
  electionMessages: ELECTION_MESSAGES,
  rules,
  face,
  guards: { ...guardsOf(table), ...embeddedGuards(EMBEDDING, NEVER) },
};
