/**
 * Successor watch: ZooKeeper's election as Illinois CS 425 teaches it. Start reading at `protocol/watch.ts`.
 * README.md says which details are Conclave's.
 */
import { defineAlgorithm } from '../../sdk/defineAlgorithm';
import type { VariantDefinition } from '../../sdk/types';
import { createQuorumLeaderFinder } from '../shared/quorum';
import { about, majorityAbout } from './presentation/about';
import { majorityPresentation, presentation } from './presentation/index';
import { majorityRules } from './presentation/majorityRules';
import { rules } from './presentation/rules';
import { layer } from './protocol/announce';
import { majorityLayer } from './protocol/majority';
import { electionMessages, heartbeats, majorityElectionMessages } from './protocol/messages';
import {
  deriveParams,
  getParamWarnings,
  majorityParams,
  majorityTextbookTiming,
  matchDetection,
  params,
  textbookTiming,
} from './protocol/params';
import type { MajorityState } from './protocol/types';
import { detection, majorityDetection } from './protocol/detection';

const majority: VariantDefinition = {
  about: majorityAbout,
  leadershipRule: 'majority',
  authority: createQuorumLeaderFinder({
    leads: ({ role, stable }: MajorityState) => (role === 'leader' ? stable.epoch : null),
    agreedTo: ({ stable }: MajorityState) => stable.epoch,
  }),
  matchDetection: (timing) => ({
    ...matchDetection(timing),
    confirmEveryMs: timing.heartbeatMs,
    leaseMs: timing.silenceMs,
  }),
  params: majorityParams,
  getParamWarnings,
  textbookTiming: { ...majorityTextbookTiming, detection: majorityDetection },
  nodeKinds: { replica: { layers: { watch: majorityLayer } } },
  electionMessages: majorityElectionMessages,
  rules: majorityRules,
  presentation: majorityPresentation,
};

export const algorithm = defineAlgorithm({
  id: 'successor-watch',
  description:
    'The highest ID leads. Each node watches the next higher ID, and takes over if that node was the leader and falls silent.',
  about,
  ranksNodes: true,
  highestIdWins: true,
  matchDetection,
  params,
  deriveParams,
  textbookTiming: { ...textbookTiming, detection },
  nodeKinds: { replica: { layers: { watch: layer } } },
  heartbeats,
  electionMessages,
  rules,
  presentation,
  variants: { announce: {}, majority },
});
