/**
 * The orchestrator's rule table: pseudocode, conditions and captions. The handlers decide which
 * rules apply. Rules that run on a candidate are prefixed with the name of their layer (`app:OR1`).
 */
import type { NodeId, RuleConditionValues, WithWorkloadParams } from '../../../engine/protocol';
import { formatPseudocodeValue } from '../../../sdk/ruleConditionHelpers';
import type { RuleCondition, RuleTable, RuleCaptionContext } from '../../../sdk/ruleTable';
import type { Params } from '../protocol/types';

const RESTART_SOURCE = 'our choice: unresponsive nodes are restarted';
const SUPERVISION_SOURCE = 'our choice: the workers also need to be monitored';
const CHECK_ROUND_GROUP = 'Worker: every pingEveryMs';

const HAS_APIS = 'I have API servers to monitor';

/**
 * Explains which worker monitors the others: the leader, or the first worker if the `elect`
 * parameter is off.
 */
const describeSupervisor =
  (elected: string, fixed: string): RuleCondition =>
  ({ supervises }, { params, world }) =>
    (params as WithWorkloadParams<Params>).workload.elect
      ? { text: elected, value: supervises ? 'yes' : 'no' }
      : { text: fixed, value: formatPseudocodeValue(world.candidates[0]) };

const isSupervisor = describeSupervisor(
  'I believe I am the leader',
  'elect is off and I am the first worker',
);
const isNotSupervisor = describeSupervisor('I am not the leader', 'I am not the first worker');

function getSilentValues({ values }: RuleCaptionContext<unknown, unknown>): RuleConditionValues {
  const silent = values['silent'] as readonly NodeId[];
  return { silent: silent.join(', '), isOne: silent.length === 1 };
}

function getSentOrderValues({ step }: RuleCaptionContext<unknown, unknown>): RuleConditionValues {
  const sends = step.effects.filter((effect) => effect.do === 'send');
  const order = sends.find(({ message }) => message.type === 'Order');
  return order === undefined ? {} : { serve: order.message['serve'] === true };
}

const getReceivedOrderValues = ({
  message,
}: RuleCaptionContext<unknown, unknown>): RuleConditionValues => ({
  serve: (message as RuleConditionValues)['serve'] ?? null,
});

export const rules: RuleTable = {
  'app:OR1': {
    group: CHECK_ROUND_GROUP,
    source: RESTART_SOURCE,
    if: [isNotSupervisor, HAS_APIS],
    lines: ['if I am not the leader: send Check to my API servers'],
    row: 'check[s|] [its|their] API servers',
    caption: '{{node, Node}} sends Check to its API servers.',
  },
  'app:OR2': {
    group: CHECK_ROUND_GROUP,
    source: SUPERVISION_SOURCE,
    if: [isSupervisor, 'I have nodes to monitor'],
    lines: [
      'if I am the leader (or the first worker, if elect is off):',
      '  send Check to my API servers and to all other workers',
    ],
    importance: 'detail',
    row: 'check[s|] every node',
    caption: 'As the supervisor, {{node, node}} sends Check to every node that it monitors.',
  },
  'app:OR3': {
    group: 'Worker: on Check',
    source: SUPERVISION_SOURCE,
    do: 'send CheckReply',
    row: 'answer[s|] <a health check|health checks>',
    action: 'answerHealthCheck',
    caption: '{{node, Node}} answers the health check from {{from, node}} with CheckReply.',
  },
  'app:OR4': {
    group: 'Worker: pingWaitMs after sending Check',
    source: RESTART_SOURCE,
    if: 'a node has not replied',
    lines: ['restart every node that has not replied', '(only the leader restarts other workers)'],
    importance: 'detail each',
    row: '[tries|try] to restart {{silent, node}}',
    caption: {
      by: 'isOne',
      true: '{{node, Node}} gets no CheckReply from {{silent, node}} in time and tries to restart it.',
      false:
        '{{node, Node}} gets no CheckReply from {{silent, node}} in time and tries to restart them.',
    },
    getValues: getSilentValues,
  },
  'app:OR5': {
    group: CHECK_ROUND_GROUP,
    source: 'our choice: workers do not validate the leader’s orders',
    if: [
      isSupervisor,
      ({ wrong }) => ({
        text: 'orders are enabled',
        value: `wrong = ${formatPseudocodeValue(wrong)}`,
      }),
    ],
    lines: [
      'if I am the leader and wrong is set: send Order{serve} to all workers',
      '(the faulty candidate sends Order{stop} instead)',
    ],
    importance: { false: 'detail' },
    row: { true: 'order[s|] all to keep serving', other: 'order[s|] all to stop serving' },
    caption: {
      by: 'serve',
      true: '{{node, Node}} sends an Order to keep all API servers in service.',
      false: '{{node, Node}} is faulty and sends an Order to stop all API servers.',
    },
    getValues: getSentOrderValues,
  },
  'app:OR6': {
    group: 'Worker: on Order',
    source: SUPERVISION_SOURCE,
    if: HAS_APIS,
    lines: ['forward the order to my API servers as Switch'],
    row: { true: 'keep[s|] [its|their] API servers on', other: 'stop[s|] [its|their] API servers' },
    caption: {
      by: 'serve',
      true: '{{node, Node}} carries out the Order from {{from, node}} and keeps its API servers in service.',
      false: '{{node, Node}} carries out the Order from {{from, node}} and stops its API servers.',
    },
    getValues: getReceivedOrderValues,
  },
  OA2: {
    group: 'API server: on Switch',
    source: RESTART_SOURCE,
    if: ({ serves }) => ({
      text: 'the order differs from my state',
      value: serves ? 'in service' : 'stopped',
    }),
    lines: ['if the order differs from my state: start or stop serving'],
    importance: { true: 'detail', false: 'detail' },
    row: { true: 'resume[s|] serving', other: 'stop[s|] serving' },
    caption: {
      by: 'serve',
      true: '{{node, Node}} receives Switch and resumes serving users.',
      false: '{{node, Node}} receives Switch and stops serving users.',
    },
    getValues: getReceivedOrderValues,
  },
  OA1: {
    group: 'API server: on Check',
    source: RESTART_SOURCE,
    do: 'send CheckReply',
    row: 'answer[s|] <a health check|health checks>',
    action: 'answerHealthCheck',
    caption: '{{node, Node}} answers the health check from {{from, node}} with CheckReply.',
  },
};
