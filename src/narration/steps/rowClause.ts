/** Says in a few words what one event's node does, and why, as its rule's `row` and `reason` have it. */
import type { NodeId, Presentation, Texts, TranslatablePhrase } from '../../engine/protocol';
import { formatDuration } from '../../lib/textFormats';
import type { RunView } from '../../session/types';
import { describeEvent } from '../captions/stepCaptions';
import { translateValues } from '../phraseFormat';
import type { PhrasePlaceholderValues } from '../phraseFormat';
import { hasRounds } from '../rounds/rounds';
import { getRunHistory } from '../runHistoryIndex';
import { findCommand } from './commandRows';
import { createEventCache } from './eventCache';
import { getGeneralRow } from './generalRows';
import type { Row } from './generalRows';
import { listKeyPrefixes } from './ruleImportance';

export interface RowClause {
  /** Null for a command, which `describeCommandRows` puts into words. */
  readonly node: NodeId | null;
  /** Never contains a user's text, which is passed in `values`. */
  readonly template: string;
  /** Empty if the rule gives none. */
  readonly reason: string;
  /** `peers` is the sender of the message that the node handled, and `former` its leader before the event. */
  readonly values: PhrasePlaceholderValues;
  /** Identifies the template. */
  readonly key: string;
  /** What the node does, whatever the words and values. */
  readonly action: string;
  /** The action with the values that it names. Neighboring events of one kind share a step. */
  readonly kind: string;
}

/**
 * Lists `row.RULE.variant` and then `row.RULE` for the caption `say.RULE.variant`, and
 * `row.quiet.NAME` for the caption `quiet.NAME`. Reasons are found in the same way.
 */
function listRowKeys(captionKey: string, field: 'row' | 'reason'): readonly string[] {
  const key = captionKey.replace(/(^|\.)(?:say\.|(?=quiet\.))/, `$1${field}.`);
  return key === captionKey ? [] : listKeyPrefixes(key);
}

export const findRowTemplate = (
  texts: Texts,
  captionKey: string,
  field: 'row' | 'reason' = 'row',
): string | undefined =>
  listRowKeys(captionKey, field)
    .map((key) => texts[key])
    .find((text) => text !== undefined);

function findOwnRow({ texts, actions }: Presentation, caption: TranslatablePhrase): Row | null {
  const template = findRowTemplate(texts.en, caption.key);
  if (template === undefined) return null;
  const key = listRowKeys(caption.key, 'row').find((one) => one in actions || one in texts.en)!;
  return { template, key, action: actions[key] ?? key, values: caption.values ?? {} };
}

const DURATION_DETAIL = /<([^|{]*)\{\{(\w+), duration}}\|([^>]*)>/g;

function readRowClause(run: RunView, event: number): RowClause {
  const { kind, actor, message } = run.trace.event(event);
  if (kind === 'command') {
    const action = findCommand(run, event)?.command.do ?? '';
    return { node: null, template: '', reason: '', values: {}, key: action, action, kind: action };
  }
  const step = run.step(event);
  const { en } = run.algorithm.presentation.texts;
  const caption = describeEvent(run, event);
  const row = findOwnRow(run.algorithm.presentation, caption) ?? getGeneralRow(run, step, caption);
  const values: { [name: string]: string | number } = {
    ...translateValues(row.values, (key) => en[key] ?? key),
    peers: step.from ?? '',
    former: (actor && getRunHistory(run).node(actor).belief.after(event).leader) ?? '',
  };
  // Numbered, so that rules that say the same of `leader` and of `from` share a line.
  let nodes = 0;
  const template = row.template.replaceAll(/\{\{(\w+), node}}/g, (_, name: string) => {
    values[`node${++nodes}`] = values[name] ?? '';
    return `{{node${nodes}, node}}`;
  });
  // A lease of "3000 message delays" would say less than the detail's summary.
  const reason = (findRowTemplate(en, caption.key, 'reason') ?? '').replaceAll(
    DURATION_DETAIL,
    (_, before: string, name: string, summary: string) => {
      values[`${name}Text`] = formatDuration(Number(values[name]));
      return hasRounds(run) ? summary : `<${before}{{${name}Text}}|${summary}>`;
    },
  );
  const names = /\((.*)\)$/.exec(row.action)?.[1]?.split(', ') ?? [];
  const receiver = message === null ? undefined : run.trace.sent(message).to;
  return {
    node: receiver ?? step.node ?? actor,
    template,
    reason,
    values,
    key: row.key,
    action: row.action,
    kind: JSON.stringify([row.action, ...names.map((name) => row.values[name])]),
  };
}

export const getRowClause = createEventCache(readRowClause);
