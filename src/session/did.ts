/**
 * Describes executed commands in plain English for the CLI summary. Each description covers the
 * action and its targets, but not its consequences.
 */
import type { Fact, Json, NodeId } from '../engine/protocol';
import type { Command, Deed, LinkRules, Targets } from '../scenario/types';
import { sidesOf } from '../lib/groups';
import type { CommandRecord, Session } from './types';

type DeedOf<W extends Deed['do']> = Extract<Deed, { do: W }>;

const names = (nodes: readonly NodeId[]): string => nodes.join(', ');
const span = (ms: number): string => `${ms} ms`;
const range = (value: number | readonly number[]): string =>
  typeof value === 'number' ? String(value) : value.join(' to ');
const percent = (ratio: number): string => `${Math.round(ratio * 1e6) / 1e4}%`;
const targetNames = (targets: Targets): string =>
  typeof targets === 'string' ? targets : names(targets);

/** Formats a message as in `n1>n2#14 (RequestVote)`. */
function messageName(session: Session, message: string, sent: number | undefined): string {
  return sent === undefined ? message : `${message} (${session.trace.sent(sent).type})`;
}

function rulesSaid({ delayMs, loss, duplicate, fifo }: LinkRules): string {
  const said: string[] = [];
  if (delayMs !== undefined) {
    const isCurve = typeof delayMs === 'object' && 'dist' in delayMs;
    if (isCurve) {
      const { dist, p50, p99, min } = delayMs;
      said.push(
        `${dist === 'longTail' ? 'long-tailed' : dist} delay (median ${span(p50)}, 99th percentile ${span(p99)}, minimum ${span(min)})`,
      );
    } else said.push(`delay ${range(delayMs)} ms`);
  }
  if (loss !== undefined) said.push(`loss ${percent(loss)}`);
  if (duplicate !== undefined) said.push(`duplication ${percent(duplicate)}`);
  if (fifo !== undefined) said.push(fifo ? 'in-order delivery' : 'reordering allowed');
  return said.join(', ');
}

function pause({ forMs, resumeFirst }: DeedOf<'pause'>, nodes: string): string {
  const until = forMs === undefined ? 'until resumed' : `for ${span(forMs)}`;
  return `${nodes} paused ${until} (${resumeFirst ?? 'timers'} are handled first on resume)`;
}

function clock({ ppm, jumpMs }: DeedOf<'clock'>, nodes: string): string {
  const said: string[] = [];
  if (ppm !== undefined) {
    const rate =
      ppm === 0 ? 'at the normal rate' : `${Math.abs(ppm)} ppm ${ppm > 0 ? 'fast' : 'slow'}`;
    said.push(`now runs ${rate}`);
  }
  if (jumpMs !== undefined) {
    said.push(`jumped ${span(Math.abs(jumpMs))} ${jumpMs < 0 ? 'backward' : 'forward'}`);
  }
  return `clock of ${nodes} ${said.join(' and ')}`;
}

function links({ from, to, oneWay }: DeedOf<'cut' | 'join'>): string {
  return `${targetNames(from)} to ${targetNames(to)}${oneWay === true ? ' (one way)' : ''}`;
}

function set(deed: DeedOf<'set'>): string {
  if ('network' in deed) return `settings changed on all links: ${rulesSaid(deed.network)}`;
  if ('link' in deed) {
    const { link } = deed;
    const way = link.oneWay === true ? ' (one way)' : '';
    const ends = `${targetNames(link.from)} to ${targetNames(link.to)}${way}`;
    return `settings changed on links from ${ends}: ${rulesSaid(link)}`;
  }
  if ('disk' in deed) {
    const { node, writeMs, stuck } = deed.disk;
    const said: string[] = [];
    if (stuck !== undefined) said.push(stuck ? 'stalled' : 'no longer stalled');
    if (writeMs !== undefined) said.push(`writes take ${range(writeMs)} ms`);
    return `disk of ${targetNames(node)}: ${said.join(', ')}`;
  }
  const values = Object.entries(deed.params).map(
    ([name, value]) => `${name} ${Array.isArray(value) ? value.join(' to ') : String(value)}`,
  );
  return `parameters changed: ${values.join(', ')}`;
}

function block({ do: word, types, from, to }: DeedOf<'block' | 'unblock'>): string {
  const sender = from === undefined ? '' : ` from ${targetNames(from)}`;
  const receiver = to === undefined ? '' : ` to ${targetNames(to)}`;
  const done = word === 'block' ? 'blocked' : 'unblocked';
  return `${types.join(', ')}${sender}${receiver} ${done}`;
}

function choice(deed: DeedOf<'choose'>, nodes: string, message: string): string {
  if ('message' in deed) return `${message} released`;
  if ('write' in deed) return `disk write on ${nodes} released`;
  return `${deed.timer} timer on ${nodes} released`;
}

/** Formats the groups into which the command at this event partitioned the network. */
function groupsAt(session: Session, event: number): string {
  const fact = session.facts.find(
    (one): one is Fact & { readonly fact: 'links' } => one.fact === 'links' && one.event === event,
  );
  const { sides, between } = sidesOf(fact?.groups ?? []);
  const groups = sides.map(names).join(' | ');
  return between.length === 0 ? groups : `${groups} (every side can still reach ${names(between)})`;
}

/** Formats an action's arguments if they are a string or a list of strings. */
function about(args: Json = null): string {
  const words = [args].flat().filter((one) => typeof one === 'string');
  return words.length === 0 ? '' : ` ${words.join(', ')}`;
}

function done(
  session: Session,
  deed: Command,
  { event, targets, message: sent }: NonNullable<CommandRecord['outcome']>,
): string {
  const nodes = names(targets);
  const message = 'message' in deed ? messageName(session, deed.message, sent) : '';
  switch (deed.do) {
    case 'crash':
      return deed.how === 'power' ? `${nodes} lost power` : `${nodes} crashed`;
    case 'restart':
      return `${nodes} restarted`;
    case 'wipe':
      return `${nodes} down with disk wiped${deed.keep === undefined ? '' : ` (except ${names(deed.keep)})`}`;
    case 'pause':
      return pause(deed, nodes);
    case 'resume':
      return `${nodes} resumed`;
    case 'clock':
      return clock(deed, nodes);
    case 'partition':
      return `network partitioned: ${groupsAt(session, event)}`;
    case 'heal':
      return 'network healed';
    case 'cut':
      return `links cut: ${links(deed)}`;
    case 'join':
      return `links restored: ${links(deed)}`;
    case 'block':
    case 'unblock':
      return block(deed);
    case 'timeout':
      return `${deed.timer ?? 'failure detection'} timer on ${nodes} fired manually`;
    case 'request':
      return `${nodes} asked to ${'put' in deed.op ? `put ${deed.op.put.join(' = ')}` : `get ${deed.op.get}`}`;
    case 'act':
      return `action requested on ${nodes}: ${deed.action}${about(deed.args)}`;
    case 'drop':
      return `${message} dropped`;
    case 'duplicate':
      return `${message} duplicated`;
    case 'deliver':
      return `${message} delivered immediately`;
    case 'delay':
      return `${message} delayed by ${span(deed.byMs)}`;
    case 'set':
      return set(deed);
    case 'hold': {
      const kinds = (deed.kinds ?? ['messages', 'timers', 'writes']).join(', ');
      return `${kinds} put on hold ${deed.nodes === undefined ? 'on all nodes' : `on ${nodes}`}`;
    }
    case 'choose':
      return choice(deed, nodes, message);
    case 'unhold':
      return 'all held events released';
  }
}

/** Describes what a command did. Returns an empty string if it was skipped or has not run yet. */
export function didOf(session: Session, { command, outcome }: CommandRecord): string {
  if (outcome === null || outcome.effect === 'missed') return '';
  return done(session, command, outcome);
}
