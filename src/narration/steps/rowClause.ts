/** Says in a few words what one event's node does, as its rule's `row` has it. */
import type { NodeId, Texts } from '../../engine/protocol';
import { PLACEHOLDER } from '../../lib/textFormats';
import type { RunView } from '../../session/types';
import { describeEvent } from '../captions/stepCaptions';
import { translateValues } from '../phraseFormat';
import type { PhrasePlaceholderValues } from '../phraseFormat';
import { createEventCache } from './eventCache';
import { getGeneralRow } from './generalRows';
import { isNodePlaceholder } from './rowTemplate';

export interface RowClause {
  /** Null for a command, which `describeCommandRows` puts into words. */
  readonly node: NodeId | null;
  /** Never contains a user's text, which is passed in `values`. */
  readonly template: string;
  /** `peers` is the sender of the message that the node handled. */
  readonly values: PhrasePlaceholderValues;
  /** Equal for clauses that differ only in nodes. */
  readonly kind: string;
}

/**
 * Tries `row.RULE.variant` and then `row.RULE` for the caption `say.RULE.variant`, and
 * `row.quiet.NAME` for the caption `quiet.NAME`.
 */
export function findRowTemplate(texts: Texts, captionKey: string): string | undefined {
  const rowKey = captionKey.replace(/(^|\.)(?:say\.|(?=quiet\.))/, '$1row.');
  if (rowKey === captionKey) return undefined;
  const parts = rowKey.split('.');
  return parts
    .map((_, dropped) => texts[parts.slice(0, parts.length - dropped).join('.')])
    .find((text) => text !== undefined);
}

function readRowClause(run: RunView, event: number): RowClause {
  const { command, actor, message } = run.trace.event(event);
  if (command !== null)
    return { node: null, template: '', values: {}, kind: run.commands[command]?.command.do ?? '' };
  const step = run.step(event);
  const { en } = run.algorithm.presentation.texts;
  const caption = describeEvent(run, event);
  const own = findRowTemplate(en, caption.key);
  const row = own === undefined ? getGeneralRow(run, step, caption) : { ...caption, template: own };
  const values: PhrasePlaceholderValues = {
    ...translateValues(row.values, (key) => en[key] ?? key),
    peers: step.from ?? '',
  };
  const receiver = message === null ? undefined : run.trace.sent(message).to;
  return {
    node: receiver ?? step.node ?? actor ?? String(values['node']),
    template: row.template,
    values,
    kind: row.template.replaceAll(PLACEHOLDER, (all, name: string, format?: string) =>
      isNodePlaceholder(name, format) ? '{{}}' : String(values[name] ?? all),
    ),
  };
}

export const getRowClause = createEventCache(readRowClause);
