/**
 * Test helper that checks a sentence against its step: every node, attempt and message outcome that
 * it names must occur in the step.
 */
import type { Fact, TranslatablePhrase, Step } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { getRunHistory } from '../runHistoryIndex';
import type { CommandFact } from '../key-events/summarizeLeadershipChanges';
import { createTestTranslator } from './testTranslator';
import { NARRATION_NAMESPACE, formatPhrase } from '../phraseFormat';

/**
 * Maps the key of each caption about a dropped message to the message outcome that the trace must
 * show.
 */
const FATE_BY_KEY: { readonly [key: string]: string } = {
  dropLost: 'lost',
  dropCut: 'cut',
  dropCrashed: 'crashed',
  dropBlocked: 'blocked',
  dropByHand: 'byHand',
};

/** Returns the errors in a sentence, or an empty list if it is accurate. */
export function findStepCaptionErrors(
  sentence: TranslatablePhrase,
  step: Step,
  run: RunView,
): readonly string[] {
  const text = formatPhrase(sentence, createTestTranslator(run.algorithm.presentation.texts.en));
  const errors: string[] = [];
  if (text === sentence.key || /[{}\p{Cc}]|narration:|undefined/u.test(text)) {
    errors.push(`contains an unformatted value: ${text}`);
  }
  if (!/\.$/.test(text)) errors.push(`not a sentence: ${text}`);
  const { number } = step.event;
  const facts = getRunHistory(run).factsIn(number, number + 1);
  const isGeneric = sentence.key.startsWith(`${NARRATION_NAMESPACE}:`);
  const ids = isGeneric
    ? getInvolvedNodes(step, run, facts)
    : new Set([...getInvolvedNodes(step, run, facts), ...getMentionedNodes(step)]);
  for (const id of text.match(/\bn\d+\b/g) ?? []) {
    if (!ids.has(id)) errors.push(`names ${id}: ${text}`);
  }
  const numbers = getKnownAttempts(step, facts);
  for (const [, number = ''] of text.matchAll(/\b(?:term|claim|ballot|round) (\d+)\b/g)) {
    if (!numbers.has(Number(number))) errors.push(`names attempt ${number}: ${text}`);
  }
  if (isGeneric) errors.push(...findKeyErrors(sentence, step, run, facts));
  return errors;
}

/** Returns the nodes involved in the step: those that acted, sent, received or were changed. */
function getInvolvedNodes(step: Step, run: RunView, facts: readonly Fact[]): Set<string> {
  const ids = new Set<string>();
  const add = (id: string | null | undefined): void => {
    if (id !== null && id !== undefined) ids.add(id);
  };
  add(step.node);
  add(step.from);
  add(step.event.actor);
  if (step.event.message !== null) add(run.trace.sent(step.event.message).to);
  for (const effect of step.effects) {
    if (effect.do === 'send') add(effect.to);
    if (effect.do === 'believes') add(effect.leader);
  }
  for (const fact of facts) {
    if ('node' in fact) add(fact.node);
    if (fact.fact === 'command') fact.targets.forEach(add);
    if (fact.fact === 'links') fact.groups.flat().forEach(add);
  }
  return ids;
}

/** Returns every node ID that appears in the step's states or message. */
function getMentionedNodes(step: Step): readonly string[] {
  const { before, after, message } = step;
  return JSON.stringify([before, after, message]).match(/\bn\d+\b/g) ?? [];
}

function getKnownAttempts(step: Step, facts: readonly Fact[]): ReadonlySet<number> {
  const numbers = new Set<number>();
  for (const fact of facts) {
    if ('attempt' in fact && fact.attempt !== null) numbers.add(fact.attempt);
    if (fact.fact === 'attempt') numbers.add(fact.key);
  }
  const { before, after, message } = step;
  for (const digits of JSON.stringify([before, after, message]).match(/\d+/g) ?? []) {
    numbers.add(Number(digits));
  }
  return numbers;
}

/** Checks the statements implied by the template key of a generic narration sentence. */
function findKeyErrors(
  { key, values = {} }: TranslatablePhrase,
  step: Step,
  run: RunView,
  facts: readonly Fact[],
): readonly string[] {
  const name = key.slice(NARRATION_NAMESPACE.length + 1);
  const errors: string[] = [];
  const check = (isTrue: boolean, what: string): void => {
    if (!isTrue) errors.push(`${name}: ${what}`);
  };
  if (step.event.kind === 'drop') {
    const fate = run.trace.sent(step.event.message ?? -1).fate;
    check(FATE_BY_KEY[name] === fate, `claims an outcome other than ${fate}`);
  }
  if (name.startsWith('arrive')) {
    const node = step.world.node(String(values['to']));
    check(step.event.kind === 'arrive', 'nothing arrived');
    check((name === 'arriveDown') === !node.up, 'up or down');
    check((name === 'arrivePaused') === node.paused, 'paused or not');
  }
  errors.push(...findCommandErrors(name, values, run, facts));
  const [, cause = '', change = '', send = ''] = /^step_(\w*?)_(\w*?)_(\w*)$/.exec(name) ?? [];
  if (cause === '') return errors;
  const { kind } = step.event;
  const causes = { own: 'deliver', restartWiped: 'restart', restartUnsaved: 'restart' } as Record<
    string,
    string
  >;
  check((causes[cause] ?? cause) === kind, `the event is a ${kind}`);
  const fact = (what: Fact['fact']): Fact | undefined => facts.find((one) => one.fact === what);
  const belief = facts.findLast((one) => one.fact === 'belief');
  const leader = belief?.fact === 'belief' ? belief.leader : undefined;
  if (change.startsWith('leads')) check(leader === step.node, 'it does not lead');
  if (change.startsWith('follows')) check(leader === values['leader'], 'it follows another');
  if (change.startsWith('opens')) check(fact('attempt') !== undefined, 'no attempt');
  if (change === 'becomes') check(fact('role') !== undefined, 'no new role');
  if (change === 'forgets') check(leader === null, 'it knows a leader');
  if (change === '') check(leader === undefined || leader === null, 'hides a belief');
  const sends = step.effects.filter((effect) => effect.do === 'send');
  if (send === 'one')
    check(
      sends.every(({ to }) => to === values['to']),
      'sent elsewhere too',
    );
  if (send === 'many') {
    check(new Set(sends.map(({ to }) => to)).size === values['count'], 'sent to other numbers');
  }
  if (['', 'writes', 'waits'].includes(send)) check(sends.length === 0, 'hides a send');
  return errors;
}

/** Checks the statements about a command's effect against the recorded facts. */
function findCommandErrors(
  name: string,
  values: NonNullable<TranslatablePhrase['values']>,
  run: RunView,
  facts: readonly Fact[],
): readonly string[] {
  const errors: string[] = [];
  const check = (pattern: RegExp, isTrue: (fact: Fact) => boolean, what: string): void => {
    if (pattern.test(name) && !facts.some(isTrue)) errors.push(`${name}: ${what}`);
  };
  check(/^wipe/, ({ fact }) => fact === 'wiped', 'no disk was emptied');
  check(
    /^(wipe(?!Down|Many|Keep)|crash|power)/,
    ({ fact }) => fact === 'crashed',
    'nobody crashed',
  );
  check(/^restart/, ({ fact }) => fact === 'up', 'nobody started');
  check(/^wipeKeep/, (fact) => fact.fact === 'wiped' && fact.keep.length > 0, 'nothing was kept');
  check(/^diskStuck/, (fact) => fact.fact === 'disk' && fact.stuck, 'no disk is stuck');
  check(/^hold/, (fact) => fact.fact === 'holding' && fact.kinds.length > 0, 'nothing is held');
  check(
    /^command_unhold/,
    (fact) => fact.fact === 'holding' && fact.kinds.length === 0,
    'something is held',
  );
  check(/^command_clock/, ({ fact }) => fact === 'clock', 'no clock was set');
  if (!name.startsWith('command_')) return errors;
  const command = facts.find((fact) => fact.fact === 'command');
  if (command === undefined || name !== `command_${command.action.do}`)
    return [...errors, `${name}: another command`];
  const detail = String(values['detail']).replaceAll('node ', '');
  for (const [words, isTrue] of listRequiredStatements(command, run)) {
    if (!detail.includes(words)) errors.push(`${name}: does not say “${words}”`);
    if (!facts.some(isTrue)) errors.push(`${name}: no fact confirms “${words}”`);
  }
  return errors;
}

/** What a command's caption must say. The command selects the checks, so rewording cannot skip one. */
function* listRequiredStatements(
  { action, message }: CommandFact,
  run: RunView,
): Iterable<readonly [words: string, isTrue: (fact: Fact) => boolean]> {
  if ('disk' in action) {
    const { stuck, writeMs } = action.disk;
    yield ['disk', ({ fact }) => fact === 'disk'];
    if (stuck === false) yield ['working again', (fact) => fact.fact === 'disk' && !fact.stuck];
    if (writeMs === 0) yield ['instantly', (fact) => fact.fact === 'disk' && fact.writeUsMax === 0];
    else if (writeMs !== undefined)
      yield ['per write', (fact) => fact.fact === 'disk' && fact.writeUsMax > 0];
  }
  if (action.do === 'clock') {
    const { ppm = 0, jumpMs = 0 } = action;
    if (ppm > 0) yield ['fast', (fact) => fact.fact === 'clock' && fact.ppm > 0];
    if (ppm < 0) yield ['slow', (fact) => fact.fact === 'clock' && fact.ppm < 0];
    if (jumpMs > 0) yield ['forward', (fact) => fact.fact === 'clock' && fact.jumpUs > 0];
    if (jumpMs < 0) yield ['back', (fact) => fact.fact === 'clock' && fact.jumpUs < 0];
  }
  if ('message' in action) {
    const sent = message === undefined ? null : run.trace.sent(message);
    yield [`from ${sent?.from} to ${sent?.to} `, () => sent !== null];
  }
}
