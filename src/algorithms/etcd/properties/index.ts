/**
 * Properties of etcd's servers and clients, plus the Raft properties applied to the servers. Loaded
 * by algorithm ID.
 */
import { embedded, raftIn } from '../../../properties/embedded';
import { checkedLeaders, firstInLine, leaderInTime, oneBeliever, stopsInTime } from './clients';
import { guardedWrites, oneHistory, queueOrder, wholeLeases } from './server';
import { properties as raft } from '../../raft/properties';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  oneHistory,
  wholeLeases,
  queueOrder,
  guardedWrites,
  checkedLeaders,
  leaderInTime,
  oneBeliever,
  stopsInTime,
  firstInLine,
  ...embedded(raft, raftIn('replica')),
];
