/**
 * Describes executed commands in plain English for the CLI summary. Each description covers the
 * action and its targets, but not its consequences.
 */
import type {
  CommandAction,
  CommandTargets,
  Fact,
  Json,
  NetworkLinkSettings,
  NodeId,
} from '../engine/protocol';
import { getPartitionSides } from '../lib/partitionSides';
import type { CommandRecord, Session } from './types';
import { formatClause } from '../lib/nodeNames';

type RunRecords = Pick<Session, 'facts'> & { readonly trace: Pick<Session['trace'], 'sent'> };
type CommandOutcome = NonNullable<CommandRecord['outcome']>;
type CommandOf<W extends CommandAction['do']> = Extract<CommandAction, { do: W }>;

const formatList = (nodes: readonly NodeId[]): string => nodes.join(', ');
const formatMs = (ms: number): string => `${ms} ms`;
const formatRange = (value: number | readonly number[]): string =>
  typeof value === 'number' ? String(value) : value.join(' to ');
const formatPercent = (ratio: number): string => `${Math.round(ratio * 1e6) / 1e4}%`;
const formatTargets = (targets: CommandTargets): string =>
  formatClause`${typeof targets === 'string' ? targets : formatList(targets)}`;

/** Formats a message as in `n1>n2#14 (RequestVote)`. */
function formatMessage(session: RunRecords, message: string, sent: number | undefined): string {
  return sent === undefined ? message : `${message} (${session.trace.sent(sent).type})`;
}

function formatLinkSettings({ delayMs, loss, duplicate, fifo }: NetworkLinkSettings): string {
  const parts: string[] = [];
  if (delayMs !== undefined) {
    const isDistribution = typeof delayMs === 'object' && 'dist' in delayMs;
    if (isDistribution) {
      const { dist, p50, p99, min } = delayMs;
      parts.push(
        `${dist === 'longTail' ? 'long-tailed' : dist} delay (median ${formatMs(p50)}, 99th percentile ${formatMs(p99)}, minimum ${formatMs(min)})`,
      );
    } else parts.push(`delay ${formatRange(delayMs)} ms`);
  }
  if (loss !== undefined) parts.push(`loss ${formatPercent(loss)}`);
  if (duplicate !== undefined) parts.push(`duplication ${formatPercent(duplicate)}`);
  if (fifo !== undefined) parts.push(fifo ? 'in-order delivery' : 'reordering allowed');
  return parts.join(', ');
}

function describePause({ forMs, resumeFirst }: CommandOf<'pause'>, nodes: string): string {
  const until = forMs === undefined ? 'until resumed' : `for ${formatMs(forMs)}`;
  return `${nodes} paused ${until} (${resumeFirst ?? 'timers'} are handled first on resume)`;
}

function describeClock({ ppm, jumpMs }: CommandOf<'clock'>, nodes: string): string {
  const parts: string[] = [];
  if (ppm !== undefined) {
    const rate =
      ppm === 0 ? 'at the normal rate' : `${Math.abs(ppm)} ppm ${ppm > 0 ? 'fast' : 'slow'}`;
    parts.push(`now runs ${rate}`);
  }
  if (jumpMs !== undefined) {
    parts.push(`jumped ${formatMs(Math.abs(jumpMs))} ${jumpMs < 0 ? 'backward' : 'forward'}`);
  }
  return `clock of ${nodes} ${parts.join(' and ')}`;
}

function formatLinks({ from, to, oneWay }: CommandOf<'cut' | 'join'>): string {
  return `${formatTargets(from)} to ${formatTargets(to)}${oneWay === true ? ' (one way)' : ''}`;
}

function describeSet(action: CommandOf<'set'>): string {
  if ('network' in action)
    return `settings changed on all links: ${formatLinkSettings(action.network)}`;
  if ('link' in action) {
    const { link } = action;
    const direction = link.oneWay === true ? ' (one way)' : ' and back';
    const ends = `${formatTargets(link.from)} to ${formatTargets(link.to)}${direction}`;
    return `settings changed on links from ${ends}: ${formatLinkSettings(link)}`;
  }
  if ('disk' in action) {
    const { node, writeMs, stuck } = action.disk;
    const parts: string[] = [];
    if (stuck !== undefined) parts.push(stuck ? 'stalled' : 'no longer stalled');
    if (writeMs !== undefined) parts.push(`writes take ${formatRange(writeMs)} ms`);
    return `disk of ${formatTargets(node)}: ${parts.join(', ')}`;
  }
  const values = Object.entries(action.params).map(
    ([name, value]) => `${name} ${Array.isArray(value) ? value.join(' to ') : String(value)}`,
  );
  const scope = action.node === undefined ? '' : ` on ${formatTargets(action.node)}`;
  return `parameters changed${scope}: ${values.join(', ')}`;
}

function describeBlock({ do: word, types, from, to }: CommandOf<'block' | 'unblock'>): string {
  const sender = from === undefined ? '' : ` from ${formatTargets(from)}`;
  const receiver = to === undefined ? '' : ` to ${formatTargets(to)}`;
  const describeEffect = word === 'block' ? 'blocked' : 'unblocked';
  return `${types.join(', ')}${sender}${receiver} ${describeEffect}`;
}

function describeRelease(action: CommandOf<'choose'>, nodes: string, message: string): string {
  if ('message' in action) return `${message} released`;
  if ('write' in action) return `disk write on ${nodes} released`;
  return `${action.timer} timer on ${nodes} released`;
}

/** Formats the groups into which the command at this event partitioned the network. */
function formatPartition(session: RunRecords, event: number): string {
  const fact = session.facts.find(
    (one): one is Fact & { readonly fact: 'links' } => one.fact === 'links' && one.event === event,
  );
  const { sides, between } = getPartitionSides(fact?.groups ?? []);
  const groups = sides.map(formatTargets).join(' | ');
  return between.length === 0
    ? groups
    : `${groups} (every side can still reach ${formatTargets(between)})`;
}

/** Formats an action's arguments if they are a string, a number or a list of those. */
function formatActionArgs(args: Json = null): string {
  const words = [args].flat().filter((one) => typeof one === 'string' || typeof one === 'number');
  return words.length === 0 ? '' : ` ${words.join(', ')}`;
}

export function describeCommandEffect(
  session: RunRecords,
  action: CommandAction,
  { event, targets, message: sent }: Pick<CommandOutcome, 'event' | 'targets' | 'message'>,
): string {
  const nodes = formatTargets(targets);
  const message = 'message' in action ? formatMessage(session, action.message, sent) : '';
  switch (action.do) {
    case 'crash':
      return action.how === 'power' ? `${nodes} lost power` : `${nodes} crashed`;
    case 'restart':
      return `${nodes} restarted`;
    case 'wipe':
      return `${nodes} down with disk wiped${action.keep === undefined ? '' : ` (except ${formatList(action.keep)})`}`;
    case 'pause':
      return describePause(action, nodes);
    case 'resume':
      return `${nodes} resumed`;
    case 'clock':
      return describeClock(action, nodes);
    case 'partition':
      return `network partitioned: ${formatPartition(session, event)}`;
    case 'heal':
      return 'network healed';
    case 'cut':
      return `links cut: ${formatLinks(action)}`;
    case 'join':
      return `links restored: ${formatLinks(action)}`;
    case 'block':
    case 'unblock':
      return describeBlock(action);
    case 'timeout':
      return action.timer === undefined
        ? `${nodes} timed out`
        : `${action.timer} timer on ${nodes} expired early`;
    case 'request':
      return `${nodes} asked to ${'put' in action.op ? `put ${action.op.put.join(' = ')}` : `get ${action.op.get}`}`;
    case 'act':
      return `action requested on ${nodes}: ${action.action}${formatActionArgs(action.args)}`;
    case 'drop':
      return `${message} dropped`;
    case 'duplicate':
      return `${message} duplicated`;
    case 'deliver':
      return `${message} delivered immediately`;
    case 'delay':
      return `${message} delayed by ${formatMs(action.byMs)}`;
    case 'set':
      return describeSet(action);
    case 'hold': {
      const kinds = (action.kinds ?? ['messages', 'timers', 'writes']).join(', ');
      return `${kinds} put on hold ${action.nodes === undefined ? 'on all nodes' : `on ${nodes}`}`;
    }
    case 'choose':
      return describeRelease(action, nodes, message);
    case 'unhold':
      return 'all held events released';
  }
}

/** Describes what a command did. Returns an empty string if it was skipped or has not run yet. */
export function describeCommandOutcome(
  session: Session,
  { command, outcome }: CommandRecord,
): string {
  if (outcome === null || outcome.effect === 'missed') return '';
  return describeCommandEffect(session, command, outcome);
}
