/**
 * What must hold of etcd, found by the id of the algorithm: of the store and of its clients, and all
 * that must hold of Raft, on the replicas.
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
