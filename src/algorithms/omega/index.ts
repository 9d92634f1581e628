/**
 * The eventual leader detector Ω: Algorithm 2.8 (Monarchical Eventual Leader Detection) on top of
 * Algorithm 2.7 (Increasing Timeout) in Cachin, Guerraoui and Rodrigues.
 */
import { defineAlgorithm } from '../../sdk/defineAlgorithm';
import { about, presentation } from './presentation/index';
import { rules } from './presentation/rules';
import {
  detection,
  handleTimeout,
  initialState,
  isElectionMessage,
  messages,
  receiveReply,
  receiveRequest,
  start,
} from './protocol/handlers';
import { params } from './protocol/params';

export const algorithm = defineAlgorithm({
  id: 'omega',
  description:
    'Each node trusts the highest ID that it does not suspect, and waits longer after every false suspicion.',
  about,
  ranksNodes: true,
  // A node is suspected after one period without a reply, which is two periods after the last request that it answered.
  matchDetection: ({ silenceMs }) => ({ timeoutMs: silenceMs / 2, deltaMs: silenceMs / 2 }),
  textbookTiming: {
    params: { timeoutMs: 3, deltaMs: 3, stopAfter: 1 },
    backgroundTimers: [],
    detection,
  },
  checks: { properties: [] },
  params,
  messages,
  heartbeats: ['REQUEST', 'REPLY'],
  electionMessages: { REQUEST: isElectionMessage, REPLY: isElectionMessage },
  initialState,
  copyState: (state) => ({ ...state }),
  onStart: start,
  onMessage: { REQUEST: receiveRequest, REPLY: receiveReply },
  onTimer: { timeout: handleTimeout },
  rules,
  presentation,
});
