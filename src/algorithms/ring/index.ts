/**
 * Leader election on a ring, where each node sends only to its neighbors: two variants of
 * Chang-Roberts, the highest ID so far, the circulating list, Hirschberg-Sinclair and Peterson.
 * Start reading at `protocol/changRoberts.ts`. README.md lists the guarantees and limits.
 */
import type { TextbookTiming } from '../../engine/protocol';
import { defineAlgorithm } from '../../sdk/defineAlgorithm';
import { matchPingDetection } from '../shared/pingFailureDetector';
import { about } from './presentation/about';
import {
  changRobertsPresentation,
  highestIdPresentation,
  hirschbergSinclairPresentation,
  listPresentation,
  petersonPresentation,
} from './presentation/index';
import {
  changRobertsRules,
  highestIdRules,
  hirschbergSinclairRules,
  listRules,
  passiveRules,
  petersonRules,
} from './presentation/rules';
import { changRoberts } from './protocol/changRoberts';
import { highestId } from './protocol/highestId';
import { hirschbergSinclair } from './protocol/hirschbergSinclair';
import { circulatingList } from './protocol/list';
import { electionMessages } from './protocol/messages';
import {
  deriveParams,
  highestIdParams,
  intactRingParams,
  listParams,
  params,
} from './protocol/params';
import { peterson } from './protocol/peterson';
import { detection } from './protocol/detection';

const textbookTiming: TextbookTiming = {
  params: { initiators: 'detector' },
  backgroundTimers: ['ping', 'restart'],
  detection,
  timerParams: {
    pingEveryMs: { starts: ['ping'], implies: { pingWaitMs: 3 } },
    pingWaitMs: { needs: 'pingEveryMs' },
    restartMs: { starts: ['restart'] },
  },
};

/** An ACK takes two delays, and must arrive before its timeout. */
const textbookTimingWithAcks = {
  ...textbookTiming,
  params: { ...textbookTiming.params, ackWaitMs: 3 },
};

export const algorithm = defineAlgorithm({
  id: 'ring',
  version: 2,
  description:
    'Nodes pass IDs around a ring. The node with the highest ID becomes the coordinator (leader).',
  ranksNodes: true,
  highestIdWins: true,
  // A compared ring skips dead nodes, and its nodes ping together like the other clusters' nodes.
  matchDetection: (timing) => ({
    ...matchPingDetection(timing),
    ackWaitMs: params.ackWaitMs.typical,
    staggerPings: false,
  }),
  // A ring election may never finish: a message can be lost, or circulate forever because the node
  // that would stop it is down.
  recovers: false,
  forwardsDuplicates: true,
  // Pings and skipped nodes need the full mesh.
  topology: { requires: 'ring', isLogical: true },
  params,
  deriveParams,
  heartbeats: ['PING', 'PONG', 'ACK'],
  electionMessages,
  variants: {
    'chang-roberts': {
      nodeKinds: { replica: { layers: { ring: changRoberts } } },
      rules: changRobertsRules,
      about: about.changRoberts,
      presentation: changRobertsPresentation,
      textbookTiming,
    },
    passive: {
      nodeKinds: { replica: { layers: { ring: changRoberts } } },
      rules: passiveRules,
      about: about.passive,
      presentation: changRobertsPresentation,
      textbookTiming,
    },
    list: {
      nodeKinds: { replica: { layers: { ring: circulatingList } } },
      params: listParams,
      rules: listRules,
      about: about.list,
      presentation: listPresentation,
      textbookTiming: textbookTimingWithAcks,
    },
    'hirschberg-sinclair': {
      nodeKinds: { replica: { layers: { ring: hirschbergSinclair } } },
      params: intactRingParams,
      matchDetection: matchPingDetection,
      rules: hirschbergSinclairRules,
      about: about.hirschbergSinclair,
      presentation: hirschbergSinclairPresentation,
      textbookTiming,
    },
    peterson: {
      nodeKinds: { replica: { layers: { ring: peterson } } },
      params: intactRingParams,
      matchDetection: matchPingDetection,
      rules: petersonRules,
      about: about.peterson,
      presentation: petersonPresentation,
      textbookTiming,
    },
    'highest-id': {
      nodeKinds: { replica: { layers: { ring: highestId } } },
      params: highestIdParams,
      recovers: true,
      rules: highestIdRules,
      about: about.highestId,
      presentation: highestIdPresentation,
      // Staggered pings would fall between rounds.
      textbookTiming: {
        ...textbookTiming,
        params: { ...textbookTimingWithAcks.params, staggerPings: false },
      },
    },
  },
});
