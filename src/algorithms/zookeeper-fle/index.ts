/**
 * ZooKeeper's Fast Leader Election (FLE), with leader activation and a simple broadcast (Apache
 * ZooKeeper: FastLeaderElection.java, Leader.java, Learner.java, and the "Internals" page). Start
 * reading at `protocol/layer.ts`, then `onNotification`. README.md lists the guarantees.
 */
import { defineAlgorithm } from '../../sdk/defineAlgorithm';
import { about } from './presentation/about';
import { presentation } from './presentation/index';
import { rules } from './presentation/rules';
import { findEffectiveLeader, layer } from './protocol/layer';
import { electionMessages } from './protocol/messages';
import { params } from './protocol/params';
import { detection } from './protocol/detection';

export const algorithm = defineAlgorithm({
  id: 'zookeeper-fle',
  version: 4,
  description:
    'Servers exchange votes until a quorum agrees on the server with the most recent log. Based on ZooKeeper 3.9.3 and later.',
  about,
  leadershipRule: 'majority',
  ranksNodes: true,
  // A server that accepted an epoch in which no leader was established cannot rejoin until the next
  // election.
  rejoinsBy: () => 'suspicion',
  authority: findEffectiveLeader,
  matchDetection: ({ silenceMs, heartbeatMs }) => ({
    syncLimitMs: silenceMs,
    pingEveryMs: heartbeatMs,
  }),
  params,
  nodeKinds: { replica: { layers: { fle: layer } } },
  heartbeats: ['PING'],
  electionMessages,
  rules,
  presentation,
  textbookTiming: {
    params: { finalizeWaitMs: 2, connectMs: 2 },
    backgroundTimers: ['resend', 'ping', 'initLimit', 'syncLimit'],
    detection,
    timerParams: {
      resendMs: { starts: ['resend'] },
      pingEveryMs: { starts: ['ping'] },
      initLimitMs: { starts: ['initLimit'] },
      syncLimitMs: { starts: ['syncLimit'], implies: { pingEveryMs: 2 } },
    },
  },
});
