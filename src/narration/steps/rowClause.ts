/** Says in a few words what one event's node does, as its rule's `row` has it. */
import type { NodeId, Step } from '../../engine/protocol';
import { PLACEHOLDER } from '../../lib/textFormats';
import { formatCommandEvent } from '../../session/commands/describeCommand';
import type { RunView } from '../../session/types';
import { describeEvent } from '../captions/stepCaptions';
import type { PhrasePlaceholderValues } from '../phraseFormat';
import { createEventCache } from './eventCache';

export interface RowClause {
  /** Null if `template` is the whole text, as for a command. */
  readonly node: NodeId | null;
  /** The sender of the message that the node handled. */
  readonly peer: NodeId | null;
  readonly template: string;
  readonly values: PhrasePlaceholderValues;
  /** Equal for clauses that differ only in nodes. */
  readonly kind: string;
}

/** Tries `row.RULE.variant` and then `row.RULE` for the caption `say.RULE.variant`. */
function findRuleTemplate({ algorithm }: RunView, captionKey: string): string | undefined {
  const key = captionKey.replace(/(^|\.)say\./, '$1row.');
  const { en } = algorithm.presentation.texts;
  return key === captionKey ? undefined : (en[key] ?? en[key.replace(/\.[^.]+$/, '')]);
}

const GENERAL_TEMPLATES: { readonly [kind in Step['event']['kind']]: string } = {
  start: 'start[s|]',
  restart: 'start[s|] again',
  deliver: 'get[s|] {{message}}',
  drop: 'miss[es|] {{message}}',
  arrive: 'queue[s|] {{message}}',
  timer: 'time[s|] out',
  written: 'finish[es|] writing to disk',
  request: 'get[s|] a request',
  act: 'get[s|] a command',
  command: 'resume[s|]',
};

function readRowClause(run: RunView, event: number): RowClause {
  const step = run.step(event);
  const { kind, command, actor, message } = step.event;
  if (command !== null) {
    const values = { text: formatCommandEvent(run, command) };
    const name = run.commands[command]?.command.do ?? '';
    return { node: null, peer: null, template: '{{text}}', values, kind: name };
  }
  const caption = describeEvent(run, event);
  const own = findRuleTemplate(run, caption.key);
  const template = own ?? GENERAL_TEMPLATES[kind];
  const values = own === undefined ? { message: step.message?.type ?? '' } : (caption.values ?? {});
  const receiver = message === null ? undefined : run.trace.sent(message).to;
  return {
    node: step.node ?? actor ?? receiver ?? String(caption.values?.['node']),
    peer: step.from,
    template,
    values,
    kind: template.replaceAll(PLACEHOLDER, (all, name: string, format?: string) =>
      format === 'node' || name === 'peers' ? all : String(values[name]),
    ),
  };
}

export const getRowClause = createEventCache(readRowClause);
