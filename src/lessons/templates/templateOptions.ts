/** Says what a scenario can vary, from its algorithm's exercise definition, and suggests values. */
import type { TopologyKind } from '../../engine/protocol';
import {
  findDefinition,
  getNamedVariant,
  getVariantPresentation,
} from '../../scenario/exercise/definitions';
import { listStarters } from '../../scenario/exercise/exerciseScenario';
import { getCandidateIds } from '../../scenario/expandNodeList';
import { getTopologySpec, isRandomTopology } from '../../scenario/getTopologySpec';
import { MAX_NODES } from '../../scenario/limits';
import { listTopologyKinds } from '../../scenario/validation/topologyValidation';
import type { PlayableScene } from '../readLesson';
import type { SceneTemplate } from '../types';

export interface TemplateOption {
  readonly key: keyof SceneTemplate;
  readonly label: string;
  /** A good value for `key`. */
  readonly value: NonNullable<SceneTemplate[keyof SceneTemplate]>;
  /** True if `suggestTemplate` includes this option. */
  readonly isSuggested: boolean;
  /** For `topology`: the kinds of graph on which the algorithm runs. */
  readonly kinds?: readonly TopologyKind[];
}

type Base = Pick<PlayableScene, 'scenario' | 'algorithm'>;

/** Lists the keys of `vary` that the scene's scenario supports. */
export function listTemplateOptions({ scenario, algorithm }: Base): readonly TemplateOption[] {
  const variant = getNamedVariant(scenario);
  const { fields = [], majority, createDraws } = findDefinition(scenario) ?? {};
  const isTextbook = scenario.timing === 'textbook';
  const isRing = getVariantPresentation(algorithm, variant).layout === 'ring';
  const isRanked = algorithm.ranksNodes === true;
  const count = getCandidateIds(scenario.nodes).length;
  const starters = listStarters(scenario).length;
  const hasLeader = scenario.initial?.leader !== undefined;
  const isLeaderDown = scenario.initial?.down?.some((id) => id === scenario.initial?.leader);
  const isPlain =
    isTextbook &&
    (scenario.commands ?? []).every((command) => command.do === 'timeout' && command.atMs === 0);
  const graph = getTopologySpec(scenario, algorithm);
  const hasEdgeList = graph !== undefined && 'edges' in graph;
  const options: TemplateOption[] = [];
  const add = <K extends keyof SceneTemplate>(
    key: K,
    label: string,
    value: NonNullable<SceneTemplate[K]>,
    isSuggested: boolean,
  ): void => void options.push({ key, label, value, isSuggested });

  const fewest = Math.max(count - 1, Math.min(count, 4), 2);
  add(
    'nodes',
    'Number of nodes',
    [fewest, Math.min(fewest + 3, MAX_NODES)],
    isPlain && !hasEdgeList && starters < Math.max(count, 2),
  );
  add('ids', 'Node IDs', true, isRanked);
  add('order', 'Order of the IDs', 'random', isRanked && (isRing || graph !== undefined));
  const kinds = listTopologyKinds(algorithm);
  if (kinds.length > 1 && scenario.workload === undefined) {
    const value = kinds.includes('random') ? 'random' : 'tree';
    const isSuggested = isPlain && isRandomTopology(graph);
    const own = isSuggested && graph !== undefined && 'kind' in graph ? graph.kind : value;
    options.push({ key: 'topology', label: 'Graph', value: own, isSuggested, kinds });
  }
  if (fields.includes('down'))
    add(
      'down',
      isLeaderDown ? 'Down, besides the leader' : 'Who is down',
      [0, count > 4 ? 2 : 1],
      isPlain && !isRing && (hasLeader || majority !== undefined),
    );
  if (fields.includes('starters'))
    add('starters', 'Who starts', starters === count ? 'all' : Math.max(1, starters), isPlain);
  if (fields.includes('logs')) add('logs', 'Logs', true, isPlain);
  if (fields.includes('logs') && hasLeader && !isLeaderDown)
    add('leaderLogs', 'Logs, keeping the leader', true, false);
  if (fields.includes('zxids')) add('zxids', 'Last zxids', true, isPlain);
  if (createDraws !== undefined) add('draws', 'Numbers drawn', true, isTextbook);
  if (fields.includes('capacities')) add('capacities', 'Capacities', true, true);
  add('partition', 'Network partition', true, false);
  add('seed', 'Random delays and timeouts', true, !isTextbook);
  return options;
}

/** Returns a template that varies what an exam about this scenario would vary. */
export function suggestTemplate(scene: Base): SceneTemplate {
  const suggested = listTemplateOptions(scene).filter(({ isSuggested }) => isSuggested);
  return Object.fromEntries(suggested.map(({ key, value }) => [key, value]));
}
