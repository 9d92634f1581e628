/** Creates and copies the states of servers and candidates. */
import { EMPTY_DATA_TREE } from './dataTree';
import type { ZooKeeperClientState, ZooKeeperServerState } from './types';

/** Returns the state of a server that has applied no transactions. */
export function createZooKeeperServerState(): ZooKeeperServerState {
  return {
    stable: { tree: null },
    role: 'looking',
    leader: null,
    epoch: 0,
    tree: EMPTY_DATA_TREE,
    conns: [],
    watches: [],
    bornUs: 0,
    tracked: [],
    closing: [],
    taken: [],
    touched: [],
  };
}

export function copyZooKeeperServerState(s: ZooKeeperServerState): ZooKeeperServerState {
  return { ...s, stable: { ...s.stable } };
}

/** Returns the state of a candidate without a session. */
export function createZooKeeperClientState(): ZooKeeperClientState {
  return {
    stable: {},
    link: 'apart',
    at: 0,
    server: '',
    conn: 0,
    inAt: 0,
    outAt: 0,
    heardUs: 0,
    session: null,
    asked: [],
    guid: null,
    node: null,
    czxid: null,
    leads: false,
    first: null,
    target: null,
    watching: null,
  };
}

export function copyZooKeeperClientState(s: ZooKeeperClientState): ZooKeeperClientState {
  return { ...s, stable: { ...s.stable } };
}
