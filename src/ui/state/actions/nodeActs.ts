/** Node actions other than the quick actions in the node toolbar. */
import type { NodeView } from '../../../engine/protocol';
import { hasConnections, readsWallClock } from '../../../scenario/traits';
import type { Deed } from '../../../scenario/types';
import type { RunView } from '../../../session/types';
import type { Subject } from '../stores/actStore';
import { takesRequests } from '../player/interventions';
import { getOwn } from '../../../lib/getOwn';
import type { Act, Asked, Choice } from './act';
import { figures, NOTHING_ASKED, single } from './act';

type OfNode = Extract<Subject, { of: 'node' }>;

/** Parts per million. */
const PPM = 10_000;
/** The largest clock drift that the engine accepts, in either direction. */
const MOST_PERCENT = 50;
const MOST_MS = 14_400_000;

const target = ({ node, role }: OfNode): string => role ?? node;
const view = (run: RunView, { node }: OfNode): NodeView => run.world.node(node);

const pauseThen: Act<'node'> = {
  id: 'pauseThen',
  of: 'node',
  labelKey: 'act.pauseThen',
  choices: (run, subject, asked) => {
    const { up, paused } = view(run, subject);
    if (!up || paused) return [];
    const node = target(subject);
    const orders = (['timers', 'messages'] as const).map((first): Choice => ({
      id: first,
      words: { key: `act.pauseThen.${first}` },
      deed: { do: 'pause', node, resumeFirst: first },
    }));
    const spans = figures([500], asked.ms, [0.001, MOST_MS]).map((forMs): Choice => ({
      id: `for${forMs}`,
      words: { key: 'act.pauseThen.for', values: { ms: forMs } },
      deed: { do: 'pause', node, forMs },
    }));
    return [...orders, ...spans];
  },
};

/**
 * Offered only if the algorithm uses connections. Otherwise a power loss is the same as a crash.
 */
const power: Act<'node'> = {
  id: 'power',
  of: 'node',
  labelKey: 'act.power',
  choices: (run, subject) =>
    view(run, subject).up && hasConnections(run.algorithm)
      ? single({ do: 'crash', node: target(subject), how: 'power' })
      : [],
};

const wipe: Act<'node'> = {
  id: 'wipe',
  of: 'node',
  labelKey: 'act.wipe',
  choices: (_run, subject) => single({ do: 'wipe', node: target(subject) }),
};

/** Slows down, stalls or repairs the node's disk. */
const disk: Act<'node'> = {
  id: 'disk',
  of: 'node',
  labelKey: 'act.disk',
  choices: (run, subject, { ms }) => {
    const node = target(subject);
    const { diskStuck } = view(run, subject);
    const slow = figures([200], ms, [0.001, MOST_MS]).map((writeMs): Choice => ({
      id: `slow ${writeMs}`,
      words: { key: 'act.disk.slow', values: { ms: writeMs } },
      deed: { do: 'set', disk: { node, writeMs } },
    }));
    const stuck: Choice = {
      id: diskStuck ? 'works' : 'stuck',
      words: { key: diskStuck ? 'act.disk.works' : 'act.disk.stuck' },
      deed: { do: 'set', disk: { node, stuck: !diskStuck } },
    };
    return [stuck, ...slow];
  },
};

function rates(run: RunView, subject: OfNode, percent: number | null): readonly Choice[] {
  const now = view(run, subject).clock?.ppm ?? 0;
  const both = figures([50, 10, 1], percent, [0.0001, MOST_PERCENT]);
  const all = [...both, 0, ...[...both].reverse().map((value) => -value)];
  return all
    .filter((value) => Math.round(value * PPM) !== now)
    .map((value): Choice => {
      const way = value === 0 ? 'right' : value > 0 ? 'fast' : 'slow';
      return {
        id: `rate ${value}`,
        words: { key: `act.clockRate.${way}`, values: { percent: Math.abs(value) } },
        deed: { do: 'clock', node: target(subject), ppm: Math.round(value * PPM) },
      };
    });
}

/** If the algorithm never reads the wall clock, the labels say that a jump has no effect. */
function jumps(run: RunView, subject: OfNode, ms: number | null): readonly Choice[] {
  const idle = readsWallClock(run.algorithm, run.params) ? '' : '.idle';
  const spans = figures([50, 1000], ms, [0.001, MOST_MS]);
  return [...spans, ...spans.map((value) => -value)].map((jumpMs): Choice => ({
    id: `jump ${jumpMs}`,
    words: {
      key: `act.clockJump.${jumpMs > 0 ? 'ahead' : 'back'}${idle}`,
      values: { ms: Math.abs(jumpMs) },
    },
    deed: { do: 'clock', node: target(subject), jumpMs },
  }));
}

const clock: Act<'node'> = {
  id: 'clock',
  of: 'node',
  labelKey: 'act.clock',
  choices: (run, subject, { percent, ms }) => [
    ...rates(run, subject, percent),
    ...jumps(run, subject, ms),
  ],
};

const fireTimer: Act<'node'> = {
  id: 'fireTimer',
  of: 'node',
  labelKey: 'act.fireTimer',
  choices: (run, subject) => {
    const { up, paused, timers } = view(run, subject);
    if (!up || paused) return [];
    return (timers ?? []).map(({ name, key, dueUs }): Choice => {
      const word = run.algorithm.face.waits[name]?.word;
      const inMs = Math.max(0, Math.round((dueUs - run.playhead.us) / 100) / 10);
      return {
        id: `${name} ${key}`,
        words: {
          key: key === '' ? 'act.fireTimer.one' : 'act.fireTimer.keyed',
          values: { timer: word === undefined ? name : `@${word}`, key, ms: inMs },
        },
        deed: {
          do: 'timeout',
          node: target(subject),
          timer: name,
          ...(key !== '' && { key }),
        },
      };
    });
  },
};

const request: Act<'node'> = {
  id: 'requestOf',
  of: 'node',
  labelKey: 'act.requestOf',
  choices: (run, subject) => {
    if (!takesRequests(run) || !view(run, subject).up) return [];
    const node = target(subject);
    const value = String(run.commands.length + 1);
    return [
      {
        id: 'put',
        words: { key: 'act.requestOf.put', values: { value } },
        deed: { do: 'request', node, op: { put: ['x', value] } },
      },
      {
        id: 'get',
        words: { key: 'act.requestOf.get' },
        deed: { do: 'request', node, op: { get: 'x' } },
      },
    ];
  },
};

/** A one-way partition, which drops either all incoming or all outgoing messages. */
const cutOneWay: Act<'node'> = {
  id: 'cutOneWay',
  of: 'node',
  labelKey: 'act.cutOneWay',
  choices: ({ world }, { node }) => {
    const others = world.ids.filter((id) => id !== node);
    const into = others.filter((id) => world.linked(id, node));
    const out = others.filter((id) => world.linked(node, id));
    const choices: Choice[] = [];
    if (into.length > 0) {
      choices.push({
        id: 'deaf',
        words: { key: 'act.cutOneWay.deaf' },
        deed: { do: 'cut', from: into, to: node, oneWay: true },
      });
    }
    if (out.length > 0) {
      choices.push({
        id: 'mute',
        words: { key: 'act.cutOneWay.mute' },
        deed: { do: 'cut', from: node, to: out, oneWay: true },
      });
    }
    return choices;
  },
};

/** Algorithm-specific actions, such as transfer, resign or release. */
const ask: Act<'node'> = {
  id: 'ask',
  of: 'node',
  labelKey: 'act.ask',
  choices: (run, subject) => {
    const node = view(run, subject);
    if (!node.up) return [];
    // Each kind of node, such as a service's clients, has its own actions.
    const { kinds, candidates } = run.algorithm;
    const kind = kinds[node.kind] ?? kinds[candidates];
    const names = (kind?.order ?? []).flatMap((part) =>
      Object.keys(kind?.parts[part]?.actions ?? {}),
    );
    const { aboutNodes = {} } = run.algorithm.face;
    return names
      .filter((action) => !(action in aboutNodes))
      .map((action) => actionChoice(action, { do: 'act', node: target(subject), action }));
  },
};

/** Asks the leader to add or remove this node, or to make it a voter. */
const membership: Act<'node'> = {
  id: 'membership',
  of: 'node',
  labelKey: 'act.membership',
  choices: ({ algorithm, world }, { node }) =>
    Object.entries(algorithm.face.aboutNodes ?? {})
      .filter(([, applies]) => world.node(node).candidate && applies(world, node))
      .map(([action]) => actionChoice(action, { do: 'act', node: 'leader', action, args: node })),
};

function actionChoice(action: string, deed: Deed): Choice {
  return {
    id: action,
    words: { key: 'act.ask.one', values: { action: `@action.${action}` } },
    deed,
  };
}

const linkTo: Act<'node'> = {
  id: 'linkTo',
  of: 'node',
  labelKey: 'act.linkTo',
  byKeys: ['linkTo'],
  choices: ({ world }, { node, role }) =>
    role !== undefined
      ? []
      : world.ids
          .filter((id) => id !== node)
          .map((other): Choice => ({
            id: other,
            words: { key: 'act.linkTo.node', values: { node: other } },
            opens: { of: 'link', from: node, to: other },
          })),
};

/** Holds this node's events until the user chooses them. */
const holdHere: Act<'node'> = {
  id: 'holdHere',
  of: 'node',
  labelKey: 'act.holdHere',
  choices: ({ world }, subject) =>
    world.holding.length > 0 ? [] : single({ do: 'hold', nodes: target(subject) }),
};

const unhold: Act<'node'> = {
  id: 'unholdHere',
  of: 'node',
  labelKey: 'act.unhold',
  choices: ({ world }) => (world.holding.length > 0 ? single({ do: 'unhold' }) : []),
};

/** Lets the user move the node with the arrow keys. */
const move: Act<'node'> = {
  id: 'move',
  of: 'node',
  labelKey: 'act.move',
  byKeys: ['move'],
  choices: (_run, { node, role }) =>
    role !== undefined ? [] : [{ id: '', words: null, views: { do: 'move', node } }],
};

const putBack: Act<'node'> = {
  id: 'putBack',
  of: 'node',
  labelKey: 'act.putBack',
  choices: (_run, { node, role }, _asked, placed) =>
    role !== undefined || getOwn(placed, node) === undefined
      ? []
      : [{ id: '', words: null, views: { do: 'putBack', node } }],
};

export const NODE_ACTS: readonly Act<'node'>[] = [
  linkTo,
  cutOneWay,
  fireTimer,
  pauseThen,
  clock,
  power,
  wipe,
  disk,
  request,
  ask,
  membership,
  holdHere,
  unhold,
  move,
  putBack,
];

/**
 * Finds a number in the text. It is a duration if followed by `ms` or `s`, and may otherwise be a
 * percentage or a duration.
 */
export function askedIn(text: string): Asked {
  const found = /(?:^|\s)(\d+(?:\.\d{1,3})?)\s*(ms|s|%)?(?=\s|$)/i.exec(text);
  if (found === null) return NOTHING_ASKED;
  const figure = Number(found[1]);
  const unit = found[2]?.toLowerCase();
  if (unit === 'ms' || unit === 's')
    return { percent: null, ms: figure * (unit === 's' ? 1000 : 1) };
  return { percent: figure, ms: figure };
}
