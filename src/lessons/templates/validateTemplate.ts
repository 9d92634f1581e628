/** Checks that a scenario supports what `vary` draws, and that the numbers fit together. */
import { getCandidateIds } from '../../scenario/expandNodeList';
import type { ValidationProblemCollector } from '../../scenario/validation/semanticValidation';
import { formatOrList } from '../../scenario/validation/validationProblems';
import type { PathSegment } from '../../scenario/validation/validationProblems';
import type { RunView } from '../../session/types';
import type { SceneTemplate } from '../types';
import { getBounds } from './randomChoices';
import { listTemplateOptions } from './templateOptions';

export function validateTemplate(
  vary: SceneTemplate,
  run: RunView,
  path: readonly PathSegment[],
  found: ValidationProblemCollector,
): void {
  const options = listTemplateOptions(run);
  const supported: readonly string[] = options.map(({ key }) => key);
  const report = (key: string, problem: string, hint: string): void =>
    found.add([...path, key], problem, hint);
  for (const key of Object.keys(vary)) {
    if (!supported.includes(key))
      report(
        key,
        `This ${run.scenario.algorithm} scenario cannot vary "${key}".`,
        `Use ${formatOrList(supported)}.`,
      );
  }
  if (vary.logs && vary.leaderLogs)
    report('leaderLogs', 'The logs can be drawn in only one way.', 'Keep "logs" or "leaderLogs".');
  const { algorithm, nodes, topology } = run.scenario;
  const count = getCandidateIds(nodes).length;
  const [fewest, most] = getBounds(vary.nodes ?? count);
  const { kinds } = options.find(({ key }) => key === 'topology') ?? {};
  const unsupported = [vary.topology ?? []].flat().find((kind) => kinds?.includes(kind) === false);
  if (kinds !== undefined && unsupported !== undefined)
    report(
      'topology',
      `${algorithm} cannot run on the topology "${unsupported}".`,
      `Use ${formatOrList(kinds)}.`,
    );
  if (topology && 'edges' in topology && !vary.topology && (fewest !== count || most !== count))
    report(
      'nodes',
      `The scenario's edge list is for exactly ${count} nodes.`,
      kinds
        ? 'Keep the number of nodes, or also vary the graph ("topology").'
        : 'Keep the number of nodes.',
    );
  const { ids, down = 0, starters, partition } = vary;
  if (typeof ids === 'object' && ids[1] - ids[0] + 1 < most)
    report('ids', `The range has too few IDs for ${most} nodes.`, 'Use a wider range.');
  const [fewestDown] = getBounds(down);
  const live = most - fewestDown;
  if (live < 2 && fewestDown > 0)
    report(
      'down',
      `With ${fewestDown} of ${most} nodes down, fewer than two are up.`,
      'Use a smaller number.',
    );
  else if (starters !== undefined && starters !== 'all' && getBounds(starters)[0] > live)
    report(
      'starters',
      `At most ${live} nodes are up, so no more can start.`,
      'Use a smaller number, or "all".',
    );
  if (partition !== undefined && partition !== true && getBounds(partition)[0] > most)
    report('partition', `There are more groups than the ${most} nodes.`, 'Use a smaller number.');
}
