/**
 * Generates the random faults of a fuzz trial as ordinary timed commands. Most faults come with a
 * command that ends them. Faults that depend on the running simulation, such as dropping a specific
 * message, are generated separately.
 */
import type { Algorithm, Json } from '../engine/protocol';
import { actionNames, timerNames, wireNames } from '../scenario/fitting';
import { hasConnections } from '../scenario/traits';
import { HELD_KINDS } from '../scenario/commandShape';
import type { Command, Deed, LinkRules, Target, Targets } from '../scenario/types';
import type { Draws } from './draws';
import type { FaultClass } from './faultClasses';
import type { Setting } from './setting';
import { drawDelay } from './setting';

/** The largest factor by which a fault may lengthen a timeout. */
export const STRETCH_MAX = 3;

export interface Theatre {
  readonly algorithm: Algorithm;
  readonly setting: Setting;
  readonly draws: Draws;
  /** All faults begin and end between `fromMs` and `untilMs`. */
  readonly fromMs: number;
  readonly untilMs: number;
  /** The enabled fault classes. */
  readonly on: ReadonlySet<FaultClass>;
}

type Drawn = readonly Command[];
type DrawFault = (theatre: Theatre, atMs: number) => Drawn;

/** Picks a node by ID or by role. */
function someone({ setting, draws }: Theatre): Target {
  return draws.chance(1, 3)
    ? draws.pick(['leader', 'leader', 'follower', 'any'] as const)
    : draws.pick(setting.everyone);
}

/** Picks a time after `atMs`, within the fault phase. */
function later({ draws, untilMs, setting }: Theatre, atMs: number): number {
  const span = draws.pick([setting.shortestMs, setting.longestMs, 3 * setting.longestMs]);
  return Math.min(draws.ms(atMs, atMs + span), untilMs);
}

/** Returns the fault and, three times out of four, the command that ends it. */
function passing(theatre: Theatre, atMs: number, fault: Deed, end: Deed): Drawn {
  const first: Command = { atMs, ...fault };
  if (theatre.draws.chance(1, 4)) return [first];
  return [first, { atMs: later(theatre, atMs), ...end }];
}

/** Returns the scenario's default link rules. */
function usualRules({ setting }: Theatre): LinkRules {
  const { links: _links, crashedInbox: _inbox, ...rules } = setting.scenario.network ?? {};
  return rules;
}

/** Applies the link rules and usually restores the defaults later. */
function ruleBurst(theatre: Theatre, atMs: number, rules: LinkRules): Drawn {
  const usual = usualRules(theatre);
  return passing(theatre, atMs, { do: 'set', network: rules }, { do: 'set', network: usual });
}

/** Half of the time, the delay is so short that a disk write may still be in progress. */
function soonAfter({ draws, setting, untilMs }: Theatre, atMs: number): number {
  const spanMs = setting.shortestMs / draws.pick([1, 80]);
  return Math.min(draws.ms(atMs, atMs + spanMs), untilMs);
}

/** Crashes the process. For algorithms with connections, half of the crashes are power failures. */
function fall({ algorithm, draws }: Theatre, node: Targets): Deed {
  const isPower = hasConnections(algorithm) && draws.chance(1, 2);
  return { do: 'crash', node, ...(isPower && { how: 'power' }) };
}

/** Makes a node suspect its leader, and crashes it before its election finishes. */
function stumble(theatre: Theatre, atMs: number): Drawn {
  const node = theatre.draws.pick(theatre.setting.ids);
  const crashMs = soonAfter(theatre, atMs);
  const end: Deed = { do: 'restart', node };
  return [{ atMs, do: 'timeout', node }, ...passing(theatre, crashMs, fall(theatre, node), end)];
}

/** Sends the leader a request, and crashes it before the request completes. */
function interrupt(theatre: Theatre, atMs: number): Drawn {
  const crashMs = soonAfter(theatre, atMs);
  const end: Deed = { do: 'restart', node: 'crashed' };
  return [
    { atMs, do: 'request', node: 'leader', op: { put: ['k0', 'last'] } },
    ...passing(theatre, crashMs, fall(theatre, 'leader'), end),
  ];
}

const crash: DrawFault = (theatre, atMs) => {
  // Elections and writes are short, so a crash at a random time would rarely hit one.
  if (theatre.on.has('timeout') && theatre.draws.chance(1, 3)) return stumble(theatre, atMs);
  if (theatre.on.has('request') && theatre.draws.chance(1, 3)) return interrupt(theatre, atMs);
  const node = someone(theatre);
  const isId = theatre.setting.everyone.some((id) => id === node);
  return passing(theatre, atMs, fall(theatre, node), {
    do: 'restart',
    node: isId && theatre.draws.chance(2, 3) ? node : 'crashed',
  });
};

const wipe: DrawFault = (theatre, atMs) =>
  passing(
    theatre,
    atMs,
    { do: 'wipe', node: someone(theatre) },
    { do: 'restart', node: 'crashed' },
  );

const pause: DrawFault = (theatre, atMs) => {
  const { draws, setting } = theatre;
  const node = someone(theatre);
  const resumeFirst = draws.pick(['timers', 'messages'] as const);
  if (draws.chance(2, 3)) {
    const forMs = draws.ms(0.001, draws.pick([setting.shortestMs, 2 * setting.longestMs]));
    return [{ atMs, do: 'pause', node, forMs, resumeFirst }];
  }
  const end: Deed = { do: 'resume', node: draws.chance(1, 2) ? node : [...setting.everyone] };
  return passing(theatre, atMs, { do: 'pause', node, resumeFirst }, end);
};

const partition: DrawFault = (theatre, atMs) => {
  const { draws, setting } = theatre;
  const { ids, everyone } = setting;
  // Separates the candidates from each other, while servers and clients can reach both sides.
  if (everyone.length > ids.length && draws.chance(1, 3)) {
    return passing(theatre, atMs, { do: 'partition', groups: [draws.some(ids)] }, { do: 'heal' });
  }
  const [one, ...rest] = draws.shuffled(setting.everyone);
  if (one === undefined || rest.length === 0) return [];
  const first: Target[] = draws.chance(1, 3) ? ['leader'] : [one];
  if (first[0] === one) first.push(...rest.slice(0, draws.whole(0, rest.length - 1)));
  return passing(theatre, atMs, { do: 'partition', groups: [first, ['rest']] }, { do: 'heal' });
};

const cut: DrawFault = (theatre, atMs) => {
  const { draws, setting } = theatre;
  const [one, ...rest] = draws.shuffled(setting.everyone);
  if (one === undefined || rest.length === 0) return [];
  const from: Targets = draws.chance(1, 3) ? 'leader' : one;
  const to: Targets = draws.chance(1, 3) ? 'rest' : [...draws.some(rest)];
  const oneWay = draws.chance(2, 3);
  const ends = draws.chance(1, 2) ? { from, to, oneWay } : { from: to, to: from, oneWay };
  // A role may resolve to a different node by then, so `join` may restore other links than were
  // cut.
  const end: Deed = draws.chance(1, 4) ? { do: 'heal' } : { do: 'join', ...ends };
  const deed: Deed = to === 'rest' ? { do: 'cut', from, to, oneWay } : { do: 'cut', ...ends };
  return passing(theatre, atMs, deed, to === 'rest' ? { do: 'heal' } : end);
};

/** Blocks name nodes only by ID, so that the recovery phase can undo each one exactly. */
const block: DrawFault = (theatre, atMs) => {
  const { draws, setting, algorithm } = theatre;
  const types = draws.some(wireNames(algorithm));
  const ends = {
    types,
    ...(draws.chance(1, 2) && { from: [...draws.some(setting.everyone, 3)] }),
    ...(draws.chance(1, 2) && { to: [...draws.some(setting.everyone, 3)] }),
  };
  return passing(theatre, atMs, { do: 'block', ...ends }, { do: 'unblock', ...ends });
};

const loss: DrawFault = (theatre, atMs) =>
  ruleBurst(theatre, atMs, { loss: theatre.draws.pick([0.1, 0.3, 0.7, 1]) });

const duplicate: DrawFault = (theatre, atMs) =>
  ruleBurst(theatre, atMs, { duplicate: theatre.draws.pick([0.1, 0.5, 1]) });

const delay: DrawFault = (theatre, atMs) => {
  const { draws, setting } = theatre;
  const delayMs = drawDelay(setting.shortestMs * draws.pick([1, 3, 6]), draws);
  return ruleBurst(theatre, atMs, { delayMs, fifo: draws.chance(1, 4) });
};

const links: DrawFault = (theatre, atMs) => {
  const { draws, setting, on } = theatre;
  const [from, ...rest] = draws.shuffled(setting.everyone);
  if (from === undefined || rest.length === 0) return [];
  const ends = { from, to: [...draws.some(rest)], oneWay: draws.chance(1, 2) };
  const rules: LinkRules = {
    delayMs: drawDelay(setting.shortestMs * 4, draws),
    ...(on.has('loss') && { loss: draws.pick([0, 0.3, 1]) }),
    ...(on.has('duplicate') && { duplicate: draws.pick([0, 0.5]) }),
    fifo: draws.chance(1, 2),
  };
  const usual = { ...ends, ...usualRules(theatre) };
  return passing(
    theatre,
    atMs,
    { do: 'set', link: { ...ends, ...rules } },
    { do: 'set', link: usual },
  );
};

/** Makes a disk slow or stuck for a while. */
function diskFault(theatre: Theatre, atMs: number): Drawn {
  const { draws, setting } = theatre;
  const node = someone(theatre);
  const usual = { node: [...setting.everyone], writeMs: setting.scenario.disk?.writeMs ?? 0 };
  const change = draws.chance(1, 2)
    ? { node, stuck: true }
    : { node, writeMs: draws.ms(0.001, setting.shortestMs * draws.pick([1, 4])) };
  return passing(
    theatre,
    atMs,
    { do: 'set', disk: change },
    { do: 'set', disk: { ...usual, stuck: false } },
  );
}

/** Generates one to four disk faults within the fault phase. */
export function drawDiskFaults(theatre: Theatre): Drawn {
  const { draws, fromMs, untilMs } = theatre;
  return Array.from({ length: draws.whole(1, 4) }).flatMap(() =>
    diskFault(theatre, draws.ms(fromMs, untilMs)),
  );
}

const params: DrawFault = (theatre, atMs) => {
  const { draws, setting } = theatre;
  const { liveParams } = setting;
  const times = Object.keys(liveParams).filter((name) => typeof liveParams[name] !== 'boolean');
  if (times.length === 0) return [];
  const factor = draws.pick([0.2, 0.5, 2, STRETCH_MAX]);
  const scaled = (ms: number): number => Math.max(1, Math.round(ms * factor * 1000) / 1000);
  const changed: { [name: string]: number | number[] } = {};
  for (const name of draws.some(times)) {
    const value = liveParams[name];
    if (typeof value === 'number') changed[name] = scaled(value);
    if (Array.isArray(value)) changed[name] = value.map((one) => scaled(Number(one)));
  }
  if (Object.keys(changed).length === 0) return [];
  const back = { do: 'set', params: liveParams } as const;
  return passing(theatre, atMs, { do: 'set', params: changed }, back);
};

const clock: DrawFault = (theatre, atMs) => {
  const { draws } = theatre;
  const node = someone(theatre);
  const most = draws.pick([1_000, 100_000, 500_000]);
  const ppm = draws.whole(-most, most);
  return passing(theatre, atMs, { do: 'clock', node, ppm }, { do: 'clock', node, ppm: 0 });
};

const jump: DrawFault = (theatre, atMs) => {
  const { draws, setting } = theatre;
  const most = 2 * setting.longestMs;
  const jumpMs = draws.ms(-most, most);
  return [{ atMs, do: 'clock', node: someone(theatre), jumpMs: jumpMs === 0 ? 1 : jumpMs }];
};

const timeout: DrawFault = (theatre, atMs) => {
  const timer = theatre.draws.chance(1, 2) ? theatre.draws.pick(timerNames(theatre.algorithm)) : '';
  return [{ atMs, do: 'timeout', node: someone(theatre), ...(timer !== '' && { timer }) }];
};

const request: DrawFault = (theatre, atMs) => {
  const { draws } = theatre;
  const node = draws.chance(3, 4) ? 'leader' : someone(theatre);
  const key = `k${draws.whole(1, 3)}`;
  const put: Deed = { do: 'request', node, op: { put: [key, `v${draws.whole(1, 99)}`] } };
  const get: Deed = { do: 'request', node, op: { get: key } };
  const count = draws.whole(1, 4);
  return Array.from({ length: count }, (_, index) => ({
    atMs: atMs + index,
    ...(draws.chance(3, 4) ? put : get),
  }));
};

const act: DrawFault = (theatre, atMs) => {
  const { algorithm, draws, setting } = theatre;
  const changes = actionNames(algorithm).filter((name) => algorithm.face.aboutNodes?.[name]);
  const others = actionNames(algorithm).filter((name) => !changes.includes(name));
  // Membership changes get only half of the picks, however many there are, so that other actions
  // still occur.
  if (changes.length === 0 || (others.length > 0 && draws.chance(1, 2))) {
    const action = draws.pick(others);
    return [{ atMs, do: 'act', node: someone(theatre), action }];
  }
  // Consecutive membership changes mostly target the same node, so that one can run into the
  // unfinished work of another.
  const commands: Command[] = [];
  let at = atMs;
  let args: Json = draws.pick(setting.ids);
  for (let count = draws.whole(1, 4); count > 0; count--) {
    if (draws.chance(1, 4)) args = [...draws.some(setting.ids, 3)];
    commands.push({ atMs: at, do: 'act', node: 'leader', action: draws.pick(changes), args });
    at = soonAfter(theatre, at);
  }
  return commands;
};

const hold: DrawFault = (theatre, atMs) => {
  const { draws, setting } = theatre;
  const deed: Deed = {
    do: 'hold',
    ...(draws.chance(2, 3) && { kinds: [...draws.some(HELD_KINDS)] }),
    ...(draws.chance(1, 2) && { nodes: [...draws.some(setting.everyone, 3)] }),
  };
  return passing(theatre, atMs, deed, { do: 'unhold' });
};

/**
 * Classes that are missing here affect the network settings or are generated while the run
 * executes.
 */
const DRAWN: { readonly [one in FaultClass]?: DrawFault } = {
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
export function drawFaults(theatre: Theatre): readonly Command[] {
  const { draws, on, fromMs, untilMs } = theatre;
  const classes = [...on].filter((one) => DRAWN[one] !== undefined);
  if (classes.length === 0) return [];
  const weights = new Map(classes.map((one) => [one, draws.whole(1, 10)]));
  const commands: Command[] = [];
  for (let count = draws.whole(2, 30); count > 0; count--) {
    const one = draws.weighted(classes, (name) => weights.get(name) ?? 1);
    const atMs = draws.ms(fromMs, untilMs);
    for (const command of DRAWN[one]?.(theatre, atMs) ?? []) {
      const { atMs: us } = command;
      commands.push(
        typeof us === 'number' && us > untilMs ? { ...command, atMs: untilMs } : command,
      );
    }
  }
  return commands;
}
