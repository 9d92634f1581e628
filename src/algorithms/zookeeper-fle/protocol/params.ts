/**
 * The parameters of ZooKeeper FLE. `finalizeWaitMs` and `resendMs` control the election, and the
 * others control leader activation. Durations are measured on each server's own clock.
 */
import type { ParamDefinitions, ResolvedParams } from '../../../sdk/params';

const VERSION = 'ZooKeeper 3.9.3';
const LIVE_PER_NODE = { live: true, perNode: true } as const;

export const params = {
  finalizeWaitMs: {
    ...LIVE_PER_NODE,
    default: 200,
    label: 'Wait for a better vote',
    help: 'How long a server waits for a better vote after a quorum agrees with its current vote.',
    source: `${VERSION}, FastLeaderElection.java, finalizeWait`,
  },
  resendMs: {
    ...LIVE_PER_NODE,
    default: 200,
    advanced: true,
    label: 'Vote resend interval',
    help: 'How long a LOOKING server waits for a notification before resending its vote. The interval doubles each time, up to one minute.',
    source: `${VERSION}, FastLeaderElection.java, minNotificationInterval; doubled up to 60 s`,
  },
  connectMs: {
    ...LIVE_PER_NODE,
    default: 100,
    advanced: true,
    label: 'Connection retry interval',
    help: 'How long a follower waits before retrying its connection to the leader.',
    source: `${VERSION}, zookeeper.leaderConnectDelayDuringRetryMs`,
  },
  pingEveryMs: {
    ...LIVE_PER_NODE,
    default: 100,
    label: 'Ping interval',
    help: 'How often a leader pings its followers.',
    source: `${VERSION}, Leader.java: half of tickTime; a tick here is 200 ms, one tenth of the value in zoo_sample.cfg`,
  },
  initLimitMs: {
    ...LIVE_PER_NODE,
    default: 2000,
    advanced: true,
    label: 'Leader activation timeout',
    help: 'The timeout for each phase of leader activation: connecting, agreeing on the epoch, and synchronizing the log.',
    source: `${VERSION}, zoo_sample.cfg: initLimit, 10 ticks for each phase of leader activation (Leader.java)`,
  },
  syncLimitMs: {
    ...LIVE_PER_NODE,
    default: 1000,
    label: 'Failure detection timeout',
    help: 'How long a leader or follower can be silent before the other side considers it failed.',
    source: `${VERSION}, zoo_sample.cfg: syncLimit, 5 ticks`,
  },
} as const satisfies ParamDefinitions;

export type Params = ResolvedParams<typeof params>;
