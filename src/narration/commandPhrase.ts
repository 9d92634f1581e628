/**
 * Describes the effect of a command in one sentence: which nodes crashed, how the network was
 * partitioned, or why nothing happened. Immediate consequences are mentioned only if they change
 * the leader.
 */
import { MISSED } from '../engine/missed';
import type { NodeId, Phrase, Micros } from '../engine/protocol';
import type { Deed } from '../scenario/types';
import type { RunView } from '../session/types';
import { attemptPhrase } from './attempts';
import { BEATS, told } from './beat';
import type { Told } from './beat';
import { chronicleOf } from './chronicle';
import { choose, clock, hold, oneMessage, setting, several } from './manualPhrase';
import { sidesOf } from '../lib/groups';
import { newBelievers } from './happening';
import type { CommandFact, Happening } from './happening';
import { rivalsAfter } from './rivals';
import { list, listWithCommas, phrase, time, word } from './words';

/** Describes a command that has fired, including one that had no effect. */
export function tellCommand(run: RunView, command: CommandFact, happening: Happening): Told {
  const { deed, targets } = command;
  if (command.effect === 'missed') return told('missed', [], phrase(`missed.${command.why}`));
  const refusals = happening.refusals.filter(({ index }) => index === command.index);
  const [refusal] = refusals;
  if (refusal !== undefined && refusals.length === targets.length) {
    const why = MISSED[refusal.why].brief;
    return told('missed', targets, phrase('refused', { node: list(targets), why }));
  }
  switch (deed.do) {
    case 'crash':
    case 'wipe':
      if (deed.do === 'wipe' && deed.keep !== undefined) {
        const kind = happening.crashed.length > 0 ? 'crash' : 'wipe';
        return told(
          kind,
          targets,
          several('wipeKeep', targets, { kept: listWithCommas(deed.keep) }),
        );
      }
      return fallen(run, 'how' in deed ? deed.how : deed.do, targets, happening);
    case 'restart':
      return restart(run, targets, happening);
    case 'pause':
      return told('pause', targets, pause(targets, deed));
    case 'resume':
      return told('resume', targets, several('resume', targets));
    case 'clock':
      return told('clock', targets, clock(deed, targets));
    case 'partition':
      return told('partition', targets, split(targets, happening));
    case 'heal':
      return told('heal', [], phrase('heal'));
    case 'cut':
    case 'join':
      return told(deed.do, targets, links(deed, targets, happening));
    case 'block':
    case 'unblock':
      return told(deed.do, targets, phrase(deed.do, { types: list(deed.types) }));
    case 'timeout':
      return timeout(run, deed, targets, happening);
    case 'request':
      return told('request', targets, request(deed, targets));
    case 'act':
      return told('act', targets, act(run, deed, targets));
    default:
      return tellHand(run, deed, command);
  }
}

/**
 * Describes commands that target a single message, change settings, or control the order of events.
 */
function tellHand(
  run: RunView,
  deed: Deed & { do: 'drop' | 'duplicate' | 'delay' | 'deliver' | 'set' | HoldWord },
  command: CommandFact,
): Told {
  const { targets } = command;
  switch (deed.do) {
    case 'drop':
    case 'duplicate':
    case 'delay':
    case 'deliver':
      return told(deed.do, targets, oneMessage(run, deed, command));
    case 'set':
      return told('set', 'link' in deed || 'disk' in deed ? targets : [], setting(deed, targets));
    case 'hold':
      return told('hold', deed.nodes === undefined ? [] : targets, hold(deed, targets));
    case 'choose':
      return told('choose', targets, choose(run, deed, command));
    case 'unhold':
      return told('unhold', [], phrase('unhold'));
  }
}

type HoldWord = 'hold' | 'choose' | 'unhold';

/** Returns the leader that lost its majority through a fault without failing itself, or null. */
function robbed(happening: Happening): NodeId | null {
  return happening.unseated.find(({ why }) => why === 'linksLost')?.node ?? null;
}

/**
 * Extends the phrase to name the leader that lost its majority through the fault, if there is one.
 */
function withRobbed(said: Phrase, happening: Happening): Phrase {
  const leader = robbed(happening);
  if (leader === null) return said;
  return { key: `${said.key}Robs`, values: { ...said.values, leader } };
}

/**
 * Describes a crash, power loss or disk wipe. A disk can also be wiped while its node is already
 * down.
 */
function fallen(
  run: RunView,
  what: 'crash' | 'power' | 'wipe',
  targets: readonly NodeId[],
  happening: Happening,
): Told {
  const [node] = targets;
  if (node === undefined || targets.length > 1) {
    const kind = happening.crashed.length > 0 ? 'crash' : 'wipe';
    return told(kind, targets, withRobbed(several(what, targets), happening));
  }
  if (!happening.crashed.includes(node)) return told('wipe', targets, phrase('wipeDown', { node }));
  const lost = happening.unseated.find((seat) => seat.node === node);
  if (lost !== undefined) {
    return told('crash', targets, attemptPhrase(run, `${what}Leader`, lost.attempt, { node }));
  }
  const thought = happening.before.some((believer) => believer.node === node);
  if (thought) return told('crash', targets, phrase(`${what}Believer`, { node }));
  return told('crash', targets, withRobbed(phrase(what, { node }), happening));
}

/**
 * A restarted node can become the leader immediately if the algorithm lets the highest-ranked node
 * declare itself leader.
 */
function restart(run: RunView, targets: readonly NodeId[], happening: Happening): Told {
  const claimant = newBelievers(happening).find(({ node }) => targets.includes(node));
  const chronicle = chronicleOf(run);
  const wiped = targets.some((id) => chronicle.node(id).wiped.after(happening.event));
  const [node] = targets;
  if (claimant === undefined || node === undefined || targets.length > 1) {
    const said = wiped ? several('restartWiped', targets) : several('restart', targets);
    return told('restart', targets, said);
  }
  const other = happening.after.find((believer) => believer.node !== node);
  if (other === undefined) {
    const key = wiped ? 'restartWipedLeads' : 'restartLeads';
    const said = attemptPhrase(run, key, claimant.attempt, { node });
    return told('restart', targets, said, BEATS.accepted.gravity);
  }
  const said = rivalsAfter(run, happening.until, 'restarts');
  return told(
    'restart',
    [node, other.node],
    said ?? phrase('restart', { node }),
    BEATS.twoLeaders.gravity,
  );
}

function pause(targets: readonly NodeId[], deed: Deed & { do: 'pause' }): Phrase {
  if (deed.forMs === undefined) return several('pause', targets);
  const spoken = several('pauseFor', targets);
  const us: Micros = Math.round(deed.forMs * 1000);
  return { ...spoken, values: { ...spoken.values, span: time(us) } };
}

function split(targets: readonly NodeId[], happening: Happening): Phrase {
  const { sides, between } = sidesOf(happening.groups ?? [targets]);
  const groups = list(sides.map((side) => `[${listWithCommas(side)}]`));
  const said =
    between.length === 0
      ? phrase('partition', { groups })
      : phrase('partitionAround', { groups, between: list(between) });
  return withRobbed(said, happening);
}

function links(
  deed: Deed & { do: 'cut' | 'join' },
  targets: readonly NodeId[],
  happening: Happening,
): Phrase {
  const [a, b] = [one(deed.from), one(deed.to)];
  const direct = targets.length === 2 && a !== null && b !== null;
  const named = direct && targets.includes(a) && targets.includes(b);
  const base = deed.oneWay === true ? `${deed.do}OneWay` : deed.do;
  const [from, to] = [deed.from, deed.to].map((side) =>
    targets.filter((id) => [side].flat().includes(id)),
  ) as [NodeId[], NodeId[]];
  const areSides =
    base === 'cut' &&
    from.length * to.length > 0 &&
    targets.every((id) => from.includes(id) !== to.includes(id));
  const many = areSides
    ? phrase('cutSides', { from: list(from), to: list(to) })
    : phrase(`${deed.do}Some`, { nodes: list(targets) });
  const said = named ? phrase(base, { from: a, to: b }) : many;
  return deed.do === 'cut' ? withRobbed(said, happening) : said;
}

function one(targets: string | readonly string[]): string | null {
  if (typeof targets === 'string') return targets;
  return targets.length === 1 ? (targets[0] ?? null) : null;
}

function timeout(
  run: RunView,
  deed: Deed & { do: 'timeout' },
  targets: readonly NodeId[],
  happening: Happening,
): Told {
  const [node] = targets;
  if (node === undefined || targets.length > 1) {
    return told('timeout', targets, several('timeout', targets));
  }
  const opened = happening.attempts.find((attempt) => attempt.node === node);
  if (opened !== undefined) {
    return told('timeout', targets, attemptPhrase(run, 'timeoutAttempt', opened.key, { node }));
  }
  const wait = deed.timer === undefined ? undefined : run.algorithm.face.waits[deed.timer];
  if (deed.timer === undefined) return told('timeout', targets, phrase('timeout', { node }));
  const timer = wait === undefined ? deed.timer : word(wait.word);
  return told('timeout', targets, phrase('timeoutNamed', { node, timer }));
}

/**
 * Collects the node IDs in an action's arguments, which may be one node, a list, or lists keyed by
 * kind of change.
 */
function findNames(args: unknown): string[] {
  if (typeof args === 'string') return [args];
  return typeof args === 'object' && args !== null ? Object.values(args).flatMap(findNames) : [];
}

/** Describes an action sent to a node, naming any other nodes that the action concerns. */
function act(run: RunView, deed: Deed & { do: 'act' }, targets: readonly NodeId[]): Phrase {
  const { action, args = null } = deed;
  const isAbout = run.algorithm.face.aboutNodes?.[action] !== undefined;
  const whom = isAbout ? findNames(args) : [];
  const values = { action: actionWord(run, action) };
  if (whom.length === 0) return several('act', targets, values);
  return phrase('actAbout', { node: list(targets), whom: list(whom), ...values });
}

/** Returns the presentation's label for an action, or the raw action name if it has none. */
function actionWord(run: RunView, action: string): string {
  const key = `action.${action}`;
  return run.algorithm.face.texts.en[key] === undefined ? action : word(key);
}

function request(deed: Deed & { do: 'request' }, targets: readonly NodeId[]): Phrase {
  const node = list(targets);
  if ('put' in deed.op) {
    return phrase('requestPut', { node, item: deed.op.put[0], value: deed.op.put[1] });
  }
  return phrase('requestGet', { node, item: deed.op.get });
}
