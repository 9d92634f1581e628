/** What clients and replicas say: the fields of each message, in hash order. */
import type { ElectionMessages } from '../../../engine/protocol';
import { idOrNull, intOrNull } from '../../../lib/orNull';

/** If the key of this lease still has this create revision: change it. */
const GUARDED = { number: 'int', lease: 'int', rev: 'int', value: 'text' } as const;
const GUARDED_REPLY = { number: 'int', done: 'bool', rev: 'int' } as const;

/** What replicas handle. */
export const TO_STORE = {
  LeaseGrant: { number: 'int', ttl: 'int' },
  /**
   * `waits`: the create revision of the key it waits for, if any; `seen`: that of the leader it was told of,
   * 0 for none, null if it does not say. What it watches is renewed with the lease.
   */
  LeaseKeepAlive: { lease: 'int', waits: intOrNull, seen: intOrNull },
  LeaseRevoke: { number: 'int', lease: 'int' },
  /** If the key of this lease is not there: create it. Else: read it. */
  Campaign: { number: 'int', lease: 'int', value: 'text' },
  /** Which key under the prefix has the greatest create revision below `rev`? */
  Range: { number: 'int', lease: 'int', rev: 'int' },
  Proclaim: GUARDED,
  Resign: GUARDED,
  Watch: { rev: 'int' },
} as const;

/** What clients handle. */
export const TO_CLIENTS = {
  LeaseGrantReply: { number: 'int', lease: 'int', ttl: 'int' },
  /** `ttl` 0: there is no such lease any more. */
  LeaseKeepAliveReply: { lease: 'int', ttl: 'int' },
  LeaseRevokeReply: { number: 'int' },
  /** `rev` 0: the lease is gone. `value`: what the key says. */
  CampaignReply: { number: 'int', rev: 'int', value: 'text' },
  /** `before` 0: none. `mine`: the key of the asking client is there. */
  RangeReply: { number: 'int', before: 'int', owner: idOrNull, mine: 'bool' },
  ProclaimReply: GUARDED_REPLY,
  ResignReply: GUARDED_REPLY,
  Deleted: { rev: 'int' },
  /** Who leads the election now; `rev` 0: nobody. */
  Leader: { rev: 'int', owner: idOrNull, value: 'text' },
  NotLeader: { leader: idOrNull },
  /** The process at the other end of the connection died. */
  Closed: {},
} as const;

/** The campaign and its notifications, without the upkeep of leases. */
export const ELECTION_MESSAGES: ElectionMessages<keyof typeof TO_STORE | keyof typeof TO_CLIENTS> =
  {
    Campaign: 'always',
    CampaignReply: 'always',
    Range: 'always',
    RangeReply: 'always',
    Watch: 'always',
    Deleted: 'always',
    Leader: 'always',
  };
