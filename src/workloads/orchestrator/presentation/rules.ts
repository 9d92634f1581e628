/**
 * The orchestrator's rule table: pseudocode, conditions and captions. The handlers decide which
 * rules apply. Rules that run on a candidate are prefixed with the name of their layer (`app:OR1`).
 */
import type { NodeId, Values } from '../../../engine/protocol';
import { shown } from '../../../sdk/conditions';
import type { Condition, RuleTable, Told } from '../../../sdk/ruleTable';
import { describeRules } from '../../shared/rules';
import type { Over } from '../../types';
import type { OrchestratorParams } from '../protocol/types';

const OURS = 'our choice: unresponsive nodes are restarted';
const WATCH = 'our choice: the workers also need to be monitored';
const ROUND = 'Worker: every pingEveryMs';

const HAS_APIS = 'I have API servers to monitor';

/** The supervisor is the leader, or the first worker if elect is off. */
const describeSupervisor =
  (elected: string, fixed: string): Condition =>
  ({ supervises }, { params, world }) =>
    (params as Over<OrchestratorParams>).workload.elect
      ? { text: elected, value: supervises ? 'yes' : 'no' }
      : { text: fixed, value: shown(world.candidates[0]) };

const isSupervisor = describeSupervisor(
  'I believe I am the leader',
  'elect is off and I am the first worker',
);
const isNotSupervisor = describeSupervisor('I am not the leader', 'I am not the first worker');

function readSilent({ values }: Told<unknown, unknown>): Values {
  const silent = values['silent'] as readonly NodeId[];
  return { silent: silent.join(', '), isOne: silent.length === 1 };
}

function readSentOrder({ step }: Told<unknown, unknown>): Values {
  const sends = step.effects.filter((effect) => effect.do === 'send');
  const order = sends.find(({ message }) => message.type === 'Order');
  return order === undefined ? {} : { serve: order.message['serve'] === true };
}

const readReceivedOrder = ({ message }: Told<unknown, unknown>): Values => ({
  serve: (message as Values)['serve'] ?? null,
});

const table: RuleTable = {
  'app:OR1': {
    group: ROUND,
    source: OURS,
    if: [isNotSupervisor, HAS_APIS],
    lines: ['if I am not the leader: send Check to my API servers'],
    say: '{{node}} sends Check to its API servers.',
  },
  'app:OR2': {
    group: ROUND,
    source: WATCH,
    if: [isSupervisor, 'I have nodes to monitor'],
    lines: [
      'if I am the leader (or the first worker, if elect is off):',
      '  send Check to my API servers and to all other workers',
    ],
    say: 'As the supervisor, {{node}} sends Check to its API servers and to all other workers.',
  },
  'app:OR3': {
    group: 'Worker: on Check',
    source: WATCH,
    do: 'send CheckReply',
    say: '{{node}} answers the health check from {{from}} with CheckReply.',
  },
  'app:OR4': {
    group: 'Worker: pingWaitMs after sending Check',
    source: OURS,
    if: 'a node has not replied',
    lines: ['restart every node that has not replied', '(only the leader restarts other workers)'],
    say: {
      by: 'isOne',
      true: '{{silent}} did not answer the health check, so {{node}} restarts it.',
      false: '{{silent}} did not answer the health check, so {{node}} restarts them.',
    },
    tell: readSilent,
  },
  'app:OR5': {
    group: ROUND,
    source: 'our choice: workers do not validate the leader’s orders',
    if: [
      isSupervisor,
      ({ wrong }) => ({ text: 'orders are enabled', value: `wrong = ${shown(wrong)}` }),
    ],
    lines: [
      'if I am the leader and wrong is set: send Order{serve} to all workers',
      '(the faulty candidate sends Order{stop} instead)',
    ],
    say: {
      by: 'serve',
      true: '{{node}} sends an Order to keep all API servers in service.',
      false: '{{node}} is faulty and sends an Order to stop all API servers.',
    },
    tell: readSentOrder,
  },
  'app:OR6': {
    group: 'Worker: on Order',
    source: WATCH,
    if: HAS_APIS,
    lines: ['forward the order to my API servers as Switch'],
    say: {
      by: 'serve',
      true: '{{node}} carries out the Order from {{from}} and keeps its API servers in service.',
      false: '{{node}} carries out the Order from {{from}} and stops its API servers.',
    },
    tell: readReceivedOrder,
  },
  OA2: {
    group: 'API server: on Switch',
    source: OURS,
    if: ({ serves }) => ({
      text: 'the order differs from my state',
      value: serves ? 'in service' : 'stopped',
    }),
    lines: ['if the order differs from my state: start or stop serving'],
    say: {
      by: 'serve',
      true: '{{node}} receives Switch and resumes serving users.',
      false: '{{node}} receives Switch and stops serving users.',
    },
    tell: readReceivedOrder,
  },
  OA1: {
    group: 'API server: on Check',
    source: OURS,
    do: 'send CheckReply',
    say: '{{node}} answers the health check from {{from}} with CheckReply.',
  },
};

export const { rules, guards, sentences, ruleTexts } = describeRules('orchestrator', table);
