/**
 * Formats a run as a golden trace that can be reviewed in a diff. It includes events, rules, notes,
 * sends and role changes, but no captions, so rewording them breaks no tests.
 */
import type { AnyMessage, StepEffect, Fact, Step } from '../protocol';

function formatMs(us: number): string {
  const wholeMs = Math.floor(us / 1000);
  return `${wholeMs}.${String(us % 1000).padStart(3, '0')}`;
}

function formatFields(message: AnyMessage): string {
  return Object.entries(message)
    .filter(([name]) => name !== 'type')
    .map(([name, value]) => `${name}=${JSON.stringify(value)}`)
    .join(' ');
}

function formatEventHeader(step: Step): string {
  const { event, message, from, node } = step;
  switch (event.kind) {
    case 'deliver':
    case 'drop':
    case 'arrive':
      return `${event.kind} ${from} -> ${node} ${message?.type} ${message === null ? '' : formatFields(message)}`;
    case 'timer':
      return `timer ${node} ${event.timer?.name}${event.timer?.key ? ` ${event.timer.key}` : ''}`;
    case 'command':
      return `command ${event.command}`;
    default:
      return `${event.kind} ${node}`;
  }
}

function formatEffect(effect: StepEffect): string | null {
  switch (effect.do) {
    case 'send':
      return `send ${effect.to} ${effect.message.type} ${formatFields(effect.message)}`;
    case 'setTimer':
      return `set ${effect.name}${effect.key === '' ? '' : ` ${effect.key}`} ${formatMs(effect.us)}`;
    case 'cancelTimer':
      return `cancel ${effect.name}${effect.key === '' ? '' : ` ${effect.key}`}`;
    case 'persist':
      return `persist ${formatMs(effect.writeUs)}`;
    case 'becomes':
      return `becomes ${effect.role} (${effect.why})`;
    case 'believes':
      return `believes ${effect.leader ?? 'nobody'} ${effect.attempt ?? '-'}`;
    case 'attempt':
      return `attempt ${effect.key}`;
    case 'rule':
      return `rule ${effect.id}`;
    case 'note':
      return `note ${effect.text}`;
  }
}

function formatFact(fact: Fact): string | null {
  switch (fact.fact) {
    case 'seated':
      return `SEATED ${fact.node} ${fact.attempt}`;
    case 'unseated':
      return `UNSEATED ${fact.node} ${fact.attempt} ${fact.why}`;
    case 'crashed':
    case 'up':
    case 'paused':
    case 'resumed':
      return `${fact.fact.toUpperCase()} ${fact.node}`;
    case 'links':
      return `LINKS ${fact.groups.map((group) => group.join(' ')).join(' | ')}`;
    case 'command':
      return `COMMAND ${fact.index} ${fact.effect} ${fact.targets.join(' ')}${fact.why}`;
    default:
      return null;
  }
}

/** Formats one line per event, followed by its effects and facts, indented. */
export function formatGoldenTrace(steps: readonly Step[], facts: readonly Fact[]): string {
  const lines: string[] = [];
  let next = 0;
  for (const step of steps) {
    lines.push(
      `${String(step.event.number).padStart(4)} ${formatMs(step.event.us)} ${formatEventHeader(step)}`.trimEnd(),
    );
    for (const effect of step.effects) {
      const line = formatEffect(effect);
      if (line !== null) lines.push(`       ${line}`.trimEnd());
    }
    for (; next < facts.length && (facts[next] as Fact).event <= step.event.number; next++) {
      const line = formatFact(facts[next] as Fact);
      if (line !== null) lines.push(`       ${line}`.trimEnd());
    }
  }
  return `${lines.join('\n')}\n`;
}
