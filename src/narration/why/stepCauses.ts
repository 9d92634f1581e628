/** Finds the cause of a role in the steps of its election, as the algorithm's `why.ts` words them. */
import type { Fact, NodeView, WhyTexts } from '../../engine/protocol';
import { findModuleByFolderId } from '../../lib/findGlobbedModule';
import { fillTemplate } from '../../lib/textFormats';
import type { RunView } from '../../session/types';
import { describeEvent } from '../captions/stepCaptions';
import { createEventCache } from '../steps/eventCache';
import { getSharedValues } from '../phraseFormat';
import { describeRow, formatRow } from '../steps/rowText';

export interface Cause {
  readonly text: string;
  /** The event that shows it, or null if the run started that way. */
  readonly event: number | null;
}

const files = import.meta.glob<{ why: WhyTexts }>('../../algorithms/*/why.ts', { eager: true });

/** A bug changes what its rules mean, so a step that tested one matches no text. */
const readStep = createEventCache((run, event) => {
  const { effects, reasons = [] } = run.step(event);
  const { key, values = {} } = describeEvent(run, event);
  const applied = effects.flatMap((effect) => (effect.do === 'rule' ? effect.id : []));
  const isBuggy = reasons.some(({ rule }) => run.algorithm.bug?.rules.includes(rule));
  return { names: isBuggy ? [] : [key.replace('say.', ''), ...applied], values };
});

function findText(run: RunView, node: NodeView, kind: keyof WhyTexts, event: number): Cause | null {
  const table = findModuleByFolderId(files, run.scenario.algorithm)?.why[kind] ?? {};
  const [, text] =
    Object.entries(table).find(([id]) => readStep(run, event).names.includes(id)) ?? [];
  const template = typeof text === 'function' ? text(readStep(run, event).values, node) : text;
  return template ? { text: fillTemplate(template, readStep(run, event).values), event } : null;
}

/** Explains the event in which the node last changed. */
export function explainChange(run: RunView, node: NodeView, event: number): Cause {
  const text = findText(run, node, 'changed', event);
  if (text) return text;
  if (run.trace.kind(event) === 'start' && node.belief.leader === run.scenario.initial?.leader)
    return { text: 'The run started that way.', event: null };
  const row = describeRow(run, { events: [event] }, { hasReasons: true, capitals: 0 });
  return { text: `The deciding step: ${formatRow(row)}.`, event };
}

export const getLeaderWord = ({ algorithm }: RunView): string =>
  String(getSharedValues(algorithm.presentation.texts.en)['leaderWord']);

export const isCandidacy = ({ algorithm }: RunView, role: string): boolean =>
  ['hand', 'electing'].includes(algorithm.presentation.roles[role]?.glyph ?? '');

/**
 * Says what kept the node from winning. `facts` are its own since it started. The deciding
 * election reaches back to its latest candidacy, or else to when it took its previous leader.
 */
export function findLoss(
  run: RunView,
  node: NodeView,
  facts: readonly Fact[],
  isOwnView: boolean,
): Cause | null {
  const { trace } = run;
  const adopted =
    node.belief.leader === null ? null : facts.findLast(({ fact }) => fact === 'belief');
  const start = facts.findLast((one) =>
    one.fact === 'belief'
      ? one.leader !== null && one !== adopted
      : one.fact === 'attempt' || (one.fact === 'role' && isCandidacy(run, one.role)),
  );
  const from = start ? start.event + 1 : facts[0]!.event;
  let lost: Cause | null = null;
  for (let at = adopted?.event ?? run.playhead.event - 1; at >= from; at--) {
    if (trace.actorOf(at) !== node.index || !trace.isNotable(at)) continue;
    const message = trace.kind(at) === 'deliver' ? trace.messageOf(at) : -1;
    if (message < 0 ? trace.kind(at) !== 'restart' : !trace.isElectionMessage(message)) continue;
    const refused =
      message >= 0 && !isOwnView && findText(run, node, 'refused', trace.sent(message).sentBy);
    if (refused) return refused;
    lost ??= findText(run, node, 'lost', at);
  }
  if (lost || !adopted || !start || start.fact === 'belief') return lost;
  const { event } = adopted;
  return (
    findText(run, node, 'changed', event) ?? { text: 'It was a candidate, but did not win.', event }
  );
}
