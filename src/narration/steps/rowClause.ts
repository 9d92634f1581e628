/** Says in a few words what one event's node does, as its rule's `row` has it. */
import type { NodeId, Texts } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { describeEvent } from '../captions/stepCaptions';
import { translateValues } from '../phraseFormat';
import type { PhrasePlaceholderValues } from '../phraseFormat';
import { findCommand } from './commandRows';
import { createEventCache } from './eventCache';
import { getGeneralRow } from './generalRows';
import { getLineKey } from './rowTemplate';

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
  const { kind, actor, message } = run.trace.event(event);
  if (kind === 'command')
    return {
      node: null,
      template: '',
      values: {},
      kind: findCommand(run, event)?.command.do ?? '',
    };
  const step = run.step(event);
  const { en } = run.algorithm.presentation.texts;
  const caption = describeEvent(run, event);
  const own = findRowTemplate(en, caption.key);
  const row = own === undefined ? getGeneralRow(run, step, caption) : { ...caption, template: own };
  const values: { [name: string]: string | number } = {
    ...translateValues(row.values, (key) => en[key] ?? key),
    peers: step.from ?? '',
  };
  // Numbered, so that rules that say the same of `leader` and of `from` are alike.
  let nodes = 0;
  const template = row.template.replaceAll(/\{\{(\w+), node}}/g, (_, name: string) => {
    values[`node${++nodes}`] = values[name] ?? '';
    return `{{node${nodes}, node}}`;
  });
  const receiver = message === null ? undefined : run.trace.sent(message).to;
  return {
    node: receiver ?? step.node ?? actor,
    template,
    values,
    kind: getLineKey(template, values, true),
  };
}

export const getRowClause = createEventCache(readRowClause);
