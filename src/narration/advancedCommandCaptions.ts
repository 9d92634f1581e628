/**
 * Builds one-sentence captions for commands that affect single messages, clocks, network settings
 * or the order of events. What later happens to an affected message has its own caption.
 */
import type {
  CommandAction,
  CommandTargets,
  DiskSettingsChange,
  HeldEventKind,
  NetworkLinkSettings,
  NodeId,
  TranslatablePhrase,
} from '../engine/protocol';
import type { RunView } from '../session/types';
import type { CommandFact } from './summarizeLeadershipChanges';
import { formatCaptionMessageName } from './captionMessageName';
import { formatNameList, createNarrationPhrase, markAsTranslationKey } from './phraseFormat';
import type { PhrasePlaceholderValues } from './phraseFormat';

type CommandOfType<W extends CommandAction['do']> = Extract<CommandAction, { do: W }>;

/**
 * Creates a caption from the template `key` if there is one target node, or from its `Many` variant
 * if there are several.
 */
export function createPhraseForNodes(
  key: string,
  targets: readonly NodeId[],
  values: PhrasePlaceholderValues = {},
): TranslatablePhrase {
  if (targets.length === 1)
    return createNarrationPhrase(key, { node: targets[0] ?? '', ...values });
  return createNarrationPhrase(`${key}Many`, { nodes: formatNameList(targets), ...values });
}

/** Formats a ratio as a percentage, rounding away floating-point noise. */
function formatPercent(ratio: number): number {
  return Math.round(ratio * 1e6) / 1e4;
}

/** Returns the name, sender and receiver of the message that the command targeted. */
function getMessageValues(run: RunView, { message = -1 }: CommandFact): PhrasePlaceholderValues {
  const { from, to } = run.trace.sent(message);
  return { message: formatCaptionMessageName(run, run.message(message)), from, to };
}

export function describeClockCommand(
  action: CommandOfType<'clock'>,
  targets: readonly NodeId[],
): TranslatablePhrase {
  const { ppm, jumpMs = 0 } = action;
  const rate = ppm === undefined ? '' : ppm > 0 ? 'Fast' : ppm < 0 ? 'Slow' : 'True';
  const jump = jumpMs > 0 ? 'Ahead' : jumpMs < 0 ? 'Back' : '';
  return createPhraseForNodes(`clock${rate}${jump}`, targets, {
    ...(ppm !== undefined && ppm !== 0 && { rate: Math.abs(ppm) / 10_000 }),
    ...(jumpMs !== 0 && { span: Math.abs(jumpMs) }),
  });
}

export function describeMessageFaultCommand(
  run: RunView,
  action: CommandOfType<'drop' | 'duplicate' | 'deliver' | 'delay'>,
  command: CommandFact,
): TranslatablePhrase {
  const values = getMessageValues(run, command);
  if (action.do === 'delay')
    return createNarrationPhrase('delay', { ...values, span: action.byMs });
  return createNarrationPhrase(action.do === 'drop' ? 'dropMessage' : action.do, values);
}

export function describeReleaseHeldEventCommand(
  run: RunView,
  action: CommandOfType<'choose'>,
  command: CommandFact,
): TranslatablePhrase {
  if ('message' in action)
    return createNarrationPhrase('chooseMessage', getMessageValues(run, command));
  if ('write' in action) return createPhraseForNodes('chooseWrite', command.targets);
  const wait = run.algorithm.presentation.waits[action.timer];
  const timer = wait === undefined ? action.timer : markAsTranslationKey(wait.word);
  return createPhraseForNodes('chooseTimer', command.targets, { timer });
}

const HELD_KIND_INITIALS: readonly (readonly [HeldEventKind, string])[] = [
  ['messages', 'M'],
  ['timers', 'T'],
  ['writes', 'W'],
];

export function describeHoldEventsCommand(
  { kinds, nodes }: CommandOfType<'hold'>,
  targets: readonly NodeId[],
): TranslatablePhrase {
  const letters = HELD_KIND_INITIALS.filter(
    ([kind]) => kinds === undefined || kinds.includes(kind),
  );
  const key = `hold${letters.map(([, one]) => one).join('')}`;
  return nodes === undefined
    ? createNarrationPhrase(key)
    : createNarrationPhrase(`${key}Some`, { nodes: formatNameList(targets) });
}

/** Formats parameters and values as they appear in a scenario, so they need no translation. */
export function formatParamAssignments({ params }: { readonly params: object }): string {
  return Object.entries(params)
    .map(([name, value]) => `${name} = ${Array.isArray(value) ? value.join('–') : String(value)}`)
    .join(', ');
}

function describeLinkRules({ delayMs, loss, duplicate, fifo }: NetworkLinkSettings): {
  readonly key: string;
  readonly values: PhrasePlaceholderValues;
} {
  const isCurve = typeof delayMs === 'object' && 'dist' in delayMs;
  const key = [
    delayMs === undefined ? '' : isCurve ? 'Curve' : 'Delay',
    loss === undefined ? '' : 'Loss',
    duplicate === undefined ? '' : 'Copies',
    fifo === undefined ? '' : fifo ? 'Fifo' : 'Free',
  ].join('');
  const values: PhrasePlaceholderValues = {
    ...(isCurve && { p50: delayMs.p50, p99: delayMs.p99 }),
    ...(typeof delayMs === 'number' && { delay: delayMs }),
    ...(delayMs instanceof Array && { delay: delayMs.join('–') }),
    ...(loss !== undefined && { loss: formatPercent(loss) }),
    ...(duplicate !== undefined && { duplicate: formatPercent(duplicate) }),
  };
  return { key, values };
}

/** Returns the single node that `targets` names, or null if it names several nodes or a role. */
export function getSingleNamedNode(
  targets: CommandTargets,
  done: readonly NodeId[],
): NodeId | null {
  const one = typeof targets === 'string' ? targets : targets.length === 1 ? targets[0] : undefined;
  return one !== undefined && done.includes(one) ? one : null;
}

function describeDiskChange(
  { writeMs = 0, stuck }: DiskSettingsChange,
  targets: readonly NodeId[],
): TranslatablePhrase {
  if (stuck === true) return createPhraseForNodes('diskStuck', targets);
  const slowest = typeof writeMs === 'number' ? writeMs : writeMs[1];
  if (slowest > 0) return createPhraseForNodes('diskSlow', targets, { span: slowest });
  return createPhraseForNodes(stuck === false ? 'diskWorks' : 'diskFast', targets);
}

export function describeSettingsChangeCommand(
  action: CommandOfType<'set'>,
  targets: readonly NodeId[],
): TranslatablePhrase {
  if ('params' in action) {
    const values = { what: formatParamAssignments(action), nodes: formatNameList(targets) };
    return createNarrationPhrase(action.node === undefined ? 'setParams' : 'setNodeParams', values);
  }
  if ('network' in action) {
    const { key, values } = describeLinkRules(action.network);
    return createNarrationPhrase(`setNetwork${key}`, values);
  }
  if ('disk' in action) return describeDiskChange(action.disk, targets);
  const { link } = action;
  const { key, values } = describeLinkRules(link);
  const from = getSingleNamedNode(link.from, targets);
  const to = getSingleNamedNode(link.to, targets);
  if (from === null || to === null) {
    return createNarrationPhrase(`setLinkSome${key}`, {
      ...values,
      nodes: formatNameList(targets),
    });
  }
  const place = link.oneWay === true ? 'LinkOneWay' : 'Link';
  return createNarrationPhrase(`set${place}${key}`, { ...values, from, to });
}
