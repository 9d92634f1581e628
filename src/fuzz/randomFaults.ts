/**
 * Generates the random faults of a fuzz trial as ordinary timed commands. Most faults come with a
 * command that ends them. Faults that depend on the running simulation, such as dropping a specific
 * message, are generated separately.
 */
import type {
  Algorithm,
  Command,
  CommandAction,
  CommandTarget,
  CommandTargets,
  Json,
  NetworkLinkSettings,
} from '../engine/protocol';
import {
  getAlgorithmActionNames,
  getAlgorithmTimerNames,
  listMessageTypeNames,
} from '../scenario/editing/algorithmCompatibility';
import { hasEdge } from '../lib/graphs/graphSearch';
import { usesNetworkConnections } from '../scenario/algorithmFaultTraits';
import { HOLDABLE_EVENT_KINDS } from '../scenario/schema/commandSchema';
import type { FuzzTrialRandom } from './trialRandom';
import type { FaultClass } from './faultClasses';
import type { RandomClusterSetup } from './randomCluster';
import { generateDelayDistribution } from './randomCluster';

/** The largest factor by which a fault may lengthen a timeout. */
export const MAX_TIMEOUT_SCALE = 3;

export interface FaultGenerationContext {
  readonly algorithm: Algorithm;
  readonly setting: RandomClusterSetup;
  readonly draws: FuzzTrialRandom;
  /** All faults begin and end between `fromMs` and `untilMs`. */
  readonly fromMs: number;
  readonly untilMs: number;
  /** The enabled fault classes. */
  readonly on: ReadonlySet<FaultClass>;
}

type FaultCommands = readonly Command[];
type FaultGenerator = (context: FaultGenerationContext, atMs: number) => FaultCommands;

/** Picks a node by ID or by role. */
function pickTarget({ setting, draws }: FaultGenerationContext): CommandTarget {
  return draws.chance(1, 3)
    ? draws.pick(['leader', 'leader', 'follower', 'any'] as const)
    : draws.pick(setting.allNodes);
}

/** Picks a time after `atMs`, within the fault phase. */
function pickLaterTime({ draws, untilMs, setting }: FaultGenerationContext, atMs: number): number {
  const span = draws.pick([setting.shortestMs, setting.longestMs, 3 * setting.longestMs]);
  return Math.min(draws.ms(atMs, atMs + span), untilMs);
}

/** Returns the fault and, three times out of four, the command that ends it. */
function withRecovery(
  context: FaultGenerationContext,
  atMs: number,
  fault: CommandAction,
  end: CommandAction,
): FaultCommands {
  const first: Command = { atMs, ...fault };
  if (context.draws.chance(1, 4)) return [first];
  return [first, { atMs: pickLaterTime(context, atMs), ...end }];
}

/** Returns the scenario's default link rules. */
function getBaselineRules({ setting }: FaultGenerationContext): NetworkLinkSettings {
  const { links: _links, crashedInbox: _inbox, ...rules } = setting.scenario.network ?? {};
  return rules;
}

/** Applies the link rules and usually restores the defaults later. */
function withTemporaryRules(
  context: FaultGenerationContext,
  atMs: number,
  rules: NetworkLinkSettings,
): FaultCommands {
  const baseline = getBaselineRules(context);
  return withRecovery(
    context,
    atMs,
    { do: 'set', network: rules },
    { do: 'set', network: baseline },
  );
}

/**
 * Picks a time shortly after the given one. Half of the time, the gap is so short that a disk write
 * may still be in progress.
 */
function pickTimeSoonAfter(
  { draws, setting, untilMs }: FaultGenerationContext,
  atMs: number,
): number {
  const spanMs = setting.shortestMs / draws.pick([1, 80]);
  return Math.min(draws.ms(atMs, atMs + spanMs), untilMs);
}

/** Crashes the process. For algorithms with connections, half of the crashes are power failures. */
function createCrash(
  { algorithm, draws }: FaultGenerationContext,
  node: CommandTargets,
): CommandAction {
  const isPower = usesNetworkConnections(algorithm) && draws.chance(1, 2);
  return { do: 'crash', node, ...(isPower && { how: 'power' }) };
}

/** Makes a node suspect its leader, and crashes it before its election finishes. */
function crashDuringElection(context: FaultGenerationContext, atMs: number): FaultCommands {
  const node = context.draws.pick(context.setting.ids);
  const crashMs = pickTimeSoonAfter(context, atMs);
  const end: CommandAction = { do: 'restart', node };
  return [
    { atMs, do: 'timeout', node },
    ...withRecovery(context, crashMs, createCrash(context, node), end),
  ];
}

/** Sends the leader a request, and crashes it before the request completes. */
function crashDuringRequest(context: FaultGenerationContext, atMs: number): FaultCommands {
  const crashMs = pickTimeSoonAfter(context, atMs);
  const end: CommandAction = { do: 'restart', node: 'crashed' };
  return [
    { atMs, do: 'request', node: 'leader', op: { put: ['k0', 'last'] } },
    ...withRecovery(context, crashMs, createCrash(context, 'leader'), end),
  ];
}

const crash: FaultGenerator = (context, atMs) => {
  // Sometimes start an election and crash a node during it. Elections and disk writes are so short
  // that a randomly timed crash would rarely hit one.
  if (context.on.has('timeout') && context.draws.chance(1, 3))
    return crashDuringElection(context, atMs);
  if (context.on.has('request') && context.draws.chance(1, 3))
    return crashDuringRequest(context, atMs);
  const node = pickTarget(context);
  const isId = context.setting.allNodes.some((id) => id === node);
  return withRecovery(context, atMs, createCrash(context, node), {
    do: 'restart',
    node: isId && context.draws.chance(2, 3) ? node : 'crashed',
  });
};

const wipe: FaultGenerator = (context, atMs) =>
  withRecovery(
    context,
    atMs,
    { do: 'wipe', node: pickTarget(context) },
    { do: 'restart', node: 'crashed' },
  );

const pause: FaultGenerator = (context, atMs) => {
  const { draws, setting } = context;
  const node = pickTarget(context);
  const resumeFirst = draws.pick(['timers', 'messages'] as const);
  if (draws.chance(2, 3)) {
    const forMs = draws.ms(0.001, draws.pick([setting.shortestMs, 2 * setting.longestMs]));
    return [{ atMs, do: 'pause', node, forMs, resumeFirst }];
  }
  const end: CommandAction = {
    do: 'resume',
    node: draws.chance(1, 2) ? node : [...setting.allNodes],
  };
  return withRecovery(context, atMs, { do: 'pause', node, resumeFirst }, end);
};

const partition: FaultGenerator = (context, atMs) => {
  const { draws, setting } = context;
  const { ids, allNodes } = setting;
  // Separates the candidates from each other, while servers and clients can reach both sides.
  if (allNodes.length > ids.length && draws.chance(1, 3)) {
    return withRecovery(
      context,
      atMs,
      { do: 'partition', groups: [draws.some(ids)] },
      { do: 'heal' },
    );
  }
  const [one, ...rest] = draws.shuffled(setting.allNodes);
  if (one === undefined || rest.length === 0) return [];
  const first: CommandTarget[] = draws.chance(1, 3) ? ['leader'] : [one];
  if (first[0] === one) first.push(...rest.slice(0, draws.integer(0, rest.length - 1)));
  return withRecovery(
    context,
    atMs,
    { do: 'partition', groups: [first, ['rest']] },
    { do: 'heal' },
  );
};

/** Returns a random node, followed by its neighbors in random order. */
function pickNodeAndNeighbors({ draws, setting }: FaultGenerationContext): readonly string[] {
  const [one = '', ...rest] = draws.shuffled(setting.allNodes);
  return [one, ...rest.filter((id) => hasEdge(setting.topology, one, id))];
}

const cut: FaultGenerator = (context, atMs) => {
  const { draws } = context;
  const [one, ...rest] = pickNodeAndNeighbors(context);
  if (one === undefined || rest.length === 0) return [];
  const from: CommandTargets = draws.chance(1, 3) ? 'leader' : one;
  const to: CommandTargets = draws.chance(1, 3) ? 'rest' : [...draws.some(rest)];
  const oneWay = draws.chance(2, 3);
  const ends = draws.chance(1, 2) ? { from, to, oneWay } : { from: to, to: from, oneWay };
  // A `join` that targets a role such as `leader` may not restore the links that were cut, because
  // another node may have that role by then.
  const end: CommandAction = draws.chance(1, 4) ? { do: 'heal' } : { do: 'join', ...ends };
  const faultCommand: CommandAction =
    to === 'rest' ? { do: 'cut', from, to, oneWay } : { do: 'cut', ...ends };
  return withRecovery(context, atMs, faultCommand, to === 'rest' ? { do: 'heal' } : end);
};

/**
 * Generates a fault that blocks messages. It names nodes by ID rather than by role, so that the
 * block can later be undone exactly.
 */
const block: FaultGenerator = (context, atMs) => {
  const { draws, setting, algorithm } = context;
  const types = draws.some(listMessageTypeNames(algorithm));
  const ends = {
    types,
    ...(draws.chance(1, 2) && { from: [...draws.some(setting.allNodes, 3)] }),
    ...(draws.chance(1, 2) && { to: [...draws.some(setting.allNodes, 3)] }),
  };
  return withRecovery(context, atMs, { do: 'block', ...ends }, { do: 'unblock', ...ends });
};

const loss: FaultGenerator = (context, atMs) =>
  withTemporaryRules(context, atMs, { loss: context.draws.pick([0.1, 0.3, 0.7, 1]) });

const duplicate: FaultGenerator = (context, atMs) =>
  withTemporaryRules(context, atMs, { duplicate: context.draws.pick([0.1, 0.5, 1]) });

const delay: FaultGenerator = (context, atMs) => {
  const { draws, setting } = context;
  const delayMs = generateDelayDistribution(setting.shortestMs * draws.pick([1, 3, 6]), draws);
  return withTemporaryRules(context, atMs, { delayMs, fifo: draws.chance(1, 4) });
};

const links: FaultGenerator = (context, atMs) => {
  const { draws, setting, on } = context;
  const [from, ...rest] = pickNodeAndNeighbors(context);
  if (from === undefined || rest.length === 0) return [];
  const ends = { from, to: [...draws.some(rest)], oneWay: draws.chance(1, 2) };
  const rules: NetworkLinkSettings = {
    delayMs: generateDelayDistribution(setting.shortestMs * 4, draws),
    ...(on.has('loss') && { loss: draws.pick([0, 0.3, 1]) }),
    ...(on.has('duplicate') && { duplicate: draws.pick([0, 0.5]) }),
    fifo: draws.chance(1, 2),
  };
  const baseline = { ...ends, ...getBaselineRules(context) };
  return withRecovery(
    context,
    atMs,
    { do: 'set', link: { ...ends, ...rules } },
    { do: 'set', link: baseline },
  );
};

/** Makes a disk slow or stuck for a while. */
function generateDiskFault(context: FaultGenerationContext, atMs: number): FaultCommands {
  const { draws, setting } = context;
  const node = pickTarget(context);
  const baseline = { node: [...setting.allNodes], writeMs: setting.scenario.disk?.writeMs ?? 0 };
  const change = draws.chance(1, 2)
    ? { node, stuck: true }
    : { node, writeMs: draws.ms(0.001, setting.shortestMs * draws.pick([1, 4])) };
  return withRecovery(
    context,
    atMs,
    { do: 'set', disk: change },
    { do: 'set', disk: { ...baseline, stuck: false } },
  );
}

/** Generates one to four disk faults within the fault phase. */
export function generateDiskFaults(context: FaultGenerationContext): FaultCommands {
  const { draws, fromMs, untilMs } = context;
  return Array.from({ length: draws.integer(1, 4) }).flatMap(() =>
    generateDiskFault(context, draws.ms(fromMs, untilMs)),
  );
}

const params: FaultGenerator = (context, atMs) => {
  const { draws, setting } = context;
  const { liveParams } = setting;
  const times = Object.keys(liveParams).filter((name) => typeof liveParams[name] !== 'boolean');
  if (times.length === 0) return [];
  const factor = draws.pick([0.2, 0.5, 2, MAX_TIMEOUT_SCALE]);
  const scaled = (ms: number): number => Math.max(1, Math.round(ms * factor * 1000) / 1000);
  const changed: { [name: string]: number | number[] } = {};
  for (const name of draws.some(times)) {
    const value = liveParams[name];
    if (typeof value === 'number') changed[name] = scaled(value);
    if (Array.isArray(value)) changed[name] = value.map((one) => scaled(Number(one)));
  }
  if (Object.keys(changed).length === 0) return [];
  const back = { do: 'set', params: liveParams } as const;
  return withRecovery(context, atMs, { do: 'set', params: changed }, back);
};

const clock: FaultGenerator = (context, atMs) => {
  const { draws } = context;
  const node = pickTarget(context);
  const limit = draws.pick([1_000, 100_000, 500_000]);
  const ppm = draws.integer(-limit, limit);
  return withRecovery(context, atMs, { do: 'clock', node, ppm }, { do: 'clock', node, ppm: 0 });
};

const jump: FaultGenerator = (context, atMs) => {
  const { draws, setting } = context;
  const limit = 2 * setting.longestMs;
  const jumpMs = draws.ms(-limit, limit);
  return [{ atMs, do: 'clock', node: pickTarget(context), jumpMs: jumpMs === 0 ? 1 : jumpMs }];
};

const timeout: FaultGenerator = (context, atMs) => {
  const timer = context.draws.chance(1, 2)
    ? context.draws.pick(getAlgorithmTimerNames(context.algorithm))
    : '';
  return [{ atMs, do: 'timeout', node: pickTarget(context), ...(timer !== '' && { timer }) }];
};

const request: FaultGenerator = (context, atMs) => {
  const { draws } = context;
  const node = draws.chance(3, 4) ? 'leader' : pickTarget(context);
  const key = `k${draws.integer(1, 3)}`;
  const put: CommandAction = {
    do: 'request',
    node,
    op: { put: [key, `v${draws.integer(1, 99)}`] },
  };
  const get: CommandAction = { do: 'request', node, op: { get: key } };
  const count = draws.integer(1, 4);
  return Array.from({ length: count }, (_, index) => ({
    atMs: atMs + index,
    ...(draws.chance(3, 4) ? put : get),
  }));
};

const act: FaultGenerator = (context, atMs) => {
  const { algorithm, draws, setting } = context;
  const changes = getAlgorithmActionNames(algorithm).filter(
    (name) => algorithm.presentation.aboutNodes?.[name],
  );
  const others = getAlgorithmActionNames(algorithm).filter((name) => !changes.includes(name));
  // Pick a membership change only half of the time, however many kinds there are, so that other
  // actions still occur.
  if (changes.length === 0 || (others.length > 0 && draws.chance(1, 2))) {
    const action = draws.pick(others);
    return [{ atMs, do: 'act', node: pickTarget(context), action }];
  }
  // Consecutive membership changes usually target the same node, so that one change can start
  // before the previous one has finished.
  const commands: Command[] = [];
  let at = atMs;
  let args: Json = draws.pick(setting.ids);
  for (let count = draws.integer(1, 4); count > 0; count--) {
    if (draws.chance(1, 4)) args = [...draws.some(setting.ids, 3)];
    commands.push({ atMs: at, do: 'act', node: 'leader', action: draws.pick(changes), args });
    at = pickTimeSoonAfter(context, at);
  }
  return commands;
};

const hold: FaultGenerator = (context, atMs) => {
  const { draws, setting } = context;
  const faultCommand: CommandAction = {
    do: 'hold',
    ...(draws.chance(2, 3) && { kinds: [...draws.some(HOLDABLE_EVENT_KINDS)] }),
    ...(draws.chance(1, 2) && { nodes: [...draws.some(setting.allNodes, 3)] }),
  };
  return withRecovery(context, atMs, faultCommand, { do: 'unhold' });
};

/**
 * The command generator for each fault class. Classes without an entry are applied through network
 * settings or generated during the run.
 */
const FAULT_GENERATORS: { readonly [one in FaultClass]?: FaultGenerator } = {
  crash,
  wipe,
  pause,
  partition,
  cut,
  block,
  loss,
  duplicate,
  delay,
  links,
  params,
  clock,
  jump,
  timeout,
  request,
  act,
  hold,
};

/** Generates the commands of the fault phase. Each enabled class gets a random weight. */
export function generateRandomFaults(context: FaultGenerationContext): readonly Command[] {
  const { draws, on, fromMs, untilMs } = context;
  const classes = [...on].filter((one) => FAULT_GENERATORS[one] !== undefined);
  if (classes.length === 0) return [];
  const weights = new Map(classes.map((one) => [one, draws.integer(1, 10)]));
  const commands: Command[] = [];
  for (let count = draws.integer(2, 30); count > 0; count--) {
    const one = draws.weighted(classes, (name) => weights.get(name) ?? 1);
    const atMs = draws.ms(fromMs, untilMs);
    for (const command of FAULT_GENERATORS[one]?.(context, atMs) ?? []) {
      const { atMs: us } = command;
      commands.push(
        typeof us === 'number' && us > untilMs ? { ...command, atMs: untilMs } : command,
      );
    }
  }
  return commands;
}
