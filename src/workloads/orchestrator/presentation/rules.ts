/**
 * The rules of the orchestrator as numbered pseudocode, as the handlers cite them. On a candidate they bear
 * the part's name (`app:OR1`). Text only; what decided a step is in `guards.ts`.
 */
import type { RuleText } from '../../../engine/protocol';

const OURS = 'our choice: unresponsive nodes are restarted';
const WATCH = 'our choice: the workers also need to be monitored';

function rule(id: string, group: string, source: string, ...lines: readonly string[]): RuleText {
  return { id, source, group, lines };
}

const ROUND = 'Worker: every pingEveryMs';

export const rules: readonly RuleText[] = [
  rule('app:OR1', ROUND, OURS, 'if I am not the leader: send Check to my API servers'),
  rule(
    'app:OR2',
    ROUND,
    WATCH,
    'if I am the leader (or the first worker, if elect is off):',
    '  send Check to my API servers and to all other workers',
  ),
  rule('app:OR3', 'Worker: on Check', WATCH, 'send CheckReply'),
  rule(
    'app:OR4',
    'Worker: pingWaitMs after sending Check',
    OURS,
    'restart every node that has not replied',
    '(only the leader restarts other workers)',
  ),
  rule(
    'app:OR5',
    ROUND,
    'our choice: workers do not validate the leader’s orders',
    'if I am the leader and wrong is set: send Order{serve} to all workers',
    '(the faulty candidate sends Order{stop} instead)',
  ),
  rule('app:OR6', 'Worker: on Order', WATCH, 'forward the order to my API servers as Switch'),
  rule(
    'OA2',
    'API server: on Switch',
    OURS,
    'if the order differs from my state: start or stop serving',
  ),
  rule('OA1', 'API server: on Check', OURS, 'send CheckReply'),
];
