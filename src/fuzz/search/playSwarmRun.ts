/** A run with the swarm fuzzer's random faults, restricted to the user's settings and allowed faults. */
import {
  getAlgorithmActionNames,
  supportsClientRequests,
} from '../../scenario/editing/algorithmCompatibility';
import { DEFAULT_NETWORK_DELAY_MS } from '../../scenario/defaultSettings';
import type { Command } from '../../engine/protocol';
import type { Scenario } from '../../scenario/types';
import { pickRandomFaultClasses } from '../faultClasses';
import type { FaultClass } from '../faultClasses';
import { roundToMicrosecond, sortByTime } from '../generateTrial';
import { generateInitialState } from '../randomCluster';
import { generateRandomFaults } from '../randomFaults';
import { JudgedRun } from './judgedRun';
import { finishRun } from './playPlan';
import type { PlayOptions, PlayedRun } from './playPlan';
import { pickCluster, pickRunSeed } from './runPlans';
import { SEARCH_FAULTS } from './searchFaults';
import type { SearchFault } from './searchFaults';

const CLASSES_BY_FAULT: Readonly<Record<SearchFault, readonly FaultClass[]>> = {
  crash: ['crash'],
  restart: ['crash'],
  partition: ['partition', 'cut'],
  loss: ['loss', 'block'],
  duplicate: ['duplicate'],
  delay: ['delay', 'links'],
  pause: ['pause'],
  drift: ['clock'],
};

export function playSwarmRun(options: PlayOptions): PlayedRun {
  const { target, space, checks, random } = options;
  const { algorithm, faults, shortestMs, longestMs, detectionMs } = space;
  const { scenario: settings, candidates: ids, allNodes, topology } = pickCluster(space, random);
  const classes = new Set<FaultClass>(faults.flatMap((fault) => CLASSES_BY_FAULT[fault]));
  if (space.forcesTimeouts) classes.add('timeout');
  if (supportsClientRequests(algorithm)) classes.add('request');
  // Actions such as membership changes are not among the faults, so only an unrestricted search uses them.
  const isUnrestricted = faults.length === SEARCH_FAULTS.length;
  if (isUnrestricted && getAlgorithmActionNames(algorithm).length > 0) classes.add('act');
  const {
    delayMs = DEFAULT_NETWORK_DELAY_MS,
    loss = 0,
    duplicate = 0,
    fifo = false,
  } = settings.network ?? {};
  const network = { delayMs, loss, duplicate, fifo };
  const untilMs = Math.ceil(random.pick([detectionMs, longestMs]) * random.integer(3, 12));
  const generated = generateRandomFaults({
    algorithm,
    setting: {
      scenario: { ...settings, network },
      ids,
      allNodes,
      topology,
      recoveryLinkRules: network,
      liveParams: {},
      shortestMs,
      longestMs,
    },
    draws: random,
    fromMs: shortestMs,
    untilMs,
    on: pickRandomFaultClasses([...classes], random),
  });
  // Firing any other timer early is not a scheduling choice: it breaks the algorithm's own timing.
  const isAllowed = (command: Command): boolean =>
    command.do === 'timeout'
      ? command.timer === undefined
      : command.do !== 'restart' || faults.includes('restart');
  const used = new Set(generated.map((command) => command.do));
  const atMs = untilMs;
  const repairs: readonly (Command | false)[] = [
    (used.has('partition') || used.has('cut') || used.has('block')) && { atMs, do: 'heal' },
    used.has('set') && { atMs, do: 'set', network },
    used.has('clock') && { atMs, do: 'clock', node: allNodes, ppm: 0 },
    used.has('pause') && { atMs, do: 'resume', node: allNodes },
    used.has('crash') && { atMs, do: 'restart', node: allNodes },
  ];
  const commands = [...generated, ...repairs.filter((one) => one !== false)]
    .filter(isAllowed)
    .map((command) => ({ ...command, atMs: roundToMicrosecond(Number(command.atMs)) }));
  // Random first timers would replace a setting, and can shorten a timeout that must not expire.
  const { timers: _timers, ...state } = generateInitialState(algorithm, settings.nodes, random);
  const scenario: Scenario = {
    ...settings,
    seed: pickRunSeed(random),
    ...(Object.keys(state).length > 0 && { initial: state }),
    commands: sortByTime(commands),
  };
  const judged = new JudgedRun(scenario, target.algorithm, checks);
  finishRun(judged, untilMs * 1000, Math.ceil(detectionMs * 1000), options);
  return { judged, scenario: { ...scenario, untilMs: judged.us / 1000 } };
}
