/**
 * Kubernetes leader election as implemented in client-go: one Lease object updated by
 * compare-and-swap, and candidates that rely only on their own clocks. Start reading at
 * `protocol/candidate.ts`. README.md lists the guarantees and limits.
 */
import { defineAlgorithm } from '../../sdk/defineAlgorithm';
import { about } from './presentation/about';
import { presentation } from './presentation/index';
import { rules } from './presentation/rules';
import { API_SERVER_ID, apiServer } from './protocol/apiServer';
import { candidate, findLeaseHolder } from './protocol/candidate';
import { electionMessages } from './protocol/messages';
import { deriveParams, getParamWarnings, params } from './protocol/params';

export const algorithm = defineAlgorithm({
  id: 'kubernetes',
  version: 4,
  description:
    'The leader keeps renewing a Lease object, and another candidate takes over if the renewals stop. Based on Kubernetes 1.27 and later.',
  about,
  leadershipRule: 'granted',
  authority: findLeaseHolder,
  // A Lease stores whole seconds. The other two keep the proportions of client-go's defaults.
  matchDetection: ({ silenceMs }) =>
    silenceMs % 1000 > 0
      ? null
      : {
          leaseDurationMs: silenceMs,
          renewDeadlineMs: (2 * silenceMs) / 3,
          retryPeriodMs: (2 * silenceMs) / 15,
        },
  params,
  deriveParams,
  getParamWarnings,
  nodeKinds: {
    candidate: { layers: { kubernetes: candidate } },
    replica: { layers: { store: apiServer }, nodes: () => [API_SERVER_ID] },
  },
  electionMessages,
  rules,
  presentation,
});
