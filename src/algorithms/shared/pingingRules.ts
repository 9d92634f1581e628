/**
 * The rule table of the ping-based failure detector. Each algorithm supplies the pseudocode and
 * caption of PI1.
 */
import { shown } from '../../sdk/conditions';
import type { Condition, Rule } from '../../sdk/ruleTable';
import { describe } from './conditions';

const DETECTOR = {
  group: 'Failure detection',
  source: 'Failure detector (not part of the algorithm)',
};

const withLeader = (text: string): Condition =>
  describe(text, ({ leader }) => `leader ${shown(leader)}`);

const withWait = (text: string): Condition =>
  describe(
    text,
    ({ awaitingPong, leader }) =>
      `${awaitingPong ? 'waiting' : 'not waiting'}; leader ${shown(leader)}`,
  );

export function createPingingRules(onPingDue: Pick<Rule, 'lines' | 'say'>): {
  readonly [id: string]: Rule;
} {
  return {
    PI1: { ...DETECTOR, if: withLeader('i follows another node'), ...onPingDue },
    PI2: {
      ...DETECTOR,
      else: { of: 'PI3', if: withLeader('i does not follow another node') },
      lines: ['on PING, unless i follows another node: reply PONG'],
      say: '{{node}} replies to {{from}} with PONG to show that it is alive.',
    },
    PI3: {
      ...DETECTOR,
      if: withLeader('i follows another node'),
      lines: ['on PING, if i follows another node: do not reply'],
      say: '{{node}} ignores the PING from {{from}}, because it now follows {{leader}} and is not the coordinator.',
    },
    PO1: {
      ...DETECTOR,
      if: withWait('i is waiting for a PONG from the leader'),
      lines: ['on PONG from leader: cancel pingWait'],
      say: '{{node}} receives PONG from its coordinator, {{from}}, and remains a follower.',
    },
    PO2: {
      ...DETECTOR,
      else: { of: 'PO1', if: withWait('i is not waiting for a PONG from this node') },
      lines: ['on any other PONG: ignore it'],
      say: '{{node}} ignores a late PONG from {{from}}.',
    },
  };
}
